package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The replica of one open document. It is a cache of the log: it is loaded when an edit or a task needs it, and can be
 * discarded at any time. Used in the rounds of the document's {@link Ordering} only.
 */
/*
 * It is discarded after a failed write, after an exception, after it has applied a batch that is then not accepted, and
 * when replicas exceed `replica-memory`. A nack is sent before the reload. The summary of a large document then comes
 * from memory, but is decoded again.
 */
final class DocumentReplica {
    /* The estimate counts all operations, also those that later ones have overwritten. A reload corrects it. */
    private static final int MAX_GROWTH = 4;
    private static final long SMALL = 16 << 20;
    /* A smaller document is loaded within some milliseconds. */
    private static final long SPARE_FROM = 2 << 20;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final SessionContext context;
    private final Replicas replicas;
    private final DocumentKey key;
    private final SpareReplica spare;
    /* Concurrent, because a check that was given up may still apply its batch to an earlier replica. */
    private final Map<String, String> sessionUsers = new ConcurrentHashMap<>();
    /* Set only during a round, so that an evicted replica is garbage. */
    private @Nullable ContainerReplica current;
    private @Nullable String unreadable;
    private boolean required;
    private long capacity;
    private long loadedBytes;
    private long loadNanos;
    /* The estimate after the last load or round, also of a replica that is gone. */
    private long lastBytes;

    DocumentReplica(SessionContext context, DocumentKey key) {
        this.context = context;
        this.replicas = context.replicas();
        this.key = key;
        spare = new SpareReplica(replicas);
    }

    /** Called when a round begins. */
    void begin() {
        current = replicas.get(this);
    }

    /**
     * Called when a round ends.
     *
     * @param summarized whether it writes a new latest summary, from which the next replica is loaded
     */
    void end(boolean summarized) {
        ContainerReplica replica = current;
        current = null;
        if (summarized) {
            unreadable = null;
            spare.drop();
        }
        if (replica == null) {
            return;
        }
        lastBytes = replica.bytes();
        if (replica.bytes() > capacity || summarized && replica.bytes() > MAX_GROWTH * loadedBytes + SMALL) {
            discard();
        } else {
            replicas.keep(this, replica);
        }
    }

    /**
     * Returns the replica, or null if the document cannot be read.
     *
     * @param unwritten the messages that follow the log
     */
    @Nullable
    ContainerReplica get(List<LoggedMessage> unwritten) throws StoreException {
        if (current == null && (unreadable == null || replicas.capacity(key, required) > capacity)) {
            unreadable = null;
            load(unwritten);
        }
        return current;
    }

    /** Notes that edits must be checked although the document may have no rules. See {@link Replicas#capacity}. */
    void require() {
        required = true;
    }

    /** Returns why the document cannot be read, or null. Only a new summary or a higher capacity changes that. */
    @Nullable
    String unreadable() {
        return unreadable;
    }

    /** Returns the processor time of the last load, which a busy machine does not increase. */
    long loadNanos() {
        return loadNanos;
    }

    /** Applies a message that was sequenced without the replica, if that is loaded. */
    void follow(SequencedMessage message) {
        ContainerReplica replica = current;
        if (replica == null || replica.sequenceNumber() >= message.sequenceNumber()) {
            return;
        }
        try {
            replica.apply(message);
        } catch (ReplicaTooLarge e) {
            discard();
            unreadable = e.getMessage();
        } catch (RuntimeException | StackOverflowError e) {
            discard();
            context.monitor().failed(key, "the replica of " + key + " is discarded after an unexpected error", e);
        }
    }

    void discard() {
        refused();
        spare.drop();
    }

    /** Called when it has applied a batch that is not stored. */
    void refused() {
        current = null;
        replicas.remove(this);
    }

    /** Returns whether the next batch would have to wait for a load. */
    boolean isMissing() {
        return current == null && !spare.isReady();
    }

    /**
     * Loads a {@link SpareReplica} if the document is large and the memory has room.
     *
     * @param unwritten the messages that follow the log
     * @param then      runs on another thread when the load that this call begins has ended
     * @return whether a load is running
     */
    boolean prepareSpare(List<LoggedMessage> unwritten, Runnable then) {
        try {
            // The previous one may be needed as the first.
            ContainerReplica first = lastBytes < SPARE_FROM ? null : get(unwritten);
            if (first == null) {
                return false;
            }
            // One that this round has loaded does not count yet, so a spare would seem to fit, and then evict it.
            replicas.keep(this, first);
        } catch (StoreException | RuntimeException e) {
            // It is tried again, and reported, when the batch is checked.
            return false;
        }
        long limit = capacity;
        return replicas.hasRoomFor(lastBytes) && spare.prepare(() -> {
            long start = System.nanoTime();
            try {
                ContainerReplica replica = replicas.read(key, limit, sessionUsers);
                context.monitor().replicaLoaded(key, System.nanoTime() - start);
                return replica;
            } catch (StoreException | ProtocolException e) {
                // The round that needs a replica tries again, and reports it.
                return null;
            }
        }, then);
    }

    /* Returns -1 if it is not measured. */
    private static long cpuNanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() && !Thread.currentThread().isVirtual()
                ? THREADS.getCurrentThreadCpuTime() : -1;
    }

    private void load(List<LoggedMessage> unwritten) throws StoreException {
        long start = System.nanoTime();
        long cpuStart = cpuNanos();
        try {
            capacity = replicas.capacity(key, required);
            ContainerReplica taken = spare.take();
            ContainerReplica replica = taken != null ? taken : replicas.read(key, capacity, sessionUsers);
            if (replica == null) {
                unreadable = "it has no summary";
                return;
            } else if (taken != null) {
                replicas.catchUp(key, taken);
            }
            for (LoggedMessage message : unwritten) {
                replica.apply(message.read());
                Replicas.requireWithin(replica, capacity);
            }
            current = replica;
            loadedBytes = replica.bytes();
            lastBytes = loadedBytes;
            if (taken == null) {
                long nanos = System.nanoTime() - start;
                loadNanos = cpuStart < 0 ? nanos : Math.max(0, cpuNanos() - cpuStart);
                context.monitor().replicaLoaded(key, nanos);
            }
        } catch (ProtocolException | ReplicaTooLarge e) {
            unreadable = e.getMessage();
        }
    }
}
