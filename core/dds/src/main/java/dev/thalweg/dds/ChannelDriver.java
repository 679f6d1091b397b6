package dev.thalweg.dds;

import dev.thalweg.dds.internal.ChannelHost;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.CurrentEdit;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.internal.Kernel;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.OperationObserver;
import dev.thalweg.dds.internal.PlacingKernel;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.RemovingKernel;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.internal.Withdrawal;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a container and features such as undo need of a DDS, see {@link SharedObject#driver}. Applications do not call
 * these methods.
 *
 * @param <O> the operations
 */
public final class ChannelDriver<O extends ChannelOperation> {
    private final SharedObject<O, ?> channel;

    ChannelDriver(SharedObject<O, ?> channel) {
        this.channel = channel;
    }

    /**
     * Adds an observer of the channel's operations, for features such as undo. There can be only one at a time.
     *
     * @throws IllegalStateException if the channel already has an observer
     */
    public Subscription observe(OperationObserver<? super O> observer) {
        return channel.observe(observer);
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
        channel.connectionChanged(connected, clientId);
    }

    /** Called when a client has left the quorum, which no longer contains it. */
    public void memberLeft(String clientId, int sequenceNumber) {
        channel.memberLeft(clientId, sequenceNumber);
    }

    /** Called before the summary of a detached channel is uploaded. */
    public void attaching() {
        channel.attaching();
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
    public static String name(SharedObject<?, ?> object) {
        return object.nameInMessages();
    }

    /** Returns what connects a DDS to its document, or null if it belongs to none. */
    public static @Nullable ChannelHost host(SharedObject<?, ?> object) {
        return object.hostIfAny();
    }

    /** Returns why a DDS cannot be summarized now, or null if it can; see {@link Kernel#prepareSummary}. */
    public static @Nullable String prepareSummary(SharedObject<?, ?> object, int minimumSequenceNumber) {
        return object.kernel().prepareSummary(minimumSequenceNumber);
    }

    /**
     * Sets all sequence numbers in the state of a DDS to 0, so that its summary can be the initial content of another
     * document, whose sequence numbers begin again.
     */
    public static void restart(SharedObject<?, ?> object) {
        object.kernel().restart();
    }

    /** Begins to withdraw some of the newest pending operations of a DDS, which are given oldest first. Internal. */
    public static Withdrawal<?, ?> withdraw(SharedObject<?, ?> object, List<ChannelOperation> pending) {
        return object.startWithdrawal(pending, false);
    }

    /**
     * Returns a withdrawal of the oldest pending operations of a DDS, which must remove them all, or null if later ones can
     * depend on them. Nothing has changed until it is finished. Internal.
     */
    public static @Nullable Withdrawal<?, ?> withdrawOldest(SharedObject<?, ?> object, List<ChannelOperation> oldest) {
        for (ChannelOperation operation : oldest) {
            if (!object.canWithdrawAlone(operation)) {
                return null;
            }
        }
        return object.startWithdrawal(oldest, true);
    }

    /** Tells the observer of a data structure that an operation of which its listeners have learned was not submitted. */
    public static void dropped(SharedObject<?, ?> object, ChannelOperation operation) {
        object.dropped(operation);
    }

    /** Returns the restores that have changed a DDS. Internal. */
    public static Restores restores(SharedObject<?, ?> object) {
        return object.restores();
    }

    /** Returns what has the context of a DDS's edits. Internal. */
    public static CurrentEdit currentEdit(SharedObject<?, ?> object) {
        return object.currentEdit();
    }

    /** Calls {@link UndoKernel#reconcile}, and notifies listeners after the current message. Internal. */
    public static UndoKernel.Reconciled<?> reconcile(SharedObject<?, ?> object) {
        return object.reconcilePending();
    }

    /** Returns the kernel of a DDS that adapts its pending edits to undos and restores, otherwise null. Internal. */
    public static @Nullable UndoKernel<?> undoKernel(SharedObject<?, ?> object) {
        return object.kernel() instanceof UndoKernel<?> kernel ? kernel : null;
    }

    /** Returns the kernel of a DDS whose operations contain positions, otherwise null. Internal. */
    public static @Nullable PositionalKernel positional(@Nullable SharedObject<?, ?> object) {
        return object != null && object.kernel() instanceof PositionalKernel kernel ? kernel : null;
    }

    /** Returns the kernel of a DDS that retains removed entries, or else null. Internal. */
    public static @Nullable RetainingKernel retaining(@Nullable SharedObject<?, ?> object) {
        return object != null && object.kernel() instanceof RetainingKernel kernel ? kernel : null;
    }

    /** Returns the means to find a DDS's pending operations in deleted places, or null if it has no places. Internal. */
    public static @Nullable DeletingKernel deleting(@Nullable SharedObject<?, ?> object) {
        Kernel<?, ?> kernel = object == null ? null : object.kernel();
        return kernel instanceof DeletingKernel.Source source ? source.deletions()
                : kernel instanceof DeletingKernel deleting ? deleting : null;
    }

    /** Returns the kernel of a DDS whose operations can destroy the edits of others, otherwise null. Internal. */
    public static @Nullable RemovingKernel removing(@Nullable SharedObject<?, ?> object) {
        return object != null && object.kernel() instanceof RemovingKernel kernel ? kernel : null;
    }

    /** Returns the kernel of a DDS that describes its operations itself, otherwise null. Internal. */
    public static @Nullable PlacingKernel placing(@Nullable SharedObject<?, ?> object) {
        return object != null && object.kernel() instanceof PlacingKernel kernel ? kernel : null;
    }

    /** Decodes an operation of a DDS. Internal. */
    public static ChannelOperation read(SharedObject<?, ?> object, JsonValue contents) throws ProtocolException {
        return object.kernel().read(contents);
    }

    /** Returns a task that makes an encoded write of a key or a cell again, or null for any other operation. Internal. */
    public static @Nullable Runnable again(SharedObject<?, ?> object, JsonValue contents) throws ProtocolException {
        return object.again(contents);
    }

    /** See {@link dev.thalweg.dds.internal.WithdrawalObserver#repairs}. Internal. */
    public static boolean isRepaired(@Nullable SharedObject<?, ?> object, ChannelOperation operation) {
        return object != null && object.isRepaired(operation);
    }

    /** Sets what learns the effects of the operation that a DDS processes next, which is another client's. Internal. */
    public static void receiving(SharedObject<?, ?> object, @Nullable Effects effects) {
        object.received = effects;
    }

    /** Returns the {@link dev.thalweg.dds.internal.Marks} that the edits of a DDS get now. Internal. */
    public static JsonObject marks(SharedObject<?, ?> object) {
        return object.marks;
    }

    /** Sets them for the following edits, except those of its listeners, and returns the previous ones. Internal. */
    public static JsonObject mark(SharedObject<?, ?> object, JsonObject marks) {
        JsonObject previous = object.marks;
        object.marks = marks;
        return previous;
    }

    /** Returns what a DDS shows before a message, or null if it cannot tell. Internal. */
    public static @Nullable EarlierView earlierView(@Nullable SharedObject<?, ?> object, int sequenceNumber) {
        return object != null && object.kernel() instanceof EarlierView.Source source
                ? source.earlierView(object, sequenceNumber) : null;
    }

    /**
     * Submits an operation that an earlier client has stored, see {@link Kernel#restore}. Listeners and observers are
     * not notified.
     *
     * @return false if the operation cannot be restored
     * @throws ProtocolException if the operation is invalid
     */
    public static boolean restore(SharedObject<?, ?> object, JsonValue contents) throws ProtocolException {
        return object.submitStored(contents);
    }
}
