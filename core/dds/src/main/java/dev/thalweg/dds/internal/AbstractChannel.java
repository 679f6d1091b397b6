package dev.thalweg.dds.internal;

import dev.thalweg.dds.ChannelEvent;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Roster;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.json.internal.JsonDepth;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.ThrowableCollector;
import dev.thalweg.text.internal.DocumentUndo;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of every {@link SharedObject} that connects its {@link Kernel} to a container. A DDS calls the protected
 * methods, and containers reach the package-private ones through {@link ChannelDriver}.
 *
 * @param <O> the operations
 * @param <E> the events
 */
public abstract class AbstractChannel<O extends ChannelOperation, E extends ChannelEvent> {
    /*
     * The maximum nesting depth of an operation. The message around it adds 4 levels, and other readers limit the
     * total.
     */
    private static final int MAX_DEPTH = JsonLimits.DEFAULT.maxDepth() - 4;

    private final Kernel<O, E> kernel;
    private @Nullable ChannelHost host;
    private @Nullable OperationObserver<? super O> observer;
    private final CurrentEdit currentEdit = new CurrentEdit();
    private @Nullable Restores restores;
    private boolean closed;
    /** See {@link ChannelDriver#mark}. */
    JsonObject marks = JsonObject.EMPTY;
    /** See {@link ChannelDriver#receiving}. */
    @Nullable
    Effects received;

    /** Creates a channel that belongs to no container yet. */
    protected AbstractChannel(Kernel<O, E> kernel) {
        this.kernel = kernel;
    }

    /** Returns the channel type. */
    protected abstract ChannelType<?> type();

    /** Returns the channel's id in its data store. */
    protected abstract String id();

    /** Passes one event to the listeners. */
    protected abstract void notifyListeners(E event);

    final boolean submitStored(JsonValue contents) throws ProtocolException {
        O operation = kernel.restore(contents, reference());
        if (operation != null) {
            // The events of strings and matrices stay in a queue until they have been iterated.
            ThrowableCollector.forEach(kernel.local(operation), event -> {});
            requireHost().submit(operation.toJson(), operation);
        }
        return operation != null;
    }

    /* A delta would only remove what its author had seen then. */
    final @Nullable Runnable again(JsonValue contents) throws ProtocolException {
        O operation = kernel.read(contents);
        return operation.repeatable(true) && !(operation instanceof DeltaOperation) && kernel.fits(operation)
                ? () -> submit(operation) : null;
    }

    final @Nullable ChannelHost hostIfAny() {
        return host;
    }

    final String nameInMessages() {
        String key = host == null ? null : host.key();
        return key == null ? id() : "\"" + key + "\"";
    }

    final boolean canWithdrawAlone(ChannelOperation operation) {
        return kernel instanceof IndependentKernel<O, E> independent && independent.isIndependent(mine(operation))
                && !(observer instanceof WithdrawalObserver taking && taking.isReverting());
    }

    final boolean isRepaired(ChannelOperation operation) {
        return observer instanceof WithdrawalObserver taking && taking.repairs(operation);
    }

    final Withdrawal<O, E> startWithdrawal(List<ChannelOperation> pending, boolean oldest) {
        List<O> operations = new ArrayList<>();
        pending.forEach(operation -> operations.add(mine(operation)));
        Withdrawal<O, E> withdrawal = oldest ? ((IndependentKernel<O, E>) kernel).withdrawalOfOldest()
                : kernel.withdrawal();
        withdrawal.start(operations, observer, this::tell);
        return withdrawal;
    }

    final Restores restores() {
        if (restores == null) {
            restores = new Restores();
        }
        return restores;
    }

    final CurrentEdit currentEdit() {
        return currentEdit;
    }

    @SuppressWarnings("unchecked") // A kernel has one type of events.
    final UndoKernel.Reconciled<E> reconcilePending() {
        if (!(kernel instanceof UndoKernel<?>)) {
            return new UndoKernel.Reconciled<>(false, List::of);
        }
        UndoKernel.Reconciled<E> result = ((UndoKernel<E>) kernel).reconcile();
        afterMessage(() -> tell(result.events().get()));
        return result;
    }

    final Kernel<O, E> kernel() {
        return kernel;
    }

    final Subscription observe(OperationObserver<? super O> observer) {
        if (this.observer != null) {
            throw new IllegalStateException("channel " + nameInMessages() + " already has an operation observer");
        }
        this.observer = observer;
        return () -> {
            if (this.observer == observer) {
                this.observer = null;
            }
        };
    }

    final void afterThisMessage(Runnable work) {
        requireHost().afterMessage(() -> {
            if (writable()) {
                work.run();
            }
        });
    }

    final void bind(ChannelHost host) {
        if (this.host != null) {
            throw new IllegalStateException("channel " + id() + " already belongs to a container");
        }
        this.host = host;
        bound();
    }

    final void process(JsonValue contents, OperationContext context, @Nullable ChannelOperation own)
            throws ProtocolException {
        Effects effects = received;
        received = null;
        O operation = own == null ? kernel.read(contents) : mine(own);
        if (effects != null && kernel instanceof RemovingKernel removing) {
            removing.receiving(operation, effects);
        }
        if (own == null && restores != null) {
            restores.record(operation, context.clientId());
        }
        List<E> events = sequenced(operation, context, own != null);
        try {
            if (observer != null) {
                observer.sequenced(operation, context.clientId(), own != null);
            }
        } finally {
            // The state has changed, so listeners must be notified even if the observer throws.
            tell(events);
        }
    }

    final void resubmit(ChannelOperation operation) {
        O again = kernel.resubmit(mine(operation));
        if (again != null) {
            if (again != operation && again instanceof KeyedOperation
                    && observer instanceof WithdrawalObserver tracker) {
                tracker.replaced(operation, again);
            }
            requireHost().submit(again.toJson(), again);
        } else {
            dropped(operation);
        }
    }

    final void dropped(ChannelOperation operation) {
        if (observer != null) {
            observer.dropped(mine(operation));
        }
    }

    final void rollback(ChannelOperation operation) {
        O mine = mine(operation);
        List<E> events = kernel.rollback(mine);
        try {
            if (observer != null) {
                observer.rolledBack(mine);
            }
        } finally {
            tell(events);
        }
    }

    final void close(String reason) {
        if (!closed) {
            closed = true;
            closed(reason);
        }
    }

    /**
     * Called when the channel has been connected to its container. From now on, {@link #roster} and similar methods can
     * be called. The sequence number of a loaded channel is that of its summary, or of the message that created it.
     * Does nothing by default.
     */
    protected void bound() {}

    /**
     * Called once when the channel is closed. Overrides notify the callers that wait for results. Operations that have
     * been sent may or may not be sequenced. Does nothing by default.
     */
    protected void closed(String reason) {}

    /** Submits an operation. */
    protected final void submit(O operation) {
        submit(operation, () -> {});
    }

    /**
     * Submits an operation and registers the caller that waits for its result.
     *
     * @param taken runs after all checks have passed and before any listener is notified
     * @throws IllegalArgumentException if the operation is too large or nested too deeply
     * @throws IllegalStateException    if the channel does not accept edits
     */
    protected final void submit(O operation, Runnable taken) {
        JsonValue contents = operation.toJson();
        JsonDepth.require(contents, type() instanceof TreeChannelType ? TreeChannelType.MAX_DEPTH : MAX_DEPTH);
        ChannelHost host = this.host;
        OperationObserver<? super O> observer = this.observer;
        if (host == null || !host.attached()) {
            taken.run();
            if (observer != null) {
                observer.making(operation);
            }
            List<E> events = kernel.detached(operation);
            if (observer != null) {
                observer.made(operation);
                observer.sequenced(operation, "", true);
            }
            tell(events);
            return;
        }
        host.requireWritable(contents);
        if (observer != null) {
            observer.making(operation);
        }
        List<E> events = kernel.local(operation);
        if (observer != null) {
            observer.made(operation);
        }
        taken.run();
        host.submit(contents, operation);
        tell(events);
    }

    /**
     * Returns the reference sequence number for an operation that is created now (see {@link ChannelHost#reference}),
     * or 0 while detached.
     */
    protected final int reference() {
        ChannelHost host = this.host;
        return host == null || !host.attached() ? 0 : host.reference();
    }

    /** Returns whether the channel has an {@linkplain ChannelDriver#observe observer} of its operations. */
    protected final boolean hasObserver() {
        return observer != null;
    }

    /** Returns the undo stack of the document, if it observes this channel and editors can use it. */
    protected final @Nullable DocumentUndo observingUndo() {
        return observer instanceof DocumentUndo undo ? undo : null;
    }

    /** Returns whether other clients can see the channel. */
    protected final boolean attached() {
        ChannelHost host = this.host;
        return host != null && host.attached();
    }

    /** Returns whether the channel accepts edits now. A detached channel always does. */
    protected final boolean writable() {
        ChannelHost host = this.host;
        return host == null || !host.attached() || host.writable();
    }

    /** Returns the client id of the current connection, or null; see {@link ChannelHost#clientId}. */
    protected final @Nullable String clientId() {
        ChannelHost host = this.host;
        return host == null ? null : host.clientId();
    }

    /** Returns the quorum; see {@link ChannelHost#roster}. */
    protected final Roster roster() {
        ChannelHost host = this.host;
        return host == null ? Roster.NOBODY : host.roster();
    }

    /** Runs a task after the current message; see {@link ChannelHost#afterMessage}. */
    protected final void afterMessage(Runnable work) {
        requireHost().afterMessage(work);
    }

    /** Delays the messages of the document; see {@link ChannelHost#holdMessages}. */
    protected final Subscription holdMessages() {
        ChannelHost host = this.host;
        return host == null ? () -> {} : host.holdMessages();
    }

    /** Marks the summary as changed; see {@link ChannelHost#changed}. */
    protected final void changed() {
        requireHost().changed();
    }

    /**
     * Notifies listeners of events, which need not result from an operation. All listeners receive all events, even if
     * one of them throws.
     */
    protected final void tell(List<E> events) {
        if (events.isEmpty()) {
            return;
        }
        // The edits of listeners have other reasons.
        JsonObject outer = marks;
        marks = JsonObject.EMPTY;
        try {
            ThrowableCollector.forEach(events, event -> {
                if (host != null && event.local()) {
                    host.notifyOfEdit(() -> notifyListeners(event));
                } else {
                    notifyListeners(event);
                }
            });
        } finally {
            marks = outer;
        }
    }

    /*
     * A kernel throws if an operation violates its rules. The container must treat this like an operation that cannot
     * be decoded, and not like an exception of a listener.
     */
    private List<E> sequenced(O operation, OperationContext context, boolean own) throws ProtocolException {
        try {
            return kernel.sequenced(operation, context, own);
        } catch (RuntimeException e) {
            throw Fault.of(e).exception("operation " + context.sequenceNumber() + " on channel "
                    + nameInMessages() + " cannot be applied: " + e);
        }
    }

    private ChannelHost requireHost() {
        ChannelHost host = this.host;
        if (host == null) {
            throw new IllegalStateException("channel " + id() + " does not belong to a container");
        }
        return host;
    }

    /* The container passes back only operations that this channel submitted. */
    @SuppressWarnings("unchecked")
    private O mine(ChannelOperation operation) {
        return (O) operation;
    }
}
