package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The elements without an identifier that both a restore and concurrent commits of this client have brought back. Only their
 * arrays and their content tell that two are the same.
 */
final class EqualElements {
    /* The number of neighbours on each side with which an element is compared if none is equal. */
    private static final int CANDIDATES = 16;

    /** An element as it has returned. */
    private record Content(Node array, String type, JsonValue json) {}

    private final Forest forest;
    private final Map<Node, Content> own = new LinkedHashMap<>();
    private final Map<Node, Content> restored = new LinkedHashMap<>();
    private final Set<Node> paired = new HashSet<>();
    private final Set<Node> filled;

    /**
     * Finds the elements. The forest must show the view of the restore's client.
     *
     * @param filled the nodes into which the restore has moved others
     */
    EqualElements(Forest forest, List<Commit> concurrent, Commit restore, Set<Node> filled,
            Predicate<Node> unidentified) {
        this.forest = forest;
        this.filled = filled;
        Set<Node> built = new HashSet<>();
        for (Commit commit : concurrent) {
            addBuilt(commit, built);
            if (commit.undoable == null || commit.undoable.mayRepeatRestore()) {
                addElements(commit, node -> !built.contains(node) && !node.placed() && unidentified.test(node), own);
            }
        }
        built.clear();
        if (!own.isEmpty()) {
            addBuilt(restore, built);
            addElements(restore, node -> built.contains(node) && unidentified.test(node), restored);
        }
    }

    private static void addBuilt(Commit commit, Set<Node> nodes) {
        commit.changes.forEach(change -> change.builds.forEach(name -> nodes.add(name.built)));
    }

    private static void addElements(Commit commit, Predicate<Node> wanted, Map<Node, Content> elements) {
        for (Change change : commit.changes) {
            for (Step step : change.steps) {
                Node node = step.node;
                if (node != null && step.target instanceof Cell cell && !elements.containsKey(node)
                        && wanted.test(node)) {
                    elements.put(node, new Content(cell.owner, node.type(), Contents.toJson(node)));
                }
            }
        }
    }

    /** Removes one of each pair, unless both have been edited since. */
    void resolve(Editor editor) {
        Map<Content, List<Node>> byContent = new HashMap<>();
        restored.forEach((node, content) -> {
            if (isElement(node)) {
                byContent.computeIfAbsent(content, absent -> new ArrayList<>()).add(node);
            }
        });
        List<Node> unpaired = new ArrayList<>();
        own.forEach((node, content) -> {
            List<Node> equal = byContent.getOrDefault(content, List.of());
            if (!isElement(node)) {
                return;
            }
            boolean edited = !Contents.toJson(node).equals(content.json);
            if (equal.isEmpty()) {
                if (!edited) {
                    unpaired.add(node);
                }
                return;
            }
            Node copy = equal.remove(edited ? nearest(equal, node) : equal.size() - 1);
            restored.remove(copy);
            if (!edited) {
                keep(editor, copy, node);
            } else if (!filled.contains(copy) && Contents.toJson(copy).equals(content.json)) {
                // The restore has put the neighbours around its own element.
                if (content.array == node.parent() && content.array == copy.parent()) {
                    editor.move(content.array, copy.index(), content.array, node.index(), node.index() + 1);
                }
                keep(editor, node, copy);
            }
        });
        for (Node node : unpaired) {
            Node copy = isElement(node) ? similarNeighbour(node) : null;
            if (copy != null) {
                restored.remove(copy);
                keep(editor, copy, node);
            }
        }
    }

    private boolean isElement(Node node) {
        return forest.inDocument(node) && node.index() >= 0;
    }

    private static int nearest(List<Node> nodes, Node to) {
        int best = 0;
        for (int i = 1; i < nodes.size(); i++) {
            if (Math.abs(nodes.get(i).index() - to.index()) < Math.abs(nodes.get(best).index() - to.index())) {
                best = i;
            }
        }
        return best;
    }

    /* The element may have been changed between the point of the restore and its removal. */
    private @Nullable Node similarNeighbour(Node node) {
        Node array = node.parent();
        List<JsonValue> parts = parts(Contents.toJson(node));
        Node best = null;
        int most = (parts.size() - 1) / 2;
        for (int step = -1; array != null && step <= 1; step += 2) {
            for (int i = node.index() + step; i >= 0 && i < array.size()
                    && Math.abs(i - node.index()) <= CANDIDATES; i += step) {
                Node other = array.element(i);
                Content content = restored.get(other);
                if (content != null && content.type.equals(node.type())) {
                    Set<JsonValue> common = new HashSet<>(parts);
                    common.retainAll(new HashSet<>(parts(content.json)));
                    best = common.size() > most ? other : best;
                    most = Math.max(most, common.size());
                } else if (!own.containsKey(other) && !paired.contains(other) && content == null) {
                    break;
                }
            }
        }
        return best;
    }

    /* Returns the elements of an array, or the members of an object with their names. */
    private static List<JsonValue> parts(JsonValue json) {
        List<JsonValue> parts = new ArrayList<>();
        if (json instanceof JsonArray array) {
            parts.addAll(array.values());
        }
        for (int i = 0; json instanceof JsonObject object && i < object.size(); i++) {
            parts.add(JsonObject.of(object.name(i), object.value(i)));
        }
        return parts;
    }

    private void keep(Editor editor, Node kept, Node removed) {
        Node array = removed.parent();
        paired.add(kept);
        if (array != null && isElement(kept) && isElement(removed) && !removed.contains(kept)) {
            editor.require(kept);
            editor.remove(array, removed.index(), removed.index() + 1);
        }
    }
}
