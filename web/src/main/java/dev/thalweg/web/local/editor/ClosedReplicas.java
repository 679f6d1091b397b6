package dev.thalweg.web.local.editor;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Journal;
import dev.thalweg.web.platform.internal.BrowserLocks;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds replicas of closed pages in the journal, whose last events may not have been sent, so that open replicas can
 * merge them.
 */
/*
 * A page holds a lock on the name of each of its replicas while it is open. The browser releases the lock when the page
 * is closed or crashes. Since a reload also releases it, the replica is checked again after a delay.
 */
final class ClosedReplicas {
    private static final double RELOAD = 5_000;

    private final Journal journal;
    private final String prefix;
    private final Timers timers;
    private final Consumer<List<byte[]>> found;
    private final Set<String> watched = new HashSet<>();

    /**
     * @param prefix the common prefix of the names of a text's replicas and of their streams
     * @param found receives the events of a closed replica
     */
    ClosedReplicas(Journal journal, String prefix, Timers timers, Consumer<List<byte[]>> found) {
        this.journal = journal;
        this.prefix = prefix;
        this.timers = timers;
        this.found = found;
    }

    /** Reads all closed replicas, and waits until the others are closed. */
    void look() {
        journal.streams(prefix, new Outcome<>() {
            @Override
            public void succeeded(List<String> streams) {
                streams.forEach(ClosedReplicas.this::look);
            }

            @Override
            public void failed(Failure failure) {
                // The next page that opens the text tries again.
            }
        });
    }

    private void look(String name) {
        BrowserLocks.ask(name, free -> {
            if (free) {
                read(name);
            } else {
                watch(name);
            }
        });
    }

    /**
     * Waits until a replica is closed.
     *
     * @param agent the agent of the replica
     */
    void peerSeen(String agent) {
        watch(prefix + ReplicaLoader.replicaOf(agent));
    }

    private void watch(String name) {
        if (watched.add(name)) {
            BrowserLocks.await(name, () -> timers.schedule(RELOAD, () -> {
                watched.remove(name);
                look(name);
            }));
        }
    }

    private void read(String name) {
        new ReplicaStorage(journal, name, Integer.MAX_VALUE).read(new Outcome<>() {
            @Override
            public void succeeded(ReplicaStorage.StoredReplica stored) {
                found.accept(stored.events());
            }

            @Override
            public void failed(Failure failure) {
                // The next page that opens the text tries again.
            }
        });
    }
}
