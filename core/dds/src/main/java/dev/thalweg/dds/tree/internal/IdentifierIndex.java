package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds nodes by their identifiers. It remembers all that a search has passed, so a job over many nodes needs only one. */
/* Edits do not update it, and so cost nothing. Instead, each hit is checked, and each miss searches again. */
public final class IdentifierIndex {
    private final Duplicates duplicates;
    /* Applications can give nodes of different types the same identifier. */
    private final Map<String, List<Node>> known = new HashMap<>();

    public IdentifierIndex(TreeKernel kernel) {
        duplicates = kernel.duplicates;
    }

    /** Returns a node of a subtree that has an identifier and passes a filter, or null. */
    public @Nullable Node find(Node top, String identifier, Predicate<Node> filter) {
        Node found = findKnown(top, identifier, filter);
        if (found != null) {
            return found;
        }
        known.clear();
        duplicates.visit(top, (identity, node) -> known
                .computeIfAbsent(duplicates.identifier(node), absent -> new ArrayList<>(1)).add(node));
        return findKnown(top, identifier, filter);
    }

    private @Nullable Node findKnown(Node top, String identifier, Predicate<Node> filter) {
        for (Node node : known.getOrDefault(identifier, List.of())) {
            if (top.contains(node) && duplicates.identifier(node).equals(identifier) && filter.test(node)) {
                return node;
            }
        }
        return null;
    }
}
