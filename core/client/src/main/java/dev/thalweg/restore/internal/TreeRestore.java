package dev.thalweg.restore.internal;

import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.SchemaRules;
import dev.thalweg.schema.internal.Subsequence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives a tree its earlier content. Nodes that still exist are edited and moved, and the others are inserted as copies
 * with their identifiers. The schema stays, so the content from before the rebuild of a linked tree may not fit.
 */
/*
 * The edits go from the root downwards. All ancestors of an array are in their final places when it is filled, so no node
 * is moved into itself. A node cannot be moved out of a removed one, so whatever removes nodes comes last.
 *
 * A node that has to come back into a field of an object or a map is always copied, because trees move only elements of
 * arrays. The structures behind the handles in equal subtrees are restored although these subtrees are not compared.
 */
final class TreeRestore {
    private final TreeMatch match;
    private final ArrayDeque<Runnable> replacements = new ArrayDeque<>();
    private final List<Runnable> removals = new ArrayList<>();
    private final Set<TreeNode> copies = new HashSet<>();
    /* The arrays from which nodes were moved to other ones, by these nodes. */
    private final Map<TreeNode, TreeNode> sources = new LinkedHashMap<>();
    /* The nodes that existed before, and below which those have been put. */
    private final Set<TreeNode> destinations = new LinkedHashSet<>();
    private final boolean comparesOnly;

    private TreeRestore(TreeMatch match, boolean comparesOnly) {
        this.match = match;
        this.comparesOnly = comparesOnly;
    }

    /**
     * Makes the edits, or none if the content does not fit the present schema.
     *
     * @param only null for the whole tree
     */
    static void apply(SharedTree earlier, SharedTree tree, @Nullable Selection only, Lineage lineage, Place place) {
        if (only != null) {
            applyTo(only, earlier, tree, lineage, place);
            return;
        }
        if (lineage.comparesOnly() && tree.initialized() && !tree.schema().equals(earlier.schema())) {
            // The state to reach is the later one then. Its schema allows less if a link has rebuilt the tree.
            tree.upgradeSchema(SchemaRules.union(tree.schema(), earlier.schema()));
        }
        TreeNode root = earlier.root();
        if (root == null && tree.root() == null) {
            if (earlier.initialized() && !tree.initialized()) {
                tree.initialize(earlier.schema(), null);
            }
        } else if (root == null) {
            if (tree.schema().root().kind() == FieldSchema.Kind.OPTIONAL) {
                tree.setRoot(null);
            } else {
                place.omit("the tree, which had no content and whose schema now requires some");
            }
        } else {
            TreeRestore restore = new TreeRestore(
                    new TreeMatch(root, tree, lineage.nodes(earlier, tree), leaf -> place.value(leaf.value()),
                            place.memory()),
                    lineage.comparesOnly());
            if (tree.initialized()) {
                restore.run(tree, place, () -> restore.field(root, tree::root, tree::setRoot));
            } else {
                tree.initialize(earlier.schema(), restore.content(root));
            }
        }
    }

    private static void applyTo(Selection only, SharedTree earlier, SharedTree tree, Lineage lineage, Place place) {
        TreeNode root = earlier.root();
        TreeNode presentRoot = tree.root();
        SelectedNode selected = root == null || presentRoot == null ? null : SelectedNode.of(only, root, presentRoot);
        if (root == null || selected == null) {
            place.omit(Structures.REMOVED_PLACE);
            return;
        }
        TreeNode content = selected.content();
        // What the handles of other leaves refer to stays as it is.
        TreeRestore restore = new TreeRestore(new TreeMatch(root, tree, lineage.nodes(earlier, tree),
                leaf -> content != null && content.contains(leaf) ? place.value(leaf.value()) : leaf.value(),
                place.memory()), false);
        restore.run(tree, place, () -> {
            boolean found = switch (selected) {
                case SelectedNode.Field field -> restore.oneField(field.owner(), field.key());
                case SelectedNode.Node node -> restore.oneNode(node.earlier(), node.present());
            };
            if (!found) {
                place.omit(Structures.REMOVED_PLACE);
            }
        });
    }

    /* Returns false if its owner has been removed. */
    private boolean oneField(TreeNode earlierOwner, String key) {
        TreeNode owner = match.present(earlierOwner);
        TreeNode earlier = earlierOwner.get(key);
        if (owner != null && earlier != null) {
            field(earlier, () -> owner.get(key), content -> owner.set(key, content));
        } else if (owner != null && owner.get(key) != null) {
            owner.remove(key);
        }
        return owner != null;
    }

    /* Returns false if the place to which it belongs has been removed. */
    private boolean oneNode(@Nullable TreeNode earlier, @Nullable TreeNode added) {
        if (earlier == null) {
            TreeNode node = Objects.requireNonNull(added);
            Objects.requireNonNull(node.parent()).remove(node.index(), node.index() + 1);
            return true;
        }
        TreeNode node = match.present(earlier);
        TreeNode earlierArray = earlier.index() < 0 ? null : earlier.parent();
        TreeNode array = earlierArray == null ? null : match.present(earlierArray);
        if (earlierArray != null && array != null) {
            int gap = neighbour(earlierArray, earlier.index(), -1, array) + 1;
            int next = neighbour(earlierArray, earlier.index(), 1, array);
            if (node == null) {
                complete(earlier, array.insert(gap, List.of(content(earlier))).get(0));
                return true;
            } else if (!array.equals(node.parent()) || node.index() < gap || next >= gap && node.index() > next) {
                move(node, array, gap);
            }
        }
        if (node != null) {
            edit(earlier, node);
        }
        return node != null;
    }

    /* Returns the present index of the nearest earlier element on one side that is still in the array, or -1. */
    private int neighbour(TreeNode earlierArray, int index, int step, TreeNode array) {
        for (int i = index + step; i >= 0 && i < earlierArray.size(); i += step) {
            TreeNode sibling = match.present(earlierArray.get(i));
            if (sibling != null && array.equals(sibling.parent())) {
                return sibling.index();
            }
        }
        return -1;
    }

    private void run(SharedTree tree, Place place, Runnable edits) {
        // An edit that is too large throws when the transaction ends, and must fail the whole restore.
        tree.transaction(() -> {
            try {
                tree.transaction(() -> {
                    edits.run();
                    while (!replacements.isEmpty()) {
                        replacements.remove().run();
                    }
                    removals.forEach(Runnable::run);
                    if (!comparesOnly && !sources.isEmpty()) {
                        // A move to a place that a user has removed meanwhile would take the node out of the document.
                        tree.transaction(List.copyOf(destinations), () -> {});
                        place.repeatIf(this::wasCancelled);
                    }
                });
            } catch (IllegalArgumentException e) {
                place.omit("the tree, whose content does not fit its present schema: " + e.getMessage());
            }
        });
    }

    private boolean wasCancelled() {
        return !destinations.stream().allMatch(TreeRestore::isInDocument) || sources.entrySet().stream()
                .anyMatch(move -> !isInDocument(move.getKey()) || move.getValue().equals(move.getKey().parent()));
    }

    private static boolean isInDocument(TreeNode node) {
        return node.status() == TreeNode.Status.IN_DOCUMENT;
    }

    private void move(TreeNode node, TreeNode array, int gap) {
        TreeNode source = Objects.requireNonNull(node.parent());
        array.move(gap, source, node.index(), node.index() + 1);
        if (!source.equals(array)) {
            sources.put(node, source);
            TreeNode destination = array;
            for (TreeNode above = array; above != null; above = above.parent()) {
                destination = copies.contains(above) ? above.parent() : destination;
            }
            if (destination != null) {
                destinations.add(destination);
            }
        }
    }

    /* A node cannot be moved into a field, so the one that is there stays if edits can make it right. */
    private void field(TreeNode earlier, Supplier<@Nullable TreeNode> get, Consumer<TreeContent> set) {
        TreeNode node = get.get();
        if (node != null && match.canBecome(node, earlier)) {
            edit(earlier, node);
        } else {
            replacements.add(() -> {
                set.accept(content(earlier));
                complete(earlier, Objects.requireNonNull(get.get()));
            });
        }
    }

    private void edit(TreeNode earlier, TreeNode node) {
        if (earlier.kind() == TreeNode.Kind.ARRAY) {
            elements(earlier.children(), node);
        } else if (earlier.kind() != TreeNode.Kind.LEAF) {
            for (TreeNode child : earlier.children()) {
                String key = String.valueOf(child.key());
                field(child, () -> node.get(key), content -> node.set(key, content));
            }
            for (String key : node.keys()) {
                if (earlier.get(key) == null) {
                    removals.add(() -> node.remove(key));
                }
            }
        }
    }

    private void elements(List<TreeNode> earlier, TreeNode array) {
        int[] indexes = new int[earlier.size()];
        for (int i = 0; i < indexes.length; i++) {
            TreeNode node = match.present(earlier.get(i));
            indexes[i] = node != null && array.equals(node.parent()) ? node.index() : -1;
        }
        // As few as possible are moved, because a move overrides concurrent moves and removals.
        boolean[] stays = Subsequence.increasing(indexes);
        boolean[] copied = new boolean[indexes.length];
        List<TreeNode> nodes = new ArrayList<>();
        for (int i = 0; i < indexes.length; i++) {
            TreeNode node = match.present(earlier.get(i));
            int gap = stays[i] || i == 0 ? 0 : nodes.get(i - 1).index() + 1;
            if (node == null || node.index() < 0 || !isInDocument(node)) {
                node = array.insert(gap, List.of(content(earlier.get(i)))).get(0);
                copied[i] = true;
            } else if (!stays[i]) {
                move(node, array, gap);
            }
            nodes.add(node);
        }
        for (int i = 0; i < indexes.length; i++) {
            if (copied[i]) {
                complete(earlier.get(i), nodes.get(i));
            } else {
                edit(earlier.get(i), nodes.get(i));
            }
        }
        if (array.size() > nodes.size()) {
            removals.add(() -> removeOthers(array, new HashSet<>(nodes)));
        }
    }

    private static void removeOthers(TreeNode array, Set<TreeNode> kept) {
        for (int i = array.size() - 1; i >= 0; i--) {
            if (!kept.contains(array.get(i))) {
                array.remove(i, i + 1);
            }
        }
    }

    /* Fills the arrays that `content` has left empty. */
    private void complete(TreeNode earlier, TreeNode copy) {
        if (match.hasMatchInside(earlier)) {
            copies.add(copy);
            if (earlier.kind() == TreeNode.Kind.ARRAY) {
                elements(earlier.children(), copy);
            } else {
                earlier.children().forEach(
                        child -> complete(child, Objects.requireNonNull(copy.get(String.valueOf(child.key())))));
            }
        }
    }

    private TreeContent content(TreeNode earlier) {
        return switch (earlier.kind()) {
            case LEAF -> TreeContent.of(match.value(earlier));
            case ARRAY -> new TreeContent.Elements(earlier.type(), match.hasMatchInside(earlier) ? List.of()
                    : earlier.children().stream().map(this::content).toList());
            case OBJECT, MAP -> {
                Map<String, TreeContent> fields = new LinkedHashMap<>();
                earlier.children().forEach(child -> fields.put(String.valueOf(child.key()), content(child)));
                yield new TreeContent.Fields(earlier.type(), fields);
            }
        };
    }
}
