package dev.thalweg.container.internal;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The pending batches of a container that is kept in a store. Other clients may have the same batches: the one that
 * stored them, and any that opened a copy of the store. A batch is applied once, whichever client sends it.
 *
 * <p>A batch keeps its id in every copy. A message of another connection with that id acknowledges the oldest pending batch
 * only if this container would have sent the same operations at the message's reference sequence number. A DDS then cannot
 * tell the message from its own. Anything else is a conflict: the container stops before the message, and {@link Replay} builds
 * another one in which the message is remote.
 *
 * <p>Ada adds 5 to a counter, and her tab sends that as the batch {@code k7_[1]} and crashes. Her next tab restores the batch
 * from the store, and shows 5. While it catches up, it receives {@code k7_[1]} from the first tab's connection, with the same
 * operation. That acknowledges the batch, so the counter stays at 5, and nothing is sent again.
 */
public final class StoredBatches implements PendingOp.Owner {
    public static final String NOT_REPEATED = "it has a result, or depends on a state that the store lacks";

    public final ContainerRuntime container;
    public final StoredBlobs blobs;
    /** Receives the messages, the batches and the unsent edits. */
    public StoredCopy copy = new StoredCopy();
    /** The store that has these batches at present. */
    @SuppressWarnings("NullAway.Init")
    BatchStore store;
    /** The number of withdrawals that the store has not written yet. */
    public int unstoredWithdrawals;
    /** The sequence number of the message at which the container has stopped, or 0. */
    public int conflictAt;
    /** The batches and operations in that message. */
    public MessageDecoder.Marks conflicting = MessageDecoder.Marks.NONE;
    public List<MessageDecoder.Envelope> conflictingEnvelopes = List.of();
    /** The paths of the channels that lack a restored operation on which later ones depend. */
    public final Set<String> withheldPaths = new HashSet<>();

    private final Submissions submissions;
    private final ArrayDeque<PendingBatch> pending;
    private final String origin;
    private int number;
    private final Set<String> origins = new HashSet<>();
    private boolean sending;
    /* The sequence number for which a withdrawal has rebased all batches since they were last sent, or -1. */
    private int rebasedAt = -1;
    /* While the copy names rejected batches: the result of the last rebase, which it lacks. */
    private List<PendingBatch> unstored = List.of();
    /* The client whose batch of several messages has been acknowledged partially. */
    private @Nullable String continuing;
    private String acknowledgedBy = "";
    private int acknowledgedAt;
    private int acknowledgedByOtherAt;

    public StoredBatches(ContainerRuntime container) {
        this.container = container;
        submissions = container.submissions;
        pending = container.pending.batches;
        blobs = new StoredBlobs(container, this);
        origin = container.services.ids().uuid();
        origins.add(BatchIds.origin(BatchIds.id(origin, 0)));
        submissions.describeEdits();
        submissions.ids.origin = origin.substring(origin.length() - 8) + "-";
    }

    String nextBatchId() {
        return BatchIds.id(origin, ++number);
    }

    void added(PendingBatch batch) {
        if (conflictAt > 0) {
            batch.reference = conflictAt - 1;
        }
        if (!copy.rejected.isEmpty()) {
            // The positions of the new batch do not count the rejected ones.
            List<StoredBatch> stored = new ArrayList<>();
            unstored.forEach(each -> stored.add(StoredBatch.of(each, each.reference)));
            copy.replaceBatches(stored);
        }
        unstored = List.of();
        copy.batches.add(StoredBatch.of(batch, batch.reference));
    }

    void processing(SequencedMessage message) {
        String clientId = message.clientId();
        if (clientId != null && container.pending.expects(clientId)) {
            acknowledged(clientId, message.sequenceNumber());
        }
    }

    @Nullable
    String predecessor() {
        return !pending.isEmpty() && pending.getFirst().inherited ? copy.clientId : null;
    }

    boolean prepare() {
        // A removal and its undo that have cancelled out are withdrawn from their batches.
        container.flush();
        container.tasks.withDelayedTasks(() -> {
            if (container.restores.reconcile()) {
                store.withdrawn(List.of(), false);
            }
        });
        container.flush();
        return unstoredWithdrawals == 0 && blobs.prepare();
    }

    void withdrawn(List<String> ids, boolean alone) {
        if (alone && !copy.rejected.isEmpty()) {
            copy.rejected.addAll(ids);
            unstored.removeIf(batch -> ids.contains(batch.batchId));
        } else if (!alone || !copy.withdraw(ids.get(0))) {
            rebasedAt = container.sequenceNumber();
            rebase(rebasedAt, rebasedAt, ids.isEmpty() ? null : ids);
        }
    }

    /** Returns whether the sequenced state is that after a complete batch. */
    public boolean isBetweenBatches() {
        return conflictAt == 0 && continuing == null && !container.operations.insideBatch();
    }

    /** Makes a stored batch pending. The container must have the state to which it applies. */
    public void restore(StoredBatch stored) {
        restore(stored, () -> stored.operations.forEach(this::restore));
    }

    /** Makes a stored batch pending, with the operations that a task submits. */
    public void restore(StoredBatch stored, Runnable operations) {
        submissions.referTo(stored.reference);
        PendingBatch batch = new PendingBatch(submissions.collect(operations), stored.id);
        submissions.referTo(container.sequenceNumber());
        batch.reference = stored.reference;
        batch.seen = stored.seen;
        origins.add(BatchIds.origin(stored.id));
        submissions.inherit(batch);
    }

    /** Submits a stored operation, and applies it if that is possible. */
    public void restore(StoredOperation operation) {
        JsonObject envelope = operation.envelope();
        String path = StoredOperation.path(envelope);
        boolean withheld = operation.kind == StoredOperation.WITHHELD
                || operation.kind == StoredOperation.DEPENDENT && withheldPaths.contains(path);
        if (withheld || path.isEmpty() || !StashedEdits.apply(container, operation, envelope, path)) {
            if (operation.kind == StoredOperation.DEPENDENT) {
                withheldPaths.add(path);
            }
            submit(operation.withoutState());
        }
    }

    /** Submits an operation that is applied when it is sequenced. */
    void submit(StoredOperation operation) {
        blobs.add(operation);
        submissions.submit(new PendingOp.Stored(this, operation));
    }

    @Override
    public void acknowledge(PendingOp operation, OperationContext context) {
        if (operation instanceof PendingOp.Stored stored) {
            JsonObject metadata = stored.metadata();
            container.operations.apply(new MessageDecoder.Envelope(stored.operation().envelope(),
                    metadata == null ? JsonObject.EMPTY : metadata), context);
        }
    }

    @Override
    public void resubmit(PendingOp operation) {
        StoredOperation stored = StoredOperation.of(operation);
        if (sending && stored.kind == StoredOperation.WITHHELD) {
            copy.addUnsent(stored, NOT_REPEATED);
            return;
        }
        if (stored.isAllocation()) {
            // A tree has just given its restored edits ids of this client.
            return;
        }
        StoredOperation ready = sending ? blobs.uploaded(stored) : stored;
        if (ready != null) {
            submissions.submit(new PendingOp.Stored(this, ready));
        }
    }

    @Override
    public void rollback(PendingOp operation) {
        blobs.remove(StoredOperation.of(operation).localId());
    }

    /**
     * Expresses the pending batches in the present state, without sending them.
     *
     * @param at the sequence number of that state
     * @return the batches, which replace those of the copy
     */
    public List<StoredBatch> rebase(int at, int reference) {
        rebase(at, reference, null);
        return copy.batches;
    }

    /* Unless `rejected` is null, the copy may get these ids instead of batches that would have to be encoded for it. */
    private void rebase(int at, int reference, @Nullable List<String> rejected) {
        List<UnsentEdit> dropped = new ArrayList<>();
        int refused = submissions.refused.size();
        submissions.referTo(reference);
        // Restored edits of a tree get ids of this client, which a later batch may have allocated.
        List<PendingOp> allocations = new ArrayList<>();
        container.pending.forEach(operation -> {
            if (operation instanceof PendingOp.Allocate) {
                allocations.add(operation);
            }
        });
        for (PendingBatch old : container.resubmissions.takeSeparately()) {
            PendingBatch batch = old.unsent(submissions.collect(() -> old.operations.forEach(operation -> {
                if (operation instanceof PendingOp.Allocate || StoredOperation.isDependent(operation)) {
                    allocations.forEach(submissions::submit);
                    allocations.clear();
                }
                if (!(operation instanceof PendingOp.Allocate)) {
                    operation.owner().resubmit(operation);
                }
                if (operation.owner() instanceof Channel channel && channel.quarantine() != null
                        && !operation.automatic()) {
                    dropped.add(UnsentEdits.of(operation, "its channel is quarantined: " + channel.quarantine()));
                }
            })), old.batchId);
            batch.reference = reference;
            // The messages up to here leave the copy, or count as remote in a replay.
            batch.seen = container.deltas.remoteEditAt > old.seen ? -1 : at;
            container.pending.add(batch);
        }
        submissions.referTo(container.sequenceNumber());
        if (store.isOnDevice()) {
            dropped.addAll(submissions.refused);
            submissions.refused.clear();
        }
        if (!dropped.isEmpty() || submissions.refused.size() > refused) {
            copy.keep(copy.atLastEdit());
        } else if (rejected != null && hasLazyEdits()) {
            copy.rejected.addAll(rejected);
            unstored = new ArrayList<>(pending);
            return;
        }
        unstored = List.of();
        List<StoredBatch> stored = new ArrayList<>();
        for (PendingBatch batch : pending) {
            StoredBatch rebased = StoredBatch.of(batch, at);
            origins.add(BatchIds.origin(rebased.id));
            // Acknowledged batches leave the copy now. A replay takes them for remote, and must still include them.
            stored.add(acknowledgedAt > reference ? rebased.movedTo(at, rebased.operations) : rebased);
        }
        copy.replaceBatches(stored);
        copy.addUnsent(dropped);
    }

    private boolean hasLazyEdits() {
        boolean[] found = {false};
        container.pending.forEach(operation -> found[0] |= operation instanceof PendingOp.Edit edit && edit.lazy());
        return found[0];
    }

    void resubmit() {
        String clientId = String.valueOf(container.clientId());
        // On the same connection, withheld operations and blobs have been dealt with.
        if (rebasedAt != container.sequenceNumber() || !clientId.equals(copy.clientId)) {
            sending = true;
            rebase(container.sequenceNumber(), container.sequenceNumber(),
                    copy.rejected.isEmpty() || !clientId.equals(copy.clientId) ? null : List.of());
            sending = false;
        }
        rebasedAt = -1;
        continuing = null;
        copy.clientId = clientId;
        container.resubmissions.transmitAll(container.pending.drain());
    }

    boolean acknowledge(MessageDecoder.Content.Envelopes content, OperationContext context) {
        MessageDecoder.Marks marks = content.marks();
        String id = marks.batchId();
        boolean continues = context.clientId().equals(continuing) && !pending.isEmpty();
        if (continues) {
            marks = new MessageDecoder.Marks(marks.batch(), pending.getFirst().batchId, 1);
        } else if (id != null && hasAny(container.pending.cancelled, marks)) {
            // Another client has repeated cancelled operations. They have another form there.
            container.resubmissions.takeSeparately().forEach(container.pending::add);
        } else if (id == null || !origins.contains(BatchIds.origin(id)) && !id.contains(BatchIds.REPETITION)
                || !hasAny(pending, marks)) {
            return false;
        }
        if (pending.getFirst().clientId() != null) {
            // This client has sent the batch as well. The service rejects that, and everything after it.
            container.resubmissions.takeSeparately().forEach(container.pending::add);
            if (container.connection.sends()) {
                container.connection.reconnect(Failure.temporary(0, "another client has sent the same edits"));
            }
        }
        boolean last = continues ? Boolean.FALSE.equals(marks.batch()) : !Boolean.TRUE.equals(marks.batch());
        if (matches(marks, content.envelopes(), last, context)
                || rebaseTo(context) && matches(marks, content.envelopes(), last, context)) {
            accept(marks, content.envelopes(), last, context);
        } else {
            conflictAt = context.sequenceNumber();
            conflicting = marks;
            conflictingEnvelopes = content.envelopes();
            container.connection.outdate("another client has sent the same edits in another form");
            store.conflict();
        }
        return true;
    }

    private static boolean hasAny(ArrayDeque<PendingBatch> batches, MessageDecoder.Marks marks) {
        for (PendingBatch batch : batches) {
            int distance = BatchIds.distance(batch.batchId, marks.batchId());
            if (BatchIds.contains(marks, batch.batchId) || distance >= 0 && distance < batch.parts.size()) {
                return true;
            }
        }
        return false;
    }

    /* Returns the oldest pending batches, as far as a message has them. */
    private List<PendingBatch> due(MessageDecoder.Marks marks) {
        List<PendingBatch> due = new ArrayList<>();
        for (PendingBatch batch : pending) {
            if (due.size() == marks.batchCount()
                    || BatchIds.distance(marks.batchId(), batch.batchId) != due.size()) {
                break;
            }
            due.add(batch);
        }
        return due;
    }

    /* `last` is whether the message ends its batch. It may continue with later batches, which this client lacks. */
    private boolean matches(MessageDecoder.Marks marks, List<MessageDecoder.Envelope> envelopes, boolean last,
            OperationContext context) {
        List<PendingBatch> due = due(marks);
        int reference = context.referenceSequenceNumber();
        // The positions of a pending operation count those that were acknowledged before it.
        boolean seen = (context.clientId().equals(acknowledgedBy) ? acknowledgedByOtherAt
                : acknowledgedAt) <= reference;
        int next = 0;
        for (PendingBatch batch : due) {
            for (PendingOp operation : batch.operations) {
                if (StoredOperation.isDependent(operation) && (!seen || batch.reference != reference)) {
                    return false;
                } else if (next < envelopes.size() && same(operation, envelopes.get(next))) {
                    next++;
                } else if (!mayBeLeftOut(operation) && (last || next < envelopes.size())) {
                    return false;
                }
            }
        }
        if (due.isEmpty() || due.size() == marks.batchCount()) {
            return !due.isEmpty() && next == envelopes.size();
        }
        for (PendingBatch batch : pending) {
            if (BatchIds.contains(marks, batch.batchId) && !due.contains(batch)) {
                return false;
            }
        }
        return true;
    }

    private static boolean same(PendingOp operation, MessageDecoder.Envelope envelope) {
        StoredOperation stored = StoredOperation.of(operation);
        return stored.envelope().equals(EditMarks.withoutRepeated(envelope.value()))
                && stored.localId().equals(StoredOperation.string(envelope.metadata(), "localId"));
    }

    /* The client that has sent a batch has left out a blob if the service refused it. */
    private static boolean mayBeLeftOut(PendingOp operation) {
        return isWithheld(operation)
                || operation instanceof PendingOp.Stored stored && stored.operation().bytes != null;
    }

    public static boolean isWithheld(PendingOp operation) {
        return operation instanceof PendingOp.Stored stored && stored.operation().kind == StoredOperation.WITHHELD;
    }

    /* Repeats the resubmission of the other client, if nothing has happened since on which operations depend. */
    private boolean rebaseTo(OperationContext context) {
        int reference = context.referenceSequenceNumber();
        for (PendingBatch batch : pending) {
            for (PendingOp operation : batch.operations) {
                if (StoredOperation.isDependent(operation) && operation.owner() instanceof Channel channel
                        && channel.remoteAt() > reference) {
                    return false;
                }
            }
        }
        container.restores.followCopies();
        rebase(context.sequenceNumber() - 1, reference);
        return true;
    }

    private void accept(MessageDecoder.Marks marks, List<MessageDecoder.Envelope> envelopes, boolean last,
            OperationContext context) {
        List<PendingOp> acknowledged = new ArrayList<>();
        List<PendingBatch> sources = new ArrayList<>();
        List<PendingOp> rest = new ArrayList<>();
        PendingBatch remainder = new PendingBatch(rest, marks.batchId());
        remainder.inherited = true;
        if (container.pending.intact) {
            container.pending.needResubmission();
        }
        for (PendingBatch batch : due(marks)) {
            container.pending.removeFirst();
            remainder.reference = batch.reference;
            for (PendingOp operation : batch.operations) {
                if (acknowledged.size() < envelopes.size() && same(operation, envelopes.get(acknowledged.size()))) {
                    acknowledged.add(operation);
                    sources.add(batch);
                } else if (last || acknowledged.size() < envelopes.size()) {
                    copy.addUnsent(StoredOperation.of(operation), NOT_REPEATED);
                } else {
                    rest.add(operation);
                }
            }
        }
        continuing = rest.isEmpty() ? null : context.clientId();
        if (continuing != null) {
            container.pending.addFirst(remainder);
        }
        acknowledged(context.clientId(), context.sequenceNumber());
        if (envelopes.size() > 1) {
            submissions.beginGroup();
        }
        submissions.acknowledging(() -> {
            for (int i = 0; i < envelopes.size(); i++) {
                if (i >= acknowledged.size() || acknowledged.get(i) instanceof PendingOp.Stored) {
                    container.operations.apply(envelopes.get(i), context);
                } else {
                    submissions.acknowledge(acknowledged.get(i), sources.get(i), context);
                }
            }
        });
        container.connection.progress();
        submissions.notifyIfSaved();
    }

    private void acknowledged(String clientId, int sequenceNumber) {
        if (!clientId.equals(acknowledgedBy)) {
            acknowledgedBy = clientId;
            acknowledgedByOtherAt = acknowledgedAt;
        }
        acknowledgedAt = sequenceNumber;
    }
}
