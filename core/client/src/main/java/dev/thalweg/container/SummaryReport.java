package dev.thalweg.container;

import dev.thalweg.storage.SummaryNode;

/**
 * A summary that the service has accepted.
 *
 * @param handle         its commit
 * @param sequenceNumber the last sequence number it covers
 * @param tree           the runtime's tree, with handles for unchanged parts
 * @param characters     the number of characters in the newly written blobs
 * @param written        the number of newly written blobs
 * @param reused         the number of parts that refer to the previous summary
 */
public record SummaryReport(
        String handle, int sequenceNumber, SummaryNode.Tree tree, int characters, int written, int reused) {}
