package dev.thalweg.container;

import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.Listener;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Returns the work of a container without a store. It has no earlier messages, so it summarizes its present state. */
final class UnstoredReturns implements Returns.Keeper {
    private final Container container;
    private final Listener<? super ReturnedWork<Container>> listener;

    UnstoredReturns(Container container, Listener<? super ReturnedWork<Container>> listener) {
        this.container = container;
        this.listener = listener;
    }

    @Override
    public boolean watches() {
        return true;
    }

    @Override
    public StoredCopy capture(Map<Channel, EarlierView> before) {
        StoredCopy state = new StoredCopy();
        SummaryBase loaded = container.history.base();
        // An outdated container keeps its state, and is the document itself.
        if (loaded == null || container.connection.outdated || !StoredSummaries.summarize(container, state, loaded)) {
            return state;
        }
        if (before.isEmpty()) {
            container.submissions.rebase().forEach(container.submissions.pending::add);
        }
        // Operations with positions fit the summary only if no other client has edited their channel since.
        Set<Channel> overtaken = new LinkedHashSet<>(before.keySet());
        for (PendingBatch batch : container.submissions.pending.batches) {
            for (PendingOp operation : batch.remaining()) {
                if (StoredOperation.isDependent(operation) && operation.owner() instanceof Channel channel
                        && channel.remoteAt() > batch.reference) {
                    overtaken.add(channel);
                }
            }
        }
        overtaken.forEach(channel -> show(channel, before.get(channel), state));
        for (PendingBatch batch : container.submissions.pending.batches) {
            List<StoredOperation> operations = new ArrayList<>();
            for (PendingOp operation : batch.remaining()) {
                if (!(operation.owner() instanceof Channel channel && overtaken.contains(channel))) {
                    operations.add(StoredOperation.of(operation));
                }
            }
            state.batches.add(new StoredBatch(RecentBatches.id("", state.batches.size()), state.start, state.start,
                    batch.seen, operations));
        }
        return state;
    }

    /* Replaces the sequenced state of a channel by an earlier view, or else by the present one. */
    private void show(Channel channel, @Nullable EarlierView earlier, StoredCopy state) {
        EarlierView view = earlier != null || channel.quarantine() != null ? earlier
                : ChannelDriver.earlierView(channel.object(), container.sequenceNumber() + 1);
        StoredSummary base = state.base;
        if (view != null && base != null) {
            view.close();
            state.base = new StoredSummary(base.handle(), with(base.tree(), List.of(DocumentFormat.CHANNELS,
                    channel.dataStoreId(), DocumentFormat.CHANNELS, channel.id()), view.summarize()));
        }
    }

    /* Replaces the content of the channel at a path. */
    private static SummaryNode.Tree with(SummaryNode.Tree tree, List<String> path, SummaryNode.Tree content) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(tree.entries());
        if (path.isEmpty()) {
            entries.keySet().removeIf(name -> !name.equals(DocumentFormat.ATTRIBUTES));
            entries.putAll(content.entries());
        } else if (entries.get(path.get(0)) instanceof SummaryNode.Tree folder) {
            entries.put(path.get(0), with(folder, Outbox.part(path, 1, path.size()), content));
        }
        return new SummaryNode.Tree(entries);
    }

    @Override
    public void began(StoredCopy state) {}

    @Override
    public void ended(StoredCopy state) {
        if (!state.unsent.isEmpty()) {
            // A run can end in the middle of a withdrawal, when the listener must not edit.
            container.services.timers().schedule(0, () -> tell(state));
        }
    }

    private void tell(StoredCopy state) {
        try {
            listener.on(new ReturnedWork<>(Returns.document(replay(state), container, List.of()), state.unsent,
                    () -> {}));
        } catch (Throwable e) {
            container.events.failed(e);
        }
    }

    private @Nullable Replay replay(StoredCopy state) {
        try {
            return new Replay(container.services.withTypes(container.types), container.documentId(), container.schema,
                    state.upTo(state.end()));
        } catch (ProtocolException e) {
            // It has no summary.
            return null;
        }
    }

    @Override
    public void continueIn(Container next) {
        next.onReturnedWork(listener);
    }
}
