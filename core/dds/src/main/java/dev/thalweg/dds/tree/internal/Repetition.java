package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the pending commits that Fluid's rule for schema changes drops, so that they can be made again.
 *
 * <p>A commit consists of intentions without positions, so only its operation is lost. The commit stays pending and
 * visible, with the same nodes, and is {@linkplain Commit#stale stale} until it is encoded again. If the old operation
 * is sequenced, it is read like another client's, which gives the trunk a copy without effect.
 */
final class Repetition {
    private static final String DEPENDS = "it depends on an edit that could not be made again";

    private final Timeline timeline;
    private final Forest forest;
    private final Log log = new Log();
    /** Called when commits have become stale. Null if dropped commits are not kept. */
    @Nullable
    Runnable listener;

    Repetition(Timeline timeline) {
        this.timeline = timeline;
        forest = timeline.forest;
    }

    /** Returns whether a pending commit is stale. Then all later ones are. */
    boolean anyStale() {
        Commit last = timeline.pending.peekLast();
        return last != null && last.stale;
    }

    /** Takes back the dropping of pending commits. Returns false if there were none, and the view is the same. */
    boolean keep() {
        return keep(null);
    }

    /** @param previous the schema of the trunk before its latest commit, if that may have changed it */
    boolean keep(@Nullable TreeSchema previous) {
        Runnable told = listener;
        if (told == null || !timeline.pendingDropped) {
            return false;
        }
        timeline.pendingDropped = false;
        boolean stale = false;
        for (Commit commit : timeline.pending) {
            stale |= commit.stale || commit.droppedAt != Commit.NEVER;
            commit.stale = stale;
            commit.lostAt = Math.min(commit.lostAt, commit.droppedAt);
            commit.droppedAt = Commit.NEVER;
        }
        validate(previous);
        told.run();
        return true;
    }

    /** Drops the kept commits until {@link #keep}, to read an operation of a client that did not keep them. */
    void hide() {
        timeline.showTrunk(timeline.end());
        timeline.pending.forEach(commit -> commit.droppedAt = commit.lostAt);
        timeline.pendingDropped = true;
    }

    /**
     * Prepares the reading of a sequenced operation for a pending commit. The forest must show the author's view.
     *
     * @return true if the operation takes effect. Its revision is then that of the commit, so that reading it gives the
     *         nodes to which later commits refer
     */
    boolean identify(Commit own, JsonObject json, Session author, int reference) throws ProtocolException {
        Commit probe = new Commit(new Revision(author, 0), reference);
        for (JsonValue change : json.array("changeset").values()) {
            if (!Commit.changesSchema(probe.changes)) {
                probe.changes = List.of(change instanceof JsonObject object && object.has("schema")
                        ? Change.of(forest.schema)
                        : new Change());
            }
        }
        probe.follow(timeline.newest());
        timeline.findConflicts(probe, timeline.end());
        if (probe.droppedAt == Commit.NEVER && !probe.changes.isEmpty()) {
            timeline.revisions.replace(timeline.revisions.read(json.require("revision"), author), own.revision);
            timeline.remove(own);
            return true;
        }
        timeline.revisions.vacate(own.revision);
        own.repeats = !own.changes.isEmpty() || own.refusal != null;
        if (!own.repeats) {
            timeline.remove(own);
        } else if (!own.stale) {
            own.droppedAt = reference;
            timeline.pendingDropped = true;
        }
        return false;
    }

    /**
     * Empties the pending commits that do not fit the present schema, and those that depend on them. After a rebuild, the
     * other edits of their batches are emptied, too: an amount must not be stored without its unit.
     */
    void validate(@Nullable TreeSchema previous) {
        timeline.showTrunk(timeline.end());
        // The cells that are not made any more, and the cells before them.
        Map<Cell, @Nullable Cell> anchors = new HashMap<>();
        // Only the rebuild of a linked tree narrows a schema.
        boolean rebuilt = previous != null && !previous.nodes().isEmpty()
                && SchemaRules.missing(forest.schema.schema(), previous) != null;
        Set<Integer> refused = validateEach(anchors, rebuilt);
        while (rebuilt && !refused.isEmpty()) {
            for (Commit commit : timeline.pending) {
                if (isEdit(commit) && refused.contains(commit.batch)) {
                    refuse(commit, anchors, "it was made together with an edit that could not be made again");
                }
            }
            refused = validateEach(anchors, true);
        }
    }

    /* Returns the batches of the edits that it has emptied. */
    private Set<Integer> validateEach(Map<Cell, @Nullable Cell> anchors, boolean rebuilt) {
        Set<Integer> refused = new HashSet<>();
        for (Commit commit : timeline.pending) {
            if (isEdit(commit)) {
                // An edit of a node or field that a rebuild has removed would have no effect.
                if (rebuilt && editsRemoved(commit)) {
                    refuse(commit, anchors,
                            "another client has changed the schema, and has removed the place of this edit");
                } else {
                    commit.changes.forEach(change -> validate(commit, change, anchors, true));
                }
                if (commit.changes.isEmpty()) {
                    refused.add(commit.batch);
                }
            } else if (!commit.changes.isEmpty()) {
                validateSchema(commit);
            }
            timeline.push(commit, Commit.TRUNK);
        }
        timeline.showTrunk(timeline.end());
        return refused;
    }

    private static boolean isEdit(Commit commit) {
        return !commit.changes.isEmpty() && !Commit.changesSchema(commit.changes);
    }

    private static void refuse(Commit commit, Map<Cell, @Nullable Cell> anchors, String refusal) {
        commit.changes.forEach(change -> skipCells(change, anchors));
        discard(commit, refusal);
    }

    private boolean editsRemoved(Commit commit) {
        for (Step step : commit.steps()) {
            Node node = step.target == null ? step.node : step.target.owner;
            // The nodes that the commit builds do not exist yet, and so count as deleted.
            if (node != null && (forest.status(node) == TreeNode.Status.REMOVED || step.target instanceof Slot slot
                    && node.kind() == TreeNode.Kind.OBJECT && forest.fieldOf(node, slot.key) == null)) {
                return true;
            }
        }
        return false;
    }

    private void validateSchema(Commit commit) {
        TreeSchema stored = forest.schema.schema();
        StoredSchema next = commit.changes.get(0).schema;
        if (next == null || commit.changes.size() > 1) {
            // Of concurrent initializations, the first one counts.
            if (!stored.equals(TreeSchema.EMPTY)) {
                discard(commit, null);
            }
            return;
        }
        String missing = SchemaRules.missing(next.schema(), stored);
        if (SchemaRules.missing(stored, next.schema()) == null) {
            discard(commit, null);
        } else if (missing != null) {
            discard(commit, "another client has upgraded the schema, and this upgrade does not allow " + missing);
        }
    }

    /**
     * Empties a commit if a change does not fit the present view.
     *
     * @param anchors the cells that are not made any more, and the cells before them
     * @param schema  whether the schema may be another one than that for which it was made
     */
    void validate(Commit commit, Change change, Map<Cell, @Nullable Cell> anchors, boolean schema) {
        for (int i = 0; i < change.cells.size(); i++) {
            Change.NewCell created = change.cells.get(i);
            if (anchors.containsKey(created.anchor())) {
                change.cells.set(i, new Change.NewCell(created.cell(), anchors.get(created.anchor()), created.name()));
            }
        }
        forest.declare(change, log);
        String refusal = refusal(change, schema);
        forest.revert(log, 0);
        if (refusal != null) {
            skipCells(change, anchors);
            discard(commit, refusal);
        }
    }

    /** Notes that the cells of a change are not made. */
    static void skipCells(Change change, Map<Cell, @Nullable Cell> anchors) {
        for (Change.NewCell created : change.cells) {
            anchors.put(created.cell(), anchors.getOrDefault(created.anchor(), created.anchor()));
        }
    }

    static void discard(Commit commit, @Nullable String refusal) {
        commit.changes = List.of();
        commit.inverse = List.of();
        commit.refusal = refusal;
    }

    private @Nullable String refusal(Change change, boolean schema) {
        for (Node node : change.required) {
            if (!exists(node)) {
                return DEPENDS;
            }
        }
        for (Step step : change.steps) {
            Place target = step.target;
            if (!exists(step.node) || target != null && (Node.isGone(target) || !exists(target.owner))) {
                return DEPENDS;
            }
            if (schema && target != null && step.kind != Step.NAME_CELL
                    && !allows(target.owner, target instanceof Slot slot ? slot.key : "", step.node)) {
                return violates(target.owner);
            }
        }
        for (Name name : change.builds) {
            Node invalid = !schema || name.built == null ? null : invalid(name.built);
            if (invalid != null) {
                return violates(invalid);
            }
        }
        return null;
    }

    private static String violates(Node node) {
        return "another client has changed the schema, which does not allow this content in "
                + Contents.where(node.type(), null);
    }

    private boolean exists(@Nullable Node node) {
        Node top = node == null ? null : node.climb(null, false);
        return top == null || top == forest.top || top.name != null;
    }

    /* Returns a node of a new tree that violates the schema, or null. */
    private @Nullable Node invalid(Node node) {
        NodeSchema type = forest.schemaOf(node.type());
        if (node.kind() != (type instanceof NodeSchema.ObjectNode ? TreeNode.Kind.OBJECT
                : type instanceof NodeSchema.ArrayNode ? TreeNode.Kind.ARRAY
                        : type instanceof NodeSchema.MapNode ? TreeNode.Kind.MAP : TreeNode.Kind.LEAF)) {
            return node;
        }
        if (type instanceof NodeSchema.ObjectNode object) {
            for (String key : object.fields().keySet()) {
                if (!allows(node, key, node.child(key))) {
                    return node;
                }
            }
        }
        for (Node child : node.children()) {
            Node invalid = allows(node, child.place instanceof Slot slot ? slot.key : "", child) ? invalid(child)
                    : node;
            if (invalid != null) {
                return invalid;
            }
        }
        return null;
    }

    private boolean allows(Node owner, String key, @Nullable Node child) {
        NodeSchema type = forest.schemaOf(owner.type());
        FieldSchema field = forest.fieldOf(owner, key);
        if (child == null) {
            return field == null || field.kind() == FieldSchema.Kind.OPTIONAL
                    || field.kind() == FieldSchema.Kind.FORBIDDEN;
        }
        List<String> types = type instanceof NodeSchema.ArrayNode array ? array.types()
                : type instanceof NodeSchema.MapNode map ? map.types()
                        : field == null ? List.of() : Contents.allowed(field);
        return types.contains(child.type());
    }
}
