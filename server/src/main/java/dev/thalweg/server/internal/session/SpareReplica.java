package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A second replica of a large document, which is loaded beside its rounds. It takes the place of the first one when that
 * has applied a refused batch, so that no other user waits for a load. Thread-safe.
 */
/*
 * A document above 2 MiB gets a spare in the minute after a refusal, if `replica-memory` has room. The edits of a user
 * with a refusal in that minute wait until it is loaded. So do the first edits of new connections that arrive while the
 * document has no replica. If the spare is evicted or outdated before its use, the oldest of these edits continues
 * without one.
 */
final class SpareReplica {
    private final Replicas replicas;
    private boolean loading;
    /* Whether a load has ended, even if it has failed or its result was evicted. */
    private boolean loaded;
    /* Counts the calls of `drop`, which outdate a running load. */
    private int drops;

    SpareReplica(Replicas replicas) {
        this.replicas = replicas;
    }

    /**
     * Loads it unless that has happened.
     *
     * @param load returns null if it fails
     * @param then runs on another thread when the load that this call begins has ended
     * @return whether a load is running
     */
    synchronized boolean prepare(Supplier<@Nullable ContainerReplica> load, Runnable then) {
        if (!loaded && !loading) {
            loading = true;
            int before = drops;
            replicas.threads().execute(() -> {
                ContainerReplica replica = null;
                try {
                    replica = load.get();
                } finally {
                    finish(replica, before);
                    then.run();
                }
            });
        }
        return loading;
    }

    private synchronized void finish(@Nullable ContainerReplica replica, int dropsBefore) {
        loading = false;
        loaded = drops == dropsBefore;
        if (loaded && replica != null) {
            replicas.keep(this, replica);
        }
        notifyAll();
    }

    /** Returns whether it can be taken without a wait. */
    synchronized boolean isReady() {
        return replicas.get(this) != null;
    }

    /** Hands it over when a running load has ended, or returns null if there is none. It lacks the messages since its load. */
    synchronized @Nullable ContainerReplica take() {
        try {
            // A load of the caller's own would have to wait for that one, too.
            while (loading) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        ContainerReplica replica = replicas.get(this);
        forget();
        return replica;
    }

    /** Forgets it, because the log alone would not bring it up to date. */
    synchronized void drop() {
        drops++;
        forget();
    }

    private void forget() {
        replicas.remove(this);
        loaded = false;
    }
}
