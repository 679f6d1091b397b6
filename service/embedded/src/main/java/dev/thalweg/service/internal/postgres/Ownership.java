package dev.thalweg.service.internal.postgres;

import dev.thalweg.server.storage.DocumentKey;
import java.security.SecureRandom;
import java.sql.PreparedStatement;
import java.sql.SQLException;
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
    /**
     * A document's row, and the epoch with which it is written. The key alone does not identify it: a standby server that
     * lacks the row gives its key to the next document.
     */
    record Claim(DocumentKey document, double created, long row, long epoch) {
        /** Selects the row of a claim. */
        static final String CONDITION = "key = ? AND epoch = ? AND tenant = ? AND id = ? AND created = ?";

        /** Sets the parameters of the {@link #CONDITION}. */
        void bind(PreparedStatement statement, int first) throws SQLException {
            statement.setLong(first, row);
            statement.setLong(first + 1, epoch);
            statement.setString(first + 2, document.tenantId());
            statement.setString(first + 3, document.documentId());
            statement.setDouble(first + 4, created);
        }
    }

    /*
     * Random, because a standby server that lacks the last increment would give out the same epoch again. Earlier releases
     * increment it, for which the range leaves room.
     */
    static long newEpoch() {
        return RANDOM.nextLong(1L << 62);
    }

    private static final int MAX = 50_000;
    private static final SecureRandom RANDOM = new SecureRandom();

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

    synchronized void put(Claim claim) {
        claims.put(claim.document(), claim);
    }

    synchronized void forget(DocumentKey document) {
        claims.remove(document);
    }
}
