package dev.thalweg.container.internal;

import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.format.ChunkReassembler;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.work.ReturnedState;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Builds the container of a {@link StoredCopy}, without the service. */
public final class Replay {
    private static final String LEFT_OUT = "a copy of this store has not sent it";

    private final ContainerServices services;
    private final String documentId;
    private final ContainerSchema schema;
    private final StoredCopy copy;
    private StoredBatches current;

    /**
     * Applies the messages and batches of a copy. If its batches no longer describe the container afterwards, they are
     * replaced.
     *
     * @throws ProtocolException if the copy cannot be used
     */
    public Replay(ContainerServices services, String documentId, ContainerSchema schema, StoredCopy copy)
            throws ProtocolException {
        this.services = services;
        this.documentId = documentId;
        this.schema = schema;
        this.copy = copy;
        current = load(copy.start);
        boolean rebuilt = false;
        for (StoredBatch batch : copy.batches) {
            rebuilt |= advance(batch.at);
            current.restore(batch);
        }
        if (!copy.rejected.isEmpty()) {
            current.container.withdrawals.repeat(copy.rejected);
            rebuilt = true;
        }
        rebuilt |= advance(copy.end());
        if (rebuilt || !current.copy.unsent.isEmpty()) {
            rebase();
        }
    }

    /** Returns the container, which is not connected. */
    public StoredBatches result() {
        current.container.history.doubt();
        current.copy = copy;
        copy.firstUnprocessed = Integer.MAX_VALUE;
        return current;
    }

    /** Returns whether an operation could not be applied, for example because this program lacks its data structure. */
    public boolean withholds() {
        return !current.withheldPaths.isEmpty();
    }

    /**
     * Adds the pending edits of another client, whose copy ends with the same message. Its batches are rebased as if
     * the service had sequenced those of this copy, and keep their ids.
     */
    public void merge(StoredCopy other) throws ProtocolException {
        Replay theirs = new Replay(services, documentId, schema, other);
        int end = copy.end();
        rebase();
        theirs.receive(current.container);
        // If both copies have a batch, what it withholds is still pending in this one.
        theirs.current.copy.replaceUnsent(List.of());
        theirs.rebase();
        theirs.current.container.dispose();
        current.container.returns.rearrange(null, () -> {
            for (StoredBatch batch : other.batches) {
                StoredBatch moved = batch.movedTo(end, batch.operations);
                current.restore(moved);
                copy.batches.add(moved);
            }
        });
        copy.addUnsent(other.unsent);
    }

    /** Returns a closed container with the state of a replay. Without one, the current container is all there is. */
    public static ContainerRuntime document(@Nullable Replay replay, ContainerRuntime current,
            List<UnsentEdit> unsent) {
        if (replay == null) {
            return current;
        }
        ContainerRuntime container = replay.result().container;
        StoredBlobs.makeReadable(container, unsent);
        container.parts.blobs.cache = current.parts.blobs.cache;
        container.dispose();
        return container;
    }

    /* Applies the pending batches of another container as if they were sequenced. */
    private void receive(ContainerRuntime other) throws ProtocolException {
        int end = copy.end();
        for (PendingBatch batch : other.pending.batches) {
            List<PendingOp> applied = new ArrayList<>(batch.operations);
            // Ids would become final with values that the service does not give them.
            applied.removeIf(each -> StoredBatches.isWithheld(each) || each instanceof PendingOp.Allocate);
            OutboundMessage message = OutboundMessage.grouped(applied, batch.batchId);
            copy.addUnprocessed(List.of(new SequencedMessage(Original.STORED, copy.end() + 1,
                    other.minimumSequenceNumber(), copy.end() + 1 - end, end, message.type(), message.contents(),
                    message.metadata(), null, null, 0)));
        }
        advance(copy.end());
    }

    private void rebase() {
        current.container.restores.followCopies();
        copy.replaceBatches(current.rebase(copy.end(), copy.end()));
        copy.addUnsent(current.copy.unsent);
        current.copy.replaceUnsent(List.of());
    }

    private StoredBatches load(int sequenceNumber) throws ProtocolException {
        StoredSummary base = copy.base;
        if (base == null) {
            throw new ProtocolException("there is no summary");
        }
        ContainerRuntime container = Loader.readLazily(services, schema, base);
        StoredBatches batches = new StoredBatches(container);
        var _ = new ReplayStore(batches, copy);
        container.begin(services.service().open(documentId), SummaryBase.of(base),
                SummaryBase.protocol(base).minimumSequenceNumber(), List.of(), null);
        // The service's next summary cannot refer to this one.
        container.summarizer.start(container.service(), null);
        container.writer.loaded = SummaryBase.of(base);
        if (copy.atStart != null) {
            container.history.processed(copy.atStart);
        }
        while (container.sequenceNumber() < sequenceNumber) {
            next(container);
        }
        return batches;
    }

    private void next(ContainerRuntime container) throws ProtocolException {
        int sequenceNumber = container.sequenceNumber() + 1;
        SequencedMessage message = copy.message(sequenceNumber);
        if (message != null) {
            container.deltas.receive(List.of(message));
        }
        if (container.disposed() || container.sequenceNumber() != sequenceNumber) {
            throw new ProtocolException("message " + sequenceNumber + " cannot be applied");
        }
    }

    /* Returns whether there was a conflict. */
    private boolean advance(int sequenceNumber) throws ProtocolException {
        boolean rebuilt = false;
        while (current.container.sequenceNumber() < sequenceNumber) {
            next(current.container);
            if (current.conflictAt > 0) {
                resolve(sequenceNumber);
                rebuilt = true;
            }
        }
        return rebuilt;
    }

    /*
     * Continues in a container for which the conflicting batches are remote. The batches before them are concurrent
     * with them. Those after them were made for the state with them, see ConflictingBatches.
     */
    private void resolve(int limit) throws ProtocolException {
        StoredBatches stopped = current;
        int before = stopped.conflictAt - 1;
        List<StoredBatch> all = withoutLeftOut(stopped, before);
        Set<@Nullable String> unplaced = stopped.container.deletions.unplacedBatches();
        stopped.container.dispose();
        int first = 0;
        while (first < all.size() && !BatchIds.contains(stopped.conflicting, all.get(first).id)) {
            first++;
        }
        int after = skip(all, first, stopped.conflicting);
        int end = stopped.conflictAt;
        // A client sends all its batches at once. Taking them together saves loading the document for each.
        for (int next = end + 1; next <= limit && Objects.equals(sender(next), sender(end)); next++) {
            MessageDecoder.Marks marks = MessageDecoder.marks(Objects.requireNonNull(copy.message(next)));
            int further = skip(all, after, marks);
            if (further > after || Boolean.FALSE.equals(marks.batch())) {
                after = further;
                end = next;
            } else if (marks.batchId() != null) {
                break;
            }
        }
        Map<String, Integer> sequenced = new HashMap<>();
        forEachOperation(stopped, end,
                (envelope, at) -> sequenced.merge(StoredOperation.path(envelope), 1, Integer::sum));
        List<StoredBatch> conflicting = Outbox.part(all, first, after);
        for (StoredBatch batch : conflicting) {
            for (StoredOperation operation : batch.operations) {
                // The operations may have been rebased, so only their channels can be compared. A blob may have been
                // refused, and adding it twice does no harm.
                if (operation.bytes != null || operation.kind == StoredOperation.WITHHELD
                        && !sequenced.containsKey(StoredOperation.path(operation.envelope()))) {
                    stopped.copy.addUnsent(operation, StoredBatches.NOT_REPEATED);
                }
            }
        }
        current = load(before, all, first);
        current.copy = stopped.copy;
        ConflictingBatches conflict = new ConflictingBatches(current, conflicting, Outbox.part(all, after, all.size()),
                sequenced);
        forEachOperation(stopped, end, conflict::sequenced);
        advance(end);
        conflict.restoreLater(conflict.needsComparison() ? load(before, all, first) : null);
        // In the sequenced order, a removal can follow the move that had brought its node back.
        List<PendingOp> placed = new ArrayList<>();
        for (PendingBatch batch : current.container.pending.batches) {
            if (!unplaced.contains(batch.batchId)) {
                placed.addAll(batch.operations);
            }
        }
        current.container.returns.returnUnplaced(List.of(), placed, new ReturnedState(copy.atLastEdit()));
    }

    /*
     * Returns the batches for the state before a conflict. The other client has left out the earlier ones of the same
     * origin, because they were rejected, so the later ones must do without them here as well.
     */
    private List<StoredBatch> withoutLeftOut(StoredBatches stopped, int before) throws ProtocolException {
        stopped.container.restores.followCopies();
        List<StoredBatch> all = stopped.rebase(before, before);
        List<String> ids = new ArrayList<>();
        all.forEach(batch -> ids.add(batch.id));
        ids.removeIf(id -> BatchIds.distance(id, stopped.conflicting.batchId()) <= 0);
        if (ids.isEmpty()) {
            return all;
        }
        StoredBatches rest = load(before, all, all.size());
        rest.container.withdrawals.repeat(ids);
        rest.container.dispose();
        for (StoredBatch batch : all) {
            if (rest.copy.indexOf(batch.id) < 0) {
                batch.operations.forEach(operation -> stopped.copy.addUnsent(operation, LEFT_OUT));
            }
        }
        stopped.copy.addUnsent(rest.copy.unsent);
        return rest.copy.batches;
    }

    /* Passes on the operations from a conflict to a sequence number, each with that of its message. */
    private void forEachOperation(StoredBatches stopped, int end, BiConsumer<JsonValue, Integer> reader)
            throws ProtocolException {
        stopped.conflictingEnvelopes.forEach(envelope -> reader.accept(envelope.value(), stopped.conflictAt));
        ChunkReassembler chunks = new ChunkReassembler();
        for (int next = stopped.conflictAt + 1; next <= end; next++) {
            SequencedMessage message = Objects.requireNonNull(copy.message(next));
            if (message.type() == MessageType.OP
                    && MessageDecoder.decode(message, "", chunks) instanceof MessageDecoder.Content.Envelopes content) {
                content.envelopes().forEach(envelope -> reader.accept(envelope.value(), message.sequenceNumber()));
            }
        }
    }

    private StoredBatches load(int sequenceNumber, List<StoredBatch> batches, int count) throws ProtocolException {
        StoredBatches loaded = load(sequenceNumber);
        Outbox.part(batches, 0, count).forEach(loaded::restore);
        return loaded;
    }

    private static int skip(List<StoredBatch> batches, int from, MessageDecoder.Marks marks) {
        int next = from;
        while (next < batches.size() && BatchIds.contains(marks, batches.get(next).id)) {
            next++;
        }
        return next;
    }

    private @Nullable String sender(int sequenceNumber) {
        return Objects.requireNonNull(copy.message(sequenceNumber)).clientId();
    }
}
