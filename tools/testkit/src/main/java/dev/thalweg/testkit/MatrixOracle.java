package dev.thalweg.testkit;

import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Computes the state of a matrix from its log, with plain lists that never forget a row or column. */
final class MatrixOracle {
    private static final class Line {
        final LogOperation insertion;
        final List<LogOperation> removals = new ArrayList<>();
        /** The accepted writes of a row, by column. */
        final Map<Line, LogOperation> writes = new HashMap<>();

        Line(LogOperation insertion) {
            this.insertion = insertion;
        }
    }

    private static final LogOperation LATEST = new LogOperation(0, Integer.MAX_VALUE, "", JsonObject.EMPTY);

    private final List<Line> rows = new ArrayList<>();
    private final List<Line> columns = new ArrayList<>();
    /* The writes that were accepted since the first writer wins; null before. */
    private @Nullable List<LogOperation> protecting;
    private final List<Line> shownRows;
    private final List<Line> shownColumns;

    MatrixOracle(List<LogOperation> log) {
        for (LogOperation operation : log) {
            String target = Fields.string(operation.contents(), "target");
            if (target.isEmpty()) {
                write(operation);
            } else {
                edit(target.equals("rows") ? rows : columns, operation, operation.contents());
            }
        }
        shownRows = seen(rows, LATEST);
        shownColumns = seen(columns, LATEST);
    }

    private static boolean knows(LogOperation sender, LogOperation earlier) {
        return earlier.sequenceNumber() <= sender.referenceSequenceNumber()
                || earlier.clientId().equals(sender.clientId());
    }

    private static List<Line> seen(List<Line> lines, LogOperation sender) {
        List<Line> seen = new ArrayList<>(lines);
        seen.removeIf(line -> !knows(sender, line.insertion)
                || line.removals.stream().anyMatch(removal -> knows(sender, removal)));
        return seen;
    }

    private static void edit(List<Line> lines, LogOperation operation, JsonValue edit) {
        Fields.array(edit, "ops").values().forEach(member -> edit(lines, operation, member));
        List<Line> seen = seen(lines, operation);
        int start = (int) Fields.number(edit, "pos1");
        if (Fields.number(edit, "type") == 0) {
            int at = start == 0 ? 0 : lines.indexOf(seen.get(start - 1)) + 1;
            for (int i = 0; i < Fields.number(Fields.array(edit, "seg").get(0)); i++) {
                lines.add(at, new Line(operation));
            }
        }
        for (int i = start; i < Fields.number(edit, "pos2"); i++) {
            seen.get(i).removals.add(operation);
        }
    }

    private void write(LogOperation write) {
        if (protecting == null && Fields.value(write.contents(), "fwwMode") == JsonBoolean.TRUE) {
            protecting = new ArrayList<>();
        }
        Line row = seen(rows, write).get((int) Fields.number(write.contents(), "row"));
        Line column = seen(columns, write).get((int) Fields.number(write.contents(), "col"));
        LogOperation last = row.writes.get(column);
        if (protecting == null || last == null || !protecting.contains(last) || knows(write, last)) {
            row.writes.put(column, write);
            if (protecting != null) {
                protecting.add(write);
            }
        }
    }

    int rowCount() {
        return shownRows.size();
    }

    int colCount() {
        return shownColumns.size();
    }

    @Nullable
    JsonValue cell(int row, int column) {
        LogOperation write = shownRows.get(row).writes.get(shownColumns.get(column));
        return write == null ? null : ((JsonObject) write.contents()).get("value");
    }
}
