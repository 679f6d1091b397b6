package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the changes of a commit while the forest shows the view of its author. Positions and names become nodes and
 * places.
 */
final class ChangeReader {
    /** A cell at which a move arrives. Its node is known when all fields have been read. */
    private record Arrival(Name move, Cell cell, @Nullable Name removedAs) {}

    private final Forest forest;
    private final Wire wire;
    private final Commit commit;
    private final Change change = new Change();
    private @Nullable Map<Name, Step> departures;
    private @Nullable List<Arrival> arrivals;

    private ChangeReader(Forest forest, Wire wire) {
        this.forest = forest;
        this.wire = wire;
        commit = wire.commit;
    }

    /**
     * Reads the changes and applies them, with the commit's log.
     *
     * @throws ProtocolException if they are invalid; the caller must revert the log
     */
    static List<Change> apply(JsonArray changeset, Forest forest, Wire wire) throws ProtocolException {
        List<Change> changes = new ArrayList<>(changeset.size());
        for (int i = 0; i < changeset.size(); i++) {
            changes.add(apply(JsonCasts.object(changeset.get(i), "change"), forest, wire));
        }
        return changes;
    }

    static Change apply(JsonObject json, Forest forest, Wire wire) throws ProtocolException {
        Change change;
        if (json.get("data") instanceof JsonObject data) {
            change = new ChangeReader(forest, wire).data(data);
        } else if (json.get("schema") instanceof JsonObject schema) {
            change = Change.of(StoredSchema.read(schema.require("new")));
        } else {
            throw new ProtocolException("a change must have data or a schema");
        }
        forest.apply(change, false, wire.commit.log);
        return change;
    }

    private Change data(JsonObject data) throws ProtocolException {
        Revision revision = commit.revision;
        revision.maxId = Math.max(revision.maxId, data.optionalInteger("maxId", -1, Integer.MAX_VALUE, -1));
        JsonObject exclusive = data.optionalObject("noChangeConstraint");
        change.exclusive = exclusive != null;
        change.violated = exclusive != null && exclusive.optionalBool("violated", false);
        if (forest.reading != null) {
            forest.reading.commit(revision);
        }
        trees(data.optionalObject("builds"), true);
        trees(data.optionalObject("refreshers"), false);
        fields(forest.top, data.array("changes"));
        if (arrivals != null) {
            for (Arrival arrival : arrivals) {
                Step departure = departures == null ? null : departures.get(arrival.move());
                if (departure == null) {
                    throw new ProtocolException("move " + arrival.move().id + " has no source");
                }
                if (departure.node != null) {
                    Step step = new Step(Step.PLACE, departure.node, arrival.cell(), departure.name);
                    step.id = departure.id;
                    step.removedAs = arrival.removedAs();
                    change.steps.add(step);
                }
            }
        }
        return change;
    }

    /* New trees belong to the commit. Copies of detached trees that were forgotten here become part of all states. */
    private void trees(@Nullable JsonObject json, boolean fresh) throws ProtocolException {
        if (json == null) {
            return;
        }
        BatchReader batch = new BatchReader(json.object("trees"), forest, wire.revisions, wire.author, null);
        for (JsonValue group : json.array("builds").values()) {
            JsonArray entry = Wire.tuple(group, 1, "builds");
            Revision revision = wire.revision(entry.size() > 1 ? entry.get(1) : null);
            for (JsonValue range : JsonCasts.array(entry.get(0), "builds").values()) {
                JsonArray pair = Wire.tuple(range, 2, "a build");
                int id = Wire.localId(pair.get(0));
                for (Node node : batch.field(JsonCasts.integer(pair.get(1), "a build", 0, Integer.MAX_VALUE))) {
                    Name name = revision.name(id++);
                    if (fresh) {
                        build(name, node);
                    } else if (name.tree == null) {
                        forest.set(node, null, name);
                    }
                    if (!fresh && forest.reading != null) {
                        forest.reading.copy(name, name.tree == null ? node : name.tree);
                    }
                }
            }
        }
    }

    private void build(Name name, Node node) {
        if (name.built == null) {
            // When a summary is loaded, its trees have been taken out of the forest again.
            name.built = name.tree != null ? name.tree : forest.adopting == null ? node : forest.adopting.adopt(node);
            forest.adopting = null;
            forest.set(name.built, null, null);
        }
        change.builds.add(name);
        forest.build(name, commit.log);
    }

    private void node(@Nullable Node node, JsonValue json) throws ProtocolException {
        JsonObject changes = JsonCasts.object(json, "the change of a node");
        if (node == null) {
            throw new ProtocolException("the changed node does not exist");
        }
        if (changes.has("nodeExistsConstraint")) {
            change.require(node);
        }
        fields(node, changes.optionalArray("fieldChanges"));
    }

    private void fields(Node node, JsonArray fields) throws ProtocolException {
        for (int i = 0; i < fields.size(); i++) {
            JsonObject field = JsonCasts.object(fields.get(i), "the change of a field");
            String key = field.string("fieldKey");
            String kind = field.string("fieldKind");
            if (node.value() != null || (node.isArray() && !key.isEmpty())) {
                throw new ProtocolException(node.type() + " has no field \"" + key + "\"");
            }
            if (kind.equals(Wire.GENERIC)) {
                children(node, key, field.array("change"));
            } else if (node.isArray() && kind.equals(SchemaFormat.SEQUENCE)) {
                marks(node, field.array("change"));
            } else if (!node.isArray() && (kind.equals("Optional") || kind.equals("Value"))) {
                slot(node.slot(node.kind() == TreeNode.Kind.MAP ? key : forest.intern(key)), field.object("change"));
            } else if (!kind.equals("Identifier") && !kind.equals("Forbidden")) {
                throw new ProtocolException(Contents.where(node.type(), key) + " is not of the field kind " + kind);
            }
        }
    }

    private void children(Node node, String key, JsonArray children) throws ProtocolException {
        for (int i = 0; i < children.size(); i++) {
            JsonArray child = Wire.tuple(children.get(i), 2, "the change of a child");
            int index = JsonCasts.integer(child.get(0), "an index", 0, node.isArray() ? node.size() - 1 : 0);
            node(node.isArray() ? node.element(index) : node.child(key), child.get(1));
        }
    }

    private void slot(Slot slot, JsonObject json) throws ProtocolException {
        for (JsonValue each : json.optionalArray("c").values()) {
            JsonArray child = Wire.tuple(each, 2, "the change of a child");
            node(child.get(0) == JsonNull.NULL ? slot.node : detached(wire.name(child.get(0)), slot), child.get(1));
        }
        for (JsonValue each : json.optionalArray("m").values()) {
            JsonArray move = Wire.tuple(each, 2, "a renaming");
            Node node = detached(wire.name(move.get(0)), slot);
            if (node != null) {
                change.steps.add(new Step(Step.RENAME, node, null, wire.name(move.get(1))));
            }
        }
        JsonObject replace = json.optionalObject("r");
        if (replace != null) {
            JsonValue source = replace.get("s");
            Node node = source == null ? null : source == JsonNull.NULL ? slot.node
                    : required(detached(wire.name(source), slot));
            change.steps.add(new Step(Step.SET, node, slot, wire.name(replace.require("d"))));
        }
    }

    /* A new tree or a copy has no place until a change shows where it belongs. */
    private static @Nullable Node detached(Name name, Place place) {
        Node node = name.tree;
        if (node != null && (node.place == null || Node.isGone(node.place))) {
            node.place = place;
        }
        return node;
    }

    private static Node required(@Nullable Node node) throws ProtocolException {
        if (node == null) {
            throw new ProtocolException("the inserted tree does not exist");
        }
        return node;
    }

    private void marks(Node array, JsonArray marks) throws ProtocolException {
        Cells cells = array.cells();
        int index = 0;
        // The previous cell, and the previous one that exists before the commit. Both are found when they are needed.
        Cell previous = null;
        Cell existing = null;
        boolean skipped = false;
        for (int i = 0; i < marks.size(); i++) {
            Mark mark = new Mark(marks.get(i), wire);
            if (mark.cell == null) {
                if (mark.count > cells.size() - index) {
                    throw new ProtocolException("the marks exceed an array of size " + cells.size());
                }
                boolean acts = mark.changes != null || mark.emptied != null || mark.insert != null
                        || mark.arrive != null;
                for (int k = 0; acts && k < mark.count; k++) {
                    Cell cell = cells.filled(index + k);
                    unit(mark, k, cell, cell.node);
                }
                index += mark.count;
                skipped |= mark.count > 0;
                continue;
            }
            if (skipped) {
                existing = cells.filled(index - 1);
                previous = existing;
                skipped = false;
            }
            for (int k = 0; k < mark.count; k++) {
                Name name = Wire.plus(mark.cell, k);
                Cell cell;
                if (name.revision == commit.revision && name.place == null) {
                    cell = name.created == null || name.created.owner != array ? new Cell(array) : name.created;
                    name.created = cell;
                    change.cells.add(new Change.NewCell(cell, previous, name));
                } else {
                    cell = empty(array, name, existing, index);
                    existing = cell;
                }
                previous = cell;
                unit(mark, k, cell, detached(name, cell));
            }
        }
    }

    /*
     * Returns an empty cell of an earlier commit. If it was forgotten here, it becomes a part of all states again, so
     * that concurrent insertions go before it, as they do in a client that still has it.
     */
    private Cell empty(Node array, Name name, @Nullable Cell previous, int index) {
        if (name.place instanceof Cell cell && cell.owner == array) {
            // An earlier operation may have said less about the position of a forgotten cell.
            // And an author who has loaded a summary cannot know where a cell outside the window has stayed here.
            boolean forgotten = name.revision.order == 0;
            boolean expired = forgotten || name.revision.sequenced && name.revision.order <= forest.expiredOrder;
            if (expired && cell != previous && (Cells.before(cell, true) != index
                    || forgotten && previous != null && Cells.before(cell, false) < Cells.before(previous, false))) {
                array.cells().remove(cell);
                array.cells().insert(previous, cell);
            }
            return cell;
        }
        Cell cell = new Cell(array);
        array.cells().insert(previous, cell);
        forest.set(cell, null, name);
        return cell;
    }

    private void unit(Mark mark, int offset, Cell cell, @Nullable Node node) throws ProtocolException {
        if (mark.changes != null) {
            node(node, mark.changes);
        }
        Name emptied = mark.emptied == null ? null : Wire.plus(mark.emptied, offset);
        if (mark.insert != null) {
            change.steps.add(new Step(Step.PLACE, required(node), cell, Wire.plus(mark.insert, offset)));
        } else if (mark.arrive != null) {
            if (arrivals == null) {
                arrivals = new ArrayList<>();
            }
            arrivals.add(new Arrival(Wire.plus(mark.arrive, offset), cell, emptied));
        } else if (emptied != null) {
            boolean hasNode = node != null && (mark.remove || mark.depart != null);
            Step step = hasNode ? new Step(Step.DETACH, node, null, emptied)
                    : new Step(Step.NAME_CELL, null, cell, emptied);
            step.id = mark.id + offset;
            if (mark.depart != null) {
                if (departures == null) {
                    departures = new HashMap<>();
                }
                departures.put(Wire.plus(mark.depart, offset), step);
            }
            if (mark.depart == null || !hasNode) {
                change.steps.add(step);
            }
        }
    }
}
