package dev.thalweg.server.internal.session;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaProblem;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.rules.internal.LastPlaces;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** What the replicas of one service share: memory, threads, and the checks of batches. Thread-safe. */
/*
 * Each document gets a thread when it has work, without a limit. With a fixed number, a few slow documents or rules
 * would delay all others. A document has one round at a time, and two timed-out checks for each user. Only loads are
 * limited, because their memory is not known in advance.
 */
public final class Replicas {
    /** The data structures that the service knows. */
    public static final ChannelTypes TYPES = ChannelTypes.of(DataTypes.all().toArray(ChannelType<?>[]::new));

    private record Kept(ContainerReplica replica, long bytes) {}

    private final ServerStore store;
    private final ResourceLimits limits;
    private final Executor threads;
    private final long memory;
    private final Loads loads;
    private final BatchMemory batchMemory;
    private final List<BatchCheck> checks = new CopyOnWriteArrayList<>();
    private volatile @Nullable WriteThrough writeThrough;
    private final SummaryControl summaries = new SummaryControl();
    private final CollectionControl collection;
    private final AtomicLong incomplete = new AtomicLong();
    /* By owner, the least recently used one first. */
    private final Map<Object, Kept> kept = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;
    /* What restores have reserved. */
    private long lent;
    private volatile long maxBytes;

    /** @param threads run each task at once, however many others are running */
    public Replicas(ServerStore store, ResourceLimits limits, Executor threads) {
        this.store = store;
        this.limits = limits;
        this.threads = threads;
        collection = new CollectionControl(store);
        loads = new Loads(store, threads, Runtime.getRuntime().maxMemory());
        batchMemory = new BatchMemory(limits.get(Limit.BATCH_MEMORY));
        memory = limits.get(Limit.REPLICA_MEMORY);
        // A low limit makes replicas leave sooner, but must not switch off the checks.
        maxBytes = Math.max(memory, Limit.REPLICA_MEMORY.defaultValue());
    }

    /** Adds a check for the batches of all documents, after the existing ones. */
    public void addCheck(BatchCheck check) {
        checks.add(check);
    }

    /** Sets what writes accepted edits to another store. Its documents need a rule, so that no edit is unreadable. */
    public void writeThrough(WriteThrough step) {
        writeThrough = step;
    }

    /** Returns what writes the accepted edits of a document to another store, or null. */
    public @Nullable WriteThrough writeThroughOf(DocumentKey document) {
        WriteThrough step = writeThrough;
        return step != null && step.applies(document) ? step : null;
    }

    /** Returns the checks in the order of their calls. */
    public List<BatchCheck> checks() {
        return checks;
    }

    /** Returns whether and when the service writes summaries. */
    public SummaryControl summaries() {
        return summaries;
    }

    /** Returns whether and when the service removes what nothing refers to. */
    public CollectionControl collection() {
        return collection;
    }

    /** Returns whether the log of a document has an operation after a sequence number. Blocks. */
    public boolean editedAfter(DocumentKey document, int sequenceNumber) throws StoreException, ProtocolException {
        return edited(document, sequenceNumber, LogReader.END);
    }

    /** Does the same up to a sequence number, which is inclusive. */
    public boolean edited(DocumentKey document, int after, int last) throws StoreException, ProtocolException {
        // The first message is usually an operation.
        LogReader log = new LogReader(store, document, after, last).firstPage(16);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            if (!message.shapesQuorum() && message.read().type() == MessageType.OP) {
                return true;
            }
        }
        return false;
    }

    /** Returns the store of the documents, for reading. */
    public ServerStore store() {
        return store;
    }

    /** Returns the limits of the service. */
    public ResourceLimits limits() {
        return limits;
    }

    /** Returns what limits the loads of documents. */
    public Loads loads() {
        return loads;
    }

    /** Returns what limits the batches that are being decoded. */
    public BatchMemory batchMemory() {
        return batchMemory;
    }

    /** Returns the threads on which documents order their messages. */
    public Executor threads() {
        return threads;
    }

    /**
     * Returns the estimated memory in bytes above which a document has no replica, or cannot grow if its edits must be
     * checked.
     */
    public long maxBytes() {
        return maxBytes;
    }

    /** Changes {@link #maxBytes} for the replicas that are loaded afterwards, so that a test need not fill the heap. */
    public void maxBytes(long limit) {
        maxBytes = limit;
    }

    /**
     * Returns the estimated memory in bytes above which a document has no replica.
     *
     * @param required whether an edit waits that must be checked. Such a document, like one with rules, is also loaded if
     *                 it exceeds {@link #maxBytes}, because no edit could make it smaller otherwise
     */
    public long capacity(DocumentKey document, boolean required) {
        return required || summaries.reserved(document) ? 2 * maxBytes : maxBytes;
    }

    /**
     * Loads a temporary replica with all that is stored, on any node. Blocks.
     *
     * @return null if there is no such document
     * @throws ProtocolException if the service cannot read the document
     */
    public @Nullable ContainerReplica read(DocumentKey document) throws StoreException, ProtocolException {
        return read(document, new HashMap<>(), LogReader.END);
    }

    /**
     * Does the same for the edits of a document, with a {@link #capacity} and the {@linkplain ReplicaSource users of id
     * sessions} so far.
     */
    public @Nullable ContainerReplica read(DocumentKey document, long capacity, Map<String, String> sessionUsers)
            throws StoreException, ProtocolException {
        return loads.<@Nullable ContainerReplica, RuntimeException>run(Loads.Purpose.EDITS, document,
                load -> read(load, document, capacity, sessionUsers, LogReader.END));
    }

    /** Does the same with the latest summary and only the messages up to a sequence number. */
    public @Nullable ContainerReplica read(DocumentKey document, Map<String, String> sessionUsers, int last)
            throws StoreException, ProtocolException {
        return loads.<@Nullable ContainerReplica, RuntimeException>run(Loads.Purpose.READING, document,
                load -> read(load, document, capacity(document, false), sessionUsers, last));
    }

    private @Nullable ContainerReplica read(Loads.Load load, DocumentKey document, long capacity,
            Map<String, String> sessionUsers, int last) throws StoreException, ProtocolException {
        String latest = store.ref(document, document.documentId());
        if (latest == null) {
            return null;
        }
        try {
            if (!(store.object(document, latest) instanceof GitCommit commit)) {
                throw new ProtocolException("the summary " + latest + " is missing");
            }
            ContainerReplica replica = load(new ReplicaSource(document.documentId(), load.summary(latest, commit),
                    maxBytes,
                    capacity, sessionUsers, loaded -> {
                        LastPlaces.follow(loaded, summaries.reserved(document));
                        Insertions.follow(loaded);
                    }));
            follow(load, document, replica, last, capacity);
            return replica;
        } catch (StagedObjects.ReadFailure e) {
            throw new StoreException("cannot read the summary " + latest + " of " + document, e);
        } catch (ReplicaTooLarge e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
    }

    private static ContainerReplica load(ReplicaSource source) throws ProtocolException {
        try {
            return new ContainerReplica(TYPES, source);
        } catch (RuntimeException e) {
            // It would fail again, and other clients may be able to read the summary.
            throw new ProtocolException(e instanceof ReplicaTooLarge ? String.valueOf(e.getMessage()) : e.toString());
        }
    }

    /** Applies the stored messages up to a sequence number to a temporary replica. Blocks. */
    public void follow(Loads.Load load, DocumentKey document, ContainerReplica replica, int last)
            throws StoreException, ProtocolException {
        follow(load, document, replica, last, capacity(document, false));
    }

    private void follow(Loads.Load load, DocumentKey document, ContainerReplica replica, int last, long capacity)
            throws StoreException, ProtocolException {
        LogReader log = new LogReader(store, document, replica.sequenceNumber(), last);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            if (message.sequenceNumber() != replica.sequenceNumber() + 1) {
                throw new ProtocolException("the log has a gap after " + replica.sequenceNumber());
            }
            ReplicaProblem problem = replica.apply(message.read(), load::holds);
            if (problem != null && problem.kind() == ReplicaProblem.Kind.DUPLICATE) {
                // It has closed the replica, as it closes every client.
                throw new ProtocolException(problem.reason());
            }
            load.holds(replica.bytes());
            requireWithin(replica, capacity);
        }
    }

    /** Throws {@link ReplicaTooLarge} if a replica that is being loaded exceeds its {@link #capacity}. */
    public static void requireWithin(ContainerReplica replica, long capacity) {
        // Without this distance, each further operation could cause a measurement.
        long usable = capacity - capacity / 16;
        if (replica.bytes() > capacity && replica.size().measure() > usable) {
            throw new ReplicaTooLarge(replica.bytes(), usable);
        }
    }

    /** Applies the few messages that were stored since a replica was loaded. Blocks, but waits for no other load. */
    public void catchUp(DocumentKey document, ContainerReplica replica) throws StoreException, ProtocolException {
        LogReader log = new LogReader(store, document, replica.sequenceNumber(), LogReader.END);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            replica.apply(message.read());
        }
    }

    /** Returns whether a further replica of an estimated size would evict no other. */
    public synchronized boolean hasRoomFor(long more) {
        return bytes + more <= room();
    }

    /** Returns the replica of an owner, or null if it has none or it was evicted. */
    public synchronized @Nullable ContainerReplica get(Object owner) {
        Kept entry = kept.get(owner);
        return entry == null ? null : entry.replica();
    }

    /**
     * Keeps the replica of an owner with its current size, and evicts others while the memory is exceeded. An owner that
     * is using an evicted one can go on, and passes it here again.
     */
    public synchronized void keep(Object owner, ContainerReplica replica) {
        Kept before = kept.put(owner, new Kept(replica, replica.bytes()));
        bytes += replica.bytes() - (before == null ? 0 : before.bytes());
        evict();
    }

    /** Makes room for the bytes that a restore takes. Negative ones are those that it gives back. */
    public synchronized void lend(long more) {
        lent += more;
        evict();
    }

    /* Both limits together would fill the heap. Some replicas stay, or each edit would have to load one. */
    private long room() {
        return Math.max(memory / 3, memory - lent / 2);
    }

    private void evict() {
        if (bytes > room()) {
            for (Iterator<Kept> eldest = kept.values().iterator(); bytes > room() && kept.size() > 1;) {
                bytes -= eldest.next().bytes();
                eldest.remove();
            }
        }
    }

    /** Forgets the replica of an owner, if it has one. */
    public synchronized void remove(Object owner) {
        Kept before = kept.remove(owner);
        bytes -= before == null ? 0 : before.bytes();
    }

    /** Returns the number of replicas in memory. */
    public synchronized int count() {
        return kept.size();
    }

    /** Returns their estimated memory in bytes. */
    public synchronized long bytes() {
        return bytes;
    }

    /** Adds to the characters of all incomplete batches, or subtracts from them, and returns the sum. */
    public long incomplete(long characters) {
        return incomplete.addAndGet(characters);
    }
}
