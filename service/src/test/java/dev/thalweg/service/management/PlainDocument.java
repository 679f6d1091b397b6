package dev.thalweg.service.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import dev.thalweg.testkit.history.RandomDocument;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link RandomDocument} as plain values, to which changes can be applied. It leaves out the content
 * behind handles and the positions of intervals, which move without changes of their own.
 *
 * @param values by part and path: entries, subdirectories, the cell, the counter, the tree, and properties of intervals
 * @param size   the number of columns, as its only element
 */
public record PlainDocument(Map<List<String>, JsonValue> values, List<JsonValue> text,
        List<List<@Nullable JsonValue>> grid,
        List<Integer> size) {
    public static PlainDocument of(Container container) {
        PlainDocument plain = new PlainDocument(new HashMap<>(), new ArrayList<>(), new ArrayList<>(),
                new ArrayList<>());
        container.object("map", SharedMap.TYPE).forEach((key, value) -> plain.values.put(List.of("map", key), value));
        plain.add(List.of("folders"), container.object("folders", SharedDirectory.TYPE));
        plain.values.compute(List.of("cell"), (path, absent) -> container.object("cell", SharedCell.TYPE).get());
        plain.values.put(List.of("counter"),
                JsonValue.of((double) container.object("counter", SharedCounter.TYPE).value()));
        plain.values.put(List.of("tree"), container.object("tree", SharedTree.TYPE).snapshot());

        SharedString string = container.object("text", SharedString.TYPE);
        for (Segment segment : string.getSegments(0, string.getLength())) {
            plain.text.addAll(units(switch (segment) {
                case Segment.Text each ->
                        JsonObject.of("text", JsonValue.of(each.text()), "properties", each.properties());
                case Segment.Marker each ->
                        JsonObject.of("marker", JsonValue.of(each.refType()), "properties", each.properties());
            }));
        }
        string.getIntervalCollection("notes").intervals()
                .forEach(note -> plain.values.put(List.of("text", "notes", note.id()), note.properties()));

        SharedMatrix matrix = container.object("grid", SharedMatrix.TYPE);
        plain.size.add(matrix.colCount());
        for (int row = 0; row < matrix.rowCount(); row++) {
            plain.grid.add(new ArrayList<>());
            for (int column = 0; column < matrix.colCount(); column++) {
                plain.grid.getLast().add(matrix.getCell(row, column));
            }
        }
        return plain;
    }

    private void add(List<String> path, Directory directory) {
        directory.forEach((key, value) -> values.put(join(path, List.of(key)), value));
        directory.forEachSubDirectory((name, child) -> {
            values.put(join(path, List.of(name)), JsonObject.EMPTY);
            add(join(path, List.of(name)), child);
        });
    }

    public PlainDocument copy() {
        List<List<@Nullable JsonValue>> rows = new ArrayList<>();
        grid.forEach(row -> rows.add(new ArrayList<>(row)));
        return new PlainDocument(new HashMap<>(values), new ArrayList<>(text), rows, new ArrayList<>(size));
    }

    public void apply(Change change) {
        List<String> path = join(List.of(change.part()), change.path());
        if (change.kind() == Change.Kind.OTHER || change.part().isEmpty()) {
            return;
        }
        if (change.kind() == Change.Kind.INTERVAL) {
            values.compute(path,
                    (key, old) -> change.after() instanceof JsonObject note ? note.get("properties") : null);
        } else if (change.part().equals("text")) {
            List<JsonValue> range = text.subList(change.position(), change.position() + units(change.before()).size());
            assertThat(range).isEqualTo(units(change.before()));
            range.clear();
            range.addAll(units(change.after()));
        } else if (change.part().equals("grid")) {
            grid(change);
        } else if (isBehindHandle(change)) {
            return;
        } else if (change.part().equals("tree")) {
            values.compute(List.of("tree"), (key, tree) -> edited(tree, change, 0));
        } else {
            assertThat(values.get(path)).isEqualTo(change.before());
            values.compute(path, (key, old) -> change.after());
        }
    }

    private static boolean isBehindHandle(Change change) {
        return change.position() >= 0 || change.path().stream().skip(change.part().equals("map") ? 1 : 0)
                .anyMatch(key -> key.startsWith(RandomDocument.MAP_KEY));
    }

    private static List<JsonValue> units(@Nullable JsonValue segment) {
        if (segment instanceof JsonObject object && object.get("text") instanceof JsonString characters) {
            return characters.value().chars()
                    .<JsonValue>mapToObj(unit -> object.with("text", JsonValue.of(Character.toString(unit)))).toList();
        }
        return segment == null ? List.of() : List.of(segment);
    }

    private void grid(Change change) {
        int at = change.position();
        if (at < 0) {
            assertThat(grid.get(Integer.parseInt(change.path().get(0))).set(Integer.parseInt(change.path().get(1)),
                    change.after())).isEqualTo(change.before());
            return;
        }
        boolean inserts = change.kind() == Change.Kind.INSERT;
        for (int i = (int) ((JsonNumber) (inserts ? change.after() : change.before())).value(); i > 0; i--) {
            if (change.path().equals(List.of("columns"))) {
                size.set(0, size.get(0) + (inserts ? 1 : -1));
                grid.forEach(inserts ? row -> row.add(at, null) : row -> row.remove(at));
            } else if (inserts) {
                grid.add(at, new ArrayList<>(Collections.nCopies(size.get(0), null)));
            } else {
                grid.remove(at);
            }
        }
    }

    private static @Nullable JsonValue edited(@Nullable JsonValue value, Change change, int depth) {
        if (depth == change.path().size()) {
            assertWas(value, change);
            return change.after();
        }
        String key = change.path().get(depth);
        if (value instanceof JsonObject object) {
            Map<String, JsonValue> members = new HashMap<>();
            for (int i = 0; i < object.size(); i++) {
                members.put(object.name(i), object.value(i));
            }
            members.compute(key, (name, old) -> edited(old, change, depth + 1));
            return JsonObject.of(members);
        }
        List<JsonValue> elements = new ArrayList<>(((JsonArray) value).values());
        int index = Integer.parseInt(key);
        if (depth < change.path().size() - 1) {
            elements.set(index, edited(elements.get(index), change, depth + 1));
        } else if (change.after() != null) {
            elements.add(index, change.after());
        } else {
            assertWas(elements.remove(index), change);
        }
        return new JsonArray(elements);
    }

    /* The earlier value of an inner node also has the elements that the same edit has taken out of it. */
    private static void assertWas(@Nullable JsonValue value, Change change) {
        if (value instanceof JsonObject || value instanceof JsonArray) {
            assertThat(change.before()).hasSameClassAs(value);
        } else {
            assertThat(change.before()).isEqualTo(value);
        }
    }

    private static List<String> join(List<String> path, List<String> more) {
        List<String> joined = new ArrayList<>(path);
        joined.addAll(more);
        return joined;
    }
}
