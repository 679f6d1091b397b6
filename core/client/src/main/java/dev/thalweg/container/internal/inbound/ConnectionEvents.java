package dev.thalweg.container.internal.inbound;

import dev.thalweg.container.internal.connection.ConnectionAttempt;
import dev.thalweg.container.internal.connection.ConnectionHandler;
import dev.thalweg.container.internal.connection.ContainerState;
import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.container.internal.edits.BatchLimits;
import dev.thalweg.container.internal.edits.DataStores;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.summary.Summarizer;
import dev.thalweg.container.internal.work.LateEdits;
import dev.thalweg.container.internal.work.Returns;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Signal;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes what happens to the connection on to the parts that it concerns. */
public final class ConnectionEvents implements ConnectionHandler {
    private final ContainerState state;
    private final PendingState pending;
    private final BatchLimits limits;
    private final Submissions submissions;
    private final DataStores stores;
    private final AttachmentBlobs blobs;
    private final Returns returns;
    private final LateEdits late;
    private final Summarizer summarizer;
    private final Signals signals;
    private final Deferrals deferrals;
    private final Nacks nacks;
    private final Reloading reloading;
    private final Resumption resumption;
    private final Supplier<WorkStore> store;

    public ConnectionEvents(ContainerState state, PendingState pending, BatchLimits limits, Submissions submissions,
            DataStores stores, AttachmentBlobs blobs, Returns returns, LateEdits late, Summarizer summarizer,
            Signals signals, Deferrals deferrals, Nacks nacks, Reloading reloading, Resumption resumption,
            Supplier<WorkStore> store) {
        this.state = state;
        this.pending = pending;
        this.limits = limits;
        this.submissions = submissions;
        this.stores = stores;
        this.blobs = blobs;
        this.returns = returns;
        this.late = late;
        this.summarizer = summarizer;
        this.signals = signals;
        this.deferrals = deferrals;
        this.nacks = nacks;
        this.reloading = reloading;
        this.resumption = resumption;
        this.store = store;
    }

    @Override
    public boolean hasPending() {
        // The batch of a merge can have lost all its edits, and is sent nevertheless.
        return submissions.count() > 0 || state.merging;
    }

    @Override
    public @Nullable String inFlightOn() {
        String clientId = pending.inFlightOn();
        return clientId == null ? store.get().predecessor() : clientId;
    }

    @Override
    public void limit(int characters) {
        limits.limit(characters);
    }

    @Override
    public Runnable resumption(ConnectionAttempt attempt) {
        return resumption.of(attempt);
    }

    @Override
    public void nacked(List<Nack> received) {
        nacks.received(received);
    }

    @Override
    public void signalled(Signal signal) {
        signals.received(signal);
    }

    @Override
    public void tooLarge(Failure failure) {
        nacks.failed(failure);
    }

    @Override
    public void progress() {
        nacks.progress();
    }

    @Override
    public void advancing() {
        deferrals.update();
    }

    @Override
    public void advanced() {
        nacks.proceed();
        reloading.proceed();
    }

    @Override
    public void dropping() {
        submissions.burst.end();
        late.disconnected();
        nacks.disconnected();
    }

    @Override
    public void dropped(Failure failure, boolean announced) {
        summarizer.lost(failure);
        if (announced) {
            stores.connectionChanged(false, null);
        }
    }

    @Override
    public void closing() {
        submissions.submitHeld();
    }

    @Override
    public void closed(Failure failure) {
        summarizer.lost(failure);
        blobs.closed(failure);
        returns.end();
        stores.close("the container was closed: " + failure.message());
        deferrals.update();
    }

    @Override
    public boolean replace() {
        Runnable start = state.draft ? null : state.replace;
        state.replace = null;
        if (start != null) {
            start.run();
        } else if (!state.draft) {
            returns.returnPending(ReturnReasons.OUTDATED);
        }
        return start != null;
    }
}
