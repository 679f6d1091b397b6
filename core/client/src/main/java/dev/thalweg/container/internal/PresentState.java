package dev.thalweg.container.internal;

import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.PendingBatch;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.container.internal.work.WorkStore;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Copies the state of a container without a store on the device. That has no earlier messages, so it is summarized. */
final class PresentState {
    private PresentState() {}

    /** See {@link WorkStore#capture}. */
    static StoredCopy of(ContainerRuntime container, Map<Channel, EarlierView> before) {
        StoredCopy state = new StoredCopy();
        SummaryBase loaded = container.history.base();
        // An outdated container keeps its state, and is the document itself.
        if (loaded == null || container.connection.outdated || !StoredSummaries.summarize(container, state, loaded)) {
            return state;
        }
        if (before.isEmpty()) {
            container.resubmissions.rebase().forEach(container.pending::add);
        }
        // Operations with positions fit the summary only if no other client has edited their channel since.
        Set<Channel> overtaken = new LinkedHashSet<>(before.keySet());
        for (PendingBatch batch : container.pending.batches) {
            for (PendingOp operation : batch.remaining()) {
                if (StoredOperation.isDependent(operation) && operation.owner() instanceof Channel channel
                        && channel.remoteAt() > batch.reference) {
                    overtaken.add(channel);
                }
            }
        }
        overtaken.forEach(channel -> show(channel, before.get(channel), container.sequenceNumber(), state));
        for (PendingBatch batch : container.pending.batches) {
            List<StoredOperation> operations = new ArrayList<>();
            for (PendingOp operation : batch.remaining()) {
                if (!(operation.owner() instanceof Channel channel && overtaken.contains(channel))) {
                    operations.add(StoredOperation.of(operation));
                }
            }
            state.batches.add(new StoredBatch(BatchIds.id("", state.batches.size()), state.start, state.start,
                    batch.seen, operations));
        }
        return state;
    }

    /* Replaces the sequenced state of a channel by an earlier view, or else by the present one. */
    private static void show(Channel channel, @Nullable EarlierView earlier, int sequenceNumber, StoredCopy state) {
        EarlierView view = earlier != null || channel.quarantine() != null ? earlier
                : ChannelDriver.earlierView(channel.object(), sequenceNumber + 1);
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
}
