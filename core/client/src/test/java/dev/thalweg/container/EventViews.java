package dev.thalweg.container;

import dev.thalweg.dds.SetEvent;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.SharedSet;
import dev.thalweg.dds.cell.CellEvent;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.CounterEvent;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.DirectoryEvent;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.GCounterEvent;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.map.MapEvent;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.MatrixEvent;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.OrMapEvent;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.pncounter.PnCounterEvent;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.register.RegisterEvent;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Views of empty data structures that follow events, and read only what an event names without containing it. */
final class EventViews {
    /** What a view shows, and what it would show if it read its structure again. */
    record View(Supplier<Object> shown, Supplier<Object> actual) {}

    private record Letter(char character, Map<String, JsonValue> properties) {}

    private EventViews() {}

    static View of(SharedObject<?, ?> object) {
        return switch (object) {
            case SharedMap map -> map(map);
            case SharedDirectory directory -> directory(directory);
            case SharedCell cell -> cell(cell);
            case SharedCounter counter -> sum(counter, counter::value);
            case SharedGCounter counter -> sum(counter, counter::value);
            case SharedPnCounter counter -> sum(counter, counter::value);
            case SharedSet<?, ?> set -> set(set);
            case SharedOrMap map -> orMap(map);
            case ConsensusRegisterCollection registers -> registers(registers);
            case SharedString text -> text(text);
            case SharedMatrix matrix -> matrix(matrix);
            case SharedTree tree -> tree(tree);
            default -> throw new IllegalArgumentException("no view for " + object.type());
        };
    }

    private static <V> void put(Map<String, V> map, String key, @Nullable V value) {
        if (value == null) {
            map.remove(key);
        } else {
            map.put(key, value);
        }
    }

    private static View map(SharedMap map) {
        Map<String, JsonValue> shown = new TreeMap<>();
        map.subscribe(event -> {
            if (event instanceof MapEvent.ValueChanged changed) {
                put(shown, changed.key(), map.get(changed.key()));
            }
        });
        return new View(() -> shown, () -> {
            Map<String, JsonValue> actual = new TreeMap<>();
            map.keys().forEach(key -> put(actual, key, map.get(key)));
            return actual;
        });
    }

    private static String prefix(Directory directory) {
        return directory.path().equals("/") ? "/" : directory.path() + "/";
    }

    private static Map<String, JsonValue> read(Directory directory, Map<String, JsonValue> into) {
        into.put(prefix(directory), JsonNull.NULL);
        directory.forEach((key, value) -> into.put(prefix(directory) + ":" + key, value));
        directory.forEachSubDirectory((name, child) -> read(child, into));
        return into;
    }

    private static View directory(SharedDirectory root) {
        Map<String, JsonValue> shown = read(root, new TreeMap<>());
        root.subscribe(event -> {
            Directory directory = event.directory();
            String prefix = prefix(directory);
            switch (event) {
                case DirectoryEvent.SubDirectoryDeleted deleted -> shown.keySet().removeIf(it -> it.startsWith(prefix));
                case DirectoryEvent.Cleared cleared -> shown.keySet().removeIf(it -> it.startsWith(prefix + ":"));
                case DirectoryEvent.SubDirectoryCreated created when !directory.disposed() -> read(directory, shown);
                case DirectoryEvent.ValueChanged changed when !directory.disposed() ->
                        put(shown, prefix + ":" + changed.key(), directory.get(changed.key()));
                case DirectoryEvent.ValueKept kept when !directory.disposed() ->
                        put(shown, prefix + ":" + kept.key(), directory.get(kept.key()));
                default -> {}
            }
        });
        return new View(() -> shown, () -> read(root, new TreeMap<>()));
    }

    private static View cell(SharedCell cell) {
        JsonValue[] shown = {JsonNull.NULL};
        cell.subscribe(event -> shown[0] = event instanceof CellEvent.ValueChanged changed ? changed.value()
                : JsonNull.NULL);
        return new View(() -> shown[0], () -> Objects.requireNonNullElse(cell.get(), JsonNull.NULL));
    }

    private static View sum(SharedObject<?, ?> counter, LongSupplier value) {
        // The sum of the amounts, and the latest new value.
        long[] shown = new long[2];
        counter.subscribe(event -> {
            long[] change = switch (event) {
                case CounterEvent.Incremented it -> new long[] {it.amount(), it.newValue()};
                case GCounterEvent.Incremented it -> new long[] {it.amount(), it.newValue()};
                case PnCounterEvent.Updated it -> new long[] {it.amount(), it.newValue()};
                default -> throw new IllegalArgumentException(event.toString());
            };
            shown[0] += change[0];
            shown[1] = change[1];
        });
        return new View(() -> List.of(shown[0], shown[1]), () -> Collections.nCopies(2, value.getAsLong()));
    }

    private static View set(SharedSet<?, ?> set) {
        Set<String> shown = new TreeSet<>();
        set.subscribe(event -> {
            if (event instanceof SetEvent.Added) {
                shown.add(event.element());
            } else {
                shown.remove(event.element());
            }
        });
        return new View(() -> shown, () -> new TreeSet<>(set.elements()));
    }

    private static View orMap(SharedOrMap map) {
        Map<String, JsonValue> shown = new TreeMap<>();
        map.subscribe(event -> {
            String key = event.key();
            switch (event) {
                case OrMapEvent.Opened opened -> shown.put(key, opened.value());
                case OrMapEvent.Tallied tallied -> shown.put(key, JsonValue.of(tallied.newValue()));
                case OrMapEvent.Written written -> shown.put(key, written.value());
                case OrMapEvent.Striking it -> put(shown, "removing " + key, it.striking() ? JsonNull.NULL : null);
                case OrMapEvent.Removed removed -> shown.keySet().removeAll(Set.of(key, "removing " + key));
            }
        });
        return new View(() -> shown, () -> {
            Map<String, JsonValue> actual = new TreeMap<>();
            for (String key : map.keys()) {
                actual.put(key, map.mode() == OrMapMode.TALLY ? JsonValue.of(map.count(key))
                        : Objects.requireNonNullElse(map.register(key), JsonNull.NULL));
                put(actual, "removing " + key, map.removing(key) ? JsonNull.NULL : null);
            }
            return actual;
        });
    }

    private static View registers(ConsensusRegisterCollection registers) {
        Map<String, JsonValue> shown = new TreeMap<>();
        registers.subscribe(event -> {
            if (event instanceof RegisterEvent.AtomicChanged changed) {
                shown.put(changed.key(), changed.value());
            }
        });
        return new View(() -> shown, () -> {
            Map<String, JsonValue> actual = new TreeMap<>();
            registers.keys().forEach(key -> put(actual, key, registers.read(key)));
            return actual;
        });
    }

    private static Letter annotate(Letter letter, JsonObject properties) {
        for (int i = 0; i < properties.size(); i++) {
            put(letter.properties(), properties.name(i),
                    properties.value(i) instanceof JsonNull ? null : properties.value(i));
        }
        return letter;
    }

    private static List<Letter> letters(Segment segment) {
        return ((Segment.Text) segment).text().chars()
                .mapToObj(each -> annotate(new Letter((char) each, new TreeMap<>()), segment.properties())).toList();
    }

    private static View text(SharedString text) {
        List<Letter> shown = new ArrayList<>();
        text.subscribe(event -> {
            for (StringEdit edit : ((StringEvent.SequenceDelta) event).edits()) {
                switch (edit) {
                    case StringEdit.Insert insert -> shown.addAll(insert.position(), letters(insert.segment()));
                    case StringEdit.Remove remove -> shown.subList(remove.start(), remove.end()).clear();
                    case StringEdit.Annotate range -> shown.subList(range.start(), range.end())
                            .forEach(letter -> annotate(letter, range.properties()));
                }
            }
        });
        return new View(() -> shown,
                () -> text.getSegments(0, text.getLength()).stream().flatMap(each -> letters(each).stream()).toList());
    }

    private static View matrix(SharedMatrix matrix) {
        List<List<JsonValue>> shown = new ArrayList<>();
        int[] width = {0};
        matrix.subscribe(event -> {
            switch (event) {
                case MatrixEvent.RowsChanged rows -> {
                    shown.subList(rows.start(), rows.start() + rows.removed()).clear();
                    for (int i = 0; i < rows.inserted(); i++) {
                        shown.add(rows.start(), new ArrayList<>(Collections.nCopies(width[0], JsonNull.NULL)));
                    }
                }
                case MatrixEvent.ColsChanged columns -> {
                    width[0] += columns.inserted() - columns.removed();
                    for (List<JsonValue> row : shown) {
                        row.subList(columns.start(), columns.start() + columns.removed()).clear();
                        row.addAll(columns.start(), Collections.nCopies(columns.inserted(), JsonNull.NULL));
                    }
                }
                case MatrixEvent.CellChanged cell ->
                        shown.get(cell.row()).set(cell.col(), Objects.requireNonNullElse(cell.value(), JsonNull.NULL));
                case MatrixEvent.Conflict conflict -> {}
            }
        });
        return new View(() -> shown, () -> {
            List<List<JsonValue>> actual = new ArrayList<>();
            for (int row = 0; row < matrix.rowCount(); row++) {
                actual.add(new ArrayList<>());
                for (int column = 0; column < matrix.colCount(); column++) {
                    actual.getLast().add(Objects.requireNonNullElse(matrix.getCell(row, column), JsonNull.NULL));
                }
            }
            return actual;
        });
    }

    /* Like the components of a page, it keeps what it has drawn of a node for as long as that is shown. */
    private static View tree(SharedTree tree) {
        TreeNode root = Objects.requireNonNull(tree.root());
        Map<TreeNode, List<TreeNode>> children = new HashMap<>();
        tree.subscribe(event -> {
            if (event instanceof TreeEvent.NodeChanged changed) {
                children.remove(changed.node());
            }
        });
        return new View(() -> {
            Map<TreeNode, List<TreeNode>> drawn = new HashMap<>(children);
            children.clear();
            return draw(root, drawn, children);
        }, () -> draw(root, Map.of(), new HashMap<>()));
    }

    private static Object draw(TreeNode node, Map<TreeNode, List<TreeNode>> drawn,
            Map<TreeNode, List<TreeNode>> shown) {
        if (node.kind() != TreeNode.Kind.ARRAY) {
            return node.value();
        }
        List<TreeNode> children = drawn.getOrDefault(node, List.copyOf(node.children()));
        shown.put(node, children);
        return children.stream().map(child -> draw(child, drawn, shown)).toList();
    }
}
