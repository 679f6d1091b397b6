package dev.thalweg.container;

import dev.thalweg.container.internal.Replica;
import dev.thalweg.container.internal.Replica.Problem.Kind;
import dev.thalweg.container.internal.ReplicaParts;
import dev.thalweg.container.internal.ReplicaPast;
import dev.thalweg.container.internal.ReplicaSize;
import dev.thalweg.container.internal.ReplicaSummaries;
import dev.thalweg.dds.OperationContext;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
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

/** A container as a {@link Replica}. */
/*
 * It applies messages with the same code as every client, and takes what that code reports for the problems of a batch.
 * So the service refuses exactly what would have been ignored by clients, or quarantined a channel.
 */
final class ContainerReplica implements Replica, Inbound.Interceptor {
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
    private final List<Observer> observers = new ArrayList<>();
    private final Map<Class<?>, Object> companions = new HashMap<>();
    private Predicate<Operation> omitted = operation -> false;
    /* The batch that is being applied, or null for a message of the log. */
    private @Nullable Prepared applying;
    /* That of the message of the log that is being applied. */
    private @Nullable DecodingCost cost;
    private @Nullable Problem found;
    /* Of the message that is being applied. */
    private boolean overtaken;

    ContainerReplica(Source source, ChannelTypes types) throws ProtocolException {
        maxBytes = source.maxBytes();
        SummaryNode.Tree tree = CompressedSummary.expand(source.summary().tree(),
                source.capacity() / DecodingCost.PER_UNPACKED_BYTE);
        bytes = MemoryEstimate.of(tree);
        if (bytes > source.capacity()) {
            throw new TooLarge(bytes, source.capacity());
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
        container.inbound.interceptor = this;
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

    @Override
    public ContainerRuntime container() {
        return container;
    }

    @Override
    public int sequenceNumber() {
        return container.sequenceNumber();
    }

    @Override
    public ReplicaSummaries summaries() {
        return new ContainerSummaries(container, base, garbage);
    }

    @Override
    public ReplicaPast past() {
        return new ContainerPast(this);
    }

    @Override
    public ReplicaParts parts() {
        return new ContainerParts(container);
    }

    @Override
    public long bytes() {
        return bytes;
    }

    @Override
    public ReplicaSize size() {
        return measured;
    }

    @Override
    public int collect(double now, double afterMillis) {
        // Recent edits contain the handles that they have removed.
        var unused = container.stores.prepareSummary(-1);
        return garbage.collect(now, afterMillis);
    }

    @Override
    public @Nullable String damage() {
        for (Channel channel : container.stores.channels()) {
            if (channel.damaged() && container.parts.metadata.unknownFeature() == null) {
                return channel.path() + ": " + channel.quarantine();
            }
        }
        return null;
    }

    @Override
    public @Nullable String unreadable(@Nullable String storeId) {
        DataStore one = storeId == null ? null : container.stores.all().get(storeId);
        for (DataStore store : one == null ? container.stores.all().values() : List.of(one)) {
            if (store.id().isEmpty() || store.id().contains("/")) {
                return "the id of a data store must not be empty or contain a slash, was \"" + store.id() + '"';
            }
            for (Channel channel : store.channels().values()) {
                if (channel.object() == null || channel.quarantine() != null) {
                    return Reasons.unreadableStructure(channel.path(), channel.attributes().type(),
                            channel.quarantine());
                }
            }
        }
        return null;
    }

    @Override
    public void omit(Predicate<Operation> test) {
        omitted = test;
    }

    @Override
    public @Nullable JsonObject keepPlaces(Supplier<@Nullable JsonObject> places) {
        garbage.places = places;
        return garbage.storedPlaces;
    }

    @Override
    public boolean hasFurtherStructures() {
        // The root directory is no part.
        return container.stores.channels().size() > container.initial.present().size() + 1;
    }

    @Override
    public void observe(Observer observer) {
        observers.add(observer);
    }

    @Override
    public <T> T companion(Class<T> type, Function<Replica, T> create) {
        Object companion = companions.get(type);
        if (companion == null) {
            companion = create.apply(this);
            companions.put(type, companion);
        }
        return type.cast(companion);
    }

    @Override
    public @Nullable Problem apply(SequencedMessage message, LongConsumer needs) {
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

    @Override
    public Batch prepare(List<SequencedMessage> messages, LongConsumer needs) {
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
        Operation operation = operation(envelope, context.sequenceNumber(), context.clientId());
        if (omitted.test(operation)) {
            return;
        }
        note(checks.before(operation));
        copies.applied(operation, context, overtaken);
        for (Observer observer : observers) {
            observer.before(operation);
        }
        try {
            container.inbound.apply(envelope, context);
        } catch (RuntimeException e) {
            // It would fail in every client, and again each time that it is sent.
            note(checks.thrown(e));
        }
        note(checks.after(operation));
        if (applying != null) {
            note(copies.checkApplied(operation, context.referenceSequenceNumber()));
        }
        for (Observer observer : observers) {
            observer.after(operation);
        }
    }

    @Override
    public void ignored(ProtocolException cause) {
        note(checks.unreadable(cause));
    }

    @Override
    public void quarantined(ProtocolException cause) {
        note(checks.judge(cause.fault(), cause.getMessage()));
    }

    private void process(SequencedMessage message) {
        if (message.sequenceNumber() != sequenceNumber() + 1) {
            throw new IllegalArgumentException(
                    "expected sequence number " + (sequenceNumber() + 1) + ", was " + message.sequenceNumber());
        }
        container.deltas.receive(List.of(message));
        surroundings.runDue();
    }

    private void note(@Nullable Problem problem) {
        found = worse(found, problem);
    }

    private static @Nullable Problem worse(@Nullable Problem first, @Nullable Problem second) {
        return first == null || second != null && second.kind().compareTo(first.kind()) > 0 ? second : first;
    }

    private static Operation operation(MessageDecoder.Envelope envelope, int sequenceNumber, String clientId) {
        return new Operation(envelope.value() instanceof JsonObject object ? object : JsonObject.EMPTY,
                envelope.metadata(), sequenceNumber, clientId);
    }

    /** A batch whose messages are decoded once, for the checks and for the container. */
    private final class Prepared implements Batch {
        private final List<SequencedMessage> messages;
        private final ArrayDeque<MessageDecoder.Content> contents = new ArrayDeque<>(1);
        private final List<Operation> operations = new ArrayList<>(1);
        private final DecodingCost size;
        private @Nullable Problem problem;
        private @Nullable ProtocolException undecodable;
        private boolean applied;
        private boolean missesCopy;
        /* What its author has not seen, if late edits are checked. */
        private LateCheck.@Nullable Missed missed;
        /* Those of the first message that has any. */
        private MessageDecoder.Marks first = MessageDecoder.Marks.NONE;

        Prepared(List<SequencedMessage> messages, DecodingCost size) {
            this.messages = messages;
            this.size = size;
            messages.forEach(size::add);
            try {
                decode();
            } catch (ProtocolException e) {
                problem = new Problem(Kind.MALFORMED, e.getMessage());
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
                                ReplicaChecks.problemOf(undecodable.fault(), undecodable.getMessage()));
                    }
                    case MessageDecoder.Content.Chunk ignored -> {}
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
                Operation operation = operations.get(i);
                problem = worse(problem, copies.check(operation, reference, apart));
                missesCopy |= copies.missesCopy(operation, reference, isOvertaken(several.marks()), apart);
                String removed = garbage.refusal(operation);
                problem = removed == null ? problem : worse(problem, new Problem(Kind.REMOVED, removed));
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
        public Replica replica() {
            return ContainerReplica.this;
        }

        @Override
        public List<Operation> operations() {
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
            missed = container.submissions.late.received.since(clientId, reference, reference < base.sequenceNumber()
                    && container.parts.recent.hasOtherAfter(reference, clientId, first.batchId()));
            // A batch that is sent again gets only the exact check, so that a wrong forecast cannot hold it up for ever.
            if (problem == null && !isOvertaken(first) && new LateForecast(container, operations, missed).isLate()) {
                problem = new Problem(Kind.OUTDATED, Reasons.outdated());
            }
        }

        @Override
        public int release() {
            return first.metadata().get("release") instanceof JsonNumber release ? (int) release.value() : 0;
        }

        @Override
        public @Nullable Problem problem() {
            return problem;
        }

        @Override
        public boolean applied() {
            return applied;
        }

        @Override
        public @Nullable Problem apply() {
            if (applied || problem != null && problem.refuses()) {
                return problem;
            }
            applied = true;
            applying = this;
            found = problem;
            bytes += size.bytes();
            ReceivedEdits received = container.submissions.late.received;
            try {
                received.check(missed);
                for (int i = 0; i < messages.size() && (found == null || !found.refuses()); i++) {
                    process(messages.get(i));
                }
                if (received.isLate()) {
                    note(new Problem(Kind.OUTDATED, Reasons.outdated()));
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
