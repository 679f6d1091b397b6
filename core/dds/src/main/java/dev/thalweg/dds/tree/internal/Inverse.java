package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A step that undoes a part of a commit.
 *
 * @param node  the node, or null to clear a slot
 * @param place where it goes, or null to remove it from its array
 */
record Inverse(@Nullable Node node, @Nullable Place place) {
    /**
     * Returns what undoes a commit as its author first saw it. The first call must come before the commit is applied to
     * another state.
     */
    static List<Inverse> of(Commit commit) {
        if (commit.compacted != null) {
            return new ArrayList<>(commit.compacted.values());
        }
        if (commit.inverse != null) {
            return commit.inverse;
        }
        // Going backwards leaves the oldest entry for each subject.
        Map<Object, Integer> first = new HashMap<>();
        @Nullable
        Object[] entries = commit.log.entries;
        for (int i = commit.log.size - 3; i >= 0; i -= 3) {
            first.put(entries[i], i);
        }
        List<Inverse> inverse = new ArrayList<>();
        for (Change change : commit.changes) {
            Set<Node> built = new HashSet<>();
            change.builds.forEach(name -> built.add(name.built));
            for (Step step : change.steps) {
                Integer at = first.get(step.subject());
                if (at == null) {
                    continue;
                }
                if (step.kind == Step.SET) {
                    inverse.add(new Inverse((Node) entries[at + 1], step.target));
                } else if (entries[at + 2] == null && !built.contains(step.node)) {
                    inverse.add(new Inverse(step.node, (Place) entries[at + 1]));
                } else if (step.kind == Step.PLACE) {
                    inverse.add(new Inverse(step.node, null));
                }
            }
        }
        commit.inverse = inverse;
        return inverse;
    }

    /** Returns the same with what a write has replaced in the present view, which its author need not have seen. */
    Inverse reallyReplaced(Step write) {
        return write.name.tree == null ? this : new Inverse(write.name.tree, place);
    }

    /** Finds anew what undoes an applied commit, because earlier ones that its author saw have been withdrawn. */
    static void renew(Commit commit) {
        if (commit.inverse != null) {
            commit.inverse = null;
            commit.firstOrder = Math.min(commit.firstOrder, commit.revision.order);
            of(commit);
        }
    }
}
