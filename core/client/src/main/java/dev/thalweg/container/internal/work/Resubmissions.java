package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.connection.DelayedTasks;
import dev.thalweg.container.internal.connection.DeltaManager;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.PendingState;
import dev.thalweg.container.internal.edits.Submissions;
import dev.thalweg.container.internal.format.BatchIds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Sends the pending batches again, each encoded for the present state of the document. */
public final class Resubmissions {
    private final DeltaManager deltas;
    private final DelayedTasks tasks;
    private final PendingState pending;
    private final Submissions submissions;
    private final LateEdits late;
    private final Supplier<WorkStore> store;
    /* How many of the oldest batches are never joined. It only grows, so a rejected batch cannot hide among others again. */
    private int separate;

    public Resubmissions(DeltaManager deltas, DelayedTasks tasks, PendingState pending, Submissions submissions,
            LateEdits late, Supplier<WorkStore> store) {
        this.deltas = deltas;
        this.tasks = tasks;
        this.pending = pending;
        this.submissions = submissions;
        this.late = late;
        this.store = store;
    }

    /**
     * Resubmits all unacknowledged operations in order. Edits that listeners make meanwhile are delayed, because they would
     * otherwise overtake older ones.
     */
    public void resubmit() {
        tasks.withDelayedTasks(() -> {
            submissions.release();
            store.get().resubmit();
            submissions.notifyIfSaved();
        });
        // Listeners learn of the missed edits before they learn that the container is connected.
        deltas.runs.runPostponed();
    }

    /** Removes the pending batches, none of which may be on its way, and returns them for the present state. */
    public List<PendingBatch> rebase() {
        List<PendingBatch> batches = new ArrayList<>();
        for (PendingBatch old : takeSeparately()) {
            // The batch is sent even if it is empty now. It keeps its id: if the previous connection is still sequencing
            // batches, the first one is detected as a duplicate.
            batches.add(old.unsent(submissions.resubmitted(old.operations), old.batchId));
        }
        batches.forEach(batch -> batch.reference = submissions.reference());
        return batches;
    }

    /** Removes the pending batches, and returns them with ids, and as they were before they were joined and sent. */
    public List<PendingBatch> takeSeparately() {
        late.mark();
        List<PendingBatch> all = new ArrayList<>();
        for (PendingBatch batch : pending.drain()) {
            List<PendingOp> remaining = batch.remaining();
            boolean whole = remaining.size() == batch.operations.size();
            for (PendingBatch part : whole && !batch.parts.isEmpty() ? batch.parts : List.of(batch)) {
                PendingBatch unsent = part.unsent(whole ? part.operations : remaining,
                        part.batchId != null ? part.batchId : store.get().resubmissionId(part));
                unsent.inherited |= batch.clientId() != null;
                all.add(unsent);
            }
        }
        return all;
    }

    /** Sends batches that are resubmitted. Consecutive ones are joined if there are many, and so may be submissions.typing. */
    public void transmitAll(List<PendingBatch> batches) {
        deltas.runs.run(() -> joinAndTransmit(batches));
    }

    private void joinAndTransmit(List<PendingBatch> batches) {
        List<BatchJoining.Candidate> candidates = new ArrayList<>();
        PendingBatch previous = null;
        for (PendingBatch batch : batches) {
            candidates.add(new BatchJoining.Candidate(batch.bytes(),
                    !store.get().keepsBatches()
                            || previous != null && BatchIds.distance(previous.batchId, batch.batchId) == 1,
                    previous != null && submissions.burst.joins(previous, batch)));
            previous = batch;
        }
        int keys = submissions.typing.together(batches);
        boolean retry = submissions.typing.retry != 0;
        submissions.typing.retry = 0;
        for (int first = 0; first < batches.size();) {
            int end = BatchJoining.end(candidates, first, keys, separate);
            PendingBatch joined = PendingBatch.join(Outbox.part(batches, first, end));
            joined.typing = first == 0 && keys > 1;
            joined.retried = joined.typing && retry;
            if (first == 0 && retry && end < batches.size()) {
                // The next batch does not continue it, so its next rejection is final.
                joined.series = 0;
            }
            joined.reference = submissions.reference();
            submissions.transmit(joined);
            submissions.interruptIfSlow(batches.size() - end);
            first = end;
        }
    }

    /** Keeps at least this many of the oldest batches from being joined, because one of them was rejected. */
    public void separate(int batches) {
        separate = Math.max(separate, batches);
    }
}
