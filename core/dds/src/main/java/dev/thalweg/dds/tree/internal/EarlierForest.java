package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads an earlier state of a forest from the current one and a journal, without a copy. */
final class EarlierForest {
    /** The places that hold something else now, with what they held. */
    final Map<Place, @Nullable Node> changed = new LinkedHashMap<>();
    private final Forest forest;
    private final Map<Node, Place> left = new HashMap<>();
    private final Map<Node, List<Place>> byOwner = new HashMap<>();
    /* For an array: by the position of each changed cell, how many more elements there were up to and including it. */
    private final Map<Node, NavigableMap<Integer, Integer>> shifts = new HashMap<>();

    EarlierForest(Forest forest, Map<Place, @Nullable Node> journal) {
        this.forest = forest;
        journal.forEach((place, before) -> {
            if (place.node != before) {
                changed.put(place, before);
                byOwner.computeIfAbsent(place.owner, owner -> new ArrayList<>(1)).add(place);
                if (before != null) {
                    left.put(before, place);
                }
            }
        });
    }

    /** Returns where a node was, or null if it was the top of a detached tree or did not exist. */
    @Nullable
    Place placeOf(Node node) {
        Place place = left.get(node);
        return place != null || !node.placed() || changed.containsKey(node.place) ? place : node.place;
    }

    /** Returns whether a node was in the document. */
    boolean contains(Node node) {
        // Detached nodes can form a cycle, see `Node.climb`.
        Node seen = null;
        Node each = node;
        for (int steps = 1; each != forest.top; steps++) {
            Place place = placeOf(each);
            seen = (steps & steps - 1) == 0 ? each : seen;
            if (place == null || place.owner == seen) {
                return false;
            }
            each = place.owner;
        }
        return true;
    }

    /** Returns the path that a node of the document had. */
    List<String> path(Node node) {
        List<String> path = new ArrayList<>();
        for (Place at = placeOf(node); at != null && at.owner != forest.top; at = placeOf(at.owner)) {
            path.add(at instanceof Slot slot ? slot.key : Integer.toString(index((Cell) at)));
        }
        Collections.reverse(path);
        return path;
    }

    /** Returns what a place held. */
    @Nullable
    Node nodeIn(Place place) {
        return changed.containsKey(place) ? changed.get(place) : place.node;
    }

    /** Returns the number of children that a node had. */
    int size(Node node) {
        int size = node.size();
        for (Place place : byOwner.getOrDefault(node, List.of())) {
            size += (changed.get(place) == null ? 0 : 1) - (place.node == null ? 0 : 1);
        }
        return size;
    }

    /** Returns the children that a node had, by their places, in the order of indexes or keys. */
    Map<Place, Node> children(Node node) {
        Set<Place> places = new HashSet<>(byOwner.getOrDefault(node, List.of()));
        node.children().forEach(child -> places.add(child.place));
        TreeMap<Integer, Place> elements = new TreeMap<>();
        TreeMap<String, Place> members = new TreeMap<>();
        for (Place place : places) {
            if (nodeIn(place) != null && place instanceof Slot slot) {
                members.put(slot.key, place);
            } else if (nodeIn(place) != null) {
                elements.put(Cells.before((Cell) place, false), place);
            }
        }
        Map<Place, Node> children = new LinkedHashMap<>();
        for (Place place : node.isArray() ? elements.values() : members.values()) {
            children.put(place, Objects.requireNonNull(nodeIn(place)));
        }
        return children;
    }

    /** Returns a detached copy of what a node of the document was. */
    Node copy(Node node) {
        JsonValue value = node.value();
        if (value != null) {
            return Node.leaf(node.type(), value);
        }
        Node copy = node.emptyCopy();
        Cell last = null;
        for (Map.Entry<Place, Node> child : children(node).entrySet()) {
            if (child.getKey() instanceof Slot slot) {
                copy.put(slot.key, copy(child.getValue()));
            } else {
                last = copy.put(last, copy(child.getValue()));
            }
        }
        return copy;
    }

    /** Returns the content that a node of the document had. */
    JsonValue toJson(Node node) {
        return Contents.toJson(copy(node));
    }

    /** Returns the index that the element in a cell had. */
    int index(Cell cell) {
        Map.Entry<Integer, Integer> shift = shifts.computeIfAbsent(cell.owner, this::shiftsOf)
                .lowerEntry(Cells.before(cell, false));
        return Cells.before(cell, true) + (shift == null ? 0 : shift.getValue());
    }

    private NavigableMap<Integer, Integer> shiftsOf(Node array) {
        TreeMap<Integer, Integer> sums = new TreeMap<>();
        for (Place place : byOwner.getOrDefault(array, List.of())) {
            sums.put(Cells.before((Cell) place, false),
                    (changed.get(place) == null ? 0 : 1) - (place.node == null ? 0 : 1));
        }
        int sum = 0;
        for (Map.Entry<Integer, Integer> entry : sums.entrySet()) {
            sum += entry.getValue();
            entry.setValue(sum);
        }
        return sums;
    }
}
