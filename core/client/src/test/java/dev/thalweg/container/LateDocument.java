package dev.thalweg.container;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The document of {@code LateEditsRandomTest} as nested objects. A value is a string, and a text is an array of words.
 *
 * <pre>
 * pages    by id: title, text, an optional detail with id and note, pages
 * grid     columns by id, and rows by id, which have values by the id of their column
 * folders  values by key, and folders by id
 * notes    by key: a value or a text
 * form     values by field
 * </pre>
 */
public record LateDocument(Container container) {
    public static final ContainerSchema PARTS = ContainerSchema.builder().object("pages", SharedTree.TYPE)
            .object("grid", SharedMatrix.TYPE).object("folders", SharedDirectory.TYPE).object("notes", SharedMap.TYPE)
            .object("form", SharedTree.TYPE).build();

    private static final FieldSchema STRING = FieldSchema.required(TreeSchema.STRING);
    private static final TreeSchema PAGES = new TreeSchema(FieldSchema.required("Pages"), Map.of(
            "Pages", new NodeSchema.ArrayNode(List.of("Page")),
            "Page", new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(), "title", STRING,
                    "text", FieldSchema.required(TreeSchema.HANDLE), "detail", FieldSchema.optional("Detail"),
                    "pages", FieldSchema.required("Pages"))),
            "Detail", new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(), "note", STRING))));
    private static final TreeSchema FORM = new TreeSchema(FieldSchema.required("Form"),
            Map.of("Form", new NodeSchema.MapNode(List.of(TreeSchema.STRING))));

    static boolean isId(String key) {
        return key.startsWith("id0");
    }

    public static String string(@Nullable JsonValue value) {
        return value instanceof JsonString string ? string.value() : "";
    }

    public void initialize() {
        tree("pages").initialize(PAGES, new TreeContent.Elements("Pages", List.of()));
        tree("form").initialize(FORM, new TreeContent.Fields("Form", Map.of()));
        // The first row and the first column have the ids.
        grid().insertRows(0, 1);
        grid().insertCols(0, 1);
    }

    public JsonObject read() {
        JsonObject.Builder columns = JsonObject.builder();
        JsonObject.Builder rows = JsonObject.builder();
        JsonObject.Builder notes = JsonObject.builder();
        Map<String, Integer> columnIndexes = lines("columns");
        columnIndexes.keySet().forEach(id -> columns.put(id, JsonObject.EMPTY));
        lines("rows").forEach((id, row) -> {
            JsonObject.Builder cells = JsonObject.builder();
            columnIndexes.forEach((column, index) -> cells.putIfPresent(column, grid().getCell(row, index)));
            rows.put(id, cells.build());
        });
        for (String key : notes().keys()) {
            JsonValue note = notes().get(key);
            notes.put(key, note instanceof JsonString ? note : words(note));
        }
        return JsonObject.builder().put("pages", read(list(List.of("pages"))))
                .put("grid", JsonObject.of("columns", columns.build(), "rows", rows.build()))
                .put("folders", read(folder(List.of("folders")))).put("notes", notes.build())
                .put("form", tree("form").snapshot()).build();
    }

    /** Writes a value, or adds or replaces an object or a text. */
    void set(List<String> path, JsonValue content) {
        String key = path.getLast();
        container.runTransaction(() -> {
            switch (path.getFirst()) {
                case "pages" -> setInTree(parent(path), key, content);
                case "grid" -> setInGrid(path, content);
                case "folders" -> {
                    if (isId(key)) {
                        folder(parent(path)).createSubDirectory(key);
                    } else {
                        folder(parent(path)).set(key, content);
                    }
                }
                case "notes" -> notes().set(key, content instanceof JsonArray ? newText(content).toJson() : content);
                default -> setField(key, content);
            }
        });
    }

    void remove(List<String> path) {
        switch (path.getFirst()) {
            case "pages" -> list(parent(path)).remove(index(path), index(path) + 1);
            case "grid" -> {
                if (path.get(1).equals("rows")) {
                    grid().removeRows(line("rows", path.getLast()), 1);
                } else {
                    grid().removeCols(line("columns", path.getLast()), 1);
                }
            }
            case "folders" -> folder(parent(path)).deleteSubDirectory(path.getLast());
            default -> notes().delete(path.getLast());
        }
    }

    void clear(List<String> path) {
        if (path.getFirst().equals("notes")) {
            notes().clear();
        } else {
            folder(path).clear();
        }
    }

    void append(List<String> path, String word) {
        SharedString text = text(
                path.getFirst().equals("notes") ? notes().get(path.getLast()) : page(parent(path)).value("text"));
        text.insertText(text.getLength(), word + " ");
    }

    /** Writes a field as a form does. */
    void enter(String field, String value) {
        JsonObject before = ChannelDriver.mark(tree("form"), Marks.OF_FORM);
        setField(field, JsonValue.of(value));
        ChannelDriver.mark(tree("form"), before);
    }

    void move(List<String> page, List<String> list) {
        list(list).move(list(list).size(), list(parent(page)), index(page), index(page) + 1);
    }

    /** Returns the nodes of all pages. */
    public List<TreeNode> pages() {
        List<TreeNode> pages = new ArrayList<>(list(List.of("pages")).children());
        for (int i = 0; i < pages.size(); i++) {
            pages.addAll(child(pages.get(i), "pages").children());
        }
        return pages;
    }

    private void setField(String field, JsonValue value) {
        Objects.requireNonNull(tree("form").root()).set(field, new TreeContent.Json(value));
    }

    private void setInTree(List<String> parent, String key, JsonValue content) {
        if (isId(key) && content instanceof JsonObject page) {
            list(parent).add(new TreeContent.Json(page.with("id", JsonValue.of(key))
                    .with("text", newText(page.get("text")).toJson()).with("pages", JsonArray.of())));
        } else {
            TreeNode owner = key.equals("note") ? child(page(parent(parent)), "detail") : page(parent);
            owner.set(key, new TreeContent.Json(content));
        }
    }

    private void setInGrid(List<String> path, JsonValue content) {
        SharedMatrix grid = grid();
        if (path.size() > 3) {
            grid.setCell(line("rows", path.get(2)), line("columns", path.get(3)), content);
        } else if (path.get(1).equals("rows")) {
            grid.insertRows(grid.rowCount(), 1);
            grid.setCell(grid.rowCount() - 1, 0, JsonValue.of(path.get(2)));
        } else {
            grid.insertCols(grid.colCount(), 1);
            grid.setCell(0, grid.colCount() - 1, JsonValue.of(path.get(2)));
        }
    }

    private JsonObject read(TreeNode list) {
        JsonObject.Builder pages = JsonObject.builder();
        indexes(list).forEach((id, index) -> {
            TreeNode page = list.get(index);
            TreeNode detail = page.get("detail");
            pages.put(id, JsonObject.builder().putIfPresent("title", page.value("title"))
                    .put("text", words(page.value("text")))
                    .putIfPresent("detail", detail == null ? null : detail.toJson())
                    .put("pages", read(child(page, "pages"))).build());
        });
        return pages.build();
    }

    private static JsonObject read(Directory folder) {
        JsonObject.Builder entries = JsonObject.builder();
        folder.forEach(entries::put);
        folder.forEachSubDirectory((name, inner) -> entries.put(name, read(inner)));
        return entries.build();
    }

    private JsonArray words(@Nullable JsonValue handle) {
        return new JsonArray(Stream.of(text(handle).getText().split(" ")).filter(word -> !word.isEmpty())
                .<JsonValue>map(JsonValue::of).toList());
    }

    private Handle newText(@Nullable JsonValue words) {
        SharedString text = container.create(SharedString.TYPE);
        text.insertText(0, string(((JsonArray) Objects.requireNonNull(words)).values().getFirst()) + " ");
        return container.handle(text);
    }

    private SharedString text(@Nullable JsonValue handle) {
        return container.channel(Objects.requireNonNull(Handle.read(Objects.requireNonNull(handle))).path(),
                SharedString.TYPE);
    }

    /* An id that an undo and a restore have both brought back gets a suffix. */
    private static Map<String, Integer> indexes(List<String> ids) {
        Map<String, Integer> indexes = new LinkedHashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            String key = ids.get(i);
            while (isId(key) && indexes.putIfAbsent(key, i) != null) {
                key += "+";
            }
        }
        return indexes;
    }

    private static Map<String, Integer> indexes(TreeNode list) {
        return indexes(list.children().stream().map(page -> string(page.value("id"))).toList());
    }

    private Map<String, Integer> lines(String axis) {
        boolean rows = axis.equals("rows");
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < (rows ? grid().rowCount() : grid().colCount()); i++) {
            ids.add(string(rows ? grid().getCell(i, 0) : grid().getCell(0, i)));
        }
        return indexes(ids);
    }

    private int line(String axis, String id) {
        return Objects.requireNonNull(lines(axis).get(id));
    }

    private int index(List<String> page) {
        return Objects.requireNonNull(indexes(list(parent(page))).get(page.getLast()));
    }

    private TreeNode page(List<String> path) {
        return list(parent(path)).get(index(path));
    }

    private TreeNode list(List<String> path) {
        return path.size() == 1 ? Objects.requireNonNull(tree("pages").root()) : child(page(parent(path)), "pages");
    }

    private Directory folder(List<String> path) {
        return path.size() == 1 ? container.object("folders", SharedDirectory.TYPE)
                : Objects.requireNonNull(folder(parent(path)).getSubDirectory(path.getLast()));
    }

    private static TreeNode child(TreeNode node, String key) {
        return Objects.requireNonNull(node.get(key));
    }

    private static List<String> parent(List<String> path) {
        return path.subList(0, path.size() - 1);
    }

    private SharedTree tree(String name) {
        return container.object(name, SharedTree.TYPE);
    }

    private SharedMatrix grid() {
        return container.object("grid", SharedMatrix.TYPE);
    }

    private SharedMap notes() {
        return container.object("notes", SharedMap.TYPE);
    }
}
