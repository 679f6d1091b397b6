package dev.thalweg.container.internal;

import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A store whose batches outlast their container. Their state is an object of its own, which passes from one such store to the next. */
public class BatchStore extends MemoryWorkStore {
    public final StoredBatches batches;

    @SuppressWarnings("this-escape")
    public BatchStore(StoredBatches batches) {
        super(batches.container);
        this.batches = batches;
        batches.store = this;
    }

    @Override
    public boolean keepsBatches() {
        return true;
    }

    /* Other clients recognize a batch only by its id. */
    @Override
    public String batchId(@Nullable String proposed) {
        return batches.nextBatchId();
    }

    @Override
    public String resubmissionId(PendingBatch batch) {
        return batches.nextBatchId();
    }

    @Override
    public void added(PendingBatch batch) {
        batches.added(batch);
        changed(false);
    }

    @Override
    public void processing(SequencedMessage message) {
        batches.processing(message);
    }

    @Override
    public boolean acknowledge(MessageDecoder.Content.Envelopes content, OperationContext context) {
        return batches.acknowledge(content, context);
    }

    @Override
    public @Nullable String predecessor() {
        return batches.predecessor();
    }

    @Override
    public boolean prepare() {
        return batches.prepare();
    }

    @Override
    public void resubmit() {
        batches.resubmit();
        changed(true);
    }

    @Override
    public void withdrawn(List<String> ids, boolean alone) {
        batches.withdrawn(ids, alone);
        changed(true);
    }

    /** Called when the copy of the batches has changed. */
    public void changed(boolean urgent) {}

    /** Called when the container has stopped at a conflict. */
    public void conflict() {}

    /** Called when the service has refused a blob. */
    public void refused(Failure failure) {}
}
