package dev.thalweg.dds.internal;

import dev.thalweg.dds.Roster;

/**
 * The position of a sequenced operation in the total order.
 *
 * @param sequenceNumber          its sequence number
 * @param referenceSequenceNumber the last sequence number its sender had processed
 * @param minimumSequenceNumber   the sequence number that every client in the quorum has processed
 * @param clientId                the client id of the sender's connection
 * @param roster                  the quorum at this sequence number
 */
public record OperationContext(
        int sequenceNumber, int referenceSequenceNumber, int minimumSequenceNumber, String clientId, Roster roster) {
    /** Creates a context with an empty quorum, for DDSes that do not use it. */
    public OperationContext(int sequenceNumber, int referenceSequenceNumber, int minimumSequenceNumber,
            String clientId) {
        this(sequenceNumber, referenceSequenceNumber, minimumSequenceNumber, clientId, Roster.NOBODY);
    }
}
