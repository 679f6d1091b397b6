package dev.thalweg.service.postgres;

import dev.thalweg.server.storage.DocumentKey;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The rows and epochs of the documents that this service has used recently. Thread-safe. */
/*
 * A claim is remembered until the next one, so that a service that has lost a document cannot write to it by accident. A
 * forgotten document is looked up again and written with its current epoch; the expected sequence number still protects
 * it from a second writer.
 */
final class Ownership {
    /** The key of a document's row, and the epoch with which it is written. */
    record Claim(long row, long epoch) {}

    private static final int MAX = 50_000;

    private final Map<DocumentKey, Claim> claims = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<DocumentKey, Claim> eldest) {
            return size() > MAX;
        }
    };

    synchronized @Nullable Claim get(DocumentKey document) {
        return claims.get(document);
    }

    synchronized void put(DocumentKey document, Claim claim) {
        claims.put(document, claim);
    }

    synchronized void forget(DocumentKey document) {
        claims.remove(document);
    }
}
