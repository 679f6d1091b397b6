package dev.thalweg.history.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Parent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Selects the changes of one node of a tree, of the nodes in it, and of the structures behind their handles. */
final class NodeChanges {
    private NodeChanges() {}

    /** Returns the identifier that a request for changes names, or null if it asks for all of them. */
    static @Nullable String read(JsonObject arguments) throws ProtocolException {
        String node = arguments.optionalString(HistoryRequest.NODE);
        if (node != null && node.isEmpty()) {
            throw new ProtocolException("node must be the identifier of a node, was empty");
        }
        return node;
    }

    /** Returns some of the changes of one edit. It computes none of their values. */
    static List<Change> select(List<Change> changes, String node) {
        // A move into or out of the node has its identifier in only one of its two changes.
        Set<List<Parent>> crossings = new HashSet<>();
        for (Change change : changes) {
            List<Parent> parents = parents(change);
            if (!parents.isEmpty() && isAbove(node, change.identifiers(), parents)) {
                crossings.add(parents);
            }
        }
        List<Change> own = new ArrayList<>(changes);
        own.removeIf(change -> !change.identifiers().contains(node) && !crossings.contains(parents(change)));
        return own;
    }

    private static List<Parent> parents(Change change) {
        Parent from = change.oldParent();
        Parent to = change.newParent();
        return from == null || to == null ? List.of() : List.of(from, to);
    }

    /* The last identifier is that of the moved node, unless that has none. */
    private static boolean isAbove(String node, List<String> identifiers, List<Parent> parents) {
        int index = identifiers.indexOf(node);
        return index >= 0 && (index < identifiers.size() - 1 || node.equals(parents.get(0).id())
                || node.equals(parents.get(1).id()));
    }
}
