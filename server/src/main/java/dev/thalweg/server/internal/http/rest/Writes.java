package dev.thalweg.server.internal.http.rest;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.Reservation;
import dev.thalweg.server.internal.session.TenantUsage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Performs writes and waits for them, on threads that may block. */
final class Writes {
    /* It takes people to free space. */
    private static final int QUOTA_SECONDS = 60;

    private final Committer committer;

    Writes(Committer committer) {
        this.committer = committer;
    }

    /** A write that has returned when it is stored and counted. */
    @FunctionalInterface
    interface Action {
        void run() throws StoreException;
    }

    /** Throws if the store is full. */
    void requireStore() throws Refusal {
        String full = committer.full();
        refuseFor(full == null ? null : Reasons.busy(full));
    }

    /** Throws if the quota of a tenant does not permit it to store more. */
    void requireQuota(String tenantId, boolean creates) throws Refusal {
        requireStore();
        try (Reservation space = committer.usage().reserve(tenantId, 1, creates ? 1 : 0)) {
            refuseFor(space.refusal());
        }
    }

    /** Makes a write if it fits into the quota of its tenant. */
    void withinQuota(StoreWrite write) throws Refusal, StoreException {
        withinQuota(write.document().tenantId(), Math.max(1, TenantUsage.size(write)),
                write instanceof StoreWrite.Create ? 1 : 0, () -> make(write));
    }

    /** Runs an action if what it adds fits into the quota of a tenant. */
    void withinQuota(String tenantId, long bytes, int documents, Action action) throws Refusal, StoreException {
        try (Reservation space = committer.usage().reserve(tenantId, bytes, documents)) {
            refuseFor(space.refusal());
            action.run();
        }
    }

    private static void refuseFor(@Nullable Reason reason) throws Refusal {
        if (reason != null) {
            throw new Refusal(429, reason.sentence(), QUOTA_SECONDS, reason);
        }
    }

    void make(StoreWrite write) throws StoreException {
        if (write instanceof StoreWrite.Create) {
            committer.creating(write.document());
        }
        CompletableFuture<Void> made = new CompletableFuture<>();
        committer.submit(write, failure -> {
            if (failure == null) {
                made.complete(null);
            } else {
                made.completeExceptionally(failure);
            }
        });
        try {
            made.get();
        } catch (ExecutionException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException("interrupted while writing", e);
        }
    }
}
