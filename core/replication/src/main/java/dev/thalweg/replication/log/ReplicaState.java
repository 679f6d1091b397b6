package dev.thalweg.replication.log;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.replication.JournalEntry;
import org.jspecify.annotations.Nullable;

/** The state of one replica's log as far as it was read. */
final class ReplicaState {
    final String replica;
    final String stream;
    /** The document after the entries up to {@code version}. */
    BlockDocument state = BlockDocument.EMPTY;
    int version;
    /** The version of its last change. Later entries only acknowledge other logs. */
    int lastChange;
    /** The version up to which the replica is known to have read other logs. */
    VersionVector seen = VersionVector.EMPTY;
    /** The last version with a damaged entry, 0 if there is none. Earlier releases derive their writer id from it. */
    int epoch;
    /** The last record that was read. If the log has another one in its place, it was restored from a backup. */
    @Nullable
    JournalEntry lastRecord;

    ReplicaState(String document, String replica) {
        this.replica = replica;
        this.stream = ReplicaLogs.stream(document, replica);
    }

    /**
     * Applies the next entry.
     *
     * @return the change of the document, possibly empty
     */
    BlockDocument take(LogEntry entry) {
        version = entry.version();
        return switch (entry) {
            case LogEntry.Change change -> {
                lastChange = version;
                state = state.join(change.delta());
                yield change.delta();
            }
            case LogEntry.Seen other -> {
                seen = seen.join(other.versions());
                yield BlockDocument.EMPTY;
            }
            case LogEntry.SetAside lost -> {
                epoch = version;
                yield BlockDocument.EMPTY;
            }
        };
    }

    /** Applies a snapshot. */
    void take(LogRecords.Snapshot snapshot, int at) {
        state = state.join(snapshot.state());
        seen = seen.join(snapshot.versions());
        epoch = Math.max(epoch, snapshot.epoch());
        version = Math.max(version, at);
        lastChange = Math.max(lastChange, at);
    }

    /** Returns the version up to which the replica has read every log, including its own. */
    VersionVector known() {
        return version == 0 ? seen : seen.with(new Dot(replica, version));
    }
}
