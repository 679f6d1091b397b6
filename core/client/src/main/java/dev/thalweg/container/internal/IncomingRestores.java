package dev.thalweg.container.internal;

import dev.thalweg.container.Quorum;
import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.dds.internal.UndoKernel;
import dev.thalweg.dds.sequence.internal.Survivors;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.internal.Reasons;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells data structures which operations belong to a restore, because that matters for their undo. */
public final class IncomingRestores {
    /** The id of this client's user, once it has been connected. */
    @Nullable
    String userId;
    private final ContainerRuntime container;
    private boolean wasCaughtUp;
    /* Whether a restore has arrived under the pending edits, and the objects that others have changed since their reconciliation. */
    private boolean restored;
    private final Set<SharedObject<?, ?>> overtaken = new HashSet<>();

    IncomingRestores(ContainerRuntime container) {
        this.container = container;
    }

    /** Called before an operation of another client is applied. */
    void receiving(SharedObject<?, ?> object, OperationContext context) {
        Quorum.Member sender = container.quorum.member(context.clientId());
        if (sender != null && RestoreClient.is(sender.client())) {
            container.submissions.returns.restoring();
            restored = true;
            ChannelDriver.restores(object).receiving(new Author(sender.client()), context);
        }
        restored = restored && container.submissions.count() > 0;
        if (restored) {
            overtaken.add(object);
        }
    }

    /** Called when the container has caught up, and has resubmitted its pending edits. */
    void caughtUp() {
        wasCaughtUp = true;
    }

    /** See {@link UndoKernel#reconcile}. Must be called while the tasks of listeners are delayed. */
    public boolean reconcile() {
        boolean changed = false;
        for (Channel channel : container.submissions.count() == 0 ? List.<Channel>of() : container.stores.channels()) {
            changed |= reconcile(channel);
        }
        return changed;
    }

    /** Does the same in one channel. */
    boolean reconcile(Channel channel) {
        SharedObject<?, ?> object = edited(channel);
        if (object == null) {
            return false;
        }
        boolean[] changed = {false};
        Runnable task = () -> changed[0] = ChannelDriver.reconcile(object).changed();
        // In a tree, a pending removal can pass to a copy in which the user has worked. An undo that yields to another
        // user's edit, or a move that leaves out a removed node, may no longer bring back the handle of such work.
        if (overtaken.remove(object) && channel.recognizes()
                || (channel.undoing || channel.recognizes()) && channel.remoteAt() > container.submissions.late.seen
                        && container.submissions.returns.deletions.dependsOnHandles()) {
            container.submissions.returns.rearrange(channel, task);
        } else {
            task.run();
        }
        report(channel, object);
        return changed[0];
    }

    /** Does the same before a rebase, but cancels no removal with its undo, because another client may have sent it. */
    public void followCopies() {
        for (Channel channel : container.stores.channels()) {
            SharedObject<?, ?> object = edited(channel);
            if (object != null && ChannelDriver.positional(object) instanceof Survivors.Source source) {
                source.sequences().forEach(sequence -> sequence.copies.shared = true);
                var _ = ChannelDriver.reconcile(object);
                source.sequences().forEach(sequence -> sequence.copies.shared = false);
            } else if (container.store.keepsBatches()) {
                // The store is about to forget what was concurrent to an undo. No position depends on that undo.
                var _ = reconcile(channel);
            }
        }
    }

    private static @Nullable SharedObject<?, ?> edited(Channel channel) {
        return channel.pendingCount() > 0 && channel.quarantine() == null ? channel.object() : null;
    }

    /** Tells the application if a copy without a name may have doubled content, or separated typed text from its place. */
    void report(Channel channel, SharedObject<?, ?> object) {
        Restores.Notice notice = ChannelDriver.restores(object).takeNotice();
        if (notice != null) {
            Reason reason = notice == Restores.Notice.DOUBLED ? Reasons.broughtBackTwice()
                    : Reasons.replacedByRestore();
            container.inbound.afterMessage(() -> container.submissions.returns.warn(channel, reason));
        }
    }

    private final class Author implements Restore.Author {
        private final Client client;

        Author(Client client) {
            this.client = client;
        }

        @Override
        public int point() {
            return RestoreClient.point(client);
        }

        @Override
        public int last() {
            return RestoreClient.last(client);
        }

        /* A document that opens from a store first receives the restores of earlier sessions. */
        @Override
        public boolean own() {
            return client.userId().equals(userId) && (wasCaughtUp || !container.store.keepsBatches());
        }

        @Override
        public boolean isSameUser(String clientId) {
            Quorum.Member other = container.quorum.member(clientId);
            return other != null && other.client().userId().equals(userId);
        }
    }
}
