package dev.thalweg.server.http.internal.rest;

import dev.thalweg.server.session.Committer;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Performs writes and waits for them, on threads that may block. */
final class Writes {
    /* It takes people to free space. */
    private static final int QUOTA_SECONDS = 60;

    private final Committer committer;

    Writes(Committer committer) {
        this.committer = committer;
    }

    /** Throws if the quota of a tenant does not permit it to store more. */
    void requireQuota(String tenantId, boolean creates) throws Refusal {
        String full = committer.full(tenantId, creates);
        if (full != null) {
            throw new Refusal(429, full, QUOTA_SECONDS);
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
