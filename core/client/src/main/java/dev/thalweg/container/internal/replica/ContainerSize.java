package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.protocol.internal.Reasons;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Measures a {@link ContainerReplica}, and keeps its document within {@link ReplicaSource#maxBytes}. A measurement takes time in
 * proportion to the structures that have changed since the last one.
 * All sizes are {@linkplain MemoryEstimate estimates} in bytes.
 */
/*
 * A channel has two sizes. Its content is what users see, so only that tells whether an edit makes it smaller. Its summary
 * also has recent edits with what they have removed. The limit applies to the content of the channels that something refers
 * to. The rest disappears by itself, but until then it needs memory, so the total may be only half as much again.
 */
public final class ContainerSize {
    /* Operations of this fraction of the limit pass between two measurements. Otherwise each keystroke could cause one. */
    private static final int TOLERANCE = 64;
    /* An operation can add this multiple of its own estimate to the content, because formats such as the tree's are compact. */
    private static final int EXPANSION = 4;

    /** The sizes of a channel after the message that has changed it last. */
    private record Sizes(int changedAt, long content, long total) {}

    private final ContainerReplica replica;
    private final ContainerRuntime container;
    private final long limit;
    private Map<Channel, Sizes> channels = new HashMap<>();
    /* The estimate of the replica above which batches are measured. */
    private long due;

    ContainerSize(ContainerReplica replica, long limit) {
        this.replica = replica;
        this.limit = limit;
        container = replica.container;
        due = limit / EXPANSION;
    }

    /** Corrects {@link ContainerReplica#bytes}, which also counts what later operations have overwritten, and returns it. */
    public long measure() {
        var _ = container.stores.prepareSummary(Integer.MAX_VALUE);
        Map<Channel, Sizes> current = new HashMap<>();
        long total = 0;
        for (Channel channel : container.stores.channels()) {
            Sizes sizes = channels.get(channel);
            if (sizes == null || sizes.changedAt() != channel.changedAt()) {
                sizes = measure(channel);
            }
            current.put(channel, sizes);
            total += sizes.total();
        }
        channels = current;
        replica.bytes = total;
        return total;
    }

    /** Returns whether so much has been added with a batch that the document must be measured again. */
    public boolean mayExceed(ReplicaBatch batch) {
        return replica.bytes + batch.bytes() > due;
    }

    /**
     * Measures the document before a batch is applied.
     *
     * @return decides after the batch was applied. It rejects a batch that has made the content larger, if the document
     *         then exceeds the limit
     */
    public Supplier<Decision> before(ReplicaBatch batch) {
        if (measure() + EXPANSION * batch.bytes() <= limit) {
            postpone();
            return () -> Decision.ACCEPT;
        }
        long before = content(Set.of());
        return () -> after(before);
    }

    private Decision after(long contentBefore) {
        long total = measure();
        boolean grown = content(Set.of()) > contentBefore;
        long live = total <= limit ? total : content(new References(container).unreachedChannels());
        long totalLimit = limit + limit / 2;
        if (live <= limit && total <= totalLimit) {
            postpone();
            return Decision.ACCEPT;
        }
        due = 0;
        return !grown ? Decision.ACCEPT
                : live > limit ? tooLarge(live, false, limit)
                        : tooLarge(total, true, totalLimit);
    }

    private static Decision tooLarge(long size, boolean withDeleted, long limit) {
        return new Decision.Reject(Reasons.documentTooLarge(size, withDeleted, limit));
    }

    private void postpone() {
        due = replica.bytes + Math.max((limit - replica.bytes) / EXPANSION, limit / TOLERANCE);
    }

    /** Measures the document, and returns the estimated bytes of what users see in it. */
    public long content() {
        var _ = measure();
        long total = content(Set.of());
        for (Channel channel : channels.keySet()) {
            // The estimate of a matrix has only its cells, but removing an empty row makes it smaller, too.
            if (channel.object() instanceof SharedMatrix matrix) {
                total += (long) matrix.rowCount() + matrix.colCount();
            }
        }
        return total;
    }

    private long content(Set<Channel> except) {
        long total = 0;
        for (Map.Entry<Channel, Sizes> entry : channels.entrySet()) {
            total += except.contains(entry.getKey()) ? 0 : entry.getValue().content();
        }
        return total;
    }

    private Sizes measure(Channel channel) {
        SharedObject<?, ?> object = channel.quarantine() == null ? channel.object() : null;
        long summary = object != null && ChannelDriver.prepareSummary(object, container.minimumSequenceNumber()) != null
                ? 0
                : MemoryEstimate.of(SummaryWriter.changed(channel));
        long content = object == null ? summary : MemoryEstimate.ofContent(object);
        return new Sizes(channel.changedAt(), content, Math.max(content, summary));
    }
}
