package dev.thalweg.e2e.fluid;

import static dev.thalweg.e2e.fluid.MixedContract.get;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.TreeType;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A SharedTree in a {@link MixedRun}, with a recursive array as its root. {@code e2e/stock/trees.mjs} has the same
 * schema and edits. Fluid's clients can view the tree only if the derived schema equals theirs.
 *
 * @param seed every third one makes Fluid's clients write their newer formats; from {@link #ONE_ARRAY} on, all edits
 *             are in the root, whose empty cells the clients must then order
 */
record TreeSubject(int seed, RandomGenerator random) implements RunSubject<RandomEdit> {
    static final int ONE_ARRAY = 1_000_000;

    private record Note(@Identifier @Nullable String id, String text, List<String> votes, @Nullable Handle link) {
        Note(String text) {
            this(null, text, List.of(), null);
        }
    }

    private record Group(List<Object> items, Map<String, Note> tags, @Nullable Note pinned) {}

    private static final TreeType<Note> NOTE = TreeTypes.of("run", Note.class);
    private static final TreeType<Group> GROUP = TreeType.object("run.Group", Group.class, fields -> {
        var items = fields.required("items", TreeSubject.ITEMS, Group::items);
        var tags = fields.required("tags", TreeType.unnamedMap("run", NOTE), Group::tags);
        var pinned = fields.optional("pinned", NOTE, Group::pinned);
        return node -> new Group(items.apply(node), tags.apply(node), pinned.apply(node));
    });
    private static final TreeType<Object> ITEM = TreeType.oneOf(Object.class,
            List.of(NOTE, GROUP, TreeType.STRING, TreeType.NUMBER, TreeType.HANDLE));
    private static final TreeType<List<Object>> ITEMS = TreeType.array("run.Items", ITEM);
    private static final List<String> TRANSACTIONS = List.of("transaction", "constrained", "aborted");
    private static final List<String> KINDS = List.of("insert", "insert", "insert", "insert", "remove", "remove",
            "move",
            "move", "move", "move", "text", "link", "vote", "pin", "tag", "transaction", "constrained", "aborted",
            "undo",
            "undo", "undo", "redo");
    private static final List<String> ARRAY_KINDS = List.of("insert", "insert", "insert", "insert", "remove", "remove",
            "move", "move", "move", "transaction", "undo", "undo", "redo");

    @Override
    public ChannelType<?> type() {
        return SharedTree.TYPE;
    }

    @Override
    public JsonObject settings() {
        return JsonObject.builder().put("subject", "tree").put("version", seed % 3 == 0 ? "2.80.0" : "2.0.0").build();
    }

    @Override
    public List<RandomEdit> next(JsonValue state) {
        return seed < ONE_ARRAY ? RandomEdit.turn(random, KINDS, TRANSACTIONS)
                : inRoot(RandomEdit.turn(random, ARRAY_KINDS, TRANSACTIONS));
    }

    private static List<RandomEdit> inRoot(List<RandomEdit> edits) {
        return edits.stream().map(edit -> new RandomEdit(edit.kind(),
                List.of(0, edit.numbers().get(1), edit.pick(2, 2), 0, edit.numbers().get(4)), inRoot(edit.edits())))
                .toList();
    }

    @Override
    public JsonArray toJson(List<RandomEdit> turn) {
        return RandomEdit.toJson(turn);
    }

    @Override
    public boolean repeatable() {
        return true;
    }

    /** Most runs are short, because Fluid's clients take long to merge. */
    @Override
    public int stepsBetweenSummaries() {
        return seed % 8 == 0 ? 20 : 6;
    }

    @Override
    public void initialize(Container container) {
        container.object(KEY, SharedTree.TYPE).initialize(ITEMS.schema(),
                ITEMS.content(List.of(new Note("a"), group("b"), "c", group("d"))));
    }

    @Override
    public Consumer<RandomEdit> editor(Container container) {
        SharedTree tree = container.object(KEY, SharedTree.TYPE);
        UndoRedoStackManager undo = new UndoRedoStackManager(container);
        undo.track(tree);
        return new Editor(tree, container.handle(tree), undo);
    }

    private static Group group(String text) {
        return new Group(List.of(new Note(text)), Map.of(), null);
    }

    private static final class Aborted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private record Editor(SharedTree tree, Handle handle, UndoRedoStackManager undo) implements Consumer<RandomEdit> {
        @Override
        public void accept(RandomEdit edit) {
            TreeNode list = Objects.requireNonNull(choose("run.Items", edit, 0));
            TreeNode note = choose("run.Note", edit, 0);
            TreeNode group = choose("run.Group", edit, 0);
            int start = list.size() == 0 ? 0 : edit.pick(1, list.size());
            int end = Math.min(list.size(), start + 1 + edit.pick(2, 2));
            switch (edit.kind()) {
                case "insert" -> list.insert(edit.pick(1, list.size() + 1),
                        Collections.nCopies(1 + edit.pick(3, 2), ITEM.content(item(edit))));
                case "remove" -> list.remove(start, end);
                case "move" -> {
                    TreeNode target = Objects.requireNonNull(choose("run.Items", edit, 3));
                    if (list.children().subList(start, end).stream().noneMatch(node -> node.contains(target))) {
                        target.move(edit.pick(4, target.size() + 1), list, start, end);
                    }
                }
                case "text" -> put(note, "text", TreeContent.of(edit.text()));
                case "link" -> toggle(note, "link", edit, TreeContent.of(handle));
                case "vote" -> {
                    if (note != null) {
                        Objects.requireNonNull(note.get("votes")).add(TreeContent.of(edit.text()));
                    }
                }
                case "pin" -> toggle(group, "pinned", edit, NOTE.content(new Note(edit.text())));
                case "tag" -> toggle(group == null ? null : group.get("tags"), "k" + edit.pick(2, 2), edit,
                        NOTE.content(new Note(edit.text())));
                case "transaction" -> tree.transaction(() -> edit.edits().forEach(this));
                case "constrained" -> tree.transaction(note == null ? List.of() : List.of(note),
                        () -> edit.edits().forEach(this));
                case "aborted" -> assertThatThrownBy(() -> tree.transaction(() -> {
                    edit.edits().forEach(this);
                    throw new Aborted();
                })).isInstanceOf(Aborted.class);
                case "undo" -> undo.undoOperation();
                case "redo" -> undo.redoOperation();
                default -> throw new IllegalArgumentException("unknown edit " + edit.kind());
            }
        }

        private Object item(RandomEdit edit) {
            return switch (edit.pick(2, 7)) {
                case 0 -> edit.text();
                case 1 -> edit.pick(4, 840) / 8.0;
                case 2 -> handle;
                case 3, 4 -> group(edit.text());
                default -> new Note(edit.text());
            };
        }

        private static void put(@Nullable TreeNode node, String key, TreeContent content) {
            if (node != null) {
                node.set(key, content);
            }
        }

        private static void toggle(@Nullable TreeNode node, String key, RandomEdit edit, TreeContent content) {
            if (node != null && node.get(key) != null && edit.pick(1, 2) == 0) {
                node.remove(key);
            } else {
                put(node, key, content);
            }
        }

        private @Nullable TreeNode choose(String type, RandomEdit edit, int number) {
            List<TreeNode> found = preorder(Objects.requireNonNull(tree.root()))
                    .filter(node -> node.type().equals(type)).toList();
            return found.isEmpty() ? null : found.get(edit.pick(number, found.size()));
        }

        private static Stream<TreeNode> preorder(TreeNode node) {
            return node.kind() == TreeNode.Kind.LEAF ? Stream.of()
                    : Stream.concat(Stream.of(node), node.children().stream().flatMap(Editor::preorder));
        }
    }
}
