package dev.thalweg.dds.tree.internal;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Withdraws the oldest pending commit without a {@link TreeWithdrawal} if the later ones only lose their positions. The
 * forest must show the trunk.
 */
/* The loops over later commits use indexes, because iterators would be most of what a rejection allocates. */
final class IndependentCommits {
    private IndependentCommits() {}

    /** Returns whether no later commit has constraints, or edits what a pending one creates, moves or overwrites. */
    static boolean isIndependent(Timeline timeline, Commit commit) {
        Set<@Nullable Object> touched = new HashSet<>();
        // A later removal of these would include the nodes that the commit moves.
        Set<@Nullable Node> sources = new HashSet<>();
        for (Change change : commit.changes) {
            change.cells.forEach(created -> touched.add(created.cell()));
            change.builds.forEach(name -> addSubtree(name.built, touched));
            for (Step step : change.steps) {
                addSubtree(step.node, touched);
                touched.add(step.subject());
                Node above = step.target == null || step.node == null ? null : step.node.above();
                while (above != null && sources.add(above)) {
                    above = above.above();
                }
            }
        }
        touched.remove(null);
        for (Commit later : timeline.pending) {
            for (int i = 0; later != commit && i < later.changes.size(); i++) {
                if (later.reverts == commit || uses(later.changes.get(i), touched, sources)) {
                    return false;
                }
            }
        }
        return true;
    }

    private static void addSubtree(@Nullable Node node, Set<@Nullable Object> nodes) {
        if (node != null && nodes.add(node)) {
            node.children().forEach(child -> addSubtree(child, nodes));
        }
    }

    private static boolean uses(Change change, Set<@Nullable Object> touched, Set<@Nullable Node> sources) {
        boolean uses = !change.required.isEmpty();
        for (int i = 0; i < change.steps.size(); i++) {
            Step step = change.steps.get(i);
            uses |= touched.contains(step.node) || sources.contains(step.removes())
                    || step.target != null && (touched.contains(step.target) || touched.contains(step.target.owner));
        }
        return uses;
    }

    /** Removes the oldest commit. Cells that were made after one of its cells follow the cell before that instead. */
    static void dropOldest(Timeline timeline) {
        Commit commit = timeline.pending.removeFirst();
        Set<@Nullable Cell> lost = new HashSet<>();
        commit.changes.forEach(change -> change.cells.forEach(created -> lost.add(created.cell())));
        timeline.push(commit, Commit.TRUNK);
        // Commits are applied only as far as their neighbours are needed, and with their former anchors.
        Iterator<Commit> unapplied = timeline.pending.iterator();
        List<Runnable> corrections = new ArrayList<>();
        int behind = 0;
        for (Commit later : timeline.pending) {
            behind++;
            // Only changes of the schema have several parts.
            List<Change.NewCell> cells = later.changes.isEmpty() ? List.of() : later.changes.get(0).cells;
            for (int i = 0; i < cells.size(); i++) {
                Change.NewCell created = cells.get(i);
                if (lost.contains(created.anchor())) {
                    for (; behind > 0; behind--) {
                        timeline.push(unapplied.next(), Commit.TRUNK);
                    }
                    Cell anchor = before(created.anchor(), lost);
                    int index = i;
                    corrections.add(() -> cells.set(index, new Change.NewCell(created.cell(), anchor, created.name())));
                }
            }
        }
        corrections.forEach(Runnable::run);
        timeline.showTrunk(timeline.end());
        commit.rollBack();
        Repetition.discard(commit, null);
    }

    private static @Nullable Cell before(@Nullable Cell anchor, Set<@Nullable Cell> lost) {
        Cell cell = anchor;
        while (cell != null && lost.contains(cell)) {
            cell = Cells.previous(cell);
        }
        return cell;
    }
}
