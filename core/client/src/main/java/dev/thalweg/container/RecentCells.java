package dev.thalweg.container;

import dev.thalweg.container.internal.Replica.Operation;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the undos in matrices that may overwrite a value which their author has not received. It compares the rectangles
 * around the writes of each batch, unless rows or columns have been inserted or removed between them.
 */
final class RecentCells {
    private record Area(int top, int left, int bottom, int right) {
        static final Area ALL = new Area(0, 0, Integer.MAX_VALUE, Integer.MAX_VALUE);

        /* Returns null unless the edit writes to a cell. */
        static @Nullable Area of(JsonObject edit) {
            return edit.get("row") instanceof JsonNumber row && edit.get("col") instanceof JsonNumber column
                    ? new Area((int) row.value(), (int) column.value(), (int) row.value(), (int) column.value())
                    : null;
        }

        Area union(Area other) {
            return new Area(Math.min(top, other.top), Math.min(left, other.left), Math.max(bottom, other.bottom),
                    Math.max(right, other.right));
        }

        boolean intersects(Area other) {
            return top <= other.bottom && other.top <= bottom && left <= other.right && other.left <= right;
        }
    }

    private record Writes(String path, String clientId, int sequenceNumber, int reference, Area area) {}

    /* Those after the minimum sequence number, oldest first. */
    private final ArrayDeque<Writes> writes = new ArrayDeque<>();
    /* For each matrix, the sequence number of the last insertion or removal of rows or columns. */
    private final Map<String, Integer> shiftedAt = new HashMap<>();

    /** Called for each operation that is applied. */
    void applied(Operation operation, int reference, int minimumSequenceNumber) {
        while (!writes.isEmpty() && writes.getFirst().sequenceNumber <= minimumSequenceNumber) {
            writes.removeFirst();
        }
        JsonObject edit = operation.edit();
        String path = edit == null ? null : operation.path();
        if (edit == null || path == null) {
            return;
        }
        Area area = Area.of(edit);
        if (area != null) {
            Writes last = writes.peekLast();
            if (last != null && last.sequenceNumber == operation.sequenceNumber() && last.path.equals(path)) {
                area = area.union(writes.removeLast().area);
            }
            writes.add(new Writes(path, operation.clientId(), operation.sequenceNumber(), reference, area));
        } else if (shifts(edit)) {
            shiftedAt.put(path, operation.sequenceNumber());
        }
    }

    /**
     * Returns whether a batch may do so.
     *
     * @param incomplete whether it is concurrent to operations that only a summary contains
     */
    boolean mayOverwrite(List<Operation> batch, int reference, boolean incomplete) {
        Map<@Nullable String, Area> undone = new HashMap<>();
        Set<@Nullable String> shifted = new HashSet<>();
        for (Operation operation : batch) {
            JsonObject edit = operation.edit();
            Area area = edit == null || !edit.has(Restores.YIELDS) ? null : Area.of(edit);
            if (area != null) {
                undone.merge(operation.path(), shifted.contains(operation.path()) ? Area.ALL : area, Area::union);
            } else if (edit != null && shifts(edit)) {
                shifted.add(operation.path());
            }
        }
        if (undone.isEmpty()) {
            return false;
        }
        for (Writes each : writes) {
            Area area = undone.get(each.path);
            if (area != null && each.sequenceNumber > reference && !each.clientId.equals(batch.get(0).clientId())
                    && (area.intersects(each.area)
                            || shiftedAt.getOrDefault(each.path, 0) > Math.min(reference, each.reference))) {
                return true;
            }
        }
        return incomplete;
    }

    private static boolean shifts(JsonObject edit) {
        return edit.has("target");
    }
}
