package dev.thalweg.container;

import static dev.thalweg.container.LateDocument.string;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Columns with cards, comments on cards, and a small object that names the last change. Names are identifiers. */
public record Board(Container container) {
    public static final ContainerSchema PARTS = ContainerSchema.builder().object("board", SharedTree.TYPE)
            .object("comments", SharedMap.TYPE).build();

    private static final FieldSchema STRING = FieldSchema.required(TreeSchema.STRING);
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("Board"), Map.of(
            "Board", new NodeSchema.ObjectNode(Map.of("columns", FieldSchema.required("Columns"),
                    "lastChange", FieldSchema.optional("Change"), "pinned", FieldSchema.optional("Card"))),
            "Change", new NodeSchema.ObjectNode(Map.of("by", STRING)),
            "Columns", new NodeSchema.ArrayNode(List.of("Column")),
            "Column", new NodeSchema.ObjectNode(
                    Map.of("id", FieldSchema.identifier(), "cards", FieldSchema.required("Cards"))),
            "Cards", new NodeSchema.ArrayNode(List.of("Card")),
            "Card", new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(), "title", STRING))));

    public void initialize(String... columns) {
        tree().initialize(SCHEMA, new TreeContent.Json(JsonObject.of("columns", JsonArray.of())));
        for (String column : columns) {
            addColumn(column);
        }
    }

    public void addColumn(String name) {
        child(root(), "columns")
                .add(new TreeContent.Json(JsonObject.of("id", JsonValue.of(name), "cards", JsonArray.of())));
    }

    public void add(String card, String column) {
        cards(column).add(content(card));
    }

    /** Removes a card or a column. */
    public void remove(String name) {
        TreeNode node = find(name);
        Objects.requireNonNull(node.parent()).remove(node.index(), node.index() + 1);
    }

    public void clear(String column) {
        cards(column).remove(0, cards(column).size());
    }

    /** Moves a card to the beginning of a column. */
    public void drag(String card, String column) {
        TreeNode node = find(card);
        cards(column).move(0, Objects.requireNonNull(node.parent()), node.index(), node.index() + 1);
    }

    /** Does the same as drag libraries suggest. */
    public void dragByCopy(String card, String column) {
        TreeContent copy = new TreeContent.Json(find(card).toJson());
        container.runTransaction(() -> {
            remove(card);
            cards(column).insert(0, List.of(copy));
        });
    }

    /** Puts a card with the same identifier and another title into the column of a card, as a restore can. */
    public void replace(String card, String title) {
        TreeContent copy = new TreeContent.Json(JsonObject.of("id", JsonValue.of(card), "title", JsonValue.of(title)));
        TreeNode cards = Objects.requireNonNull(find(card).parent());
        container.runTransaction(() -> {
            remove(card);
            cards.insert(0, List.of(copy));
        });
    }

    public void reverse(String column) {
        container.runTransaction(() -> names(cards(column)).forEach(card -> drag(card, column)));
    }

    public void rename(String card, String title) {
        find(card).set("title", TreeContent.of(title));
    }

    public void comment(String key, String card) {
        JsonObject before = ChannelDriver.mark(comments(), Marks.about(card, ""));
        comments().set(key, JsonValue.of(card));
        ChannelDriver.mark(comments(), before);
    }

    public void sign(String by) {
        root().set("lastChange", new TreeContent.Json(JsonObject.of("by", JsonValue.of(by))));
    }

    public void pin(String card) {
        root().set("pinned", content(card));
    }

    public List<String> columns() {
        return names(child(root(), "columns"));
    }

    /** Returns the column of each card. Throws if two cards have one identifier. */
    public Map<String, String> places() {
        return columns().stream().flatMap(column -> names(cards(column)).stream().map(card -> List.of(card, column)))
                .collect(Collectors.toMap(List::getFirst, List::getLast, (_, _) -> {
                    throw new AssertionError("a card exists twice: " + this);
                }, LinkedHashMap::new));
    }

    /** Returns the card of each comment. */
    public Map<String, String> threads() {
        return comments().keys().stream().collect(Collectors.toMap(key -> key, key -> string(comments().get(key))));
    }

    public SharedTree tree() {
        return container.object("board", SharedTree.TYPE);
    }

    public TreeNode root() {
        return Objects.requireNonNull(tree().root());
    }

    /** Returns the columns with their cards, as in {@code todo: a b; done:}. */
    @Override
    public String toString() {
        return columns().stream().map(column -> (column + ": " + String.join(" ", names(cards(column)))).strip())
                .collect(Collectors.joining("; "));
    }

    private SharedMap comments() {
        return container.object("comments", SharedMap.TYPE);
    }

    private TreeNode cards(String column) {
        return child(find(column), "cards");
    }

    private TreeNode find(String name) {
        for (TreeNode column : child(root(), "columns").children()) {
            int index = names(child(column, "cards")).indexOf(name);
            if (index >= 0 || string(column.value("id")).equals(name)) {
                return index < 0 ? column : child(column, "cards").get(index);
            }
        }
        throw new IllegalArgumentException(name + " is not in " + this);
    }

    private static TreeContent content(String card) {
        return new TreeContent.Json(JsonObject.of("id", JsonValue.of(card), "title", JsonValue.of(card)));
    }

    private static List<String> names(TreeNode list) {
        return list.children().stream().map(node -> string(node.value("id"))).toList();
    }

    private static TreeNode child(TreeNode node, String key) {
        return Objects.requireNonNull(node.get(key));
    }
}
