package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets the last write of an undo step to a slot undo the earlier ones too, so that these can be freed. A yielding undo of the
 * remaining commits has the same result as one of all.
 *
 * @param <P> what the stack has for a commit
 */
public final class Compaction<P> {
    private record Write<P>(Commit commit, Step step, P part) {}

    private final TreeKernel kernel;
    private final Map<@Nullable Place, Write<P>> latest = new HashMap<>();

    /** Creates the state for one stack of a tree. */
    public Compaction(SharedObject<?, ?> tree) {
        kernel = (TreeKernel) Objects.requireNonNull(ChannelDriver.positional(tree));
    }

    /** Keeps later commits from superseding those so far. */
    public void clear() {
        latest.clear();
    }

    /**
     * Adds the next commit of the step.
     *
     * @param commit     null for one that must stay as it is
     * @param superseded receives the parts of the commits that have nothing left to undo
     * @return false if the commit is pending. It can still be rejected or overtaken, and must be added again
     */
    public boolean add(@Nullable Commit commit, P part, Consumer<P> superseded) {
        if (commit != null && commit.sequenceNumber == Commit.NEVER
                && Objects.requireNonNull(commit.undoable).start() == Commit.NEVER) {
            return false;
        }
        if (commit == null || !onlyWrites(commit)) {
            // Its undo may need what the earlier ones have put into their slots.
            clear();
            return true;
        }
        kernel.settle();
        List<Step> steps = commit.steps();
        List<Inverse> inverses = Inverse.of(commit);
        keepAncestors(steps);
        Map<@Nullable Place, Inverse> compacted = new LinkedHashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            Inverse inverse = inverses.get(i).reallyReplaced(step);
            Write<P> earlier = latest.put(step.target, new Write<>(commit, step, part));
            compacted.put(step.target, earlier == null ? inverse : takeOver(earlier, inverse, superseded));
        }
        commit.compacted = compacted;
        commit.inverse = null;
        return true;
    }

    private static boolean onlyWrites(Commit commit) {
        List<Step> steps = commit.steps();
        List<Inverse> inverses = Inverse.of(commit);
        boolean only = commit.sequenceNumber != Commit.NEVER && commit.droppedAt == Commit.NEVER && !commit.yields
                && commit.changes.size() == 1 && commit.changes.get(0).required.isEmpty()
                && inverses.size() == steps.size();
        for (int i = 0; only && i < steps.size(); i++) {
            only = steps.get(i).kind == Step.SET && inverses.get(i).place() == steps.get(i).target;
        }
        return only;
    }

    /* A value in which the step has written must return before that is undone. */
    private void keepAncestors(List<Step> steps) {
        Set<Place> seen = new HashSet<>();
        for (Step step : steps) {
            Place above = Objects.requireNonNull(step.target).owner.place;
            for (; above != null && seen.add(above); above = above.owner.place) {
                latest.remove(above);
            }
        }
    }

    /* If another value is between the two writes, the undo stops at that one. */
    private Inverse takeOver(Write<P> earlier, Inverse inverse, Consumer<P> superseded) {
        Map<@Nullable Place, Inverse> left = Objects.requireNonNull(earlier.commit.compacted);
        Inverse first = Objects.requireNonNull(left.remove(inverse.place()));
        if (left.isEmpty()) {
            earlier.commit.revision.superseded = true;
            superseded.accept(earlier.part);
        }
        return kernel.duplicates.overwrites.isUnchanged(inverse.node(), earlier.step.node, earlier.commit) ? first
                : inverse;
    }
}
