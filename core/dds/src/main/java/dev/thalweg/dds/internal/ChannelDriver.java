package dev.thalweg.dds.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a container and features such as undo need of a DDS, and applications must not call. */
public final class ChannelDriver {
    private final SharedObject<?, ?> handle;
    /* The same object, with the type that has the package-private methods. */
    private final AbstractChannel<?, ?> channel;

    private ChannelDriver(SharedObject<?, ?> object) {
        handle = object;
        channel = object;
    }

    /** Returns a driver for a DDS. It has no state of its own. */
    public static ChannelDriver of(SharedObject<?, ?> object) {
        return new ChannelDriver(object);
    }

    /**
     * Adds an observer of the channel's operations, for features such as undo. There can be only one at a time.
     *
     * @throws IllegalStateException if the channel already has an observer
     */
    public static <O extends ChannelOperation> Subscription observe(AbstractChannel<O, ?> object,
            OperationObserver<? super O> observer) {
        return object.observe(observer);
    }

    /** Runs a task after the current message if the channel accepts edits then. For observers. */
    public void afterThisMessage(Runnable work) {
        channel.afterThisMessage(work);
    }

    /** Returns the summary of the sequenced state, without {@code .attributes}. */
    public SummaryNode.Tree summarize() {
        return channel.kernel().summarize();
    }

    /**
     * Connects the channel to its container. Called once, before the handle is given to the application.
     *
     * @throws IllegalStateException if the channel already belongs to a container
     */
    public void bind(ChannelHost host) {
        channel.bind(host);
    }

    /**
     * Applies a sequenced operation.
     *
     * @param contents the encoded operation
     * @param own      the pending operation that it acknowledges, or null if another client sent it
     * @throws ProtocolException if the operation cannot be decoded, in which case the state is unchanged, or cannot be
     *                           applied
     */
    public void process(JsonValue contents, OperationContext context, @Nullable ChannelOperation own)
            throws ProtocolException {
        channel.process(contents, context, own);
    }

    /** Sends a pending operation again after a reconnect, or the operation that replaces it. */
    public void resubmit(ChannelOperation operation) {
        channel.resubmit(operation);
    }

    /** Removes the newest pending operation. */
    public void rollback(ChannelOperation operation) {
        channel.rollback(operation);
    }

    /** Called when the container connects or disconnects. */
    public void connectionChanged(boolean connected, @Nullable String clientId) {
        handle.connectionChanged(connected, clientId);
    }

    /** Called when a client has left the quorum, which no longer contains it. */
    public void memberLeft(String clientId, int sequenceNumber) {
        handle.memberLeft(clientId, sequenceNumber);
    }

    /** Called before the summary of a detached channel is uploaded. */
    public void attaching() {
        handle.attaching();
    }

    /**
     * Closes the channel because its container was closed or because the channel was quarantined.
     *
     * @param reason a description for people
     */
    public void close(String reason) {
        channel.close(reason);
    }

    /** Throws an {@link IllegalStateException} if an invariant is violated. For tests. */
    public void check() {
        channel.kernel().check();
    }

    /** Returns what messages call a DDS: the quoted key of an initial object, otherwise its id. */
    public static String name(AbstractChannel<?, ?> object) {
        return object.nameInMessages();
    }

    /** Returns what connects a DDS to its document, or null if it belongs to none. */
    public static @Nullable ChannelHost host(AbstractChannel<?, ?> object) {
        return object.hostIfAny();
    }

    /** Returns why a DDS cannot be summarized now, or null if it can; see {@link Kernel#prepareSummary}. */
    public static @Nullable String prepareSummary(AbstractChannel<?, ?> object, int minimumSequenceNumber) {
        return object.kernel().prepareSummary(minimumSequenceNumber);
    }

    /**
     * Sets all sequence numbers in the state of a DDS to 0, so that its summary can be the initial content of another
     * document, whose sequence numbers begin again.
     */
    public static void restart(AbstractChannel<?, ?> object) {
        object.kernel().restart();
    }

    /** Begins to withdraw some of the newest pending operations of a DDS, which are given oldest first. */
    public static Withdrawal<?, ?> withdraw(AbstractChannel<?, ?> object, List<ChannelOperation> pending) {
        return object.startWithdrawal(pending, false);
    }

    /**
     * Returns a withdrawal of the oldest pending operations of a DDS, which must remove them all, or null if later ones can
     * depend on them. Nothing has changed until it is finished.
     */
    public static @Nullable Withdrawal<?, ?> withdrawOldest(AbstractChannel<?, ?> object,
            List<ChannelOperation> oldest) {
        for (ChannelOperation operation : oldest) {
            if (!object.canWithdrawAlone(operation)) {
                return null;
            }
        }
        return object.startWithdrawal(oldest, true);
    }

    /** Tells the observer of a data structure that an operation of which its listeners have learned was not submitted. */
    public static void dropped(AbstractChannel<?, ?> object, ChannelOperation operation) {
        object.dropped(operation);
    }

    /** Returns the restores that have changed a DDS. */
    public static Restores restores(AbstractChannel<?, ?> object) {
        return object.restores();
    }

    /** Returns what has the context of a DDS's edits. */
    public static CurrentEdit currentEdit(AbstractChannel<?, ?> object) {
        return object.currentEdit();
    }

    /** Calls {@link UndoKernel#reconcile}, and notifies listeners after the current message. */
    public static UndoKernel.Reconciled<?> reconcile(AbstractChannel<?, ?> object) {
        return object.reconcilePending();
    }

    /** Returns the kernel of a DDS that adapts its pending edits to undos and restores, otherwise null. */
    public static @Nullable UndoKernel<?> undoKernel(AbstractChannel<?, ?> object) {
        return object.kernel() instanceof UndoKernel<?> kernel ? kernel : null;
    }

    /** Returns the kernel of a DDS whose operations contain positions, otherwise null. */
    public static @Nullable PositionalKernel positional(@Nullable AbstractChannel<?, ?> object) {
        return object != null && object.kernel() instanceof PositionalKernel kernel ? kernel : null;
    }

    /** Returns the kernel of a DDS that retains removed entries, or else null. */
    public static @Nullable RetainingKernel retaining(@Nullable AbstractChannel<?, ?> object) {
        return object != null && object.kernel() instanceof RetainingKernel kernel ? kernel : null;
    }

    /** Returns the means to find a DDS's pending operations in deleted places, or null if it has no places. */
    public static @Nullable DeletingKernel deleting(@Nullable AbstractChannel<?, ?> object) {
        Kernel<?, ?> kernel = object == null ? null : object.kernel();
        return kernel instanceof DeletingKernel.Source source ? source.deletions()
                : kernel instanceof DeletingKernel deleting ? deleting : null;
    }

    /** Returns the kernel of a DDS whose operations can destroy the edits of others, otherwise null. */
    public static @Nullable RemovingKernel removing(@Nullable AbstractChannel<?, ?> object) {
        return object != null && object.kernel() instanceof RemovingKernel kernel ? kernel : null;
    }

    /** Returns the kernel of a DDS that describes its operations itself, otherwise null. */
    public static @Nullable PlacingKernel placing(@Nullable AbstractChannel<?, ?> object) {
        return object != null && object.kernel() instanceof PlacingKernel kernel ? kernel : null;
    }

    /** Decodes an operation of a DDS. */
    public static ChannelOperation read(AbstractChannel<?, ?> object, JsonValue contents) throws ProtocolException {
        return object.kernel().read(contents);
    }

    /** Returns a task that makes an encoded write of a key or a cell again, or null for any other operation. */
    public static @Nullable Runnable again(AbstractChannel<?, ?> object, JsonValue contents) throws ProtocolException {
        return object.again(contents);
    }

    /** See {@link WithdrawalObserver#repairs}. */
    public static boolean isRepaired(@Nullable AbstractChannel<?, ?> object, ChannelOperation operation) {
        return object != null && object.isRepaired(operation);
    }

    /** Sets what learns the effects of the operation that a DDS processes next, which is another client's. */
    public static void receiving(AbstractChannel<?, ?> object, @Nullable Effects effects) {
        object.received = effects;
    }

    /** Returns the {@link Marks} that the edits of a DDS get now. */
    public static JsonObject marks(AbstractChannel<?, ?> object) {
        return object.marks;
    }

    /** Sets them for the following edits, except those of its listeners, and returns the previous ones. */
    public static JsonObject mark(AbstractChannel<?, ?> object, JsonObject marks) {
        JsonObject previous = object.marks;
        object.marks = marks;
        return previous;
    }

    /** Returns what a DDS shows before a message, or null if it cannot tell. */
    public static @Nullable EarlierView earlierView(@Nullable SharedObject<?, ?> object, int sequenceNumber) {
        return object != null && of(object).channel.kernel() instanceof EarlierView.Source source
                ? source.earlierView(object, sequenceNumber) : null;
    }

    /**
     * Submits an operation that an earlier client has stored, see {@link Kernel#restore}. Listeners and observers are
     * not notified.
     *
     * @return false if the operation cannot be restored
     * @throws ProtocolException if the operation is invalid
     */
    public static boolean restore(AbstractChannel<?, ?> object, JsonValue contents) throws ProtocolException {
        return object.submitStored(contents);
    }
}
