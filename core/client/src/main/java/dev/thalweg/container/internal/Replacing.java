package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Replacement;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.json.JsonNull;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.RetryWait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a container that cannot continue for a {@link Replacement.Cause}: loads the latest state of the document and
 * sends the pending edits again.
 */
/*
 * The previous container remains open offline until then, and accepts edits. When nothing is pending any more in either
 * container, the new one takes over.
 */
final class Replacing {
    private static final int UNAUTHORIZED = 401;

    /** The new container, while one is loaded. */
    @Nullable
    ContainerRuntime next;
    /** Whether the service has lost edits, and whether another document has the id. */
    boolean restored;
    boolean recreated;
    private final ContainerRuntime previous;
    private final Listener<? super Replacement> listener;
    private final EditTransfer transfer;
    /* The repeated edits that were rejected, or whose place was deleted before they were sequenced. */
    private final List<UnsentEdit> returned = new ArrayList<>();
    private @Nullable Subscription events;
    private @Nullable Subscription forwarding;
    /* The local ids of the pending blobs whose upload has begun. */
    private final Set<String> uploaded = new HashSet<>();
    private boolean sending;

    Replacing(ContainerRuntime previous, Listener<? super Replacement> listener) {
        this.previous = previous;
        this.listener = listener;
        transfer = new EditTransfer(previous, this);
    }

    /** Loads the document, and again after a delay if the service cannot be reached. */
    void start() {
        Loader.load(previous.services.withTypes(previous.types), previous.documentId(),
                ContainerSchema.builder().build(), new Outcome<>() {
                    @Override
                    public void succeeded(ContainerRuntime container) {
                        next = container;
                        restored |= previous.deltas.diverged();
                        recreated = !previous.parts.metadata.sameDocument(container.parts.metadata.value());
                        transfer.forgetSnapshots();
                        container.state.schema = previous.state.schema;
                        if (!recreated) {
                            // A backup that was restored may be older than an initial object.
                            PartAdditions.follow(container);
                        }
                        events = container.subscribe(event -> on(container, event));
                        forwarding = container.onRejectedEdit(edit -> {
                            // Equal snapshots can now hide different removed content, which an undo would bring back.
                            transfer.forgetSnapshots();
                            previous.submissions.reject(edit, 0);
                        });
                        var _ = new Collector(container);
                        container.submissions.describeEdits();
                        advance();
                    }

                    @Override
                    public void failed(Failure failure) {
                        // A newer summary has overtaken the last attempt, perhaps after others that found no network.
                        if ((failure.retryable() || failure.code() == Connection.GONE) && !previous.disposed()) {
                            double delay = Math.max(failure.retryAfterMillis(),
                                    previous.services.options().maximumBackoffMillis());
                            var _ = new RetryWait(previous.services.timers(), delay, failure, null,
                                    Replacing.this::startAgain);
                            previous.events.tell(new ContainerEvent.ReconnectScheduled(delay, failure));
                        } else {
                            previous.connection.close(failure);
                        }
                    }
                });
    }

    private void startAgain() {
        if (!previous.disposed()) {
            start();
        }
    }

    private void on(ContainerRuntime container, ContainerEvent event) {
        if (event instanceof ContainerEvent.Sequenced sequenced && !sequenced.local() && isOvertaken(container)) {
            container.tasks.afterMessage(container::dispose);
        }
        if (!(event instanceof ContainerEvent.Closed closed)) {
            // The change of the state precedes the event with the reason, which decides what happens to the edits.
            if (!container.disposed()) {
                container.tasks.afterMessage(this::advance);
            }
            return;
        }
        if (closed.failure().code() == UNAUTHORIZED) {
            // The edits remain pending until the next login.
            previous.connection.close(closed.failure());
        }
        advance();
        if (closed.failure().code() == Connection.GONE && !previous.disposed()) {
            previous.events.tell(new ContainerEvent.ReconnectScheduled(
                    previous.services.options().maximumBackoffMillis(), closed.failure()));
        }
    }

    /* Returns whether a copy of the store has sent a pending batch meanwhile. */
    private static boolean isOvertaken(ContainerRuntime container) {
        for (PendingBatch batch : container.pending.batches) {
            if (container.parts.recent.has(batch.batchId)) {
                return true;
            }
        }
        return false;
    }

    private void advance() {
        ContainerRuntime container = next;
        if (container == null || sending) {
            return;
        }
        if (previous.disposed()) {
            end();
            container.dispose();
        } else if (container.disposed()) {
            end();
            restored |= container.deltas.diverged();
            for (PendingBatch batch : container.submissions.take()) {
                for (PendingOp edit : batch.remaining()) {
                    if (!edit.automatic()) {
                        transfer.refuse(edit, "the document was closed again");
                    }
                }
            }
            transfer.unsent.addAll(container.submissions.refused);
            previous.services.timers().schedule(previous.services.options().maximumBackoffMillis(), this::startAgain);
        } else if (container.connectionState() == ConnectionState.CONNECTED) {
            sending = true;
            if (uploadsBlob(container)) {
                return;
            }
            if (!container.dirty()) {
                transfer.sendPending(container);
            }
            sending = false;
            if (!container.dirty()) {
                end();
                handOver(container);
            } else if (container.readOnly()) {
                // The document was locked meanwhile. The edits return to the application, which would wait otherwise.
                container.dispose();
            }
        }
    }

    /* A blob must precede its handle, because the program can end before its store has the bytes. */
    private boolean uploadsBlob(ContainerRuntime container) {
        for (Map.Entry<String, byte[]> blob : previous.parts.blobs.waiting.entrySet()) {
            if (!recreated && container.writable() && uploaded.add(blob.getKey())) {
                container.parts.blobs.cache = previous.parts.blobs.cache;
                container.parts.blobs.upload(container.service(), blob.getValue(), blob.getKey(), new Outcome<>() {
                    @Override
                    public void succeeded(Handle handle) {
                        resume(container);
                    }

                    /* The store tries again after the replacement. */
                    @Override
                    public void failed(Failure failure) {
                        resume(container);
                    }
                });
                return true;
            }
        }
        return false;
    }

    private void resume(ContainerRuntime container) {
        sending = false;
        container.tasks.afterMessage(this::advance);
    }

    private void handOver(ContainerRuntime container) {
        String reason = "the document was loaded again";
        if (recreated || restored) {
            container.cause = recreated ? Replacement.Cause.RECREATED : Replacement.Cause.RESTORED;
            reason = recreated ? EditTransfer.DELETED : "the service has lost edits that it had acknowledged";
            transfer.unsent.add(0, UnsentEdits.of("/", JsonNull.NULL, ReturnReasons.outdated(reason)));
        }
        container.returns.end();
        var _ = new MemoryWorkStore(container);
        container.submissions.ids.count += previous.submissions.ids.count;
        // Neither container has received a message about such a deletion.
        Set<String> ids = new HashSet<>();
        returned.forEach(edit -> ids.add(edit.id()));
        for (PendingOp.Edit edit : previous.deletions.missingIn(container.deletions, container.stores,
                transfer.repeated)) {
            if (!ids.contains(edit.marks().id)) {
                transfer.refuse(edit, ReturnReasons.PLACE_DELETED);
            }
        }
        transfer.unsent.addAll(container.submissions.refused);
        container.submissions.refused.clear();
        if (previous.store.isOnDevice()) {
            transfer.unsent.addAll(previous.submissions.refused);
        }
        previous.returns.replaced(returned);
        previous.returns.unsent(transfer.unsent);
        ReturnedStates list = previous.returned;
        // A store on the device follows the next container by itself.
        if (list != null && !previous.store.isOnDevice()) {
            list.continueIn(container);
            list.forgetUsers();
        }
        previous.submissions.stored(transfer.refused);
        try {
            listener.on(new Replacement(container, transfer.unsent));
        } finally {
            previous.connection.close(Failure.permanent(Connection.GONE, reason));
        }
    }

    private void end() {
        next = null;
        if (events != null) {
            events.cancel();
        }
        if (forwarding != null) {
            forwarding.cancel();
        }
    }

    /** Collects what the new container returns. It copies no state, because the previous container shows the edits. */
    private final class Collector extends MemoryWorkStore {
        Collector(ContainerRuntime container) {
            super(container);
        }

        @Override
        public boolean collects() {
            return true;
        }

        @Override
        public ReturnedState capture(Map<Channel, EarlierView> before) {
            return ReturnedState.of(List.of());
        }

        @Override
        public void began(ReturnedState state) {}

        @Override
        public void ended(ReturnedState state) {
            returned.addAll(state.edits);
        }
    }
}
