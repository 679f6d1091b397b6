package dev.thalweg.undo;

import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.ormap.internal.OrMapOperation;
import dev.thalweg.dds.ormap.internal.OrMapValue;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonValue;
import dev.thalweg.undo.WriteHistory.Write;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Records the writes to the registers of an OR-map. */
/*
 * The write with the greatest timestamp wins, which is not necessarily the last one in the total order. The visible
 * value therefore shows whether a remote write has won. One that has lost was concurrent, and is inserted below this
 * client's writes as if it had preceded them. The exception is a value that was restored by an undo: it is older than
 * the remote write despite its timestamp, so the remote write is restored. KeyedTracker describes histories and
 * repairs.
 */
final class RegisterTracker extends KeyedTracker<OrMapOperation> {
    private final SharedOrMap map;

    RegisterTracker(UndoRedoStackManager manager, SharedOrMap map) {
        super(manager, map);
        this.map = map;
    }

    @Override
    PendingEdit record(OrMapOperation operation) {
        boolean keeps = operation instanceof OrMapOperation.Open && read(operation.key()) != null;
        return keeps ? new PendingEdit() : pendingWrite(operation.key(), null);
    }

    @Override
    boolean canRecord(OrMapOperation operation) {
        return !isPending(operation.key()) && !map.pending(operation.key());
    }

    /* The value of an added key is known only after the operation has been applied. */
    @Override
    public void made(OrMapOperation operation) {
        WriteHistory history = history(operation.key());
        if (history != null && history.top.operation == operation) {
            history.top.value = read(operation.key());
        }
    }

    @Override
    void remote(OrMapOperation operation) {
        WriteHistory history = history(operation.key());
        if (history == null) {
            return;
        }
        history.lastRemoteClient = lastRemoteClient;
        JsonValue now = read(history.location);
        switch (operation) {
            case OrMapOperation.Write write -> {
                OrMapValue value = write.delta().value(write.key());
                remoteWrite(history, value == null ? JsonNull.NULL : value.value(), now);
            }
            case OrMapOperation.Open open -> {
                if (history.top.value == null && now != null) {
                    history.top = new Write(now, null, null);
                }
            }
            case OrMapOperation.Remove remove -> {
                // A removal has no effect if another client has written the key concurrently.
                if (now == null || history.pending > 0) {
                    remote(history, null);
                }
            }
            case OrMapOperation.Increment increment -> {
                // A map of registers has no increments.
            }
        }
    }

    private void remoteWrite(WriteHistory history, JsonValue theirs, @Nullable JsonValue now) {
        if (Objects.equals(now, theirs)) {
            history.top = new Write(theirs, null, null);
        } else if (history.top.operation != null || history.top.step != null && !history.restoredByUndo) {
            history.insertBelowPending(new Write(theirs, null, null));
        } else if (history.restoredByUndo) {
            history.top = new Write(theirs, null, null);
            repair(history);
        }
    }

    @Override
    @Nullable
    JsonValue read(String location) {
        if (!map.has(location) || map.removing(location)) {
            return null;
        }
        JsonValue value = map.register(location);
        return value == null ? JsonNull.NULL : value;
    }

    @Override
    void write(String location, @Nullable JsonValue value) {
        if (value == null) {
            map.remove(location);
        } else {
            map.set(location, value);
        }
    }
}
