package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.NodeCopy;
import dev.thalweg.schema.internal.StructureContents;
import dev.thalweg.schema.internal.StructureContents.Writer;
import dev.thalweg.web.module.AppModule;
import dev.thalweg.web.module.internal.OmittedFrom;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code Tree}: functions on nodes. They are not methods, because fields can have any name. */
@JSClass(name = "Tree")
public final class JsTree {
    private static final JSObject RUN_TRANSACTION = withRollback(JsTree::runTransaction);

    private JsTree() {}

    @JSFunctor
    private interface Transaction extends JSObject {
        JSObject run(JSObject arguments);
    }

    /** Ends a transaction whose function has asked for that. */
    private static final class Rollback extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    @JSExport
    public static JSObject on(JSObject node, JSObject event, JSObject listener) {
        return item(node).on(event, listener);
    }

    @JSExport
    public static boolean is(JSObject value, JSObject schema) {
        Errors.install();
        TreeType type = type(value);
        return TreeType.readAll(schema, "schema").contains(type);
    }

    @JSExport
    public static JSObject schema(JSObject value) {
        TreeType type = type(value);
        return type == null ? Js.undefined() : type.schema;
    }

    @JSExport
    public static JSObject parent(JSObject node) {
        TreeItem parent = item(node).parent();
        return parent == null ? Js.undefined() : parent.object();
    }

    @JSExport
    public static JSObject key(JSObject node) {
        JsonValue key = item(node).key();
        return key == null ? Js.out("rootFieldKey") : Js.out(key);
    }

    @JSExport
    public static boolean contains(JSObject node, JSObject other) {
        return item(node).contains(item(other));
    }

    @JSExport
    public static JSObject find(JSObject node, JSObject identifier, JSObject schema) {
        TreeNode top = inserted(node);
        ViewSchema view = item(node).schema();
        List<TreeType> types = Js.missing(schema) ? null : TreeType.readAll(schema, "schema");
        return TreeItem.out(top.find(Js.text(identifier, "identifier"), each -> {
            TreeType type = view.types().get(each.type());
            return type != null && (types == null || types.contains(type));
        }), view);
    }

    @JSExport
    public static void remove(JSObject node) {
        TreeNode inserted = inserted(node);
        item(node).schema().write(inserted::remove);
    }

    @JSExport
    public static String status(JSObject node) {
        TreeNode inserted = item(node).node();
        return inserted == null ? JsTreeStatus.getNew() : switch (inserted.status()) {
            case IN_DOCUMENT -> JsTreeStatus.getInDocument();
            case REMOVED -> JsTreeStatus.getRemoved();
            case DELETED -> JsTreeStatus.getDeleted();
        };
    }

    @JSExport
    public static JSObject copy(JSObject node, JSObject parent, JSObject key) {
        TreeItem original = item(node);
        TreeItem target = Js.missing(parent) ? original : TreeClasses.item(parent, "parent");
        TreeNode from = original.node();
        TreeNode to = target.node();
        if (from == null || to == null) {
            throw new IllegalStateException("a copy needs nodes that have been inserted into a tree");
        }
        NodeCopy copy = new NodeCopy(from, JsTree::writer);
        List<TreeNode> made = new ArrayList<>(1);
        target.schema().write(() -> made.add(Js.missing(parent) ? copy.beside()
                : to.kind() == TreeNode.Kind.ARRAY ? copy.into(to, target.placeOfCopy(from, key))
                        : copy.into(to, storedKey(target.type, Js.text(key, "key")))));
        return TreeItem.out(made.get(0), target.schema());
    }

    private static @Nullable Writer writer(SharedObject<?, ?> object) {
        Writer common = StructureContents.ofCommon(object);
        return common != null ? common : anyWriter(object);
    }

    @OmittedFrom(AppModule.class)
    private static @Nullable Writer anyWriter(SharedObject<?, ?> object) {
        return StructureContents.ofAny(object);
    }

    private static String storedKey(TreeType type, String name) {
        TreeType.Field field = type.kind == TreeNode.Kind.OBJECT ? type.fields().get(name) : null;
        return field == null ? name : field.key();
    }

    /* A property, because the function has the member `rollback`. */
    @JSExport
    @JSProperty
    public static JSObject getRunTransaction() {
        return RUN_TRANSACTION;
    }

    private static JSObject runTransaction(JSObject arguments) {
        Errors.install();
        JSObject target = Js.element(arguments, 0);
        JSObject edits = Js.function(Js.element(arguments, 1), "transaction");
        JsTreeView view = Js.javaMember(arguments, "0") instanceof JsTreeView given ? given : null;
        SharedTree tree = view != null ? view.tree : inserted(target).tree();
        JSObject argument = view != null ? view.getRoot() : target;
        JSObject result = Js.object();
        ViewSchema schema = view != null ? view.schema : item(target).schema();
        try {
            schema.write(() -> tree.transaction(required(Js.element(arguments, 2)), () -> {
                JSObject returned = call(edits, argument);
                if (Js.thenable(returned)) {
                    throw new IllegalArgumentException("a transaction must not be asynchronous");
                }
                Js.define(result, "value", returned);
                if (isRollback(RUN_TRANSACTION, returned)) {
                    throw new Rollback();
                }
            }));
        } catch (Rollback asked) {
            // The result tells the caller.
        }
        return Js.member(result, "value");
    }

    private static List<TreeNode> required(JSObject constraints) {
        List<TreeNode> required = new ArrayList<>();
        if (!Js.missing(constraints) && Js.length(constraints) < 0) {
            throw new IllegalArgumentException("preconditions must be an array, was " + Js.shown(constraints));
        }
        for (int i = 0; i < Js.length(constraints); i++) {
            JSObject constraint = Js.element(constraints, i);
            String type = Js.text(Js.member(constraint, "type"), "the type of a precondition");
            if (!type.equals("nodeInDocument")) {
                throw new IllegalArgumentException("the type of a precondition must be nodeInDocument, was " + type);
            }
            required.add(inserted(Js.member(constraint, "node")));
        }
        return required;
    }

    private static TreeNode inserted(JSObject node) {
        TreeNode inserted = item(node).node();
        if (inserted == null) {
            throw new IllegalStateException("this call needs nodes that have been inserted into a tree");
        }
        return inserted;
    }

    private static TreeItem item(JSObject node) {
        Errors.install();
        return TreeClasses.item(node, "node");
    }

    private static @Nullable TreeType type(JSObject value) {
        TreeItem item = TreeClasses.item(value);
        if (item != null) {
            return item.type;
        }
        return switch (leafKind(value)) {
            case "string" -> TreeType.leaf(TreeSchema.STRING);
            case "number" -> TreeType.leaf(TreeSchema.NUMBER);
            case "boolean" -> TreeType.leaf(TreeSchema.BOOLEAN);
            case "null" -> TreeType.leaf(TreeSchema.NULL);
            case "handle" -> TreeType.leaf(TreeSchema.HANDLE);
            default -> null;
        };
    }

    @JSBody(params = "value", script = "return value === null ? 'null' : value && value.type === '__fluid_handle__' ? 'handle' : typeof value;")
    private static native String leafKind(JSObject value);

    @JSBody(params = "run", script = """
            return Object.assign(function(target, edits, preconditions) { return run([target, edits, preconditions]); },
              { rollback: Symbol('rollback') });""")
    private static native JSObject withRollback(Transaction run);

    @JSBody(params = {"run", "value"}, script = "return run.rollback === value;")
    private static native boolean isRollback(JSObject run, JSObject value);

    @JSBody(params = {"edits", "argument"}, script = "return edits(argument);")
    private static native JSObject call(JSObject edits, JSObject argument);
}
