package dev.thalweg.container.internal.edits;

import dev.thalweg.container.internal.format.BatchIds;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A batch of pending operations, which was sent by one flush or waits for a connection. */
public final class PendingBatch {
    /** The operations in order. */
    public final List<PendingOp> operations;

    /** The id of a resubmitted or stored batch, by which duplicates are detected; otherwise null. */
    public final @Nullable String batchId;

    /** The reference sequence number for which the operations were encoded. */
    public int reference;
    /** The sequence number up to which its author had seen the edits of others, or -1 if one is known to be unseen. */
    public int seen = -1;
    /** Increases with each batch that the container has made; 0 for others. */
    public int number;
    /** Whether it comes from a store, so that another client may have sent it. */
    public boolean inherited;
    /** The batches that were joined to this one. */
    public List<PendingBatch> parts = List.of();
    /** Whether its parts are decided together, see {@link RejectedTyping}. */
    public boolean typing;
    /** The number of its {@linkplain TypingBurst#note series of keys}, or 0 if no later batch can continue it. */
    public int series;
    /** Whether its first part was rejected, and is sent again with the keys that continue it. */
    public boolean retried;
    /** The client id of the connection on which it was sent, or null if it has not been sent. */
    private @Nullable String clientId;

    private int firstCsn;
    private int lead;
    private int messages;
    private int acknowledged;

    public PendingBatch(List<PendingOp> operations, @Nullable String batchId) {
        this.operations = operations;
        this.batchId = batchId;
    }

    /** Returns a batch with the operations of one or more others, and with the id of the first. */
    public static PendingBatch join(List<PendingBatch> parts) {
        PendingBatch first = parts.get(0);
        PendingBatch joined = new PendingBatch(new ArrayList<>(1), first.batchId);
        joined.parts = parts;
        joined.number = first.number;
        joined.series = first.series;
        joined.seen = first.seen;
        for (PendingBatch part : parts) {
            joined.operations.addAll(part.operations);
            joined.seen = Math.min(joined.seen, part.seen);
        }
        return joined;
    }

    /**
     * Records how the batch was sent.
     *
     * @param lead     the number of chunks before the last message
     * @param messages the number of other messages: 1, or one per operation
     */
    void sent(String clientId, int firstCsn, int lead, int messages) {
        this.clientId = clientId;
        this.firstCsn = firstCsn;
        this.lead = lead;
        this.messages = messages;
    }

    /** Records that the service has ignored the batch, and that its client sequence numbers will be used again. */
    void ignored() {
        clientId = null;
    }

    /** Returns whether no message of it has been acknowledged. */
    public boolean isUnacknowledged() {
        return acknowledged == 0;
    }

    public @Nullable String clientId() {
        return clientId;
    }

    public int nextCsn() {
        return firstCsn + acknowledged;
    }

    /** Returns the client sequence number after that of its last message. */
    public int endCsn() {
        return firstCsn + lead + messages;
    }

    /** Returns a batch that takes the place of this one, and has not been sent. */
    public PendingBatch unsent(List<PendingOp> others, @Nullable String id) {
        PendingBatch batch = new PendingBatch(others, id);
        batch.reference = reference;
        batch.seen = seen;
        batch.inherited = inherited;
        batch.number = number;
        batch.series = series;
        return batch;
    }

    /**
     * Returns the operations that the next message of the batch acknowledges. None if it is a chunk, except for the
     * last one.
     */
    List<PendingOp> acknowledgeNext() {
        int index = acknowledged++ - lead;
        if (index < 0) {
            return List.of();
        }
        return messages == 1 ? operations : List.of(operations.get(index));
    }

    /** Returns whether the next message is a chunk, but not the last one. */
    boolean chunkDue() {
        return acknowledged < lead;
    }

    /** Returns whether some but not all chunks have been acknowledged. */
    boolean insideChunks() {
        return acknowledged > 0 && acknowledged <= lead;
    }

    boolean complete() {
        return acknowledged == lead + messages;
    }

    /** Returns the maximum number of bytes necessary to send the operations. */
    public int bytes() {
        int bytes = 0;
        for (PendingOp operation : operations) {
            bytes += Outbox.bytes(operation);
        }
        return bytes;
    }

    /** Returns the unacknowledged operations. */
    public List<PendingOp> remaining() {
        return messages > 1 ? Outbox.part(operations, Math.max(0, acknowledged - lead), operations.size()) : operations;
    }

    /** Returns the id of the batch, or of its part, that has an operation. */
    String idOf(PendingOp operation) {
        for (PendingBatch part : parts) {
            if (parts.size() > 1 && part.operations.contains(operation)) {
                return part.resubmissionId("");
            }
        }
        return resubmissionId("");
    }

    /**
     * Returns the id with which the batch is resubmitted.
     *
     * @param fresh a random id, for a batch that was never sent
     */
    public String resubmissionId(String fresh) {
        if (batchId != null) {
            return batchId;
        }
        return clientId == null ? BatchIds.id(fresh, -1) : BatchIds.id(clientId, firstCsn + lead);
    }
}
