package dev.thalweg.replication.eventsourcing;

/**
 * Timing and limits of an entity's node. Immutable.
 *
 * @param gossipMillis  the average interval at which the node reports its version vector to another node, above 0
 * @param messageBytes  the approximate maximum size of a message with events, at least 256; events are never split
 * @param maxWaiting    the maximum number of events with missing dependencies. Further ones are dropped, reported and
 *                      requested again later
 * @param snapshotEvery the number of journal records after which a snapshot is written, and of recent events that stay in
 *                      memory
 * @param maxDrift      how many milliseconds an event's timestamp may be ahead of this node's clock; later ones are
 *                      rejected
 */
public record EntityOptions(double gossipMillis, int messageBytes, int maxWaiting, int snapshotEvery, double maxDrift) {
    /** 1 s, 128 KiB, 10,000 events, 1,000 records, 5 minutes. */
    public static final EntityOptions DEFAULT = new EntityOptions(1000, 128 * 1024, 10_000, 1000, 300_000);

    public EntityOptions {
        if (!(gossipMillis > 0 && maxDrift >= 0) || messageBytes < 256 || maxWaiting < 1 || snapshotEvery < 1) {
            throw new IllegalArgumentException("a message of " + messageBytes + " bytes, " + maxWaiting
                    + " events waiting or " + snapshotEvery + " records are too few, or a time is not above 0");
        }
    }
}
