package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.Internal;
import dev.thalweg.protocol.internal.ReservedIds;

/**
 * A shared document, or the internal one beside it.
 *
 * @param documentId that of the shared document in both cases
 */
record Source(String documentId, boolean internal) {
    static Source of(String storedId) {
        return Internal.sharedId(storedId).map(id -> new Source(id, true)).orElse(new Source(storedId, false));
    }

    /** Returns the id that the service and tokens have for it. */
    String storedId() {
        return internal ? ReservedIds.INTERNAL + documentId : documentId;
    }
}
