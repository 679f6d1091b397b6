package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The items that a user can read in a document, in their order and with their places. */
final class View {
    /** The block of words that are in none. That happens if their own block is removed concurrently. */
    static final String BETWEEN = "between blocks";
    /** The property of a marker that has the name of its block. */
    static final String BLOCK = "$.name";
    /** The characters of a word with the space after it. */
    static final int WORD = 5;
    private static final int UUID_LENGTH = 36;

    /**
     * One occurrence of an item.
     *
     * @param place  the column, card, block, cell or key that has it
     * @param parent the item with which it is removed, or null
     * @param color  that of a word with its suggestions declined, or null
     */
    record Entry(String name, String part, String place, String parent, JsonValue color,
            List<SuggestionOracle.Mark> marks) {
        /** Returns whether its place has room for only one item. */
        boolean isValue() {
            return place.contains("/");
        }

        @Override
        public String toString() {
            return name + " in " + place + (color == null ? "" : " " + color) + (marks.isEmpty() ? "" : " " + marks);
        }
    }

    final List<Entry> entries = new ArrayList<>();
    final List<String> doubled = new ArrayList<>();
    /** The threads that are on other words than their own. */
    final List<String> jumped = new ArrayList<>();

    /** The items of cards that a repair has kept with a new identifier, next to the restored ones. They are no entries. */
    final List<String> renamed = new ArrayList<>();
    /** The keys that hold null. */
    final List<String> omitted = new ArrayList<>();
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

    private void readCard(Container container, TreeNode card, String column) {
        String name = text(card.value("id"));
        add(name, Board.TREE, column, column);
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

    /* The first cell of a row has its name. */
    private void readMatrix(SharedMatrix matrix) {
        for (int row = 0; row < matrix.rowCount(); row++) {
            String name = matrix.getCell(row, 0) == null ? "a row without a name" : text(matrix.getCell(row, 0));
            add(name, Board.MATRIX, Board.MATRIX, null);
            for (int column = 1; column < matrix.colCount(); column++) {
                if (matrix.getCell(row, column) != null) {
                    add(text(matrix.getCell(row, column)), Board.MATRIX, name + "/" + column, name);
                }
            }
        }
    }

    private void readThread(Container container, CommentThread thread) {
        String name = thread.comments().getFirst().body();
        add(name, Board.COMMENTS, thread.quote(), null);
        if (!thread.orphaned()) {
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
        if (isGenerated(entry.name()) || entry.parent() != null && isGenerated(entry.parent())) {
            renamed.add(entry.name());
            return;
        }
        entries.add(entry);
        if (byName.putIfAbsent(entry.name(), entry) != null) {
            doubled.add(entry.name());
        }
    }

    private static boolean isGenerated(String id) {
        return id.length() == UUID_LENGTH;
    }

    Set<String> names() {
        return byName.keySet();
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Returns the entries whose items another view lacks. */
    List<Entry> without(View other) {
        return entries.stream().filter(entry -> !other.has(entry.name())).toList();
    }

    /** Returns whether an item, or one that contains it, has a name that meets a condition. */
    boolean within(Entry entry, Predicate<String> condition) {
        return condition.test(entry.name()) || entry.parent() != null && within(byName.get(entry.parent()), condition);
    }

    /** Returns the entries that a restore changes. */
    List<Entry> withoutComments() {
        return entries.stream().filter(entry -> !entry.part().equals(Board.COMMENTS)).toList();
    }
}
