package dev.thalweg.container.internal.replica;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.Loader;
import dev.thalweg.container.internal.Unconnected;
import dev.thalweg.container.internal.connection.Interceptor;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.format.ChunkReassembler;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.replica.ReplicaProblem.Kind;
import dev.thalweg.container.internal.work.LateCheck;
import dev.thalweg.container.internal.work.ReceivedEdits;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CompressedSummary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A document without a connection, which is fed with sequenced messages. It never edits, and is no member of the
 * quorum. It can move between threads, but only one may use it at a time.
 */
/*
 * It applies messages with the same code as every client, and takes what that code reports for the problems of a batch.
 * So the service refuses exactly what would have been ignored by clients, or quarantined a channel.
 */
public final class ContainerReplica implements Interceptor {
    final ContainerRuntime container;
    /** The summary from which it was loaded. */
    final SummaryBase base;
    final Garbage garbage;
    /** See {@link #bytes()}. */
    long bytes;
    private final ContainerSize measured;
    private final Unconnected surroundings;
    private final ReplicaChecks checks;
    private final RecentCopies copies;
    private final long maxBytes;
    private final List<ReplicaObserver> observers = new ArrayList<>();
    private final Map<Class<?>, Object> companions = new HashMap<>();
    private Predicate<ReplicaOperation> omitted = operation -> false;
    /* The batch that is being applied, or null for a message of the log. */
    private @Nullable Prepared applying;
    /* The cost of the message of the log that is being applied. */
    private @Nullable DecodingCost cost;
    private @Nullable ReplicaProblem found;
    /* Of the message that is being applied. */
    private boolean overtaken;

    /**
     * Loads a replica for a service that knows some types.
     *
     * @throws ProtocolException if the summary cannot be read
     */
    public ContainerReplica(ChannelTypes types, ReplicaSource source) throws ProtocolException {
        maxBytes = source.maxBytes();
        SummaryNode.Tree tree = CompressedSummary.expand(source.summary().tree(),
                source.capacity() / DecodingCost.PER_UNPACKED_BYTE);
        bytes = MemoryEstimate.of(tree);
        if (bytes > source.capacity()) {
            throw new ReplicaTooLarge(bytes, source.capacity());
        }
        surroundings = new Unconnected(source.documentId());
        container = Loader.read(new ContainerServices(surroundings, surroundings, surroundings, types,
                ContainerOptions.DEFAULT, ContainerServices.READER), ContainerSchema.builder().build(),
                source.summary());
        base = SummaryBase.of(source.summary());
        measured = new ContainerSize(this, maxBytes);
        checks = new ReplicaChecks(container, source.sessionUsers());
        copies = new RecentCopies(container, base.sequenceNumber());
        garbage = new Garbage(container, tree, base.sequenceNumber());
        observers.add(garbage);
        container.state.interceptor = this;
        container.writer.ofService = true;
        container.subscribe(event -> note(checks.problemOf(event)));
        container.begin(surroundings, base, SummaryBase.protocol(source.summary()).minimumSequenceNumber(), List.of(),
                null);
        source.loaded().accept(this);
        for (SequencedMessage message : SummaryBase.logTail(source.summary())) {
            if (message.sequenceNumber() == sequenceNumber() + 1) {
                apply(message);
            }
        }
    }

    /**
     * Loads a document in the state of a summary, without a limit of memory.
     *
     * @throws ProtocolException if the summary cannot be read
     */
    public static ContainerReplica load(ChannelTypes types, String documentId, StoredSummary summary)
            throws ProtocolException {
        return new ContainerReplica(types, new ReplicaSource(documentId, summary, Long.MAX_VALUE, new HashMap<>()));
    }

    /** Returns the state, for reading. */
    public ContainerRuntime container() {
        return container;
    }

    /** Returns the sequence number of the last applied message. */
    public int sequenceNumber() {
        return container.sequenceNumber();
    }

    /** Returns the means to write and check summaries. */
    public ContainerSummaries summaries() {
        return new ContainerSummaries(container, base, garbage);
    }

    /** Returns the means to write this state without what was deleted before it. */
    public ContainerPast past() {
        return new ContainerPast(this);
    }

    /** Returns the means to restore this state. */
    public ContainerParts parts() {
        return new ContainerParts(container);
    }

    /** Returns an estimate of its memory in bytes. It grows with each operation. */
    public long bytes() {
        return bytes;
    }

    /** Returns the means to measure and limit its size. */
    public ContainerSize size() {
        return measured;
    }

    /**
     * Notes the structures and attachments that nothing refers to, and removes those to which nothing has referred for
     * a time. Batches that use them are refused from then on. The log does not have this change, so the replica must be
     * discarded unless its summary becomes the latest before another batch is accepted.
     *
     * @param now milliseconds since 1970
     * @return the number of removed structures and attachments
     */
    public int collect(double now, double afterMillis) {
        // Recent edits contain the handles that they have removed.
        var _ = container.stores.prepareSummary(-1);
        return garbage.collect(now, afterMillis);
    }

    /** Returns why a structure is unusable because of invalid data, or null. Unknown formats do not count. */
    public @Nullable String damage() {
        for (Channel channel : container.stores.channels()) {
            if (channel.damaged() && container.parts.metadata.unknownFeature() == null) {
                return channel.path() + ": " + channel.quarantine();
            }
        }
        return null;
    }

    /**
     * Returns why not all channels of a data store can be read and reached by handles, or null if they can.
     *
     * @param storeId null for all data stores
     */
    public @Nullable String unreadable(@Nullable String storeId) {
        DataStore one = storeId == null ? null : container.stores.all().get(storeId);
        for (DataStore store : one == null ? container.stores.all().values() : List.of(one)) {
            if (store.id().isEmpty() || store.id().contains("/")) {
                return "the id of a data store must not be empty or contain a slash, was \"" + store.id() + '"';
            }
            for (Channel channel : store.channels().values()) {
                if (channel.object() == null || channel.quarantine() != null) {
                    return Reasons.unreadableStructure(channel.path(), channel.attributes().type(),
                            channel.quarantine()).sentence();
                }
            }
        }
        return null;
    }

    /** Leaves out the operations for which a test holds, which is asked once for each. For repairs. */
    public void omit(Predicate<ReplicaOperation> test) {
        omitted = test;
    }

    /**
     * Makes the summaries of this replica contain the last places of the structures that nothing refers to.
     *
     * @param places returns them, or null to store nothing
     * @return those in the summary from which the replica was loaded, or null
     */
    public @Nullable JsonObject keepPlaces(Supplier<@Nullable JsonObject> places) {
        garbage.places = places;
        return garbage.storedPlaces;
    }

    /** Returns whether the document has data structures other than its parts. */
    public boolean hasFurtherStructures() {
        // The root directory is no part.
        return container.stores.channels().size() > container.initial.present().size() + 1;
    }

    /** Adds an observer for the rest of the replica's life. */
    public void observe(ReplicaObserver observer) {
        observers.add(observer);
    }

    /** Returns the one object of a class that lives as long as this replica, such as an index. The first call creates it. */
    public <T> T companion(Class<T> type, Function<ContainerReplica, T> create) {
        Object companion = companions.get(type);
        if (companion == null) {
            companion = create.apply(this);
            companions.put(type, companion);
        }
        return type.cast(companion);
    }

    /**
     * Applies a message of the log as a client does, which ignores what it cannot read.
     *
     * @return what was wrong with it, or null
     * @throws IllegalArgumentException if it does not have the next sequence number
     * @throws ReplicaTooLarge                 if it needs too much memory; the replica must be discarded then
     */
    public @Nullable ReplicaProblem apply(SequencedMessage message) {
        return apply(message, bytes -> {});
    }

    /**
     * Does the same.
     *
     * @param needs receives the estimated bytes for the message, before each step that needs more. If it throws, the
     *              replica must be discarded
     */
    public @Nullable ReplicaProblem apply(SequencedMessage message, LongConsumer needs) {
        DecodingCost own = new DecodingCost(maxBytes, needs);
        own.add(message);
        found = null;
        cost = own;
        try {
            process(message);
        } finally {
            cost = null;
        }
        bytes += own.bytes();
        return found;
    }

    /**
     * Decodes a batch that is not stored yet. Apply or drop it before any other message is applied.
     *
     * @param messages those of one client, with the next sequence numbers
     * @throws ReplicaTooLarge if it needs too much memory; the replica is unchanged then
     */
    public ReplicaBatch prepare(List<SequencedMessage> messages) {
        return prepare(messages, bytes -> {});
    }

    /**
     * Does the same.
     *
     * @param needs receives the estimated bytes for the batch, before each step that needs more. If it throws, the
     *              replica is unchanged
     */
    public ReplicaBatch prepare(List<SequencedMessage> messages, LongConsumer needs) {
        return new Prepared(messages, new DecodingCost(maxBytes, needs));
    }

    @Override
    public MessageDecoder.Content decode(SequencedMessage message, String clientId) throws ProtocolException {
        MessageDecoder.Content content = applying != null ? applying.contents.removeFirst()
                : MessageDecoder.decode(message, clientId, container.parts.chunks, cost);
        overtaken = content instanceof MessageDecoder.Content.Envelopes several && isOvertaken(several.marks());
        return content;
    }

    private static boolean isOvertaken(MessageDecoder.Marks marks) {
        return JsonValue.of(true).equals(marks.metadata().get("overtaken"));
    }

    @Override
    public void apply(MessageDecoder.Envelope envelope, OperationContext context) {
        ReplicaOperation operation = operation(envelope, context.sequenceNumber(), context.clientId());
        if (omitted.test(operation)) {
            return;
        }
        note(checks.before(operation));
        copies.applied(operation, context, overtaken);
        for (ReplicaObserver observer : observers) {
            observer.before(operation);
        }
        try {
            container.operations.apply(envelope, context);
        } catch (RuntimeException e) {
            // It would fail in every client, and again each time that it is sent.
            note(checks.thrown(e));
        }
        note(checks.after(operation));
        if (applying != null) {
            note(copies.checkApplied(operation, context.referenceSequenceNumber()));
        }
        for (ReplicaObserver observer : observers) {
            observer.after(operation);
        }
    }

    @Override
    public void ignored(ProtocolException cause) {
        note(checks.unreadable(cause));
    }

    @Override
    public void quarantined(ProtocolException cause) {
        note(checks.judge(Fault.of(cause), cause.getMessage()));
    }

    private void process(SequencedMessage message) {
        if (message.sequenceNumber() != sequenceNumber() + 1) {
            throw new IllegalArgumentException(
                    "expected sequence number " + (sequenceNumber() + 1) + ", was " + message.sequenceNumber());
        }
        container.deltas.receive(List.of(message));
        surroundings.runDue();
    }

    private void note(@Nullable ReplicaProblem problem) {
        found = worse(found, problem);
    }

    private static @Nullable ReplicaProblem worse(@Nullable ReplicaProblem first, @Nullable ReplicaProblem second) {
        return first == null || second != null && second.kind().compareTo(first.kind()) > 0 ? second : first;
    }

    private static ReplicaOperation operation(MessageDecoder.Envelope envelope, int sequenceNumber, String clientId) {
        return new ReplicaOperation(envelope.value() instanceof JsonObject object ? object : JsonObject.EMPTY,
                envelope.metadata(), sequenceNumber, clientId);
    }

    /** A batch whose messages are decoded once, for the checks and for the container. */
    private final class Prepared implements ReplicaBatch {
        private final List<SequencedMessage> messages;
        private final ArrayDeque<MessageDecoder.Content> contents = new ArrayDeque<>(1);
        private final List<ReplicaOperation> operations = new ArrayList<>(1);
        private final DecodingCost size;
        private @Nullable ReplicaProblem problem;
        private @Nullable ProtocolException undecodable;
        private boolean applied;
        private boolean missesCopy;
        /* What its author has not seen, if late edits are checked. */
        private LateCheck.@Nullable Missed missed;
        /* The marks of the first message that has any. */
        private MessageDecoder.Marks first = MessageDecoder.Marks.NONE;
        /* The client sequence number of the first message that is more than a chunk, or 0. */
        private int firstCsn;

        Prepared(List<SequencedMessage> messages, DecodingCost size) {
            this.messages = messages;
            this.size = size;
            messages.forEach(size::add);
            try {
                decode();
            } catch (ProtocolException e) {
                problem = new ReplicaProblem(Kind.MALFORMED, e.getMessage());
            }
        }

        private void decode() throws ProtocolException {
            // The container's own one must not change before the batch is applied.
            ChunkReassembler chunks = new ChunkReassembler();
            boolean open = false;
            String clientId = "";
            for (SequencedMessage message : messages) {
                if (message.type() != MessageType.OP) {
                    if (messages.size() > 1 && message.type() != MessageType.NOOP) {
                        throw new ProtocolException("a batch contains a message of type " + message.type().wireName());
                    }
                    continue;
                }
                clientId = String.valueOf(message.clientId());
                MessageDecoder.Content content = decode(message, clientId, chunks);
                contents.add(content);
                MessageDecoder.Marks marks = MessageDecoder.Marks.NONE;
                switch (content) {
                    case MessageDecoder.Content.Envelopes several -> {
                        marks = several.marks();
                        add(several, message, clientId);
                    }
                    case MessageDecoder.Content.Undecodable packed -> {
                        marks = packed.marks();
                        undecodable = packed.cause();
                        problem = worse(problem,
                                ReplicaChecks.problemOf(Fault.of(undecodable), undecodable.getMessage()));
                    }
                    case MessageDecoder.Content.Chunk ignored -> {}
                }
                if (firstCsn == 0 && !(content instanceof MessageDecoder.Content.Chunk)) {
                    firstCsn = message.clientSequenceNumber();
                }
                // A copy of the store has left this batch out. Its author will take it back when it learns that.
                missesCopy |= container.parts.recent.isPassed(marks.batchId(), message.referenceSequenceNumber());
                first = first.metadata().size() == 0 ? marks : first;
                open = marks.batch() == null ? open : marks.batch();
                problem = worse(problem, checks.batchId(marks.batchId(), clientId));
            }
            if (open || chunks.left(clientId) > 0) {
                throw new ProtocolException("the batch is incomplete");
            }
        }

        private void add(MessageDecoder.Content.Envelopes several, SequencedMessage message, String clientId) {
            int reference = message.referenceSequenceNumber();
            int from = operations.size();
            several.envelopes().forEach(each -> operations.add(operation(each, message.sequenceNumber(), clientId)));
            // A batch with a message for each operation would be read again for each of them.
            Predicate<String> apart = from == 0 ? copies.apart(operations, reference) : path -> false;
            for (int i = from; i < operations.size(); i++) {
                ReplicaOperation operation = operations.get(i);
                problem = worse(problem, copies.check(operation, reference, apart));
                missesCopy |= copies.missesCopy(operation, reference, isOvertaken(several.marks()), apart);
                String removed = garbage.refusal(operation);
                problem = removed == null ? problem : worse(problem, new ReplicaProblem(Kind.REMOVED, removed));
            }
        }

        private MessageDecoder.Content decode(SequencedMessage message, String clientId, ChunkReassembler chunks)
                throws ProtocolException {
            if (undecodable != null) {
                // Without grouping, the first message of a compressed batch has the contents of all.
                return new MessageDecoder.Content.Undecodable(MessageDecoder.marks(message), undecodable);
            }
            return MessageDecoder.decode(message, clientId, chunks, size);
        }

        @Override
        public ContainerReplica replica() {
            return ContainerReplica.this;
        }

        @Override
        public String id() {
            String explicit = first.batchId();
            return explicit != null ? explicit : BatchIds.id(String.valueOf(messages.get(0).clientId()), firstCsn);
        }

        @Override
        public int count() {
            return first.batchCount();
        }

        @Override
        public List<ReplicaOperation> operations() {
            return operations;
        }

        @Override
        public long bytes() {
            return size.bytes();
        }

        @Override
        public boolean concurrent() {
            // A batch that is sent again has a later reference sequence number than the state in which it was made.
            SequencedMessage message = messages.get(0);
            return isOvertaken(first) || container.parts.recent.hasOtherAfter(
                    message.referenceSequenceNumber(), String.valueOf(message.clientId()), first.batchId());
        }

        @Override
        public boolean missesCopy() {
            return missesCopy;
        }

        @Override
        public void checkLateEdits() {
            SequencedMessage message = messages.get(0);
            String clientId = String.valueOf(message.clientId());
            int reference = message.referenceSequenceNumber();
            // A summary does not tell where others have edited.
            missed = container.late.received.since(clientId, reference, reference < base.sequenceNumber()
                    && container.parts.recent.hasOtherAfter(reference, clientId, first.batchId()));
            // A batch that is sent again gets only the exact check, so that a wrong forecast cannot hold it up for ever.
            if (problem == null && !isOvertaken(first) && new LateForecast(container, operations, missed).isLate()) {
                problem = ReplicaProblem.OUTDATED;
            }
        }

        @Override
        public int release() {
            return first.metadata().get("release") instanceof JsonNumber release ? (int) release.value() : 0;
        }

        @Override
        public @Nullable ReplicaProblem problem() {
            return problem;
        }

        @Override
        public boolean applied() {
            return applied;
        }

        @Override
        public @Nullable ReplicaProblem apply() {
            if (applied || problem != null && problem.refuses()) {
                return problem;
            }
            applied = true;
            applying = this;
            found = problem;
            bytes += size.bytes();
            ReceivedEdits received = container.late.received;
            try {
                received.check(missed);
                for (int i = 0; i < messages.size() && (found == null || !found.refuses()); i++) {
                    process(messages.get(i));
                }
                if (received.isLate()) {
                    note(ReplicaProblem.OUTDATED);
                }
            } finally {
                received.check(null);
                applying = null;
                problem = found;
            }
            return problem;
        }
    }
}
