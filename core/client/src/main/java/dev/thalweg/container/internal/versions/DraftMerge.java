package dev.thalweg.container.internal.versions;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.RejectedEdits;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.internal.DraftClients;
import dev.thalweg.protocol.internal.Rejection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One attempt to merge a draft. */
/*
 * The draft reconnects like a client that was offline with one pending batch. It sends that batch again only after the
 * leave of the connection that has sent it before, so every answer of the service is about the only copy that can still be
 * stored. Of the condition, this class checks the messages up to the batch's reference sequence number, and the service
 * those after it.
 */
final class DraftMerge {
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;
    private static final int NOT_IMPLEMENTED = 501;

    final boolean conditional;
    /** Whether the service of the current connection has confirmed that it checks the condition. */
    boolean checked;
    private final ContainerRuntime container;
    private final DraftService service;
    private final PendingState pending;
    private final int point;
    /* What the draft permitted before the merge. */
    private final List<String> scopes;
    private final boolean readOnly;
    private final Set<Channel> edited = new HashSet<>();
    private final Outcome<Integer> outcome;
    /* The sequence number of the last own operation, or 0. */
    private int storedAt;
    private boolean sent;
    private boolean blocked;

    DraftMerge(ContainerRuntime container, DraftService service, int point, boolean conditional,
            Outcome<Integer> outcome) {
        this.container = container;
        this.service = service;
        this.point = point;
        this.conditional = conditional;
        this.outcome = outcome;
        pending = container.pending;
        scopes = container.connection.scopes;
        readOnly = container.connection.readOnly();
    }

    void start() {
        container.flush();
        int bytes = joinBatches();
        int limit = container.limits.maxBatchBytes();
        if (bytes > limit) {
            outcome.failed(Failure.permanent(Connection.TOO_LARGE,
                    "the edits of the draft need " + bytes + " bytes, but the limit is " + limit));
            return;
        }
        boolean editable = container.writable();
        service.merge = this;
        container.state.merging = true;
        if (editable) {
            container.events.readOnlyChanged(true);
        }
        if (bytes == 0 && !conditional) {
            succeed();
        } else if (running()) {
            container.connect();
        }
    }

    /* Returns the size of the batch. It has no parts, so that nothing splits it again. */
    private int joinBatches() {
        List<PendingOp> operations = new ArrayList<>();
        PendingBatch joined = new PendingBatch(operations, null);
        joined.seen = point;
        for (PendingBatch batch : pending.drain()) {
            operations.addAll(batch.remaining());
            if (joined.number == 0) {
                joined.number = batch.number;
                // After a failed merge, later edits refer to a later state.
                joined.reference = batch.reference;
            }
        }
        int bytes = 0;
        for (PendingOp operation : operations) {
            bytes += container.limits.bytesInBatch(operation.knownText());
            if (operation instanceof PendingOp.Edit edit) {
                edited.add(edit.owner());
            }
        }
        if (!operations.isEmpty()) {
            pending.add(joined);
        }
        return bytes;
    }

    private boolean running() {
        return service.merge == this;
    }

    /** Returns whether messages may be sent. If they may not, the merge fails. */
    boolean admits(List<DocumentMessage> messages) {
        if (!blocked && messages.get(0).type() == MessageType.OP) {
            Failure obstacle = obstacle();
            blocked = obstacle != null;
            sent |= !blocked;
            if (obstacle != null) {
                container.tasks.afterMessage(() -> fail(obstacle));
            }
        }
        return !blocked;
    }

    /* Returns why the edits cannot be stored completely and as requested, or null. */
    private @Nullable Failure obstacle() {
        String lost = lostEdit();
        if (lost != null) {
            return Failure.permanent(CONFLICT, "an edit of the draft no longer fits the document: " + lost);
        }
        if (storedAt > 0) {
            return null;
        }
        if (!conditional) {
            String late = container.late.code();
            return late == null ? null
                    : Failure.permanent(CONFLICT, "the draft cannot be merged: " + ReturnReasons.late(late).reason());
        }
        if (container.deltas.remoteEditAt > point) {
            return changed();
        }
        return checked ? null
                : Failure.permanent(NOT_IMPLEMENTED, "the service does not support mergeIfUnchanged; update it");
    }

    /* Returns why an edit was left out when the batch was rebased, or null if none was. */
    private @Nullable String lostEdit() {
        for (Channel channel : edited) {
            if (channel.quarantine() != null) {
                return channel.quarantine();
            }
        }
        List<UnsentEdit> refused = container.submissions.refused;
        return refused.isEmpty() ? null : refused.get(0).reason();
    }

    private Failure changed() {
        return Failure.permanent(CONFLICT,
                "document " + container.documentId() + " was edited after sequence number " + point);
    }

    /** Called for each event of the container. */
    void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.Closed closed) {
            closed(closed.failure());
        } else if (event instanceof ContainerEvent.Sequenced sequenced) {
            if (sequenced.local() && sequenced.message().type() == MessageType.OP && !pending.insideChunks()) {
                storedAt = sequenced.message().sequenceNumber();
            }
            container.tasks.afterMessage(this::endIfDecided);
        } else if (event instanceof ContainerEvent.ConnectionChanged) {
            container.tasks.afterMessage(this::endIfDecided);
        }
    }

    private void closed(Failure failure) {
        if (sent && nothingPending() && lostEdit() == null) {
            // A listener has closed the draft while the acknowledgement was processed.
            storedAt = container.sequenceNumber();
            succeed();
        } else if (undecided() && failure.code() != Connection.TOO_LARGE) {
            fail(Failure.permanent(0, "the draft was closed, and it is unknown whether the service has stored its"
                    + " edits: " + failure.message()));
        } else {
            fail(failure);
        }
    }

    private boolean nothingPending() {
        return pending.batches.isEmpty() && pending.cancelled.isEmpty();
    }

    private void endIfDecided() {
        boolean connected = container.connectionState() == ConnectionState.CONNECTED;
        if (!running() || blocked) {
            return;
        }
        if (nothingPending() && (connected || storedAt > 0)) {
            Failure obstacle = obstacle();
            if (obstacle == null) {
                succeed();
            } else {
                fail(obstacle);
            }
        } else if (connected && container.readOnly() && !undecided()) {
            fail(Failure.permanent(FORBIDDEN, "document " + container.documentId()
                    + (container.locked() ? " is locked" : " is read-only for this user")));
        }
    }

    /* Whether a connection that has sent the batch may still get it stored. */
    private boolean undecided() {
        String sender = pending.inFlightOn();
        return sender != null && container.quorum.member(sender) != null;
    }

    /** Called when the service has rejected the batch. */
    void rejected(Rejection rejection) {
        if (conditional && DraftClients.CHANGED_CODE.equals(rejection.code())) {
            fail(changed());
        } else if (Rejection.TOO_LARGE.equals(rejection.code())) {
            fail(Failure.permanent(Connection.TOO_LARGE, "the draft is too large: " + rejection.reason()));
        } else if (running()) {
            List<UnsentEdit> edits = new ArrayList<>();
            pending.forEach(operation -> {
                if (!operation.automatic()) {
                    edits.add(UnsentEdits.of(operation, rejection));
                }
            });
            stop();
            try {
                container.submissions.reject(RejectedEdits.of(rejection, edits), 0);
            } catch (Throwable e) {
                container.events.failed(e);
            }
            report(RejectedEdits.failure(rejection));
        }
    }

    /** Ends the merge with a failure, unless it has ended. */
    void fail(Failure failure) {
        if (running()) {
            stop();
            report(failure);
        }
    }

    private void stop() {
        service.merge = null;
        container.submissions.pause();
        container.connection.disconnect("the merge has failed");
        container.state.merging = incomplete();
        if (!container.dirty()) {
            // All its edits have lost their places, and no later merge would send anything.
            container.returns.end();
        }
        // Without a connection, the draft would never learn that a lock has ended. The next merge finds that out.
        boolean locked = container.locked();
        if (locked) {
            container.connection.scopes = scopes;
        }
        if (container.writable()) {
            container.events.readOnlyChanged(false);
        } else if (locked) {
            container.connection.setReadOnly(readOnly);
        }
    }

    /* Whether another merge could not send the whole draft. It is closed then, after the caller has learned the reason. */
    private boolean incomplete() {
        return storedAt > 0 || lostEdit() != null;
    }

    private void report(Failure failure) {
        boolean incomplete = incomplete();
        Failure reported = storedAt == 0 ? failure
                : Failure.permanent(0, "only a part of the draft was stored: " + failure.message());
        try {
            outcome.failed(reported);
        } finally {
            if (incomplete) {
                container.connection.close(reported);
            }
        }
    }

    private void succeed() {
        service.merge = null;
        try {
            outcome.succeeded(storedAt > 0 ? storedAt : container.sequenceNumber());
        } finally {
            container.dispose();
        }
    }
}
