package dev.thalweg.dds.tree.internal;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the commits that remain after a rejection when their operations are first read, because the next rejection
 * changes their positions again. An operation is written for the view at its reference, so it means the same whenever that
 * happens.
 */
final class LazyEncoding {
    /** The number of pending commits up to which all are encoded at once. */
    static final int FEW = 16;

    private final Timeline timeline;
    private final Function<Commit, TreeOperation> encode;
    /* The operations of the newest pending commits, which still have an earlier form. */
    private final ArrayDeque<TreeOperation> waiting = new ArrayDeque<>();
    /* Doubles with each step, because each has to change the view. */
    private int stepSize;

    /** @param encode encodes a commit in the current view and applies it */
    LazyEncoding(Timeline timeline, Function<Commit, TreeOperation> encode) {
        this.timeline = timeline;
        this.encode = encode;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Leaves the waiting operations in their earlier form, because all commits are about to get new ones. */
    void clear() {
        while (!waiting.isEmpty()) {
            waiting.removeFirst().lazy = null;
        }
        stepSize = 1;
    }

    /**
     * Gives the next pending commit an operation that waits, and applies it.
     *
     * @return false if encoding may change its effect, or depends on when it happens, so that {@link #finish} must follow
     */
    boolean add(Commit commit) {
        TreeOperation operation = new TreeOperation(Objects.requireNonNull(commit.operation).json, commit);
        add(operation);
        commit.operation = operation;
        commit.follow(timeline.newest());
        boolean canWait = !commit.fragile() && commit.changes.isEmpty() == operation.automatic();
        for (Change change : commit.changes) {
            for (int i = 0; i < change.required.size(); i++) {
                canWait &= !inCycle(change.required.get(i));
            }
            for (Step step : change.steps) {
                canWait &= !inCycle(step.node) && (step.target == null || !inCycle(step.target.owner));
            }
        }
        timeline.push(commit, commit.reference);
        return canWait;
    }

    /** Lets the operations of all pending commits wait again, because an earlier one has been removed. */
    void renew() {
        clear();
        timeline.pending.forEach(commit -> add(Objects.requireNonNull(commit.operation)));
    }

    private void add(TreeOperation operation) {
        operation.lazy = this;
        waiting.addLast(operation);
    }

    private static boolean inCycle(@Nullable Node node) {
        return node != null && node.climb(null, true) == null;
    }

    /** Encodes all waiting commits. */
    void finish() {
        finishBefore(Commit.NEVER);
    }

    /** Does so if a minimum sequence number lets the trunk forget their view. */
    void finishBefore(int minimum) {
        if (!isEmpty() && timeline.pending.getLast().reference < minimum) {
            stepSize = waiting.size();
            advance();
        }
    }

    /** Encodes the oldest waiting commits. */
    void advance() {
        int reference = timeline.pending.getLast().reference;
        int seen = timeline.after(reference);
        timeline.showTrunk(seen);
        for (int i = seen; i < timeline.end(); i++) {
            if (timeline.get(i).local) {
                timeline.push(timeline.get(i), reference);
            }
        }
        int left = stepSize;
        stepSize *= 2;
        for (Commit commit : timeline.pending) {
            if (commit.operation != waiting.peekFirst()) {
                timeline.push(commit, reference);
            } else if (left-- == 0) {
                return;
            } else {
                TreeOperation operation = waiting.getFirst();
                operation.json = encode.apply(commit).json;
                commit.operation = operation;
                commit.firstOrder = Math.min(commit.firstOrder, commit.revision.order);
                waiting.removeFirst().lazy = null;
            }
        }
    }
}
