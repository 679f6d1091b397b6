package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.connection.ConnectionAttempt;
import dev.thalweg.container.internal.connection.ConnectionHandler;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.NoopScheduler;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.work.IncomingRestores;
import dev.thalweg.container.internal.work.Resubmissions;
import dev.thalweg.container.internal.work.Returns;
import dev.thalweg.container.internal.work.Withdrawals;
import dev.thalweg.container.internal.work.WorkStore;
import java.util.function.Supplier;

/** Takes a connection that has caught up to the state in which it sends: withdraws what must not be sent, and resubmits the rest. */
public final class Resumption {
    private final DeltaManager deltas;
    private final Connection connection;
    private final NoopScheduler noops;
    private final Submissions submissions;
    private final DataStores stores;
    private final AttachmentBlobs blobs;
    private final Returns returns;
    private final IncomingRestores restores;
    private final Resubmissions resubmissions;
    private final Withdrawals withdrawals;
    private final Deferrals deferrals;
    private final Supplier<WorkStore> store;

    public Resumption(DeltaManager deltas, Connection connection, NoopScheduler noops, Submissions submissions,
            DataStores stores, AttachmentBlobs blobs, Returns returns, IncomingRestores restores,
            Resubmissions resubmissions, Withdrawals withdrawals, Deferrals deferrals, Supplier<WorkStore> store) {
        this.deltas = deltas;
        this.connection = connection;
        this.noops = noops;
        this.submissions = submissions;
        this.stores = stores;
        this.blobs = blobs;
        this.returns = returns;
        this.restores = restores;
        this.resubmissions = resubmissions;
        this.withdrawals = withdrawals;
        this.deferrals = deferrals;
        this.store = store;
    }

    /** See {@link ConnectionHandler#resumption}. */
    Runnable of(ConnectionAttempt attempt) {
        ResubmissionWork work = new ResubmissionWork(deltas, connection, submissions, stores, attempt::isCurrent);
        return () -> proceed(attempt, work);
    }

    private void proceed(ConnectionAttempt attempt, ResubmissionWork work) {
        if (attempt.writes && deferrals.withdrawIfDue()) {
            connection.advanced();
        } else if (!attempt.writes || connection.readOnly()) {
            ready(attempt, work);
        } else if (!store.get().prepare()) {
            return;
        } else if (withdrawals.withdrawLate()) {
            connection.advanced();
        } else if (work.isDone()) {
            ready(attempt, work);
        }
    }

    private void ready(ConnectionAttempt attempt, ResubmissionWork work) {
        attempt.stopTimers();
        boolean resubmits = attempt.writes && !connection.readOnly();
        if (resubmits) {
            submissions.flush();
        }
        connection.ready();
        // Resubmit before listeners are notified, because they may submit edits.
        if (resubmits) {
            resubmissions.resubmit();
            work.end();
        }
        attempt.tellReady();
        returns.endIfDecided();
        blobs.failIfReadOnly();
        if (resubmits) {
            // This client's join keeps the minimum sequence number at its own. Send a noop for the messages
            // processed since.
            noops.received();
        }
        if (attempt.isCurrent()) {
            attempt.announced = true;
            stores.connectionChanged(true, attempt.clientId);
            restores.caughtUp();
        }
        attempt.settle();
    }
}
