package dev.thalweg.container;

import dev.thalweg.container.internal.Decision;
import dev.thalweg.container.internal.Replica;
import dev.thalweg.container.internal.ReplicaSize;
import dev.thalweg.dds.ChannelDriver;
import dev.thalweg.dds.SharedObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The size of a container that is the service's replica. All sizes are {@linkplain MemoryEstimate estimates} in bytes. */
/*
 * A channel has two sizes. Its summary is what a replica must load, and includes recent edits with what they have removed.
 * Its content is what users see, so only that tells whether an edit makes it smaller. The limit applies to the live size:
 * the smaller of the two, of the channels that something refers to. The rest disappears by itself, but until then it needs
 * memory, so all summaries together may take only half as much again.
 */
final class ContainerSize implements ReplicaSize {
    /* Operations of this fraction of the limit pass between two measurements. Otherwise each keystroke could cause one. */
    private static final int TOLERANCE = 64;

    /** The sizes of a channel after the message that has changed it last. */
    private static final class Sizes {
        final int changedAt;
        final long summary;
        /* Negative until it is needed. */
        long content = -1;

        Sizes(int changedAt, long summary) {
            this.changedAt = changedAt;
            this.summary = summary;
        }
    }

    private final ContainerReplica replica;
    private final Container container;
    private final long limit;
    private Map<Channel, Sizes> channels = new HashMap<>();
    /* The estimate of the replica above which batches are measured. */
    private long due;

    ContainerSize(ContainerReplica replica, long limit) {
        this.replica = replica;
        this.limit = limit;
        container = replica.container;
        due = limit;
    }

    @Override
    public long measure() {
        var unused = container.stores.prepareSummary(Integer.MAX_VALUE);
        Map<Channel, Sizes> current = new HashMap<>();
        long total = 0;
        for (Channel channel : container.stores.channels()) {
            Sizes sizes = channels.get(channel);
            if (sizes == null || sizes.changedAt != channel.changedAt()) {
                sizes = new Sizes(channel.changedAt(), summary(channel));
            }
            current.put(channel, sizes);
            total += sizes.summary;
        }
        channels = current;
        replica.bytes = total;
        return total;
    }

    @Override
    public boolean mayExceed(Replica.Batch batch) {
        return replica.bytes + batch.bytes() > due;
    }

    @Override
    public Supplier<Decision> before(Replica.Batch batch) {
        if (measure() + batch.bytes() <= limit) {
            postpone();
            return () -> Decision.ACCEPT;
        }
        long before = content();
        return () -> after(before);
    }

    private Decision after(long contentBefore) {
        long total = measure();
        boolean grown = content() > contentBefore;
        long live = total <= limit ? total : live();
        long totalLimit = limit + limit / 2;
        if (live <= limit && total <= totalLimit) {
            postpone();
            return Decision.ACCEPT;
        }
        due = 0;
        return !grown ? Decision.ACCEPT
                : live > limit ? tooLarge(live, "", limit)
                        : tooLarge(total, " with recently deleted content", totalLimit);
    }

    private static Decision tooLarge(long size, String including, long limit) {
        return new Decision.Reject("The document would be too large: it would need about " + size + " bytes of memory"
                + including + ", the limit is " + limit);
    }

    private void postpone() {
        due = Math.max(limit, replica.bytes + limit / TOLERANCE);
    }

    private long content() {
        long total = 0;
        for (Map.Entry<Channel, Sizes> entry : channels.entrySet()) {
            Sizes sizes = entry.getValue();
            if (sizes.content < 0) {
                SharedObject<?, ?> object = readable(entry.getKey());
                sizes.content = object == null ? sizes.summary : MemoryEstimate.ofContent(object);
            }
            total += sizes.content;
        }
        return total;
    }

    /* Requires that the content has been measured. */
    private long live() {
        Set<Channel> dead = new References(container).unreachedChannels();
        long total = 0;
        for (Map.Entry<Channel, Sizes> entry : channels.entrySet()) {
            total += dead.contains(entry.getKey()) ? 0 : Math.min(entry.getValue().summary, entry.getValue().content);
        }
        return total;
    }

    private long summary(Channel channel) {
        SharedObject<?, ?> object = readable(channel);
        return object != null && ChannelDriver.prepareSummary(object, container.minimumSequenceNumber()) != null
                ? MemoryEstimate.ofContent(object)
                : MemoryEstimate.of(SummaryWriter.changed(channel));
    }

    private static @Nullable SharedObject<?, ?> readable(Channel channel) {
        return channel.quarantine() == null ? channel.object() : null;
    }
}
