package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The items that a user can read in a document, in their order and with their places. */
final class View {
    /** The block of words that are in none. That happens if their own block is removed concurrently. */
    static final String BETWEEN = "between blocks";
    /** The property of a marker that has the name of its block. */
    static final String BLOCK = "$.name";
    /** The characters of a word with the space after it. */
    static final int WORD = 5;
    /** The places of the rows and the columns of the matrix. */
    static final String ROWS = "rows";
    static final String COLUMNS = "columns";
    /** The kind of increments. Each adds another power of 8, so that the digits of the counter show how often it has each. */
    static final char INCREMENT = 'i';
    static final int MAX_INCREMENTS = 16;

    /**
     * One occurrence of an item.
     *
     * @param place  the column, card, block, cell or key that has it
     * @param parent the item with which it is removed, or null
     * @param style  the status of a card, the colour of a word with its suggestions declined, or null
     */
    record Entry(String name, String part, String place, String parent, JsonValue style,
            List<SuggestionOracle.Mark> marks) {
        /** Returns whether its place has room for only one item. */
        boolean isValue() {
            return isPlaceOfValue(place);
        }

        boolean isCard() {
            return View.isCard(name);
        }

        /** Returns the name of the list in which it has its position. Blocks and words are in that of their card. */
        String list() {
            return part.equals(Board.COMMENTS) ? name : isValue() || parent == null ? place : parent;
        }

        /** Returns the items with which it is removed. A cell has two. */
        List<String> owners() {
            return parent == null ? List.of() : part.equals(Board.MATRIX) ? List.of(place.split("/")) : List.of(parent);
        }

        @Override
        public String toString() {
            return name + " in " + place + (style == null ? "" : " " + style) + (marks.isEmpty() ? "" : " " + marks);
        }
    }

    final List<Entry> entries = new ArrayList<>();
    final List<String> doubled = new ArrayList<>();
    /** The threads that are on other words than their own. */
    final List<String> jumped = new ArrayList<>();

    /** The keys that hold null. */
    final List<String> omitted = new ArrayList<>();
    final Map<String, Handle> texts = new HashMap<>();
    /** The number of rows and columns whose name is cleared. They and their cells are no items. */
    int unnamedLines;
    private final Map<String, Entry> byName = new LinkedHashMap<>();

    View(Container container) {
        Map<String, SharedObject<?, ?>> parts = container.initialObjects();
        if (parts.get(Board.TREE) instanceof SharedTree tree && tree.root() != null) {
            for (TreeNode column : tree.root().get("columns").children()) {
                String name = text(column.value("id"));
                add(name, Board.TREE, Board.TREE, null);
                column.get("cards").children().forEach(card -> readCard(container, card, name));
            }
        }
        if (parts.get(Board.MATRIX) instanceof SharedMatrix matrix) {
            readMatrix(matrix);
        }
        if (parts.get(Board.COUNTER) instanceof SharedCounter counter) {
            readCounter(counter.value());
        }
        for (String part : List.of(Board.MAP, Board.NOTES)) {
            if (parts.get(part) instanceof SharedMap map) {
                // A restore writes null for an attachment that has been deleted for good, and reports that.
                omitted.addAll(map.keys().stream().filter(key -> JsonNull.NULL.equals(map.get(key))).toList());
                map.keys().stream().filter(key -> !omitted.contains(key)).sorted().forEach(key -> add(
                        Handle.read(map.get(key)) == null ? text(map.get(key)) : key, part, part + "/" + key, null));
            }
        }
        if (parts.get(Board.COMMENTS) instanceof SharedMap map && map.size() > 0) {
            Board.comments(container).threads().stream()
                    .sorted(Comparator.comparing(thread -> thread.comments().getFirst().body()))
                    .forEach(thread -> readThread(container, thread));
        }
    }

    /** Returns the string behind a handle, or null if the document lacks it. */
    static SharedString string(Container container, Handle handle) {
        return container.resolve(handle) instanceof Resolved.Structure found
                && found.object() instanceof SharedString string ? string : null;
    }

    static String text(JsonValue value) {
        return value instanceof JsonString string ? string.value() : String.valueOf(value);
    }

    static String name(char kind, int number) {
        return kind + String.valueOf(1000 + number).substring(1);
    }

    static boolean isCard(String name) {
        return name.length() == WORD - 1 && name.charAt(0) == 'c';
    }

    static boolean isPlaceOfValue(String place) {
        return place.indexOf('/') >= 0;
    }

    static boolean isKey(String place) {
        return place.startsWith(Board.MAP + "/") || place.startsWith(Board.NOTES + "/");
    }

    private void readCard(Container container, TreeNode card, String column) {
        String name = text(card.value("id"));
        TreeNode status = card.get("status");
        add(new Entry(name, Board.TREE, column, column, JsonValue.of(status.type() + " " + status.value("hours")),
                List.of()));
        if (isCard(name)) {
            texts.put(name, Handle.read(card.value("text")));
        }
        for (String field : Board.FIELDS) {
            if (card.keys().contains(field)) {
                add(text(card.value(field)), Board.TREE, name + "/" + field, name);
            }
        }
        SharedString string = string(container, Handle.read(card.value("text")));
        if (string == null) {
            add("no text", Board.TREE, name, name);
            return;
        }
        String block = BETWEEN;
        StringBuilder word = new StringBuilder();
        for (Segment segment : string.getSegments(0, string.getLength())) {
            if (!(segment instanceof Segment.Text characters)) {
                block = text(segment.properties().get(BLOCK));
                add(block, Board.TREE, name, name);
                continue;
            }
            for (char character : characters.text().toCharArray()) {
                if (character == ' ') {
                    add(new Entry(word.toString(), Board.TREE, block, name,
                            SuggestionKeys.baseAttributes(segment.properties()).get(SuggestionOracle.COLOR),
                            SuggestionOracle.Mark.in(segment.properties())));
                    word.setLength(0);
                } else if (character == '\n' && word.isEmpty()) {
                    block = BETWEEN;
                } else {
                    word.append(character);
                }
            }
        }
        if (!word.isEmpty()) {
            add("the fragment " + word, Board.TREE, block, name);
        }
    }

    /** Returns the positions of the rows or columns that have a name, which is in their first cell. */
    static List<Integer> lines(SharedMatrix matrix, boolean rows) {
        return IntStream.range(1, rows ? matrix.rowCount() : matrix.colCount())
                .filter(line -> matrix.getCell(rows ? line : 0, rows ? 0 : line) != null).boxed().toList();
    }

    private void readMatrix(SharedMatrix matrix) {
        List<Integer> rows = lines(matrix, true);
        List<Integer> columns = lines(matrix, false);
        unnamedLines = Math.max(0, matrix.rowCount() + matrix.colCount() - 2 - rows.size() - columns.size());
        for (int column : columns) {
            add(text(matrix.getCell(0, column)), Board.MATRIX, COLUMNS, null);
        }
        for (int row : rows) {
            String name = text(matrix.getCell(row, 0));
            add(name, Board.MATRIX, ROWS, null);
            for (int column : columns) {
                if (matrix.getCell(row, column) != null) {
                    add(text(matrix.getCell(row, column)), Board.MATRIX, name + "/" + text(matrix.getCell(0, column)),
                            name);
                }
            }
        }
    }

    /* An increment that is taken back twice counts as doubled, too. */
    private void readCounter(long value) {
        long rest = value;
        for (int digit = 0; rest != 0; digit++) {
            int times = Math.floorMod(rest + 3, 8) - 3;
            String name = name(INCREMENT, digit);
            for (int i = 0; i < times; i++) {
                add(name, Board.COUNTER, Board.COUNTER + "/" + name, null);
            }
            if (times < 0) {
                doubled.add(name);
            }
            rest = (rest - times) / 8;
        }
    }

    static String name(Comment comment) {
        return comment.body().split(" ", 2)[0];
    }

    private void readThread(Container container, CommentThread thread) {
        String name = name(thread.comments().getFirst());
        add(name, Board.COMMENTS, thread.quote(), null);
        if (thread.target() != null) {
            if (thread.orphaned() == has(thread.target().node())) {
                jumped.add(name + " is wrong about its card " + thread.quote());
            }
        } else if (!thread.orphaned()) {
            String words = string(container, thread.text()).getText(thread.from(), thread.to());
            if (!words.contains(thread.quote())) {
                jumped.add(name + " is on '" + words + "' instead of " + thread.quote());
            }
        }
    }

    private void add(String name, String part, String place, String parent) {
        add(new Entry(name, part, place, parent, null, List.of()));
    }

    private void add(Entry entry) {
        entries.add(entry);
        if (byName.putIfAbsent(entry.name(), entry) != null) {
            doubled.add(entry.name());
        }
    }

    Set<String> names() {
        return byName.keySet();
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Returns whether a name is that of a key, or of a field or cell that the view has. */
    boolean hasPlace(String place) {
        String[] parts = place.split("/");
        return isKey(place) || isPlaceOfValue(place) && has(parts[0]) && (isCard(parts[0]) || has(parts[1]));
    }

    /** Returns the entries whose items another view lacks. */
    List<Entry> without(View other) {
        return entries.stream().filter(entry -> !other.has(entry.name())).toList();
    }

    /** Returns the name of the value in a place, or null. */
    String valueAt(String place) {
        return entries.stream().filter(entry -> entry.place().equals(place)).map(Entry::name).findFirst().orElse(null);
    }

    /** Returns the names of an item and of all that contain it. */
    List<String> lineage(Entry entry) {
        List<String> names = new ArrayList<>(List.of(entry.name()));
        entry.owners().forEach(owner -> names.addAll(lineage(byName.get(owner))));
        return names;
    }

    /** Returns the items that only one view has or that differ, and the places of those that are values. */
    Set<String> changes(View other) {
        Set<String> changes = new HashSet<>();
        for (View view : List.of(this, other)) {
            for (Entry entry : view.entries) {
                if (!entry.equals((view == this ? other : this).byName.get(entry.name()))) {
                    changes.add(entry.name());
                    if (entry.isValue()) {
                        changes.add(entry.place());
                    }
                }
            }
        }
        return changes;
    }

    /** Returns the same, and the other items of each list in which these have another order. */
    Set<String> changesAndMoves(View other) {
        Set<String> changes = changes(other);
        Map<String, List<Entry>> others = other.lists(changes);
        lists(changes).forEach((key, list) -> {
            if (!list.equals(others.get(key))) {
                list.forEach(entry -> changes.add(entry.name()));
            }
        });
        changes.addAll(doubled);
        changes.addAll(other.doubled);
        return changes;
    }

    /**
     * Returns how another view differs, including the order of items, or null if it does not.
     *
     * @param except items and places that are left out with all that they contain, as are those that a view has twice
     */
    String difference(View actual, Set<String> except) {
        if (entries.equals(actual.entries)) {
            return null;
        }
        Set<String> open = new HashSet<>(except);
        List.of(doubled, actual.doubled).forEach(open::addAll);
        Set<String> ignored = new HashSet<>();
        for (View view : List.of(this, actual)) {
            for (Entry entry : view.entries) {
                if (open.contains(entry.place()) || !Collections.disjoint(open, view.lineage(entry))
                        || entry.place().equals(BETWEEN) && open.stream().anyMatch(name -> name.startsWith("b"))) {
                    ignored.add(entry.name());
                }
            }
        }
        Map<String, List<Entry>> expected = lists(ignored);
        Map<String, List<Entry>> found = actual.lists(ignored);
        Set<Map.Entry<String, List<Entry>>> common = new HashMap<>(expected).entrySet();
        common.retainAll(found.entrySet());
        expected.entrySet().removeAll(common);
        found.entrySet().removeAll(common);
        return expected.equals(found) ? null : "; expected " + expected.values() + ", was " + found.values();
    }

    private Map<String, List<Entry>> lists(Set<String> ignored) {
        Map<String, List<Entry>> lists = new LinkedHashMap<>();
        for (Entry entry : entries) {
            if (!ignored.contains(entry.name())) {
                lists.computeIfAbsent(entry.list(), absent -> new ArrayList<>()).add(entry);
            }
        }
        return lists;
    }
}
