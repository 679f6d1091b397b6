package dev.thalweg.history.internal;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.restore.internal.Lineage;
import dev.thalweg.restore.internal.LinkedParts;
import org.jspecify.annotations.Nullable;

/**
 * Follows the messages after the point of a restore. If they have been deleted or exceed a limit, the restore goes on
 * without them and says so. Every other failure ends it, and so does the deletion of the point itself.
 */
final class RestoreLog<X extends Exception> implements FollowedLog<X> {
    private static final String DELETED = "the operations since the point have been deleted";

    private final HistoryReplicas<X> replay;
    private final ContainerReplica earlier;
    private final LinkedParts link;
    private final int point;
    private boolean begun;
    private @Nullable ContainerReplica follower;
    private Lineage lineage = Lineage.empty();

    /** Follows what is stored now, so that little is left to do while other restores wait. */
    RestoreLog(HistoryReplicas<X> replay, ContainerReplica earlier, LinkedParts link) throws X, HistoryException {
        this.replay = replay;
        this.earlier = earlier;
        this.link = link;
        point = earlier.sequenceNumber();
        link.countIn(replay.memory());
        if (Lineage.isNeeded(earlier.container())) {
            require();
            if (follower != null) {
                var _ = follow(replay.source().head());
            }
        }
    }

    @Override
    public void require() throws X, HistoryException {
        if (begun) {
            return;
        }
        begun = true;
        try {
            if (point < replay.source().oldest()) {
                giveUp(DELETED);
                return;
            }
            ContainerReplica second = replay.replicaAt(point);
            follower = second;
            lineage = Lineage.of(earlier.container(), second);
            link.follow(second);
        } catch (HistoryException e) {
            giveUp(e);
        } catch (ProtocolException e) {
            throw HistoryReplicas.unreadable(e);
        }
    }

    @Override
    public Lineage follow(int sequenceNumber) throws X, HistoryException {
        try {
            if (follower != null) {
                replay.follow(follower, sequenceNumber);
            }
        } catch (HistoryException e) {
            giveUp(e);
        } catch (ReplicaTooLarge e) {
            // The estimate grows with each operation, so this also happens to documents that clients open easily.
            giveUp("the operations since the point need too much memory");
        } catch (ProtocolException e) {
            throw HistoryReplicas.unreadable(e);
        }
        try {
            // What has been erased since the request must not come back.
            if (point < sequenceNumber && !isNamed()) {
                var _ = Points.messages(replay.source(), point, point + 1);
            }
        } catch (HistoryException e) {
            if (e.status() != 503) {
                throw e;
            }
        } catch (ProtocolException e) {
            throw HistoryReplicas.unreadable(e);
        }
        return lineage;
    }

    /** Returns the estimated memory of the present state, or a guess if no replica has followed the log up to it. */
    long presentBytes(long guess) {
        return follower == null ? guess : CountedCopy.of(follower).bytes();
    }

    private boolean isNamed() throws X, ProtocolException, HistoryException {
        for (JsonObject version : replay.source().versions()) {
            if (Points.of(version) == point) {
                return true;
            }
        }
        return false;
    }

    private void giveUp(HistoryException cause) throws HistoryException {
        giveUp(switch (cause.status()) {
            case 410 -> DELETED;
            case 503 -> "the operations since the point could not be read in time";
            default -> throw cause;
        });
    }

    private void giveUp(String reason) {
        if (follower != null) {
            HistoryReplicas.drop(follower);
        }
        follower = null;
        lineage = Lineage.unknown(reason);
    }
}
