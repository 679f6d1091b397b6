package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.dds.Listener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The queue of pending batches. The service acknowledges them in the order in which they were sent. */
public final class PendingState {
    /** Oldest first. Only this class changes it. */
    public final ArrayDeque<PendingBatch> batches = new ArrayDeque<>();
    /**
     * The operations that were sequenced without effect and must be resubmitted, see {@link Submissions#withhold}. They are
     * older than all {@link #batches}, but no acknowledgement is due for them.
     */
    public final ArrayDeque<PendingBatch> cancelled = new ArrayDeque<>();
    /** The newest of the {@link #batches} if the {@link SendWindow} has no room for them on the current connection. */
    public final ArrayDeque<PendingBatch> waiting = new ArrayDeque<>();
    /**
     * Whether the service has ignored all batches after a rejection, and they can be sent again as they are. They are all
     * {@link #waiting} then.
     */
    public boolean intact;
    private int count;

    /** Returns the number of pending operations. */
    public int count() {
        return count;
    }

    /** Returns the batch after the oldest one, or null. */
    public @Nullable PendingBatch second() {
        for (PendingBatch batch : batches) {
            if (batch != batches.peekFirst()) {
                return batch;
            }
        }
        return null;
    }

    /** Removes the oldest batch, which has not been sent. */
    public void removeFirst() {
        PendingBatch first = batches.removeFirst();
        count -= first.operations.size();
        if (waiting.peekFirst() == first) {
            waiting.removeFirst();
        }
    }

    /** Puts operations before those of the oldest batch, which has not been sent. */
    public void precede(List<PendingOp> operations) {
        PendingBatch first = batches.getFirst();
        first.operations.addAll(0, operations);
        if (!first.parts.isEmpty()) {
            first.parts.get(0).operations.addAll(0, operations);
        }
        count += operations.size();
    }

    /** Notes that the service has ignored the batches in flight, which wait again. */
    void ignored() {
        ArrayDeque<PendingBatch> sent = new ArrayDeque<>();
        for (PendingBatch batch : batches) {
            if (batch == waiting.peekFirst()) {
                break;
            }
            batch.ignored();
            sent.addFirst(batch);
        }
        sent.forEach(waiting::addFirst);
        intact = true;
    }

    /** Notes that no batch is sent before all have been resubmitted. */
    public void needResubmission() {
        intact = false;
        waiting.clear();
    }

    public void addFirst(PendingBatch batch) {
        batches.addFirst(batch);
        count += batch.operations.size();
    }

    /** Adds an operation to {@link #cancelled}, given the id of the batch in which it was sequenced. */
    void addCancelled(PendingOp operation, String batchId) {
        String id = BatchIds.repetition(batchId);
        if (cancelled.isEmpty() || !id.equals(cancelled.getLast().batchId)) {
            cancelled.add(new PendingBatch(new ArrayList<>(), id));
        }
        cancelled.getLast().operations.add(operation);
        count++;
    }

    public void add(PendingBatch batch) {
        batches.add(batch);
        if (intact) {
            waiting.add(batch);
        }
        count += batch.operations.size();
    }

    /**
     * Returns whether the next acknowledgement will come from a connection, which may be a previous one: operations
     * that were in flight when it was lost are sequenced with its client id.
     */
    public boolean expects(@Nullable String clientId) {
        PendingBatch first = batches.peekFirst();
        return first != null && clientId != null && clientId.equals(first.clientId());
    }

    /**
     * Returns the operations that a message of the expected connection acknowledges, or null if another message is
     * expected.
     */
    @Nullable
    List<PendingOp> acknowledge(int clientSequenceNumber) {
        PendingBatch first = batches.getFirst();
        if (first.nextCsn() != clientSequenceNumber) {
            return null;
        }
        List<PendingOp> acked = first.acknowledgeNext();
        if (first.complete()) {
            batches.removeFirst();
        }
        count -= acked.size();
        return acked;
    }

    /** Returns whether the next acknowledgement is for a chunk, but not the last one. */
    public boolean chunkDue() {
        PendingBatch first = batches.peekFirst();
        return first != null && first.chunkDue();
    }

    /** Returns whether some but not all chunks of a message have been acknowledged. */
    public boolean insideChunks() {
        PendingBatch first = batches.peekFirst();
        return first != null && first.insideChunks();
    }

    /** Returns the id of the batch that is expected next, or null if it has none. */
    public @Nullable String dueBatchId() {
        PendingBatch first = batches.peekFirst();
        return first == null ? null : first.batchId;
    }

    /** Returns the client id with which the oldest pending batch was sent, or null if it was not sent. */
    public @Nullable String inFlightOn() {
        PendingBatch first = batches.peekFirst();
        return first == null ? null : first.clientId();
    }

    public void forEach(Listener<PendingOp> visitor) {
        cancelled.forEach(batch -> batch.operations.forEach(visitor::on));
        for (PendingBatch batch : batches) {
            batch.remaining().forEach(visitor::on);
        }
    }

    /** Removes and returns all batches, to be resubmitted. */
    public List<PendingBatch> drain() {
        List<PendingBatch> all = new ArrayList<>(cancelled);
        all.addAll(batches);
        cancelled.clear();
        batches.clear();
        needResubmission();
        count = 0;
        return all;
    }
}
