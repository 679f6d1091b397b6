package dev.thalweg.container.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.device.StoredBatch;
import dev.thalweg.container.internal.work.EditDescriptions;
import dev.thalweg.container.internal.work.Returns;
import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.JoiningHost;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.ServiceConfiguration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the operations that the channels submit, and tracks them until they are acknowledged, possibly after several
 * reconnects.
 */
public final class Submissions implements BatchOrder {
    /** The maximum size of an uncompressed batch in bytes, as in Fluid's clients. Sockets accept at most a million. */
    static final int MAX_BATCH_BYTES = 716_800;

    /**
     * The maximum size of a batch before its compression: half of what clients decompress, because a batch can grow
     * when it is resubmitted.
     */
    private static final int MAX_PACKED_BYTES = OpCompressor.MAX_UNPACKED / 2;

    /** The number of resubmitted batches up to which they are sent in one task, however long that takes. */
    private static final int MAX_UNINTERRUPTED_BATCHES = 16;

    final ContainerRuntime container;
    private final Outbox outbox;
    public final PendingState pending = new PendingState();
    final SendWindow window = new SendWindow(pending);
    public final EditIds ids = new EditIds();
    final RejectedTyping typing = new RejectedTyping();
    public final Returns returns;
    public final LateEdits late;
    public final TypingBurst burst;
    /** Null until {@link #describeEdits}. */
    public @Nullable EditDescriptions descriptions;
    /** Receives the envelope of each edit before it is made, and can refuse it by throwing. */
    public @Nullable Listener<String> meter;
    /* Operations that the replacement of this container sends. They count as unacknowledged until it takes over. */
    private final List<PendingOp> taken = new ArrayList<>();
    /** The edits that could not be made again when they were resubmitted, unless a store has taken them over. */
    public final List<UnsentEdit> refused = new ArrayList<>();
    /* Whether nothing is sent until the next resubmission. */
    private boolean withheld;
    /* Whether new batches wait for the acknowledgement of those on their way. */
    private boolean held;
    /** Whether a message is being acknowledged, whose later operations may become pending again. */
    boolean acknowledging;
    private boolean mayAwaitResult;
    private int made;
    private int rejected;
    private int separate;
    private int announced;
    private boolean enforced;
    private int maxMessageSize;
    private int lag;
    private boolean dirty;

    Submissions(ContainerRuntime container) {
        this.container = container;
        returns = new Returns(container);
        late = new LateEdits(container);
        burst = new TypingBurst(container);
        outbox = new Outbox(container.services.timers(), this);
        limit(container.services.options().maxMessageSize());
    }

    /** Returns the number of unacknowledged operations. */
    public int count() {
        return outbox.size() + burst.operations.size() + pending.count() + taken.size();
    }

    /** Returns whether one of them is an edit of the application. */
    boolean hasEdits() {
        boolean[] found = {false};
        forEach(operation -> found[0] |= !operation.automatic());
        return found[0];
    }

    /** Gives the unsent edits their places from now on, because the application can read them. */
    public void describeEdits() {
        descriptions = descriptions == null ? new EditDescriptions(container) : descriptions;
    }

    /** Sets the maximum message size that the service has announced. */
    void limit(int characters) {
        announced = characters;
        maxMessageSize = enforced || characters != ServiceConfiguration.DEFAULT.maxMessageSize()
                ? characters
                : MAX_BATCH_BYTES;
    }

    /**
     * Called when the service has rejected a message as too large. Until then, the limit that Fluid's services announce
     * is ignored: they do not enforce it, and Fluid's clients exceed it.
     */
    void enforceLimit() {
        enforced = true;
        limit(announced);
    }

    /** Throws an {@link IllegalArgumentException} if an operation is too large to be sent in any form. */
    void requireFits(String envelope) {
        if (meter != null) {
            meter.on(envelope);
        }
        boolean packs = canCompress();
        int limit = maxBatchBytes();
        int most = Outbox.bytes(envelope);
        if (!packs && most > maxMessageSize && OutboundMessage.characters(envelope) > maxMessageSize) {
            throw new EditTooLarge(
                    "the operation needs a message of " + OutboundMessage.characters(envelope)
                            + " characters, but the service accepts at most " + maxMessageSize);
        }
        if (most > limit && OutboundMessage.bytes(envelope) > limit) {
            throw new EditTooLarge("the operation needs a message of " + OutboundMessage.bytes(envelope)
                    + " bytes, but the limit is " + limit);
        }
        // The exact size takes a pass over the text.
        int total = outbox.inBatch() && outbox.bytes() + most > limit ? outbox.bytes() + bytesInBatch(envelope) : 0;
        if (total > limit) {
            throw new EditTooLarge(
                    "the batch needs " + total + " bytes with this operation, but the limit is " + limit);
        }
    }

    /** Returns what an operation adds to the size of a batch. In a compressed group, it is neither escaped nor a message. */
    public int bytesInBatch(String envelope) {
        return canCompress() && container.parts.metadata.allowed().grouping()
                ? Utf8.length(envelope) + OutboundMessage.GROUP_MEMBER
                : Outbox.bytes(envelope);
    }

    /** Returns the maximum size of a batch, as counted by {@link #bytesInBatch}. */
    public int maxBatchBytes() {
        return canCompress() ? MAX_PACKED_BYTES : MAX_BATCH_BYTES;
    }

    private boolean canCompress() {
        return container.parts.metadata.allowed().compression() && OpCompressor.chunk(maxMessageSize) > 0;
    }

    public void submit(PendingOp operation) {
        mayAwaitResult |= awaitsResult(operation);
        outbox.add(operation);
        edited();
    }

    /* Without compression, an operation must fit one message, which each edit by itself may do. */
    boolean mayHoldBack() {
        outbox.submitHeld();
        return outbox.editing && outbox.held == null && canCompress();
    }

    void holdBack(BooleanSupplier submit) {
        outbox.submitHeld();
        outbox.held = submit;
        edited();
    }

    /** See {@link JoiningHost#submitHeld}. */
    public void submitHeld() {
        outbox.submitHeld();
    }

    private void edited() {
        if (!dirty) {
            dirty = true;
            late.seen = reference();
            notifyOfEdit(() -> container.events.tell(new ContainerEvent.Dirty()));
        }
    }

    /**
     * Runs a task that notifies listeners between the edits of a turn. They cannot know whether more edits follow, so
     * their calls wait in {@link #afterEdit} instead of ending the batch. Nothing ends that of a transaction anyway.
     */
    public void notifyOfEdit(Runnable listeners) {
        notifyOfEdit(false, listeners);
    }

    /**
     * Does the same.
     *
     * @param making whether an operation is about to be submitted, which may be the first of its turn
     */
    public void notifyOfEdit(boolean making, Runnable listeners) {
        boolean outer = outbox.notifying;
        outbox.notifying |= (making || outbox.size() > 0) && !outbox.inBatch();
        try {
            listeners.run();
        } finally {
            outbox.notifying = outer;
        }
    }

    /** Runs a task that ends the batch: now, or at the end of the turn if a listener of an edit has asked for it. */
    public void afterEdit(Runnable task) {
        if (outbox.notifying && !container.disposed()) {
            container.services.timers().afterTurn(task);
        } else {
            task.run();
        }
    }

    /** Returns whether an operation of a queue, a task manager or their like is pending. */
    boolean awaitsResult() {
        if (mayAwaitResult) {
            mayAwaitResult = false;
            forEach(operation -> mayAwaitResult |= awaitsResult(operation));
        }
        return mayAwaitResult;
    }

    private static boolean awaitsResult(PendingOp operation) {
        return operation instanceof PendingOp.Edit edit && !edit.operation().repeatable(false)
                && ChannelDriver.positional(edit.owner().object()) == null;
    }

    /** Adds an operation that the next one depends on. No listener runs between them. */
    void precede(PendingOp operation) {
        outbox.add(operation);
    }

    /** Ends the batch, even for a listener. Calls of the application use {@link ContainerRuntime#flush}. */
    public void flush() {
        outbox.flush();
        burst.end();
    }

    @Override
    public void setTypingInterval(int millis) {
        burst.interval = millis;
        burst.end();
    }

    @Override
    public void sendTyping() {
        if (burst.interval > 0) {
            container.flush();
        }
    }

    /**
     * Called before a message with several operations is applied. Operations that listeners submit meanwhile refer to
     * the previous message, because the current one is applied only partially.
     */
    public void beginGroup() {
        lag = 1;
    }

    /**
     * Returns the reference sequence number of new operations: that of the last message that has been applied
     * completely.
     */
    int reference() {
        return container.deltas.sequenceNumber() - lag;
    }

    /** Sets the reference sequence number of new operations, until it is set to the last processed one again. */
    public void referTo(int sequenceNumber) {
        lag = container.deltas.sequenceNumber() - sequenceNumber;
    }

    /** Returns the operations that a task submits, without sending them. */
    public List<PendingOp> collect(Runnable edits) {
        flush();
        return outbox.collect(edits);
    }

    /** Runs the edits of a transaction, and returns their operations. */
    public List<PendingOp> submittedBy(Runnable edits) {
        return outbox.submittedBy(edits);
    }

    /** Called after a message has been applied completely. */
    void endGroup() {
        if (lag > 0) {
            outbox.flush();
            lag = 0;
        }
    }

    /** Returns a number that the operations which are submitted now share only with those of their batch. */
    int batchNumber() {
        return outbox.taken;
    }

    /** Returns the number of the current transaction, or 0. */
    int transaction() {
        return outbox.transaction();
    }

    /**
     * Runs a transaction. No messages are processed meanwhile, so that all its operations have the same reference
     * sequence number.
     */
    void batch(Runnable edits) {
        try {
            container.deltas.holdDuring(() -> outbox.batch(edits));
        } finally {
            notifyIfSaved();
        }
    }

    /**
     * Sends collected operations. The operations of one turn form one batch unless they are too large.
     *
     * @param batchId  the id of a batch that is resubmitted, or null
     * @param together whether the operations must not be split into several batches
     */
    void send(List<PendingOp> operations, @Nullable String batchId, boolean together) {
        int series = burst.note(operations);
        if (lag == 0 && !withheld && burst.add(operations)) {
            return;
        }
        burst.end();
        int from = 0;
        int bytes = 0;
        for (int i = 0; !together && i < operations.size(); i++) {
            int more = Outbox.bytes(operations.get(i));
            if (bytes + more > MAX_BATCH_BYTES && i > from) {
                sendTogether(Outbox.part(operations, from, i), null, series);
                from = i;
                bytes = 0;
            }
            bytes += more;
        }
        sendTogether(from == 0 ? operations : Outbox.part(operations, from, operations.size()), batchId, series);
    }

    void sendTogether(List<PendingOp> operations, @Nullable String batchId, int series) {
        // A part is added before a store follows the container, and a store recognizes batches only by their ids.
        PendingBatch batch = new PendingBatch(operations,
                container.store.batchId(operations.size() == 2 && operations.get(1) instanceof PendingOp.Alias alias
                        ? RecentBatches.id(alias.storeId(), 1)
                        : batchId));
        batch.reference = reference();
        batch.seen = batch.reference;
        batch.number = ++made;
        batch.series = series;
        container.store.added(batch);
        transmit(batch);
    }

    /** Adds a batch of an earlier container to the pending ones. It has no number, but changes {@link #latest}. */
    public void inherit(PendingBatch batch) {
        made++;
        batch.inherited = true;
        pending.add(batch);
    }

    /** Adds a batch to the pending ones, and sends it if there is a connection. */
    void transmit(PendingBatch batch) {
        pending.add(batch);
        if (withheld || held || !container.connection.sends()) {
            container.connection.write();
        } else if (window.admits(batch)) {
            write(batch);
        }
    }

    private void write(PendingBatch batch) {
        String clientId = container.connection.clientId();
        if (clientId != null) {
            OutboundMessage.Batch encoded = OutboundMessage.batch(batch.operations, batch.batchId,
                    batch.parts.size(), maxMessageSize, container.parts.metadata.allowed(), OutboundMessage.forRules(
                            container.inbound.remoteEditAt > batch.seen, container.schema.release()));
            List<OutboundMessage> messages = encoded.messages();
            int lead = encoded.lead();
            batch.sent(clientId, container.connection.nextClientSequenceNumber(), lead, messages.size() - lead);
            container.noops.sent();
            // Send each chunk separately, because together they would exceed the socket's limit.
            int reference = batch.reference;
            for (int i = 0; i < lead && clientId.equals(container.connection.clientId()); i++) {
                container.connection.send(List.of(messages.get(i)), reference);
            }
            if (clientId.equals(container.connection.clientId())) {
                container.connection.send(Outbox.part(messages, lead, messages.size()), reference);
            }
        }
    }

    /**
     * Called when another client's operation has cancelled pending ones. They must be sent again before all later ones,
     * but not before it is known which are sequenced. A reconnect finds that out, and resubmits everything in order.
     */
    void withhold() {
        withheld = true;
        if (pending.intact) {
            pending.needResubmission();
        }
        container.inbound.afterMessage(() -> {
            if (withheld && container.connection.sends()) {
                container.connection.reconnect(Failure.temporary(0, "pending edits must be made again"), 0);
            }
        });
    }

    /** Sends no new batch until those on their way are acknowledged, see {@link PositionalKernel#onHiddenInsertion}. */
    void hold() {
        held = true;
        container.inbound.afterMessage(this::endHold);
    }

    private void endHold() {
        if (held && pending.inFlightOn() == null) {
            held = false;
            if (count() > 0) {
                withhold();
            }
        }
    }

    /** Sends nothing until {@link #resume}, because the service has ignored all pending batches. */
    public void pause() {
        pending.ignored();
        if (withheld || held) {
            pending.needResubmission();
        }
        withheld = true;
    }

    /** Sends the pending batches again on the same connection. */
    void resume() {
        if (pending.intact) {
            pending.intact = false;
            withheld = false;
            writeWaiting();
        } else {
            container.inbound.resubmit();
        }
    }

    private void writeWaiting() {
        for (PendingBatch next = window.next(); next != null && !withheld; next = window.next()) {
            write(next);
        }
    }

    @Override
    public int latest() {
        return made + (burst.operations.isEmpty() ? 0 : 1) + (outbox.size() > 0 ? 1 : 0);
    }

    /** Returns the number of the batch that gets the operations of this turn, or a later one. */
    public int current() {
        return made + (burst.operations.isEmpty() ? 1 : 2);
    }

    /** Returns a number below which the service has decided on all batches. */
    public int oldestPending() {
        PendingBatch first = pending.batches.peekFirst();
        return first == null ? made + 1 : first.number;
    }

    @Override
    public int rejected() {
        return rejected;
    }

    /** Reports the rejection of the batch with a {@linkplain BatchOrder number}. */
    public void reject(RejectedEdit edit, int number) {
        rejected = number;
        container.events.rejected.tell(edit);
    }

    /** Reports an edit that is not resubmitted. */
    void refuse(UnsentEdit edit) {
        refused.add(edit);
        returns.unsent(List.of(edit));
        container.inbound.afterMessage(() -> container.events.refused(edit));
    }

    /** Resubmits all unacknowledged operations in order. */
    void resubmit() {
        withheld = false;
        held = false;
        container.store.resubmit();
        notifyIfSaved();
    }

    /** Removes the pending batches, none of which may be on its way, and returns them for the present state. */
    public List<PendingBatch> rebase() {
        List<PendingBatch> batches = new ArrayList<>();
        for (PendingBatch old : takeSeparately()) {
            // The batch is sent even if it is empty now. It keeps its id: if the previous connection is still sequencing
            // batches, the first one is detected as a duplicate.
            batches.add(old.unsent(outbox.collect(() -> {
                for (PendingOp operation : old.operations) {
                    operation.owner().resubmit(operation);
                }
            }), old.batchId));
        }
        batches.forEach(batch -> batch.reference = reference());
        return batches;
    }

    /** Removes the pending batches, and returns them with ids, and as they were before they were joined and sent. */
    public List<PendingBatch> takeSeparately() {
        late.mark();
        List<PendingBatch> all = new ArrayList<>();
        for (PendingBatch batch : pending.drain()) {
            List<PendingOp> remaining = batch.remaining();
            boolean whole = remaining.size() == batch.operations.size();
            for (PendingBatch part : whole && !batch.parts.isEmpty() ? batch.parts : List.of(batch)) {
                PendingBatch unsent = part.unsent(whole ? part.operations : remaining,
                        part.batchId != null ? part.batchId : container.store.resubmissionId(part));
                unsent.inherited |= batch.clientId() != null;
                all.add(unsent);
            }
        }
        return all;
    }

    /** Sends batches that are resubmitted. Consecutive ones are joined if there are many, and so may be typing. */
    public void transmitAll(List<PendingBatch> batches) {
        container.deltas.runs.run(() -> joinAndTransmit(batches));
    }

    private void joinAndTransmit(List<PendingBatch> batches) {
        List<BatchJoining.Candidate> candidates = new ArrayList<>();
        PendingBatch previous = null;
        for (PendingBatch batch : batches) {
            candidates.add(new BatchJoining.Candidate(batch.bytes(),
                    !container.store.keepsBatches()
                            || previous != null && StoredBatch.distance(previous.batchId, batch.batchId) == 1,
                    previous != null && burst.joins(previous, batch)));
            previous = batch;
        }
        int keys = typing.together(batches);
        boolean retry = typing.retry != 0;
        typing.retry = 0;
        for (int first = 0; first < batches.size();) {
            int end = BatchJoining.end(candidates, first, keys, separate);
            PendingBatch joined = PendingBatch.join(Outbox.part(batches, first, end));
            joined.typing = first == 0 && keys > 1;
            joined.retried = joined.typing && retry;
            if (first == 0 && retry && end < batches.size()) {
                // The next batch does not continue it, so its next rejection is final.
                joined.series = 0;
            }
            joined.reference = reference();
            transmit(joined);
            interruptIfSlow(batches.size() - end);
            first = end;
        }
    }

    /* Lets the batches that are left wait for another task, if there are many and this one has taken long. */
    private void interruptIfSlow(int left) {
        if (left > MAX_UNINTERRUPTED_BATCHES && !window.interrupted) {
            window.interrupted = container.deltas.runs.interrupt(() -> container.deltas.runs.run(this::writeMore));
        }
    }

    private void writeMore() {
        window.interrupted = false;
        while (!withheld && container.connection.sends()) {
            PendingBatch next = window.next();
            if (next == null) {
                return;
            }
            write(next);
            interruptIfSlow(pending.waiting.size());
        }
    }

    /** Keeps at least this many of the oldest batches from being joined, because one of them was rejected. */
    void separate(int batches) {
        separate = Math.max(separate, batches);
    }

    /** Calls a visitor for all unacknowledged operations. */
    public void forEach(Listener<PendingOp> visitor) {
        outbox.submitHeld();
        taken.forEach(visitor::on);
        pending.forEach(visitor);
        burst.operations.forEach(visitor::on);
        outbox.forEach(visitor);
    }

    /** Returns the operations that were not taken before. They remain unacknowledged until {@link #stored}. */
    List<PendingBatch> take() {
        List<PendingBatch> all = pending.drain();
        if (outbox.size() > 0) {
            all.add(new PendingBatch(outbox.take(0), null));
        }
        all.forEach(batch -> taken.addAll(batch.remaining()));
        return all;
    }

    /** Called when the replacement of this container has stored all taken operations except for some. */
    void stored(List<PendingOp> except) {
        taken.clear();
        taken.addAll(except);
    }

    /** Returns whether the next acknowledgement will come from a connection, which may be a previous one. */
    public boolean expects(@Nullable String clientId) {
        return pending.expects(clientId);
    }

    /** Processes a sequenced message of this client. */
    void acknowledge(int clientSequenceNumber, OperationContext context) {
        PendingBatch batch = pending.batches.getFirst();
        int expected = batch.nextCsn();
        List<PendingOp> acknowledged = pending.acknowledge(clientSequenceNumber);
        if (acknowledged == null) {
            container.connection
                    .close(Failure.permanent(0, "message " + clientSequenceNumber + " of " + context.clientId()
                            + " was sequenced, expected message " + expected));
            return;
        }
        if (acknowledged.size() > 1) {
            beginGroup();
        }
        acknowledging(() -> acknowledged.forEach(operation -> acknowledge(operation, batch, context)));
        if (context.clientId().equals(container.connection.clientId())) {
            container.connection.progress();
            window.acknowledged();
            writeWaiting();
        }
        if (held) {
            container.inbound.afterMessage(this::endHold);
        }
        notifyIfSaved();
    }

    /** Runs a task that acknowledges operations which were removed from the pending ones before. */
    public void acknowledging(Runnable task) {
        acknowledging = true;
        try {
            task.run();
        } finally {
            acknowledging = false;
        }
        late.acknowledged();
    }

    /** Acknowledges an operation of a batch. If it has had no effect, it becomes pending again. */
    public void acknowledge(PendingOp operation, PendingBatch batch, OperationContext context) {
        returns.acknowledging(operation);
        operation.owner().acknowledge(operation, context);
        if (operation instanceof PendingOp.Edit edit) {
            returns.deletions.acknowledged(edit, batch.reference);
        }
        if (operation instanceof PendingOp.Edit edit && edit.owner().mustRepeat(edit)) {
            pending.addCancelled(edit, batch.idOf(edit));
        }
    }

    /** Returns whether the next acknowledgement is for a chunk, but not the last one. */
    boolean chunkDue() {
        return pending.chunkDue();
    }

    /** Returns whether some but not all chunks of a message have been acknowledged. */
    boolean insideChunks() {
        return pending.insideChunks();
    }

    /**
     * Adds the id of the expected batch to the metadata of a message of this client. The last chunk of a message does
     * not contain it.
     */
    MessageDecoder.Marks withPendingBatchId(MessageDecoder.Marks marks) {
        return new MessageDecoder.Marks(marks.batch(), pending.dueBatchId(), 1);
    }

    /** Returns the client id with which the oldest pending operation was sent, or null if none is in flight. */
    @Nullable
    String inFlightOn() {
        String clientId = pending.inFlightOn();
        return clientId == null ? container.store.predecessor() : clientId;
    }

    public void notifyIfSaved() {
        returns.endIfDecided();
        if (dirty && !acknowledging && count() == 0) {
            dirty = false;
            window.open();
            typing.reset();
            returns.whenListed(() -> {
                if (!dirty) {
                    container.events.tell(new ContainerEvent.Saved());
                }
            });
        }
    }
}
