package dev.thalweg.rules.internal;

import dev.thalweg.container.Container;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.dds.tree.internal.UnnamedTypes;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parts and the types of nodes that the type of a rule declares. All threads may use it. */
final class DeclaredTypes {
    private final Map<String, Declarations.Part> parts = new HashMap<>();
    /* The types of all objects, arrays and maps. */
    private final List<TreeType<?>> inner = new ArrayList<>();
    private final List<Initial> initial = new ArrayList<>();

    private record Initial(String part, TreeSchema schema, TreeContent root) {}

    DeclaredTypes(DocumentType<?> type) {
        List<Declarations.Part> declared = Declarations.get().parts(type);
        Set<List<Object>> visited = new HashSet<>();
        for (Declarations.Part part : declared == null ? List.<Declarations.Part>of() : declared) {
            parts.put(part.key(), part);
            if (part.root() != null) {
                add(part.root(), visited);
                if (part.initial() != null) {
                    initial.add(new Initial(part.key(), part.root().schema(), part.initial()));
                }
            }
        }
    }

    private void add(TreeType<?> type, Set<List<Object>> visited) {
        Declarations.Composition composition = Declarations.get().composition(type);
        if (composition.union() || visited.add(List.of(composition.values(), composition.names()))) {
            if (!composition.union() && !isLeaf(composition)) {
                inner.add(type);
            }
            composition.children().forEach(child -> add(child, visited));
        }
    }

    private static boolean isLeaf(Declarations.Composition type) {
        return SchemaRules.isLeaf(type.names().get(0));
    }

    /** Gives the trees of a document their declared initial values. */
    void showInitial(Container container) {
        for (Initial each : initial) {
            if (container.initialObjects().get(each.part) instanceof SharedTree tree) {
                tree.initializeOnWrite(each.schema, each.root);
            }
        }
    }

    /** Returns the type of the root of a part, or null if it is no typed tree. */
    @Nullable
    TreeType<?> root(String part) {
        Declarations.Part declared = parts.get(part);
        return declared == null ? null : declared.root();
    }

    /** Returns the codec of a part, or throws an {@link IllegalArgumentException}. */
    Codec<?> codec(String part) {
        Declarations.Part declared = parts.get(part);
        Codec<?> codec = declared == null ? null : declared.codec();
        if (codec == null) {
            throw new IllegalArgumentException("the rule's type has no typed map, directory or cell \"" + part + "\"");
        }
        return codec;
    }

    /* A rule with a wrong class or name would otherwise see no changes, and accept everything. */
    void requireNodes(Class<?> nodes) {
        for (TreeType<?> type : inner) {
            if (nodes.isAssignableFrom(Declarations.get().values(type))) {
                return;
            }
        }
        throw new IllegalArgumentException("no tree of the rule's type has nodes of " + nodes.getName());
    }

    void requireField(Class<?> nodes, String field, Class<?> values) {
        requireNodes(nodes);
        for (TreeType<?> type : inner) {
            TreeType<?> child = Declarations.get().child(type, Declarations.get().key(type, field));
            if (child != null && nodes.isAssignableFrom(Declarations.get().values(type))
                    && values.isAssignableFrom(Declarations.get().values(child))) {
                return;
            }
        }
        throw new IllegalArgumentException(nodes.getName() + " has no field \"" + field + "\" of " + values.getName());
    }

    /** Returns the changes of a batch, except for the addition of declared parts and for declared schemas. */
    List<Change> withoutUpgrades(BatchChanges batch) {
        List<Change> rest = new ArrayList<>(batch.changes());
        rest.removeIf(change -> isUpgrade(batch, change));
        return rest;
    }

    private boolean isUpgrade(BatchChanges batch, Change change) {
        Declarations.Part part = parts.get(change.part());
        if (part == null || change.kind() != Change.Kind.SCHEMA && change.kind() != Change.Kind.OTHER
                || !change.path().isEmpty()) {
            return false;
        }
        SharedObject<?, ?> object = batch.partOf(change);
        if (object == null) {
            return false;
        }
        if (change.kind() == Change.Kind.OTHER) {
            // The content of a new part whose changes are not described is listed like this, even if there is none.
            return change.listsContent() && object.snapshot().equals(part.type().create("empty", "empty").snapshot());
        }
        TreeType<?> root = part.root();
        return change.after() == null
                || root != null && object instanceof SharedTree tree && declares(root, change.before(), tree.schema());
    }

    private static boolean declares(TreeType<?> root, @Nullable JsonValue before, TreeSchema after) {
        try {
            return SchemaRules.within(after, before == null ? TreeSchema.EMPTY : TreeSchema.read(before),
                    UnnamedTypes.rename(root.schema(), after));
        } catch (ProtocolException e) {
            throw new IllegalStateException("the previous schema of a tree cannot be read", e);
        }
    }
}
