package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a change for the state that the forest shows. The same code serves new edits, undo, resubmission and the
 * commits in summaries.
 */
final class ChangeWriter {
    /** What the encoding is for. */
    enum Purpose {
        /** An operation that nothing refers to yet. */
        EDIT,
        /** An operation whose cells later ones may refer to. */
        RESUBMISSION,
        /** A commit in a summary, where ids are final. */
        SUMMARY
    }

    /** The changes inside a node. */
    private static final class NodeChange {
        boolean required;
        @Nullable
        MarkWriter marks;
        @Nullable
        Map<String, SlotChange> slots;
    }

    private static final class SlotChange {
        @Nullable
        Step set;
        final List<Node> changed = new ArrayList<>(1);
        List<Step> renamed = List.of();
    }

    private static final JsonValue ZERO = JsonValue.of(0);

    private final Forest forest;
    private final Revisions revisions;
    private final Revision revision;
    private final Purpose purpose;
    private final Map<Node, NodeChange> nodes = new HashMap<>();
    /* The detached trees that the change needs. Receivers may have forgotten them. */
    private @Nullable Set<Node> refreshed;
    private int violations;

    private ChangeWriter(Forest forest, Revisions revisions, Revision revision, Purpose purpose) {
        this.forest = forest;
        this.revisions = revisions;
        this.revision = revision;
        this.purpose = purpose;
    }

    /**
     * Encodes a change. The forest is the same afterwards.
     *
     * @param overtaken see {@link Forest#apply(Change, boolean, Log)}
     */
    static JsonObject write(Change change, boolean overtaken, Timeline timeline, Revision revision, Purpose purpose) {
        Forest forest = timeline.forest;
        if (change.schema != null) {
            return JsonObject.of("schema", JsonObject.of("new", change.schema.json(), "old", forest.schema.json()));
        }
        Log log = new Log();
        try {
            forest.declare(change, log);
            return JsonObject.of("data",
                    new ChangeWriter(forest, timeline.revisions, revision, purpose).data(change, overtaken));
        } finally {
            forest.revert(log, 0);
        }
    }

    static JsonValue field(String key, String kind, JsonValue change) {
        return JsonObject.builder().put("fieldKey", key).put("fieldKind", kind).put("change", change).build();
    }

    boolean isOwn(Name name) {
        return name.revision == revision;
    }

    JsonValue name(Name name) {
        return isOwn(name) ? JsonValue.of(name.id) : JsonArray.of(JsonValue.of(name.id), revision(name.revision));
    }

    JsonValue node(Node node) {
        NodeChange change = Objects.requireNonNull(nodes.get(node));
        JsonArray fields = fields(node, change);
        JsonObject json = fields.size() == 0 ? JsonObject.EMPTY : JsonObject.of("fieldChanges", fields);
        if (!change.required) {
            return json;
        }
        boolean violated = !forest.inDocument(node);
        violations += violated ? 1 : 0;
        return json.with("nodeExistsConstraint", JsonObject.of("violated", JsonValue.of(violated)));
    }

    private JsonObject data(Change change, boolean overtaken) {
        NodeChange top = new NodeChange();
        nodes.put(forest.top, top);
        // A constraint on a node that no path leads to cannot be written, so the steps that it prevents are not either.
        boolean prevented = false;
        for (int i = 0; i < change.required.size(); i++) {
            Node node = change.required.get(i);
            if (reachable(node)) {
                touch(node).required = true;
            } else {
                prevented = true;
            }
        }
        for (int i = 0; i < change.cells.size(); i++) {
            Cell cell = change.cells.get(i).cell();
            if (reachable(cell.owner)) {
                MarkWriter.Unit unit = unit(cell);
                unit.created = true;
                unit.optional = purpose == Purpose.EDIT;
            }
        }
        for (int i = 0; !prevented && i < change.steps.size(); i++) {
            step(change.steps.get(i));
        }
        JsonObject.Builder data = JsonObject.builder().put("maxId", revision.maxId)
                .put("changes", fields(forest.top, top));
        if (!change.builds.isEmpty()) {
            data.put("builds", trees(change.builds, true));
        }
        if (refreshed != null) {
            List<Name> names = new ArrayList<>();
            refreshed.forEach(node -> names.add(Objects.requireNonNull(node.name)));
            data.put("refreshers", trees(names, false));
        }
        if (change.exclusive) {
            boolean violated = change.violated || overtaken;
            violations += violated ? 1 : 0;
            data.put("noChangeConstraint", JsonObject.of("violated", JsonValue.of(violated)));
        }
        if (violations > 0) {
            data.put("violations", violations);
        }
        return data.build();
    }

    private void step(Step step) {
        Node node = step.node;
        Place target = step.target;
        boolean hasTarget = target != null && !Node.isGone(target) && reachable(target.owner);
        if (step.kind == Step.SET) {
            if (target instanceof Slot slot && hasTarget && (node == null || node.exists())) {
                slot(slot).set = step;
                refresh(node);
            }
        } else if (node == null) {
            if (target instanceof Cell cell && hasTarget && cell.node == null && unit(cell).effect == MarkWriter.NONE) {
                effect(cell, MarkWriter.RENAME, 0, step.name);
            }
        } else if (reachable(node)) {
            step(step, node, hasTarget);
        }
    }

    private void step(Step step, Node node, boolean hasTarget) {
        if (node.place instanceof Cell source) {
            move(step, node, source, hasTarget);
        } else if (node.place instanceof Slot slot && !node.placed()) {
            SlotChange change = slot(slot);
            change.renamed = new ArrayList<>(change.renamed);
            change.renamed.add(step);
            refresh(node);
        }
    }

    private void move(Step step, Node node, Cell source, boolean hasTarget) {
        Place target = step.target;
        if (target != null && Node.isGone(target)) {
            return;
        }
        refresh(node);
        if (!hasTarget || !(target instanceof Cell destination)) {
            // A move to where no path leads looks like a removal.
            effect(source, MarkWriter.REMOVE, step.id, step.name);
        } else if (source != destination) {
            effect(source, MarkWriter.MOVE_OUT, step.id, step.name);
            effect(destination, MarkWriter.MOVE_IN, step.id, step.removedAs);
        } else if (step.removedAs != null) {
            effect(source, MarkWriter.REMOVE, step.removedAs.id, step.removedAs);
        } else {
            effect(source, MarkWriter.INSERT, step.id, null);
        }
    }

    private void effect(Cell cell, int effect, int id, @Nullable Name emptied) {
        MarkWriter.Unit unit = unit(cell);
        unit.effect = effect;
        unit.id = id;
        unit.emptied = emptied;
    }

    private boolean reachable(Node node) {
        Node top = node.climb(null, true);
        forest.cycleMet |= top == null;
        return top == forest.top;
    }

    private void refresh(@Nullable Node node) {
        if (node != null && node.name != null && !isOwn(node.name)) {
            if (refreshed == null) {
                refreshed = new LinkedHashSet<>();
            }
            refreshed.add(node);
        }
    }

    /* Returns the changes inside a node, and adds the path to it. */
    private NodeChange touch(Node node) {
        NodeChange change = nodes.get(node);
        if (change == null) {
            change = new NodeChange();
            nodes.put(node, change);
            refresh(node);
            if (node.place instanceof Cell cell) {
                unit(cell).changed = node;
            } else if (node.place instanceof Slot slot) {
                slot(slot).changed.add(node);
            }
        }
        return change;
    }

    private MarkWriter.Unit unit(Cell cell) {
        NodeChange change = touch(cell.owner);
        if (change.marks == null) {
            change.marks = new MarkWriter(this, cell.owner);
        }
        return change.marks.unit(cell);
    }

    private SlotChange slot(Slot slot) {
        NodeChange change = touch(slot.owner);
        if (change.slots == null) {
            change.slots = new LinkedHashMap<>(4);
        }
        SlotChange known = change.slots.get(slot.key);
        if (known == null) {
            known = new SlotChange();
            change.slots.put(slot.key, known);
        }
        return known;
    }

    private JsonArray fields(Node node, NodeChange change) {
        if (change.marks != null) {
            return JsonArray.of(change.marks.write());
        }
        if (change.slots == null) {
            return JsonArray.EMPTY;
        }
        List<JsonValue> fields = new ArrayList<>(change.slots.size());
        for (Map.Entry<String, SlotChange> entry : change.slots.entrySet()) {
            fields.add(slot(node, entry.getKey(), entry.getValue()));
        }
        return new JsonArray(fields);
    }

    private JsonValue slot(Node owner, String key, SlotChange change) {
        Node current = owner.child(key);
        Step set = change.set;
        if (set == null && change.renamed.isEmpty() && change.changed.size() == 1 && change.changed.get(0) == current) {
            return field(key, Wire.GENERIC, JsonArray.of(JsonArray.of(ZERO, node(change.changed.get(0)))));
        }
        JsonObject.Builder json = JsonObject.builder();
        if (set != null) {
            JsonObject.Builder replace = JsonObject.builder().put("e", current == null).put("d", name(set.name));
            if (set.node != null) {
                replace.put("s", register(set.node));
            }
            json.put("r", replace.build());
        }
        if (!change.renamed.isEmpty()) {
            List<JsonValue> moves = new ArrayList<>();
            for (Step step : change.renamed) {
                moves.add(JsonArray.of(register(Objects.requireNonNull(step.node)), name(step.name)));
            }
            json.put("m", new JsonArray(moves));
        }
        if (!change.changed.isEmpty()) {
            List<JsonValue> children = new ArrayList<>();
            for (Node child : change.changed) {
                children.add(JsonArray.of(register(child), node(child)));
            }
            json.put("c", new JsonArray(children));
        }
        FieldSchema field = forest.fieldOf(owner, key);
        boolean required = field != null && field.kind() == FieldSchema.Kind.REQUIRED;
        return field(key, required ? "Value" : "Optional", json.build());
    }

    /* Returns the name of a detached tree, or null for the content of the slot. */
    private JsonValue register(Node node) {
        return node.name == null ? JsonNull.NULL : name(node.name);
    }

    private JsonValue trees(List<Name> names, boolean fresh) {
        BatchWriter batch = new BatchWriter();
        Map<Revision, List<JsonValue>> byRevision = new LinkedHashMap<>(2);
        for (int i = 0; i < names.size();) {
            Name first = names.get(i);
            List<Node> trees = new ArrayList<>();
            do {
                Name name = names.get(i++);
                trees.add(Objects.requireNonNull(fresh ? name.built : name.tree));
            } while (fresh && i < names.size() && names.get(i).revision == first.revision
                    && names.get(i).id == first.id + trees.size());
            byRevision.computeIfAbsent(first.revision, each -> new ArrayList<>())
                    .add(JsonArray.of(JsonValue.of(first.id), JsonValue.of(batch.add(trees))));
        }
        List<JsonValue> builds = new ArrayList<>();
        byRevision.forEach((each, ranges) -> builds.add(each == revision ? JsonArray.of(new JsonArray(ranges))
                : JsonArray.of(new JsonArray(ranges), revision(each))));
        return JsonObject.of("builds", new JsonArray(builds), "trees", batch.build());
    }

    private JsonValue revision(Revision other) {
        return revisions.write(other, purpose == Purpose.SUMMARY ? null : revision.session);
    }
}
