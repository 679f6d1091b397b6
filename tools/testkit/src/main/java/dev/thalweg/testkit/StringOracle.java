package dev.thalweg.testkit;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.Side;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Computes the state of a string from its sequenced operations, with one list element per character and no window. */
final class StringOracle {
    private static final class Cell {
        StringUnit unit;
        final LogOperation insertion;
        final List<LogOperation> removals = new ArrayList<>();

        Cell(StringUnit unit, LogOperation insertion) {
            this.unit = unit;
            this.insertion = insertion;
        }
    }

    private record Obliterate(LogOperation operation, Cell first, Cell last) {}

    private static final class Interval {
        final @Nullable Cell[] ends = new Cell[2];
        final Side[] sides = new Side[2];
        JsonObject properties = JsonObject.EMPTY;
    }

    private final List<Cell> cells = new ArrayList<>();
    private final List<Obliterate> obliterates = new ArrayList<>();
    private final Map<String, Interval> intervals = new TreeMap<>();

    StringOracle(List<LogOperation> log) {
        log.forEach(operation -> apply(operation.contents(), operation));
    }

    List<StringUnit> units() {
        List<StringUnit> units = new ArrayList<>();
        existing().forEach(cell -> units.add(cell.unit));
        return units;
    }

    List<SequenceInterval> intervals() {
        List<Cell> existing = existing();
        List<SequenceInterval> all = new ArrayList<>();
        intervals.forEach((id, interval) -> all.add(new SequenceInterval(id, existing.indexOf(interval.ends[0]),
                interval.sides[0], existing.indexOf(interval.ends[1]), interval.sides[1], interval.properties)));
        return all;
    }

    private List<Cell> existing() {
        List<Cell> existing = new ArrayList<>(cells);
        existing.removeIf(cell -> !cell.removals.isEmpty());
        return existing;
    }

    private static boolean knows(LogOperation reader, LogOperation earlier) {
        return earlier.sequenceNumber() <= reader.referenceSequenceNumber()
                || earlier.clientId().equals(reader.clientId());
    }

    private void apply(JsonValue edit, LogOperation operation) {
        List<Cell> seen = new ArrayList<>();
        for (Cell cell : cells) {
            boolean visible = knows(operation, cell.insertion);
            for (LogOperation removal : cell.removals) {
                visible &= !knows(operation, removal);
            }
            if (visible) {
                seen.add(cell);
            }
        }
        int start = (int) Fields.number(edit, "pos1");
        int end = (int) Fields.number(edit, "pos2");
        switch (Fields.string(edit, "type").equals("act") ? -1 : (int) Fields.number(edit, "type")) {
            case 0 -> insert(start == 0 ? 0 : cells.indexOf(seen.get(start - 1)) + 1, Fields.value(edit, "seg"),
                    operation);
            case 1, 2 -> {
                for (int i = start; i < Math.min(end, seen.size()); i++) {
                    change(seen.get(i), edit, operation);
                }
            }
            case 3 -> Fields.array(edit, "ops").values().forEach(member -> apply(member, operation));
            case 4 -> obliterate(new Obliterate(operation, seen.get(start), seen.get(end - 1)), true, true, seen);
            case 5 -> {
                JsonObject first = Fields.object(edit, "pos1");
                JsonObject last = Fields.object(edit, "pos2");
                obliterate(new Obliterate(operation, seen.get((int) Fields.number(first, "pos")),
                        seen.get((int) Fields.number(last, "pos"))), first.get("before") == JsonBoolean.TRUE,
                        last.get("before") != JsonBoolean.TRUE, seen);
            }
            default -> interval(Fields.object(edit, "value"), seen);
        }
        for (Interval interval : intervals.values()) {
            for (int i = 0; i < 2; i++) {
                int step = interval.sides[i] == Side.BEFORE ? 1 : -1;
                Cell next = nearest(interval.ends[i], step);
                interval.ends[i] = next != null ? next : nearest(interval.ends[i], -step);
            }
        }
    }

    private @Nullable Cell nearest(@Nullable Cell from, int step) {
        for (int i = cells.indexOf(from); i >= 0 && i < cells.size(); i += step) {
            if (cells.get(i).removals.isEmpty()) {
                return cells.get(i);
            }
        }
        return null;
    }

    private void insert(int index, JsonValue json, LogOperation operation) {
        List<LogOperation> around = new ArrayList<>();
        for (Obliterate obliterate : obliterates) {
            if (obliterate.operation().sequenceNumber() > operation.referenceSequenceNumber()
                    && cells.indexOf(obliterate.first()) < index && index <= cells.indexOf(obliterate.last())) {
                around.add(obliterate.operation());
            }
        }
        if (!around.isEmpty() && knows(operation, around.get(around.size() - 1))) {
            around.clear();
        }
        around.removeIf(obliterate -> knows(operation, obliterate));
        JsonObject properties = Fields.object(json, "props");
        Segment segment = Fields.value(json, "marker") instanceof JsonObject marker
                ? new Segment.Marker((int) Fields.number(marker, "refType"), properties)
                : new Segment.Text(json instanceof JsonString text ? text.value() : Fields.string(json, "text"),
                        properties);
        int at = index;
        for (StringUnit unit : StringUnit.of(segment)) {
            Cell cell = new Cell(unit, operation);
            cell.removals.addAll(around);
            cells.add(at++, cell);
        }
    }

    private static void change(Cell cell, JsonValue edit, LogOperation operation) {
        if (Fields.number(edit, "type") == 1) {
            cell.removals.add(operation);
        }
        cell.unit = cell.unit.with(Fields.object(edit, "props"));
        JsonObject adjust = Fields.object(edit, "adjust");
        for (int i = 0; i < adjust.size(); i++) {
            double sum = Fields.number(cell.unit.properties(), adjust.name(i))
                    + Fields.number(adjust.value(i), "delta");
            cell.unit = cell.unit.with(
                    JsonObject.of(adjust.name(i), JsonValue.of(Math.min(sum, Fields.number(adjust.value(i), "max")))));
        }
    }

    private void obliterate(Obliterate obliterate, boolean withFirst, boolean withLast, List<Cell> seen) {
        int last = cells.indexOf(obliterate.last()) - (withLast ? 0 : 1);
        for (int i = cells.indexOf(obliterate.first()) + (withFirst ? 0 : 1); i <= last; i++) {
            Cell cell = cells.get(i);
            if (cell.removals.isEmpty() || seen.contains(cell)) {
                cell.removals.add(obliterate.operation());
            }
        }
        obliterates.add(obliterate);
    }

    private void interval(JsonObject call, List<Cell> seen) {
        JsonObject value = Fields.object(call, "value");
        JsonObject properties = Fields.object(value, "properties");
        String id = Fields.string(properties, "intervalId");
        if (Fields.string(call, "opName").equals("add")) {
            intervals.put(id, new Interval());
        } else if (Fields.string(call, "opName").equals("delete")) {
            intervals.remove(id);
        }
        Interval interval = intervals.get(id);
        if (interval == null) {
            return;
        }
        interval.properties = StringUnit.set(interval.properties,
                properties.with("intervalId", JsonNull.NULL).with("referenceRangeLabels", JsonNull.NULL));
        for (int i = 0; i < 2 && value.has("start"); i++) {
            String name = i == 0 ? "start" : "end";
            int position = (int) Fields.number(value, name);
            interval.ends[i] = position < seen.size() ? seen.get(position) : null;
            interval.sides[i] = Fields.number(value, name + "Side") == 0 ? Side.BEFORE : Side.AFTER;
        }
    }
}
