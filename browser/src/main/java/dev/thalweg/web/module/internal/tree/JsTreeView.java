package dev.thalweg.web.module.internal.tree;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonNull;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsListeners;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/** The JavaScript class {@code TreeView}. */
@JSClass(name = "TreeView")
public final class JsTreeView {
    final SharedTree tree;
    private final Supplier<ViewSchema> source;
    private final JsListeners listeners = new JsListeners();
    /* The stored schema for which the next two fields were computed. */
    private @Nullable TreeSchema compared;
    ViewSchema schema;
    private @Nullable String difference;
    /* The content while initialize runs. Its listeners must find the objects that it was given. */
    private @Nullable Object initial;

    JsTreeView(SharedTree tree, Supplier<ViewSchema> source) {
        this.tree = tree;
        this.source = source;
        schema = source.get();
    }

    @JSExport
    @JSProperty
    public JSObject getRoot() {
        requireViewable();
        bindInitial();
        return TreeItem.out(tree.root(), schema);
    }

    @JSExport
    @JSProperty
    public void setRoot(JSObject root) {
        requireViewable();
        TreeInput.with(input -> {
            Object child = input.child(root, schema.root(), "the root");
            input.edit(tree, schema, () -> tree.setRoot(TreeItem.contentOrNull(child)),
                    () -> TreeItem.bind(child, tree.root(), schema));
        });
    }

    @JSExport
    @JSProperty
    public JSObject getCompatibility() {
        compare();
        boolean initialized = tree.initialized();
        TreeSchema own = schema.storedIn(tree.schema());
        boolean upgradable = initialized && own.missingFrom(tree.schema()) == null;
        boolean equivalent = difference == null && tree.schema().missingFrom(own) == null;
        return Js.out(Plain.object().put("canInitialize", !initialized).put("canView", difference == null)
                .put("canUpgrade", upgradable).put("isEquivalent", upgradable && equivalent).build());
    }

    @JSExport
    public void initialize(JSObject root) {
        compare();
        TreeInput.with(input -> {
            Object child = input.child(root, schema.root(), "the root");
            initial = !input.hasObjects() || hasStoredRoot() ? null : child;
            try {
                tree.initialize(schema.stored(), TreeItem.contentOrNull(child));
            } finally {
                bindInitial();
                initial = null;
            }
        });
    }

    @JSExport
    public void upgradeSchema() {
        compare();
        tree.upgradeSchema(schema.storedIn(tree.schema()));
    }

    @JSExport
    public JSObject nodeSchema(JSObject identifier) {
        compare();
        TreeType type = schema.types().get(Js.text(identifier, "identifier"));
        return type == null ? Js.undefined() : type.schema;
    }

    @JSExport
    @JSProperty
    public JsTreeView getEvents() {
        return this;
    }

    @JSExport
    public JSObject on(JSObject event, JSObject listener) {
        return listeners.add(event, listener, target -> tree.subscribe(happened -> {
            target.dispatch(JsSharedTree.plain(happened));
            // The root may have become readable or unreadable.
            if (happened instanceof TreeEvent.SchemaChanged) {
                target.dispatch(JsSharedTree.plain(new TreeEvent.RootChanged(happened.local())));
            }
        }));
    }

    @JSExport
    public void off(JSObject event, JSObject listener) {
        listeners.remove(event, listener);
    }

    @JSExport
    public void dispose() {
        listeners.clear();
    }

    /* The snapshot leaves out the initial value of a configuration. */
    private boolean hasStoredRoot() {
        return !(tree.snapshot() instanceof JsonNull);
    }

    private void bindInitial() {
        if (initial != null && hasStoredRoot()) {
            Object child = initial;
            initial = null;
            TreeItem.bind(child, tree.root(), schema);
        }
    }

    /* Compares by identity: a tree has one object for its schema until that changes. */
    private void compare() {
        TreeSchema stored = tree.schema();
        if (stored != compared) {
            compared = stored;
            schema = source.get();
            difference = tree.initialized() ? schema.difference(stored) : "it is not initialized: initialize()";
        }
    }

    private void requireViewable() {
        compare();
        if (difference != null) {
            throw new IllegalStateException(
                    "tree " + ChannelDriver.name(tree) + " cannot be viewed, because " + difference);
        }
    }
}
