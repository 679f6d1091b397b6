package dev.thalweg.container.internal.edits;

import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.RejectedEdit;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.connection.Events;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.JoiningHost;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the operations that the channels submit, and tracks them until they are acknowledged, possibly after several
 * reconnects.
 *
 * <p>Each unacknowledged operation is in exactly one place, and the places are ordered by age: {@link PendingState} has the
 * oldest, in batches, then comes the {@link TypingBurst}, and the {@link Outbox} has those of the present turn. The service
 * acknowledges operations in this order, and kernels rely on it. So no operation may overtake another one.
 *
 * <p>Ada sets {@code title} and {@code price} in one click. Both operations wait in the outbox, and become batch 1 when the
 * turn ends. If her connection is lost before the acknowledgement, the batch stays pending, and her next click becomes batch
 * 2 behind it. On the next connection, both batches are encoded for the present state and sent in their order.
 */
public final class Submissions implements BatchOrder {
    /** The number of resubmitted batches up to which they are sent in one task, however long that takes. */
    private static final int MAX_UNINTERRUPTED_BATCHES = 16;

    /** Is set once, when the layers above exist. */
    @SuppressWarnings("NullAway.Init")
    public BatchWatcher watcher;
    public final EditIds ids = new EditIds();
    public final RejectedTyping typing = new RejectedTyping();
    public final TypingBurst burst;
    public final SendWindow window;
    /** The edits that could not be made again when they were resubmitted, unless a store has taken them over. */
    public final List<UnsentEdit> refused = new ArrayList<>();
    /** Null until {@link #describeEdits}. */
    public @Nullable EditDescriptions descriptions;
    /** Whether a message is being acknowledged, whose later operations may become pending again. */
    public boolean acknowledging;
    private final Timers timers;
    private final Events events;
    private final QuorumState quorum;
    private final DeltaManager deltas;
    private final Connection connection;
    private final ContainerState state;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final BatchLimits limits;
    private final NoopScheduler noops;
    private final Outbox outbox;
    /* Operations that the replacement of this container sends. They count as unacknowledged until it takes over. */
    private final List<PendingOp> taken = new ArrayList<>();
    /* Whether nothing is sent, because the pending batches must be sent again first. The next resubmission clears it. */
    private boolean withheld;
    /* Whether new batches wait for the acknowledgement of those on their way. When that has come, they are withheld. */
    private boolean held;
    /* Whether awaitsResult() has to search. A search without a result clears it. */
    private boolean mayAwaitResult;
    /* The number of the newest batch, and that of the batch whose rejection was reported last. */
    private int made;
    private int rejected;
    /* By how many messages the state in which edits are made is behind the message that is being processed. */
    private int lag;
    /* Whether listeners have received the event Dirty, and no Saved since. */
    private boolean dirty;

    public Submissions(Timers timers, Events events, QuorumState quorum, DeltaManager deltas, Connection connection,
            ContainerState state, DelayedTasks tasks, PendingState pending, BatchLimits limits, NoopScheduler noops) {
        this.timers = timers;
        this.events = events;
        this.quorum = quorum;
        this.deltas = deltas;
        this.connection = connection;
        this.state = state;
        this.tasks = tasks;
        this.pending = pending;
        this.limits = limits;
        this.noops = noops;
        window = new SendWindow(pending);
        burst = new TypingBurst(timers, deltas, connection, this);
        outbox = new Outbox(timers, limits, this);
    }

    /** Returns the number of unacknowledged operations. */
    public int count() {
        return outbox.size() + burst.operations.size() + pending.count() + taken.size();
    }

    /** Returns whether one of them is an edit of the application. */
    public boolean hasEdits() {
        boolean[] found = {false};
        forEach(operation -> found[0] |= !operation.automatic());
        return found[0];
    }

    /** Gives the unsent edits their places from now on, because the application can read them. */
    public void describeEdits() {
        descriptions = descriptions == null ? new EditDescriptions(quorum, connection) : descriptions;
    }

    /** Throws an {@link IllegalArgumentException} if an operation cannot be sent, alone or with the present transaction. */
    void requireFits(String envelope) {
        limits.requireFits(envelope, outbox);
    }

    public void submit(PendingOp operation) {
        mayAwaitResult |= awaitsResult(operation);
        outbox.add(operation);
        edited();
    }

    /* Without compression, an operation must fit one message, which each edit by itself may do. */
    boolean mayHoldBack() {
        outbox.submitHeld();
        return outbox.editing && outbox.held == null && limits.canCompress();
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
            watcher.dirty(reference());
            notifyOfEdit(() -> events.tell(new ContainerEvent.Dirty()));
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
        if (outbox.notifying && !connection.closed()) {
            timers.afterTurn(task);
        } else {
            task.run();
        }
    }

    /** Returns whether an operation of a queue, a task manager or their like is pending. */
    public boolean awaitsResult() {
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

    /** Ends the batch, even for a listener. Calls of the application use {@link #requestFlush}. */
    public void flush() {
        outbox.flush();
        burst.end();
    }

    /** Ends the batch now, or at the end of the turn for a listener of an edit. */
    public void requestFlush() {
        afterEdit(this::flush);
    }

    @Override
    public void setTypingInterval(int millis) {
        burst.interval = millis;
        burst.end();
    }

    @Override
    public void sendTyping() {
        if (burst.interval > 0) {
            requestFlush();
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
    public int reference() {
        return deltas.sequenceNumber() - lag;
    }

    /** Sets the reference sequence number of new operations, until it is set to the last processed one again. */
    public void referTo(int sequenceNumber) {
        lag = deltas.sequenceNumber() - sequenceNumber;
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
    public void endGroup() {
        if (lag > 0) {
            outbox.flush();
            lag = 0;
        }
    }

    /** Returns a number that the operations which are submitted now share only with those of their batch. */
    int batchNumber() {
        return outbox.taken;
    }

    /** Hands the complete edits to the store before an abnormal end. */
    public void abort() {
        outbox.abandonTransaction();
        outbox.flush();
        burst.end();
    }

    /** Returns whether a transaction is running or a batch is being resubmitted. */
    public boolean inBatch() {
        return outbox.inBatch();
    }

    /** Returns the number of the current transaction, or 0. */
    public int transaction() {
        return outbox.transaction();
    }

    /**
     * Runs a transaction. No messages are processed meanwhile, so that all its operations have the same reference
     * sequence number.
     */
    public void batch(Runnable edits) {
        try {
            deltas.holdDuring(() -> outbox.batch(edits));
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
            if (bytes + more > OutboundMessage.MAX_BATCH_BYTES && i > from) {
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
                watcher.batchId(operations.size() == 2 && operations.get(1) instanceof PendingOp.Alias alias
                        ? BatchIds.id(alias.storeId(), 1)
                        : batchId));
        batch.reference = reference();
        batch.seen = batch.reference;
        batch.number = ++made;
        batch.series = series;
        watcher.added(batch);
        transmit(batch);
    }

    /** Adds a batch of an earlier container to the pending ones. It has no number, but changes {@link #latest}. */
    public void inherit(PendingBatch batch) {
        made++;
        batch.inherited = true;
        pending.add(batch);
    }

    /** Adds a batch to the pending ones, and sends it if there is a connection. */
    public void transmit(PendingBatch batch) {
        pending.add(batch);
        if (withheld || held || !connection.sends()) {
            connection.write();
        } else if (window.admits(batch)) {
            write(batch);
        }
    }

    private void write(PendingBatch batch) {
        String clientId = connection.clientId();
        if (clientId != null) {
            OutboundMessage.Batch encoded = limits.encode(batch,
                    OutboundMessage.forRules(deltas.remoteEditAt > batch.seen, state.schema.release()));
            List<OutboundMessage> messages = encoded.messages();
            int lead = encoded.lead();
            batch.sent(clientId, connection.nextClientSequenceNumber(), lead, messages.size() - lead);
            noops.sent();
            // Send each chunk separately, because together they would exceed the socket's limit.
            int reference = batch.reference;
            for (int i = 0; i < lead && clientId.equals(connection.clientId()); i++) {
                connection.send(List.of(messages.get(i)), reference);
            }
            if (clientId.equals(connection.clientId())) {
                connection.send(Outbox.part(messages, lead, messages.size()), reference);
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
        tasks.afterMessage(() -> {
            if (withheld && connection.sends()) {
                connection.reconnect(Failure.temporary(0, "pending edits must be made again"), 0);
            }
        });
    }

    /** Sends no new batch until those on their way are acknowledged, see {@link PositionalKernel#onHiddenInsertion}. */
    void hold() {
        held = true;
        tasks.afterMessage(this::endHold);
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

    /** Sends the pending batches again on the same connection, which must be {@linkplain PendingState#intact intact}. */
    public void resume() {
        pending.intact = false;
        withheld = false;
        writeWaiting();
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
        events.rejected.tell(edit);
    }

    /** Reports an edit that is not resubmitted. */
    void refuse(UnsentEdit edit) {
        refused.add(edit);
        watcher.refused(edit);
        tasks.afterMessage(() -> events.refused(edit));
    }

    /** Lets batches be sent again, because all pending ones are about to be resubmitted. */
    public void release() {
        withheld = false;
        held = false;
    }

    /** Returns what the owners of some operations submit in their place, without sending it. */
    public List<PendingOp> resubmitted(List<PendingOp> operations) {
        return outbox.collect(() -> {
            for (PendingOp operation : operations) {
                operation.owner().resubmit(operation);
            }
        });
    }

    /** Lets the batches that are left wait for another task, if there are many and this one has taken long. */
    public void interruptIfSlow(int left) {
        if (left > MAX_UNINTERRUPTED_BATCHES && !window.interrupted) {
            window.interrupted = deltas.runs.interrupt(() -> deltas.runs.run(this::writeMore));
        }
    }

    private void writeMore() {
        window.interrupted = false;
        while (!withheld && connection.sends()) {
            PendingBatch next = window.next();
            if (next == null) {
                return;
            }
            write(next);
            interruptIfSlow(pending.waiting.size());
        }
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
    public List<PendingBatch> take() {
        List<PendingBatch> all = pending.drain();
        if (outbox.size() > 0) {
            all.add(new PendingBatch(outbox.take(0), null));
        }
        all.forEach(batch -> taken.addAll(batch.remaining()));
        return all;
    }

    /** Called when the replacement of this container has stored all taken operations except for some. */
    public void stored(List<PendingOp> except) {
        taken.clear();
        taken.addAll(except);
    }

    /** Processes a sequenced message of this client. */
    public void acknowledge(int clientSequenceNumber, OperationContext context) {
        PendingBatch batch = pending.batches.getFirst();
        int expected = batch.nextCsn();
        List<PendingOp> acknowledged = pending.acknowledge(clientSequenceNumber);
        if (acknowledged == null) {
            connection.close(Failure.permanent(0, "message " + clientSequenceNumber + " of " + context.clientId()
                    + " was sequenced, expected message " + expected));
            return;
        }
        if (acknowledged.size() > 1) {
            beginGroup();
        }
        acknowledging(() -> acknowledged.forEach(operation -> acknowledge(operation, batch, context)));
        if (context.clientId().equals(connection.clientId())) {
            connection.progress();
            window.acknowledged();
            writeWaiting();
        }
        if (held) {
            tasks.afterMessage(this::endHold);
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
        watcher.acknowledged();
    }

    /** Acknowledges an operation of a batch. If it has had no effect, it becomes pending again. */
    public void acknowledge(PendingOp operation, PendingBatch batch, OperationContext context) {
        watcher.acknowledging(operation);
        operation.owner().acknowledge(operation, context);
        if (operation instanceof PendingOp.Edit edit) {
            watcher.acknowledged(edit, batch.reference);
        }
        if (operation instanceof PendingOp.Edit edit && edit.owner().mustRepeat(edit)) {
            pending.addCancelled(edit, batch.idOf(edit));
        }
    }

    public void notifyIfSaved() {
        watcher.decided();
        if (dirty && !acknowledging && count() == 0) {
            dirty = false;
            window.open();
            typing.reset();
            watcher.whenListed(() -> {
                if (!dirty) {
                    events.tell(new ContainerEvent.Saved());
                }
            });
        }
    }
}
