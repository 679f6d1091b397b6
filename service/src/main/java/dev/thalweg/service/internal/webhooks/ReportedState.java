package dev.thalweg.service.internal.webhooks;

import dev.thalweg.server.storage.DocumentKey;
import org.jspecify.annotations.Nullable;

/**
 * The last events of a document that were reported. It is stored before clients can edit the document, so that a
 * crash cannot hide changes: they are found by comparing it with the document.
 *
 * @param creating whether the creation has not been reported
 * @param created when the document was created, in milliseconds since 1970, or 0 if that is not known yet
 * @param edited sequence number of the last edit that was reported
 * @param idle sequence number of the last edit after which the document was reported as idle
 * @param summary commit of the last summary that was reported
 */
record ReportedState(DocumentKey document, boolean creating, long created, int edited, int idle,
        @Nullable String summary) {}
