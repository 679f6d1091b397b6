package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.UnnamedTypes;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.platform.BrowserIds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * What is behind the JavaScript object of an object, array or map node. A new one holds its children itself, each a
 * {@link JsonValue} or another item. Once it is inserted, it forwards to its {@link TreeNode}.
 */
final class TreeItem {
    final TreeType type;
    private @Nullable JSObject object;
    private @Nullable TreeNode node;
    private @Nullable ViewSchema schema;
    private @Nullable Draft draft;
    /* The item of the same node in a view with another class for it. */
    private @Nullable TreeItem next;

    private static final class Draft {
        final Map<String, Object> fields = new LinkedHashMap<>();
        final List<Object> elements = new ArrayList<>();
        final List<Watch> watches = new ArrayList<>();
        @Nullable
        TreeItem parent;
        boolean taken;
    }

    /** A listener, which moves to the node when the item is inserted. */
    private static final class Watch {
        final boolean deep;
        final JSObject listener;
        @Nullable
        Subscription subscription;

        Watch(boolean deep, JSObject listener) {
            this.deep = deep;
            this.listener = listener;
        }
    }

    /** The object for a handle, so that reading it twice gives the same. */
    private static final class HandleObject {
        final JSObject object;

        HandleObject(JSObject object) {
            this.object = object;
        }
    }

    /** Creates a new node without children. */
    TreeItem(TreeType type) {
        this.type = type;
        draft = new Draft();
    }

    private TreeItem(TreeType type, TreeNode node) {
        this.type = type;
        attach(node);
    }

    /** Converts a node to JavaScript, null to {@code undefined}. */
    static JSObject out(@Nullable TreeNode node, ViewSchema schema) {
        if (node == null) {
            return Js.undefined();
        }
        if (node.attachment() instanceof HandleObject handle) {
            return handle.object;
        }
        if (node.kind() != TreeNode.Kind.LEAF) {
            return of(node, schema).object();
        }
        JSObject value = Js.out(node.value());
        if (node.value() instanceof JsonObject) {
            node.attach(new HandleObject(value));
        }
        return value;
    }

    /* Schemas are compared by identity, only to skip a lookup. */
    private static TreeItem of(TreeNode node, ViewSchema schema) {
        TreeItem item = (TreeItem) node.attachment();
        if (item != null && item.schema == schema) {
            return item;
        }
        TreeType type = UnnamedTypes.isUnnamed(node.type()) ? schema.type(node.type(), place(node, schema))
                : schema.type(node.type());
        while (item != null && item.type != type) {
            item = item.next;
        }
        if (item == null) {
            item = new TreeItem(type, node);
        }
        item.schema = schema;
        return item;
    }

    private static TreeType.@Nullable Field place(TreeNode node, ViewSchema schema) {
        TreeNode parent = node.parent();
        if (parent == null) {
            return node.equals(node.tree().root()) ? schema.root() : null;
        }
        TreeType owner = of(parent, schema).type;
        return owner.kind != TreeNode.Kind.OBJECT ? owner.children()
                : owner.fields().get(owner.property(Objects.requireNonNull(node.key())));
    }

    private static JSObject outNew(@Nullable Object child) {
        return child instanceof TreeItem item ? item.object() : Js.out((JsonValue) child);
    }

    static @Nullable TreeContent contentOrNull(@Nullable Object child) {
        return child == null ? null : content(child);
    }

    private static TreeContent content(Object child) {
        if (!(child instanceof TreeItem item)) {
            return TreeContent.of((JsonValue) child);
        }
        if (item.type.kind == TreeNode.Kind.ARRAY) {
            return new TreeContent.Elements(item.type.name, contents(item.draft().elements));
        }
        Map<String, TreeContent> fields = new LinkedHashMap<>();
        item.draft().fields.forEach((key, value) -> fields.put(key, content(value)));
        return new TreeContent.Fields(item.type.name, fields);
    }

    private static List<TreeContent> contents(List<Object> children) {
        List<TreeContent> contents = new ArrayList<>(children.size());
        children.forEach(child -> contents.add(content(child)));
        return contents;
    }

    /** Lets a new child and its descendants stand for the nodes that were made from them. */
    static void bind(@Nullable Object child, @Nullable TreeNode node, ViewSchema schema) {
        if (!(child instanceof TreeItem item) || node == null) {
            return;
        }
        Draft was = item.draft();
        item.draft = null;
        item.schema = schema;
        item.attach(node);
        was.watches.forEach(item::connect);
        was.fields.forEach((key, value) -> bind(value, value instanceof TreeItem ? node.get(key) : null, schema));
        for (int i = 0; i < was.elements.size(); i++) {
            if (was.elements.get(i) instanceof TreeItem element) {
                bind(element, node.get(i), schema);
            }
        }
    }

    /** Returns the JavaScript object, which is constructed when it is first needed. */
    JSObject object() {
        return object != null ? object : TreeClasses.instantiate(this);
    }

    void setObject(JSObject constructed) {
        object = constructed;
    }

    /** Returns the node, or null while the item is new. */
    @Nullable
    TreeNode node() {
        return node;
    }

    /** Reserves a new item for one place. */
    void take() {
        if (draft == null || draft.taken) {
            throw new IllegalArgumentException("this " + type.name
                    + " has been inserted before: move it, or copy it with Tree.copy");
        }
        draft.taken = true;
    }

    void release() {
        if (draft != null) {
            draft.taken = false;
            draft.parent = null;
        }
    }

    @Nullable
    TreeItem parent() {
        if (node == null) {
            return draft().parent;
        }
        TreeNode parent = node.parent();
        return parent == null ? null : of(parent, schema());
    }

    /** Returns the property, key or index in the parent, or null if there is no parent. */
    @Nullable
    JsonValue key() {
        TreeItem parent = parent();
        if (parent == null) {
            return null;
        }
        if (parent.type.kind == TreeNode.Kind.ARRAY) {
            return JsonValue.of(node != null ? node.index() : parent.draft().elements.indexOf(this));
        }
        String key = node == null ? null : node.key();
        if (key == null) {
            for (Map.Entry<String, Object> entry : parent.draft().fields.entrySet()) {
                key = entry.getValue().equals(this) ? entry.getKey() : key;
            }
        }
        return JsonValue.of(parent.type.property(Objects.requireNonNull(key)));
    }

    boolean contains(TreeItem other) {
        if (node != null || other.node != null) {
            return node != null && other.node != null && node.contains(other.node);
        }
        TreeItem above = other;
        while (above != null && above != this) {
            above = above.parent();
        }
        return above != null;
    }

    int size() {
        return node != null ? node.size() : draft().elements.size() + draft().fields.size();
    }

    List<String> keys() {
        if (node != null) {
            return node.keys();
        }
        List<String> keys = new ArrayList<>(draft().fields.keySet());
        Collections.sort(keys);
        return keys;
    }

    JSObject get(TreeType.Field field, String key) {
        if (node != null) {
            return field.plain() ? Js.out(node.value(key)) : out(node.get(key), schema());
        }
        if (field.kind() == FieldSchema.Kind.IDENTIFIER) {
            draft().fields.computeIfAbsent(key, ignored -> JsonValue.of(new BrowserIds().uuid()));
        }
        return outNew(draft().fields.get(key));
    }

    /** Returns an element, or {@code undefined} outside the array. */
    JSObject get(int index) {
        if (index < 0 || index >= size()) {
            return Js.undefined();
        }
        return node != null ? out(node.get(index), schema()) : outNew(draft().elements.get(index));
    }

    /** Returns a new JavaScript array of the elements. */
    JSObject elements() {
        JSObject array = Js.out(List.of());
        if (node != null) {
            node.children().forEach(child -> push(array, out(child, schema())));
        } else {
            draft().elements.forEach(child -> push(array, outNew(child)));
        }
        return array;
    }

    /** Sets a field or an entry, or clears it if the value is {@code undefined}. */
    void set(TreeType.Field field, String key, JSObject value) {
        TreeItem top = top();
        TreeInput.with(input -> {
            Object child = input.child(value, field, type.name);
            TreeNode target = node;
            if (target == null) {
                requireFree(top);
                putNew(key, child);
                tellNew(List.of(key));
            } else if (child == null) {
                schema().write(() -> target.remove(key));
            } else {
                input.edit(target.tree(), schema(), () -> target.set(key, content(child)),
                        () -> bind(child, target.get(key), schema()));
            }
        });
    }

    /** Inserts the values of a JavaScript array. */
    void insert(int index, JSObject values) {
        TreeItem top = top();
        TreeInput.with(input -> {
            List<Object> children = input.elements(values, type);
            TreeNode target = node;
            if (target == null) {
                requireRange(index, index);
                requireFree(top);
                insertNew(index, children);
                tellNew(List.of());
                return;
            }
            input.edit(target.tree(), schema(), () -> target.insert(index, contents(children)), () -> {
                for (int i = 0; i < children.size(); i++) {
                    bind(children.get(i), target.get(index + i), schema());
                }
            });
        });
    }

    void remove(int start, int end) {
        requireRange(start, end);
        TreeNode target = node;
        if (target != null) {
            schema().write(() -> target.remove(start, end));
        } else {
            cut(start, end).forEach(TreeItem::releaseChild);
            tellNew(List.of());
        }
    }

    void move(int index, TreeItem source, int start, int end) {
        requireRange(index, index);
        source.requireRange(start, end);
        TreeNode target = node;
        TreeNode from = source.node;
        if (target != null && from != null) {
            for (int i = start; source.type != type && i < end; i++) {
                requireAllowed(from.get(i).type());
            }
            schema().write(() -> target.move(index, from, start, end));
        } else if (source == this) {
            insertNew(index <= start ? index : Math.max(start, index - (end - start)), cut(start, end));
            tellNew(List.of());
        } else {
            throw new IllegalArgumentException("elements can only be moved between arrays that are in a tree");
        }
    }

    /** Returns the index at which this array takes the copy of a node: a given one, or else its end. */
    int placeOfCopy(TreeNode original, JSObject given) {
        int index = Js.missing(given) ? size() : Js.integer(given, "index");
        requireRange(index, index);
        requireAllowed(original.type());
        return index;
    }

    void putNew(String key, @Nullable Object child) {
        releaseChild(child == null ? draft().fields.remove(key) : draft().fields.put(key, child));
        adopt(child);
    }

    void insertNew(int index, List<Object> children) {
        draft().elements.addAll(index, children);
        children.forEach(this::adopt);
    }

    /** Adds a listener for {@code nodeChanged} or {@code treeChanged}, and returns a function that removes it. */
    JSObject on(JSObject event, JSObject listener) {
        String name = Js.text(event, "event");
        if (!name.equals("nodeChanged") && !name.equals("treeChanged")) {
            throw new IllegalArgumentException("event must be nodeChanged or treeChanged, was " + name);
        }
        Watch watch = new Watch(name.equals("treeChanged"), Js.function(listener, "listener"));
        if (draft != null) {
            draft.watches.add(watch);
        } else {
            connect(watch);
        }
        return JsListeners.unsubscribe(() -> {
            if (watch.subscription != null) {
                watch.subscription.cancel();
            } else if (draft != null) {
                draft.watches.remove(watch);
            }
        });
    }

    private void connect(Watch watch) {
        TreeNode watched = Objects.requireNonNull(node);
        watch.subscription = watch.deep ? watched.onSubtreeChanged(event -> tell(watch, List.of(), event.local()))
                : watched.onChanged(event -> tell(watch, event.keys(), event.local()));
    }

    private void tell(Watch watch, List<String> keys, boolean local) {
        List<String> properties = new ArrayList<>();
        keys.forEach(key -> properties.add(type.property(key)));
        call(watch.listener, local,
                watch.deep || type.kind == TreeNode.Kind.ARRAY ? Js.undefined() : Js.out(properties));
    }

    private void tellNew(List<String> keys) {
        for (TreeItem item = this; item != null && item.draft != null; item = item.parent()) {
            for (Watch watch : List.copyOf(item.draft.watches)) {
                if (watch.deep || item == this) {
                    item.tell(watch, keys, true);
                }
            }
        }
    }

    private void attach(TreeNode inserted) {
        node = inserted;
        next = (TreeItem) inserted.attachment();
        inserted.attach(this);
    }

    private List<Object> cut(int start, int end) {
        List<Object> cut = new ArrayList<>();
        for (int i = start; i < end; i++) {
            cut.add(draft().elements.remove(start));
        }
        return cut;
    }

    private void adopt(@Nullable Object child) {
        if (child instanceof TreeItem item) {
            item.draft().parent = this;
            item.draft().taken = true;
        }
    }

    private static void releaseChild(@Nullable Object child) {
        if (child instanceof TreeItem item) {
            item.release();
        }
    }

    /** Returns the top of a new subtree. */
    private TreeItem top() {
        TreeItem top = this;
        while (top.draft != null && top.draft.parent != null) {
            top = top.draft.parent;
        }
        return top;
    }

    private static void requireFree(TreeItem top) {
        if (top.draft().taken) {
            throw new IllegalArgumentException("a node cannot be inserted into itself");
        }
    }

    /* The document allows more than the view if an unnamed array of it stands for several of the view. */
    private void requireAllowed(String element) {
        List<String> allowed = type.children().stored().types();
        if (UnnamedTypes.find(element, allowed) == null) {
            throw new IllegalArgumentException(type.name + " allows " + allowed + ", but not " + element);
        }
    }

    private void requireRange(int start, int end) {
        if (start < 0 || start > end || end > size()) {
            throw new IllegalArgumentException((start == end ? "index " + start : "the range " + start + " to " + end)
                    + " is not in an array of size " + size());
        }
    }

    private Draft draft() {
        return Objects.requireNonNull(draft);
    }

    /** Returns the schema of the view; only for an item with a node. */
    ViewSchema schema() {
        return Objects.requireNonNull(schema);
    }

    @JSBody(params = {"array", "value"}, script = "array.push(value);")
    static native void push(JSObject array, JSObject value);

    @JSBody(params = {"listener", "local", "properties"}, script = """
            listener(properties ? { local: !!local, changedProperties: new Set(properties) } : { local: !!local });""")
    private static native void call(JSObject listener, boolean local, JSObject properties);
}
