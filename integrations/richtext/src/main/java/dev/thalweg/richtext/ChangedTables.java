package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.TrackedText.Kind;
import dev.thalweg.richtext.TrackedText.Unit;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the deleted and the present cells of a {@link TrackedText} into their rows and columns. In the order of the
 * edits, a new row can lie before the deleted end of the row above, and a restored cell beside its deleted original.
 */
final class ChangedTables {
    /** A start marker and all that follows it until the next one. */
    private record Line(List<Unit> units, List<JsonObject> path) {
        Line(List<Unit> units) {
            this(units, units.getFirst().startsBlock() ? entries(units.getFirst().attributes) : List.of());
        }

        boolean is(Kind kind) {
            return units.getFirst().is(kind);
        }

        @Nullable
        String id(int depth) {
            return Attributes.string(path.get(depth), "id");
        }
    }

    private ChangedTables() {}

    /** Returns the characters in their new order. */
    static List<Unit> arrange(List<Unit> units) {
        List<Line> lines = new ArrayList<>();
        for (int from = 0, to = 1; to <= units.size(); to++) {
            if (to == units.size() || units.get(to).startsBlock()) {
                lines.add(new Line(new ArrayList<>(units.subList(from, to))));
                from = to;
            }
        }
        for (int depth = 0; depth < Schema.MAX_DEPTH; depth++) {
            arrange(lines, depth);
        }
        return lines.stream().flatMap(line -> line.units.stream()).toList();
    }

    /* Arranges the tables that are inside a number of containers. */
    private static void arrange(List<Line> lines, int depth) {
        for (int from = 0, to; from < lines.size(); from = to) {
            to = from + 1;
            if (isCell(lines.get(from), depth)) {
                while (to < lines.size() && continues(lines.get(to - 1), lines.get(to), depth)) {
                    to++;
                }
                List<Line> table = lines.subList(from, to);
                if (table.stream().anyMatch(line -> line.is(Kind.DELETED)) && hasUniqueIds(table, depth)) {
                    sort(table, depth);
                }
            }
        }
    }

    private static List<JsonObject> entries(JsonObject marker) {
        return Parts.combine(marker).get(Schema.IN) instanceof JsonArray in ? in.values().stream()
                .map(entry -> entry instanceof JsonObject object ? object : JsonObject.EMPTY).toList() : List.of();
    }

    private static boolean isCell(Line line, int depth) {
        return line.path.size() > depth + 2 && "table".equals(Attributes.string(line.path.get(depth), "type"));
    }

    private static boolean continues(Line previous, Line line, int depth) {
        if (!isCell(line, depth)) {
            return false;
        }
        for (int i = 0; i < depth; i++) {
            if (!Container.continues(previous.path.get(i), line.path.get(i))) {
                return false;
            }
        }
        // When the top row is deleted, the next one takes over the mark of a table's first block.
        List<JsonObject> original = entries(line.units.getFirst().original);
        boolean inherited = previous.is(Kind.DELETED) && original.size() > depth
                && !Container.first(original.get(depth));
        return Objects.equals(previous.id(depth), line.id(depth))
                && (inherited || !Container.first(line.path.get(depth)));
    }

    /* Other programs may store tables without ids, and concurrent edits can repeat one. Those stay as they are. */
    private static boolean hasUniqueIds(List<Line> table, int depth) {
        if (table.stream().anyMatch(line -> line.id(depth + 1) == null || line.id(depth + 2) == null
                || Container.first(line.path.get(depth + 1)) || Container.first(line.path.get(depth + 2)))) {
            return false;
        }
        List<Line> present = without(table, Kind.DELETED);
        List<String> rows = ids(present, depth + 1);
        return rows.stream().distinct().count() == rows.size() && rows(present, depth).stream()
                .map(row -> ids(row, depth + 2)).allMatch(cells -> cells.stream().distinct().count() == cells.size());
    }

    private static void sort(List<Line> table, int depth) {
        boolean first = Container.first(table.getFirst().path.get(depth));
        List<Line> present = without(table, Kind.DELETED);
        List<Line> earlier = without(table, Kind.INSERTED);
        List<List<Line>> all = rows(present, depth);
        all.addAll(rows(earlier, depth));
        Comparator<Line> byRow = order(List.of(present, earlier), depth + 1);
        table.sort(byRow.thenComparing(order(all, depth + 2)));
        // Readers find the columns from the top row downwards, and must come to the same order.
        table.sort(byRow.thenComparing(order(rows(table, depth), depth + 2)));
        for (int i = 0; i < table.size(); i++) {
            setFirst(table.get(i), depth, first && i == 0);
        }
    }

    private static List<Line> without(List<Line> lines, Kind kind) {
        return lines.stream().filter(line -> !line.is(kind)).toList();
    }

    private static List<List<Line>> rows(List<Line> lines, int depth) {
        Map<@Nullable String, List<Line>> rows = new LinkedHashMap<>();
        lines.forEach(line -> rows.computeIfAbsent(line.id(depth + 1), absent -> new ArrayList<>()).add(line));
        return new ArrayList<>(rows.values());
    }

    /* Returns the ids of the containers at a depth, each once for adjacent lines. */
    private static List<String> ids(List<Line> lines, int depth) {
        List<String> ids = new ArrayList<>();
        for (Line line : lines) {
            if (ids.isEmpty() || !ids.getLast().equals(line.id(depth))) {
                ids.add(String.valueOf(line.id(depth)));
            }
        }
        return ids;
    }

    /* Merges the orders of ids. One that is new directly follows its predecessor. */
    private static Comparator<Line> order(List<List<Line>> sequences, int depth) {
        Map<@Nullable String, String> successors = new HashMap<>();
        Map<String, Integer> ranks = new HashMap<>();
        for (List<Line> sequence : sequences) {
            String previous = null;
            for (String id : ids(sequence, depth)) {
                if (ranks.putIfAbsent(id, 0) == null) {
                    String next = successors.put(previous, id);
                    if (next != null) {
                        successors.put(id, next);
                    }
                }
                previous = id;
            }
        }
        int rank = 0;
        for (String id = successors.get(null); id != null; id = successors.get(id)) {
            ranks.put(id, rank++);
        }
        Function<Line, Integer> key = line -> ranks.getOrDefault(String.valueOf(line.id(depth)), 0);
        return Comparator.comparing(key);
    }

    private static void setFirst(Line line, int depth, boolean first) {
        JsonObject entry = line.path.get(depth);
        if (Container.first(entry) != first) {
            Unit marker = line.units.getFirst();
            List<JsonValue> path = new ArrayList<>(entries(marker.attributes));
            path.set(depth, first ? entry.with("first", Attributes.TRUE) : Attributes.without(entry, "first"));
            line.units.set(0, new Unit(marker.character,
                    Parts.combine(marker.attributes).with(Schema.IN, new JsonArray(path)), marker.trace));
        }
    }
}
