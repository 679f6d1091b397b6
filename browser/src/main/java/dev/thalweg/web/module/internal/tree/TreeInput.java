package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;

/**
 * Converts the values that JavaScript passes to one edit or constructor. A result is a {@code JsonValue} for a leaf, or
 * a new {@link TreeItem}. It only chooses types: the tree checks the content when that is inserted.
 */
final class TreeInput {
    private static final int MAX_DEPTH = 200;
    private static final int LEAF = 0;
    private static final int RECORD = 1;
    private static final int ENTRIES = 2;
    private static final int INSTANCE = 4;

    /* The nodes in the input that the program has constructed. */
    private final List<TreeItem> taken = new ArrayList<>();
    private int depth;

    private TreeInput() {}

    /** Runs an edit. If it fails, the nodes in its input can be used again. */
    static void with(Consumer<TreeInput> edit) {
        TreeInput input = new TreeInput();
        boolean done = false;
        try {
            edit.accept(input);
            done = true;
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(e.getMessage());
        } finally {
            for (int i = 0; !done && i < input.taken.size(); i++) {
                input.taken.get(i).release();
            }
        }
    }

    /** Returns whether the program has objects for some of the new nodes. */
    boolean hasObjects() {
        return !taken.isEmpty();
    }

    /** Makes an edit, and lets the program's objects stand for the inserted nodes before any listener runs. */
    void edit(SharedTree tree, ViewSchema schema, Runnable edit, Runnable bind) {
        schema.write(!hasObjects() ? edit : () -> TreeKernel.asOneEdit(tree, () -> {
            edit.run();
            bind.run();
        }));
    }

    /** Converts a value for a field, {@code undefined} to null. */
    @Nullable
    Object child(JSObject value, TreeType.Field field, String owner) {
        if (Js.absent(value)) {
            return null;
        }
        int shape = shape(value);
        if (shape == LEAF) {
            return Js.value(value, "a value in a tree");
        }
        TreeItem item = TreeClasses.item(value);
        if (item == null) {
            item = new TreeItem(choose(value, shape, field, owner));
            fill(item, value);
        } else if (field.types().contains(item.type)) {
            item.take();
            taken.add(item);
        } else {
            throw new IllegalArgumentException(allows(field, owner) + ", but not this class of " + item.type.name);
        }
        return item;
    }

    /** Converts a JavaScript array to elements. */
    List<Object> elements(JSObject values, TreeType array) {
        List<Object> elements = new ArrayList<>();
        TreeType.Field field = array.children();
        for (int i = 0; i < Js.length(values); i++) {
            Object element = child(Js.element(values, i), field, array.name);
            if (element == null) {
                throw new IllegalArgumentException(
                        "an element of " + SchemaRules.readable(array.name) + " cannot be undefined");
            }
            elements.add(element);
        }
        return elements;
    }

    /** Gives a new node its children. */
    void fill(TreeItem item, JSObject value) {
        TreeType type = item.type;
        if (++depth > MAX_DEPTH) {
            throw new IllegalArgumentException("the content is nested deeper than the limit of " + MAX_DEPTH);
        }
        int shape = Js.absent(value) ? -1 : shape(value);
        if (shape >= 0 && !hasShape(type, shape)) {
            throw new IllegalArgumentException(
                    SchemaRules.readable(type.name) + " cannot be made from " + Js.shown(value));
        }
        if (shape == RECORD) {
            for (String name : Js.names(value)) {
                TreeType.Field field = type.kind == TreeNode.Kind.MAP ? type.children() : type.fields().get(name);
                if (field == null) {
                    throw new IllegalArgumentException(type.name + " has no field \"" + name + "\"");
                }
                item.putNew(type.kind == TreeNode.Kind.MAP ? name : field.key(),
                        child(Js.member(value, name), field, type.name));
            }
        } else if (shape >= 0 && type.kind == TreeNode.Kind.ARRAY) {
            item.insertNew(0, elements(toArray(value), type));
        } else if (shape >= 0) {
            JSObject entries = toArray(value);
            for (int i = 0; i < Js.length(entries); i++) {
                JSObject entry = Js.element(entries, i);
                if (Js.length(entry) != 2) {
                    throw new IllegalArgumentException("an entry of " + type.name + " must be a key and a value");
                }
                item.putNew(Js.text(Js.element(entry, 0), "key"),
                        child(Js.element(entry, 1), type.children(), type.name));
            }
        }
        depth--;
    }

    private static boolean hasShape(TreeType type, int shape) {
        return shape != LEAF && (type.kind == TreeNode.Kind.MAP
                || type.kind == (shape == RECORD ? TreeNode.Kind.OBJECT : TreeNode.Kind.ARRAY));
    }

    private static TreeType choose(JSObject value, int shape, TreeType.Field field, String owner) {
        if (field.types().size() == 1 && hasShape(field.types().get(0), shape)) {
            return field.types().get(0);
        }
        List<TreeType> fitting = new ArrayList<>(field.types());
        fitting.removeIf(type -> !hasShape(type, shape));
        // With one candidate, filling it gives the more precise error.
        if (fitting.size() > 1) {
            fitting.removeIf(type -> shape == RECORD ? type.kind == TreeNode.Kind.OBJECT && !fits(value, type)
                    : (type.kind == TreeNode.Kind.MAP) != (shape == ENTRIES));
        }
        if (fitting.size() != 1) {
            throw new IllegalArgumentException(allows(field, owner) + ", and the value fits "
                    + (fitting.isEmpty() ? "none of them" : "several of them: construct it with its class"));
        }
        return fitting.get(0);
    }

    private static boolean fits(JSObject value, TreeType type) {
        List<String> names = List.of(Js.names(value));
        for (TreeType.Field field : type.fields().values()) {
            if (field.kind() == FieldSchema.Kind.REQUIRED && !names.contains(field.property())) {
                return false;
            }
        }
        return type.fields().keySet().containsAll(names);
    }

    private static String allows(TreeType.Field field, String owner) {
        return SchemaRules.readable((field.property().isEmpty() ? "" : "\"" + field.property() + "\" in ") + owner
                + " allows " + field.stored().types());
    }

    /* Returns one of the shapes, or 3 for an iterable other than a Map. */
    @JSBody(params = "value", script = """
            if (typeof value !== 'object' || value === null || value.type === '__fluid_handle__') return 0;
            if (value[Symbol.iterator]) return value instanceof Map ? 2 : 3;
            var prototype = Object.getPrototypeOf(value);
            return !prototype || !Object.getPrototypeOf(prototype) || value[Symbol['for']('thalweg.on')] ? 1 : 4;""")
    private static native int classify(JSObject value);

    private static int shape(JSObject value) {
        int shape = classify(value);
        if (shape == INSTANCE) {
            if (!Js.absent(Js.member(value, "handle"))) {
                throw new IllegalArgumentException("a tree cannot contain a data structure; store its handle");
            }
            throw new IllegalArgumentException("a value in a tree must be a leaf, a node, a plain object or an"
                    + " iterable, was an instance of " + Js.shown(Js.member(Js.member(value, "constructor"), "name")));
        }
        return shape;
    }

    @JSBody(params = "values", script = "return Array.isArray(values) ? values : Array.from(values);")
    private static native JSObject toArray(JSObject values);
}
