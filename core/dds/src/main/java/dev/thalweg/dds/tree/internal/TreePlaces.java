package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.dds.internal.PlacingKernel;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes the steps of a commit by the keys, indexes and identifiers of this client's view. */
final class TreePlaces {
    /**
     * The {@linkplain EditPlace#step step} of a place.
     *
     * @param after the element before its target in an array
     */
    record Made(Step step, @Nullable Node after) {}

    private TreePlaces() {}

    /** See {@link PlacingKernel#places}. */
    static List<EditPlace> of(TreeKernel kernel, TreeOperation operation) {
        Commit commit = operation.commit;
        if (commit == null || commit.changes.isEmpty()) {
            return new EncodedTreePlaces(kernel).read(operation.toJson());
        }
        kernel.settle();
        List<Step> steps = new ArrayList<>(commit.steps());
        steps.addAll(commit.crossed);
        List<EditPlace> places = new ArrayList<>(steps.size());
        for (Step step : steps) {
            if (step.kind >= Step.DETACH) {
                places.add(describe(kernel.duplicates, step));
            }
        }
        return places;
    }

    private static EditPlace describe(Duplicates duplicates, Step step) {
        Node node = step.node;
        boolean sets = step.kind == Step.SET;
        String action = node == null || step.target == null || step.removedAs != null ? "remove"
                : sets ? "set" : step.moves() ? "move" : "insert";
        Place place = step.target != null || node == null ? step.target : node.place;
        List<JsonValue> path = new ArrayList<>();
        List<String> identifiers = new ArrayList<>();
        Node inner = sets ? null : node;
        // Removed nodes can form a cycle.
        for (Place at = place; at != null && !at.owner.type().isEmpty() && path.size() <= Depth.MAX; at = inner.place) {
            path.add(0, at instanceof Slot slot ? JsonValue.of(slot.key) : JsonValue.of(Cells.before((Cell) at, true)));
            identifiers.add(0, inner == null ? "" : duplicates.identifier(inner));
            inner = at.owner;
        }
        JsonObject.Builder json = place(action, path, identifiers);
        if (node != null && (sets || action.equals("insert"))) {
            written(duplicates, node, json);
        } else if (node != null) {
            json.put("value", fieldsOf(node));
        }
        if (sets && step.name.tree != null) {
            json.putIfPresent("replaced", step.name.tree.value());
        }
        int index = step.target instanceof Cell cell ? Cells.before(cell, true) : 0;
        Node after = index == 0 || place == null ? null : place.owner.element(index - 1);
        if (after != null) {
            json.put("after", duplicates.identifier(after));
        }
        return new EditPlace(json.build(), step.subject(), new Made(step, after));
    }

    /** Begins the JSON of a place. */
    static JsonObject.Builder place(String action, List<JsonValue> path, List<String> identifiers) {
        return JsonObject.builder().put("action", action).put("path", new JsonArray(path)).put("identifiers",
                JsonArray.ofStrings(identifiers));
    }

    /** Adds new content to it. */
    static void written(Duplicates duplicates, Node node, JsonObject.Builder place) {
        List<String> contained = new ArrayList<>();
        duplicates.visit(node, (identity, each) -> contained.add(duplicates.identifier(each)));
        place.put("value", Contents.toJson(node));
        if (!contained.isEmpty()) {
            place.put("contains", JsonArray.ofStrings(contained));
        }
    }

    /* They tell the user which node it is. All that a column contains would fill the store. */
    private static JsonValue fieldsOf(Node node) {
        JsonValue value = node.value();
        JsonObject.Builder fields = JsonObject.builder();
        for (Slot slot : node.sortedSlots()) {
            fields.putIfPresent(slot.key, slot.node == null ? null : slot.node.value());
        }
        return value == null ? fields.build() : value;
    }
}
