package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.BatchWatcher;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.ChannelWatcher;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes what happens to channels and batches on to the classes of this package. */
public final class WorkWatcher implements BatchWatcher, ChannelWatcher {
    private final Returns returns;
    private final DeletedWork deletions;
    private final LateEdits late;
    private final IncomingRestores restores;
    private final Supplier<WorkStore> store;

    public WorkWatcher(Returns returns, DeletedWork deletions, LateEdits late, IncomingRestores restores,
            Supplier<WorkStore> store) {
        this.returns = returns;
        this.deletions = deletions;
        this.late = late;
        this.restores = restores;
        this.store = store;
    }

    @Override
    public void dirty(int reference) {
        late.seen = reference;
    }

    @Override
    public @Nullable String batchId(@Nullable String proposed) {
        return store.get().batchId(proposed);
    }

    @Override
    public void added(PendingBatch batch) {
        store.get().added(batch);
    }

    @Override
    public void refused(UnsentEdit edit) {
        returns.unsent(List.of(edit));
    }

    @Override
    public void acknowledging(PendingOp operation) {
        returns.acknowledging(operation);
    }

    @Override
    public void acknowledged(PendingOp.Edit edit, int reference) {
        deletions.acknowledged(edit, reference);
    }

    @Override
    public void acknowledged() {
        late.acknowledged();
    }

    @Override
    public void decided() {
        returns.endIfDecided();
    }

    @Override
    public void whenListed(Runnable task) {
        returns.whenListed(task);
    }

    @Override
    public JsonObject marks(Channel channel, ChannelOperation operation, JsonObject proposed) {
        return late.marks(channel, operation, proposed);
    }

    @Override
    public void edited(Channel channel) {
        deletions.edited(channel);
    }

    @Override
    public void restoredLate() {
        late.restored();
    }

    @Override
    public void receiving(Channel channel) {
        deletions.receiving(channel);
    }

    @Override
    public void received(Channel channel) {
        deletions.received(channel);
    }

    /* A pending edit may remove the handle of that channel. */
    @Override
    public void skipping(Channel channel, JsonValue contents, OperationContext context) {
        var _ = late.received.receiving(channel, contents, context);
    }

    @Override
    public void applying(Channel channel, SharedObject<?, ?> object, JsonValue contents, OperationContext context) {
        restores.receiving(object, context);
        ChannelDriver.receiving(object, late.received.receiving(channel, contents, context));
    }

    @Override
    public void applied(Channel channel, SharedObject<?, ?> object) {
        restores.report(channel, object);
    }
}
