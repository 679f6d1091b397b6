package dev.thalweg.service.internal.accounts;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.auth.internal.Authority;
import dev.thalweg.server.auth.internal.DocumentIndex;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.auth.internal.Revocations;
import dev.thalweg.server.storage.DocumentKey;
import java.io.IOException;
import java.sql.SQLException;

/** Connects a service to its accounts: it stores revocations there, and reports what happens to documents. */
record AccountAuthority(AccessCache cache, RevocationStore store, DocumentRights rights) implements Authority {
    private static final System.Logger LOG = SafeLog.of(AccountAuthority.class);

    @Override
    public Revocations revocations() {
        return cache.revocations();
    }

    /** Stores a revocation, and returns when the nodes know it. */
    Revocation add(Revocation.Target target) throws SQLException {
        Revocation revocation = store.write(work -> store.revoke(work, target, Revocation.Cause.REVOKED));
        cache.awaitNodes();
        return revocation;
    }

    @Override
    public void revoke(Revocation.Target target) throws IOException, InterruptedException {
        try {
            revocations().awaitSettled(add(target));
        } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    @Override
    public void started(DocumentIndex documents) {
        rights.use(documents);
    }

    @Override
    public void created(DocumentKey document, String user) {
        try {
            // Tenants of the configuration have no members.
            if (!cache.of(document.tenantId()).isEmpty()) {
                rights.created(document, user);
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.ERROR, "The creator of " + document + " was not stored", e);
        }
    }

    @Override
    public void creatingLocalFirst(DocumentKey document, String user) {
        try {
            if (!cache.of(document.tenantId()).isEmpty() && rights.dropGuestsOfOther(document, user)) {
                // Their open connections must not get the first events.
                cache.awaitNodes();
            }
        } catch (SQLException e) {
            LOG.log(System.Logger.Level.ERROR, "Earlier guests of the id of " + document + " were not removed", e);
        }
    }

    /* Afterwards, the members could not be told from those of a new local-first document with the same name. */
    @Override
    public void deletingLocalFirst(DocumentKey document) throws IOException {
        try {
            if (rights.hasLocalFirst(document)) {
                rights.deleted(document);
            }
        } catch (SQLException e) {
            throw new IOException("its members cannot be removed: " + e.getMessage(), e);
        }
    }

    @Override
    public void deleted(DocumentKey document) throws IOException {
        try {
            rights.deleted(document);
        } catch (SQLException e) {
            throw new IOException("its members cannot be removed: " + e.getMessage(), e);
        }
    }
}
