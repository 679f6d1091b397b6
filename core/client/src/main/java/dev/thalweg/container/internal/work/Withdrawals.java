package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Reachability;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.protocol.internal.Rejection;
import java.util.List;
import java.util.function.Supplier;

/** The four occasions on which pending batches are taken back. None may be on its way. {@link Withdrawing} does the work. */
public final class Withdrawals {
    private final Connection connection;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final Submissions submissions;
    private final AttachmentBlobs blobs;
    private final Reachability handles;
    private final Returns returns;
    private final Resubmissions resubmissions;
    private final Supplier<WorkStore> store;
    private final LateEdits late;
    private final IncomingRestores restores;

    public Withdrawals(Connection connection, DelayedTasks tasks, PendingState pending, Submissions submissions,
            AttachmentBlobs blobs, Reachability handles, Returns returns, Resubmissions resubmissions,
            Supplier<WorkStore> store, LateEdits late, IncomingRestores restores) {
        this.connection = connection;
        this.tasks = tasks;
        this.pending = pending;
        this.submissions = submissions;
        this.blobs = blobs;
        this.handles = handles;
        this.returns = returns;
        this.resubmissions = resubmissions;
        this.store = store;
        this.late = late;
        this.restores = restores;
    }

    /**
     * Withdraws the oldest batch, which the service has rejected.
     *
     * @param count the number of batches that were joined to it, at least 1
     */
    public void withdrawRejected(Rejection rejection, int count) {
        run(() -> begin().rejected(rejection, count));
    }

    /**
     * Withdraws {@linkplain LateEdits late} batches before a resubmission.
     *
     * @return whether there were any, so that listeners have run and this method must be called again
     */
    public boolean withdrawLate() {
        if (!late.mayHaveAny()) {
            return false;
        }
        submissions.requestFlush();
        if (!store.get().keepsBatches()) {
            // Undos first yield to the received edits, and removals pass to copies. A store has done that already.
            tasks.withDelayedTasks(() -> {
                if (restores.reconcile()) {
                    resubmissions.rebase().forEach(pending::add);
                }
            });
        }
        String code = late.nextWithdrawal();
        if (code != null) {
            run(() -> begin().late(code));
        }
        return code != null;
    }

    /** Withdraws all batches, without returning them to the application. */
    public void discardAll() {
        run(() -> begin().all());
    }

    /** Withdraws the batches of {@link StoredCopy#rejected} again. The application has received them before. */
    public void repeat(List<String> ids) {
        tasks.withDelayedTasks(() -> begin().named(ids));
    }

    private void run(Runnable withdrawal) {
        submissions.requestFlush();
        tasks.withDelayedTasks(withdrawal);
        submissions.notifyIfSaved();
    }

    private Withdrawing begin() {
        return new Withdrawing(connection, tasks, pending, submissions, blobs, handles, returns, resubmissions, store);
    }
}
