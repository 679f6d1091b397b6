package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.internal.PlacingKernel;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the edits of some {@linkplain TreePlaces places} again, as one new commit. It finds each node as the same object, or
 * after a reload by an identifier and the keys below that, and never by an index.
 */
/*
 * A place has the content with which its node ended, so edits inside a new node need no repetition of their own. Elements
 * get their places from left to right, because each follows its neighbour. Removals come last, because a node may first
 * have to leave what they remove.
 */
final class RepeatedEdits {
    /** @param node what is moved or removed */
    private record Edit(EditPlace place, Node owner, @Nullable Node node, @Nullable TreeContent content) {}

    private final TreeKernel kernel;
    private final Forest forest;
    private final List<Edit> edits = new ArrayList<>();
    private @Nullable Map<String, Node> identified;

    RepeatedEdits(TreeKernel kernel) {
        this.kernel = kernel;
        forest = kernel.timeline.forest;
    }

    /** See {@link PlacingKernel#again}. */
    @Nullable
    Runnable of(List<EditPlace> places) {
        kernel.settle();
        for (EditPlace place : places) {
            if (place.toJson().has("inexact") || !add(place) && !isInNewNode(place, places)) {
                return null;
            }
        }
        for (Edit edit : edits) {
            if (edit.content != null && !fits(edit, edit.content)) {
                return null;
            }
        }
        edits.sort((one, other) -> Integer.compare(order(one.place), order(other.place)));
        return () -> kernel.host().edit(this::apply);
    }

    private boolean add(EditPlace place) {
        int depth = place.path().size();
        Step step = place.step() instanceof TreePlaces.Made made ? made.step() : null;
        boolean existing = key(place) == null && !place.action().equals("insert");
        Node node = existing ? find(step == null ? null : step.node, place, depth) : null;
        Node owner = node != null && place.action().equals("remove") ? node.above()
                : depth == 0 ? forest.top
                        : find(step == null || step.target == null ? null : step.target.owner, place, depth - 1);
        if (owner == null || owner.value() != null || owner.isArray() != (key(place) == null)
                || existing && (node == null || node.contains(owner))) {
            return false;
        }
        JsonValue value = existing ? null : place.value();
        edits.add(new Edit(place, owner, node, value == null ? null
                : step != null && step.node != null && Contents.toJson(step.node).equals(value)
                        ? Contents.toContent(step.node) : TreeContent.of(value)));
        return true;
    }

    /* Returns the node in the document that the first steps of a path have led to, or null. */
    private @Nullable Node find(@Nullable Node known, EditPlace place, int depth) {
        if (known != null && forest.inDocument(known)) {
            return known;
        }
        List<String> identifiers = place.identifiers();
        int from = depth;
        while (from > 0 && identifiers.get(from - 1).isEmpty()) {
            from--;
        }
        Node node = from == 0 ? forest.root.node : identified().get(identifiers.get(from - 1));
        for (int i = from; i < depth && node != null; i++) {
            node = place.path().get(i) instanceof JsonString key && !node.isArray() && node.value() == null
                    ? node.child(key.value()) : null;
        }
        // Another node has replaced the known one, unless that is a copy with its identifier.
        return known == null || from == depth && depth > 0 ? node : null;
    }

    private Map<String, Node> identified() {
        Map<String, Node> nodes = identified == null ? new HashMap<>() : identified;
        if (identified == null && forest.root.node != null) {
            kernel.duplicates.visit(forest.root.node,
                    (identity, node) -> nodes.put(kernel.duplicates.identifier(node), node));
        }
        identified = nodes;
        return nodes;
    }

    private static boolean isInNewNode(EditPlace place, List<EditPlace> all) {
        for (EditPlace other : place.action().equals("move") ? List.<EditPlace>of() : all) {
            boolean inside = other.path().size() < place.path().size()
                    && (other.action().equals("insert") || other.action().equals("set"));
            for (int i = 0; inside && i < other.path().size(); i++) {
                inside = other.path().get(i).equals(place.path().get(i));
            }
            if (inside) {
                return true;
            }
        }
        return false;
    }

    /* Returns whether the schema allows new content, and no other node keeps one of its identifiers. */
    private boolean fits(Edit edit, TreeContent content) {
        JsonValue contained = edit.place.toJson().get("contains");
        for (JsonValue identifier : contained instanceof JsonArray all ? all.values() : List.<JsonValue>of()) {
            Node other = identifier instanceof JsonString text ? identified().get(text.value()) : null;
            if (other != null && !isRemoved(other)) {
                return false;
            }
        }
        String key = key(edit.place);
        FieldSchema field = key == null ? null : forest.fieldOf(edit.owner, key);
        NodeSchema type = forest.schemaOf(edit.owner.type());
        try {
            var _ = kernel.contents.build(content, type instanceof NodeSchema.ArrayNode array ? array.types()
                    : type instanceof NodeSchema.MapNode map ? map.types() : field == null ? List.of() : field.types(),
                    "", key);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private boolean isRemoved(Node node) {
        for (Edit edit : edits) {
            String key = key(edit.place);
            Node removed = key != null ? edit.owner.child(key)
                    : edit.place.action().equals("remove") ? edit.node : null;
            if (removed != null && removed.contains(node)) {
                return true;
            }
        }
        return false;
    }

    private void apply(Editor editor) {
        Edit previous = null;
        Node placed = null;
        for (Edit edit : edits) {
            String key = key(edit.place);
            Node node = edit.node;
            Node parent = node == null ? null : node.above();
            if (!forest.inDocument(edit.owner) || node != null && !forest.inDocument(node)) {
                // An earlier one of these edits has removed it.
                continue;
            }
            if (key != null) {
                editor.set(edit.owner, key, edit.content);
            } else if (node != null && parent != null && edit.place.action().equals("remove")) {
                editor.remove(parent, node.index(), node.index() + 1);
            } else {
                // A new neighbour is another object now.
                int index = index(edit, previous != null && previous.owner == edit.owner
                        && order(previous.place) + 1 == order(edit.place) ? placed : null);
                List<Node> inserted = new ArrayList<>(1);
                if (node != null && parent != null) {
                    editor.move(edit.owner, index, parent, node.index(), node.index() + 1);
                } else {
                    editor.insert(edit.owner, index, List.of(Objects.requireNonNull(edit.content)), inserted);
                }
                previous = edit;
                placed = inserted.isEmpty() ? node : inserted.get(0);
            }
        }
    }

    /* An element follows the one that it followed before. If that has left, it goes to the end. */
    private int index(Edit edit, @Nullable Node neighbour) {
        if (!(edit.place.toJson().get("after") instanceof JsonString identifier)) {
            return 0;
        }
        Node after = neighbour != null ? neighbour : edit.place.step() instanceof TreePlaces.Made made
                && made.after() != null && made.after().above() == edit.owner ? made.after()
                        : identified().get(identifier.value());
        return after != null && after.above() == edit.owner ? after.index() + 1 : edit.owner.size();
    }

    /* Returns the key of a field, or null for an element. */
    private static @Nullable String key(EditPlace place) {
        List<JsonValue> path = place.path();
        return path.isEmpty() ? Forest.ROOT_KEY : path.getLast() instanceof JsonString key ? key.value() : null;
    }

    private static int order(EditPlace place) {
        return key(place) != null ? Integer.MAX_VALUE - 1 : place.action().equals("remove") ? Integer.MAX_VALUE
                : (int) ((JsonNumber) place.path().getLast()).value();
    }
}
