package dev.thalweg.undo;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.map.internal.MapOperation;
import dev.thalweg.json.JsonValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records the writes to a map. */
final class MapTracker extends KeyedTracker<MapOperation> {
    private final SharedMap map;

    MapTracker(UndoRedoStackManager manager, SharedMap map) {
        super(manager, map);
        this.map = map;
    }

    @Override
    PendingEdit record(MapOperation operation) {
        return switch (operation) {
            case MapOperation.Set set -> pendingWrite(set.key(), set.value());
            case MapOperation.Delete delete -> pendingWrite(delete.key(), null);
            case MapOperation.Clear clear -> {
                Set<String> keys = new LinkedHashSet<>(map.keys());
                keys.addAll(locations());
                yield pendingClear(ALL, keys);
            }
        };
    }

    @Override
    boolean canRecord(MapOperation operation) {
        return switch (operation) {
            case MapOperation.Set set -> !isPending(set.key()) && !map.pending(set.key());
            case MapOperation.Delete delete -> !isPending(delete.key()) && !map.pending(delete.key());
            case MapOperation.Clear clear -> !hasPendingEdits();
        };
    }

    @Override
    void remote(MapOperation operation) {
        switch (operation) {
            case MapOperation.Set set -> remote(set.key(), set.value());
            case MapOperation.Delete delete -> remote(delete.key(), null);
            case MapOperation.Clear clear -> {
                for (WriteHistory history : all()) {
                    remote(history, null);
                }
            }
        }
    }

    @Override
    void untracked(MapOperation operation) {
        switch (operation) {
            case MapOperation.Set set -> untracked(set.key(), set.value());
            case MapOperation.Delete delete -> untracked(delete.key(), null);
            case MapOperation.Clear clear -> locations().forEach(key -> untracked(key, null));
        }
    }

    @Override
    void untrackedWithdrawn(Object operation) {
        for (String key : operation instanceof MapOperation.Set set ? List.of(set.key())
                : operation instanceof MapOperation.Delete delete ? List.of(delete.key()) : locations()) {
            WriteHistory history = history(key);
            JsonValue value = Objects.requireNonNull(ChannelDriver.undoKernel(map)).sequencedValue(key);
            if (history == null || !history.withdrawUntracked(
                    operation instanceof MapOperation.Set set ? set.value() : null, value)) {
                remote(key, value);
            }
        }
    }

    @Override
    void historyChanged(WriteHistory history, boolean added) {
        history.untracked = map.pending(history.location) && !isPending(history.location) ? history.top : null;
    }

    @Override
    @Nullable
    JsonValue read(String location) {
        return map.get(location);
    }

    @Override
    void write(String location, @Nullable JsonValue value) {
        // The return to a write that is still pending counts as a new write.
        WriteHistory history = requireHistory(location);
        boolean pending = history.top.operation != null || history.top == history.untracked;
        currentEdit.undoing(history.restoredByUndo && !pending ? Integer.MAX_VALUE : 0, () -> {
            if (value == null) {
                map.delete(location);
            } else {
                map.set(location, value);
            }
        });
    }
}
