package dev.thalweg.container.internal.work;

import dev.thalweg.container.Quorum;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.QuorumState;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells data structures which operations belong to a restore, because that matters for their undo. */
public final class IncomingRestores {
    private final QuorumState quorum;
    private final Connection connection;
    private final DelayedTasks tasks;
    private final Submissions submissions;
    private final DataStores stores;
    private final Returns returns;
    private final LateEdits late;
    private final Supplier<WorkStore> store;
    private boolean wasCaughtUp;
    /* Whether a restore has arrived under the pending edits, and the objects that others have changed since their reconciliation. */
    private boolean restored;
    private final Set<SharedObject<?, ?>> overtaken = new HashSet<>();

    public IncomingRestores(QuorumState quorum, Connection connection, DelayedTasks tasks, Submissions submissions,
            DataStores stores, Returns returns, LateEdits late, Supplier<WorkStore> store) {
        this.quorum = quorum;
        this.connection = connection;
        this.tasks = tasks;
        this.submissions = submissions;
        this.stores = stores;
        this.returns = returns;
        this.late = late;
        this.store = store;
    }

    /** Called before an operation of another client is applied. */
    void receiving(SharedObject<?, ?> object, OperationContext context) {
        Quorum.Member sender = quorum.member(context.clientId());
        if (sender != null && RestoreClient.is(sender.client())) {
            returns.restoring();
            restored = true;
            ChannelDriver.restores(object).receiving(new Author(sender.client()), context);
        }
        restored = restored && submissions.count() > 0;
        if (restored) {
            overtaken.add(object);
        }
    }

    /** Called when the container has caught up, and has resubmitted its pending edits. */
    public void caughtUp() {
        wasCaughtUp = true;
    }

    /** See {@link UndoKernel#reconcile}. Must be called while the tasks of listeners are delayed. */
    public boolean reconcile() {
        boolean changed = false;
        for (Channel channel : submissions.count() == 0 ? List.<Channel>of() : stores.channels()) {
            changed |= reconcile(channel);
        }
        return changed;
    }

    /** Does the same in one channel. */
    public boolean reconcile(Channel channel) {
        SharedObject<?, ?> object = edited(channel);
        if (object == null) {
            return false;
        }
        boolean[] changed = {false};
        Runnable task = () -> changed[0] = ChannelDriver.reconcile(object).changed();
        // In a tree, a pending removal can pass to a copy in which the user has worked. An undo that yields to another
        // user's edit, or a move that leaves out a removed node, may no longer bring back the handle of such work.
        if (overtaken.remove(object) && channel.recognizes()
                || (channel.undoing || channel.recognizes()) && channel.remoteAt() > late.seen
                        && returns.deletions.dependsOnHandles()) {
            returns.rearrange(channel, task);
        } else {
            task.run();
        }
        report(channel, object);
        return changed[0];
    }

    /** Does the same before a rebase, but cancels no removal with its undo, because another client may have sent it. */
    public void followCopies() {
        for (Channel channel : stores.channels()) {
            SharedObject<?, ?> object = edited(channel);
            if (object != null && ChannelDriver.positional(object) instanceof Survivors.Source source) {
                source.sequences().forEach(sequence -> sequence.copies.shared = true);
                var _ = ChannelDriver.reconcile(object);
                source.sequences().forEach(sequence -> sequence.copies.shared = false);
            } else if (store.get().keepsBatches()) {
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
            tasks.afterMessage(() -> returns.warn(channel, reason));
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
            return client.userId().equals(connection.userId) && (wasCaughtUp || !store.get().keepsBatches());
        }

        @Override
        public boolean isSameUser(String clientId) {
            Quorum.Member other = quorum.member(clientId);
            return other != null && other.client().userId().equals(connection.userId);
        }
    }
}
