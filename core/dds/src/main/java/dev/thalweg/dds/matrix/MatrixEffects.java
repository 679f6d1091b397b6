package dev.thalweg.dds.matrix;

import dev.thalweg.dds.internal.Effects;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the cells that an operation writes or removes. */
final class MatrixEffects {
    private record Place(Line row, Line column) {}

    private MatrixEffects() {}

    /** Reports a write that has not been applied to the sequenced state. */
    static void write(Line row, Line column, @Nullable JsonValue value, Effects effects) {
        Place place = new Place(row, column);
        effects.replaces(place, sequenced(Cells.get(row, column)));
        effects.writes(place, value);
    }

    /** Reports the removal of a line. Cells that another removal has taken are lost anyway. */
    static void removal(Line line, Effects effects) {
        line.lines.axis.cells.forEach(line, (other, content) -> {
            if (!isRemoved(other)) {
                effects.removes(line.lines.axis.rows ? new Place(line, other) : new Place(other, line),
                        sequenced(content));
            }
        });
    }

    /** Returns the written lines that a pending operation removes, and that no other client has removed. */
    static List<Line> removedBy(MatrixOperation operation) {
        List<Line> lines = new ArrayList<>();
        for (Stamp stamp : operation.stamps) {
            stamp.removedRuns().forEach(run -> lines.addAll(written(run)));
        }
        lines.removeIf(MatrixEffects::isRemoved);
        return lines;
    }

    /** Returns what a pending operation removes or overwrites. */
    static List<Object> targets(MatrixOperation operation) {
        Write write = operation.write;
        return write == null ? new ArrayList<>(removedBy(operation)) : List.of(new Place(write.row, write.column));
    }

    static List<Line> written(Run run) {
        return ((Lines) run.content()).written(run.start(), run.start() + run.length());
    }

    private static boolean isRemoved(Line line) {
        return line.lines.removedAt(line.index) != Integer.MAX_VALUE;
    }

    private static @Nullable JsonValue sequenced(@Nullable Object content) {
        return content instanceof Cell cell ? cell.value : (JsonValue) content;
    }
}
