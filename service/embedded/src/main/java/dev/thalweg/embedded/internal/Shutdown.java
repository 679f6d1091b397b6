package dev.thalweg.embedded.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/** Stops the parts of a service in the order of {@link Part}, whatever the order in which they were started. */
public final class Shutdown {
    /** The parts, in the order in which they stop. Each stops before those that it uses. */
    public enum Part {
        /** {@code /ready} fails first, so that load balancers send new clients elsewhere. */
        READINESS,
        /** Asking for the lease of the documents, and yielding it. */
        HANDOVER,
        /** The row in the database that shows other nodes which links this one has. */
        RELEASE,
        /** The clients of an embedded service that are in other processes. */
        REMOTE_CLIENTS,
        /** Clients in this process send their edits, and listeners catch up while they can still open documents. */
        PENDING_EDITS,
        /** The deletion of tenants, and the search for changes of them. */
        TENANTS,
        /** Clients in this process, which wait for the edits that remain. */
        OWN_CLIENTS,
        /** The search for unreferenced parts, which opens documents. */
        COLLECTION,
        /** Summaries of the service, which would keep documents open. */
        SUMMARIES,
        /** The deletion of old data. */
        RETENTION,
        /** Connected clients, which are given time to move to other services. */
        CLIENTS,
        /** The server, which stores what it has accepted. */
        SERVER,
        /** The queue in front of the journal of local-first documents. */
        JOURNAL,
        /** Listeners of edits, after the last edit. */
        LISTENERS,
        CONSOLE,
        WEBHOOKS,
        ACCOUNTS,
        /** The node of a cluster, which gives up its documents after the server has stored their operations. */
        CLUSTER,
        /** The threads that the server and the node share. */
        EVENT_LOOPS,
        IDLE_MEMORY,
        /** {@code /live} and {@code /metrics}, which are answered for as long as possible. */
        OPERATIONS,
        METRICS,
        /** The row in the database that shows other services that this one is running. */
        OTHER_SERVICES,
        /** The folder or the database. */
        STORAGE
    }

    private final ConcurrentNavigableMap<Part, AutoCloseable> running = new ConcurrentSkipListMap<>();

    /** Adds a part that has been started. Any thread can call this. */
    public void add(Part part, AutoCloseable stop) {
        if (running.putIfAbsent(part, stop) != null) {
            throw new IllegalStateException(part + " was added before");
        }
    }

    /** Stops each part that is still running. An error is printed, and does not keep the other parts running. */
    public void run() {
        run(error -> System.err.println(error.getMessage()));
    }

    /** Does the same, and passes errors to a callback. */
    public synchronized void run(Consumer<Exception> errors) {
        while (!running.isEmpty()) {
            Map.Entry<Part, AutoCloseable> next = running.pollFirstEntry();
            try {
                next.getValue().close();
            } catch (Exception e) {
                errors.accept(e);
            }
        }
    }
}
