package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.JsClient;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.dds.JsChannel;
import dev.thalweg.web.module.internal.dds.Structures;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code SharedTree}. */
@JSClass(name = "SharedTree")
public final class JsSharedTree extends JsChannel<TreeEvent> {
    private final SharedTree tree;
    private final JsContainer container;
    private @Nullable ViewSchema derived;
    /* Views share it, because a node is found fastest through the schema that has found it last. */
    private @Nullable ViewSchema upgrading;

    private JsSharedTree(JsContainer container, SharedTree tree) {
        super(container, tree);
        this.container = container;
        this.tree = tree;
    }

    /** Adds trees to the data structures of this module. */
    public static void register() {
        Structures.register(SharedTree.TYPE, JsSharedTree::new, UndoRedoStackManager::track);
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedTree.TYPE.attributes().type();
    }

    @JSExport
    public JsTreeView viewWith(Object configuration, JSObject options) {
        if (!(configuration instanceof JsTreeConfiguration given)) {
            throw new IllegalArgumentException("configuration must be a TreeViewConfiguration from the module of the"
                    + " client: import both from thalweg/app, or both from thalweg/full");
        }
        if (given.initial != null) {
            tree.initializeOnWrite(given.types.stored(), given.initial);
        }
        // The option "linked" is not API.
        ViewSchema schema = JsClient.truthy(Js.member(options, "upgradeOnWrite"))
                ? upgrading(given.types, JsClient.truthy(Js.member(options, "linked"))) : given.types;
        return new JsTreeView(tree, () -> schema);
    }

    /* Compares by identity: each configuration has its own object. */
    private ViewSchema upgrading(ViewSchema schema, boolean linked) {
        if (upgrading == null || upgrading.stored() != schema.stored() || upgrading.linked() != linked) {
            upgrading = new ViewSchema(schema.root(), schema.types(), schema.stored(),
                    new UpgradeOnWrite(container.container(), tree), linked);
        }
        return upgrading;
    }

    @JSExport
    public JsTreeView view() {
        return new JsTreeView(tree, () -> {
            if (derived == null || !derived.stored().equals(tree.schema())) {
                derived = ViewSchema.derive(tree.schema());
            }
            return derived;
        });
    }

    @JSExport
    @JSProperty
    public JSObject getStoredSchema() {
        return Js.out(tree.schema().toJson());
    }

    @JSExport
    public JSObject toJson() {
        TreeNode root = tree.root();
        return Js.out(root == null ? null : root.toJson());
    }

    @Override
    public JsonObject describe(TreeEvent event) {
        return plain(event);
    }

    static JsonObject plain(TreeEvent event) {
        return Plain.event(switch (event) {
            case TreeEvent.SchemaChanged ignored -> "schemaChanged";
            case TreeEvent.RootChanged ignored -> "rootChanged";
            case TreeEvent.NodeChanged ignored -> "nodeChanged";
            case TreeEvent.SubtreeChanged ignored -> "treeChanged";
            case TreeEvent.Committed ignored -> "commitApplied";
        }, event).build();
    }
}
