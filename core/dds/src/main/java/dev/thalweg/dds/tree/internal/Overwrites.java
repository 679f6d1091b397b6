package dev.thalweg.dds.tree.internal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Keeps the undos that {@linkplain Commit#yields yield} from replacing what other clients have written to a slot. */
/*
 * The undo of a write is another write, and the last write to a slot wins. So an undo would replace a newer value that
 * its user may never have seen. The invariant is that a yielding undo writes only if the slot still has what its user
 * has built on: the same node without an edit of another client inside it, or another node with equal content. The
 * exceptions are in docs/specifications/undo.md. `editedAt` tells of edits inside a node without comparing it, because
 * each commit of another client marks all ancestors of what it edits.
 *
 * A field has the value "first". Ada writes "one" and then "two", goes offline, and undoes both. Meanwhile, Bob writes
 * "theirs". Before her undos are resubmitted, `adapt` finds "theirs" in the slot where the first of them has assumed
 * "two". It drops the steps of both, and the field keeps "theirs".
 */
final class Overwrites {
    /** A slot with pending writes. */
    private static final class Written {
        /* The value on which the user has built, and what the slot has in its place. */
        @Nullable
        Node assumed;
        @Nullable
        Node actual;
        boolean conflicts;
        /* Whether the steps so far leave the actual value in the slot, and whether one of them is sent. */
        boolean intact = true;
        boolean sent;
    }

    /** The number of commits of other clients so far. */
    int received;
    /** For the nodes in which these have edited something, that number after the latest one. */
    final Map<Node, Integer> editedAt = new HashMap<>();

    /**
     * Called for a commit of another client while this one has something to undo or to send.
     *
     * @return a task that takes it back, for a commit of this client that stays off the stack
     */
    Runnable received(Commit commit) {
        int number = ++received;
        Map<Node, Integer> before = new HashMap<>();
        for (Step step : commit.steps()) {
            Place place = placeOf(step);
            Node node = place == null ? null : place.owner;
            // Concurrent moves can put a node into itself.
            for (; node != null && editedAt.getOrDefault(node, 0) < received; node = node.above()) {
                Integer previous = editedAt.put(node, number);
                if (commit.offStack) {
                    before.put(node, previous == null ? 0 : previous);
                }
            }
        }
        return () -> before.forEach((node, previous) -> {
            if (editedAt.getOrDefault(node, 0) == number) {
                editedAt.put(node, previous);
            }
        });
    }

    private static @Nullable Place placeOf(Step step) {
        return step.target != null || step.node == null ? step.target : step.node.place;
    }

    /** Returns whether the last commit of the trunk sets a slot in or below which a concurrent one has edited. */
    static boolean byLastCommit(Timeline timeline) {
        Commit last = timeline.get(timeline.end() - 1);
        Set<@Nullable Place> written = new HashSet<>();
        last.steps().stream().filter(step -> step.kind == Step.SET).forEach(step -> written.add(step.target));
        Set<Place> visited = new HashSet<>();
        for (int i = timeline.after(last.reference); i < timeline.end() && !written.isEmpty(); i++) {
            Commit other = timeline.get(i);
            for (Step step : other.revision.session == last.revision.session ? List.<Step>of() : other.steps()) {
                for (Place place = placeOf(step); place != null && visited.add(place); place = place.owner.place) {
                    if (written.contains(place)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Returns whether the content of a slot is still what a commit has seen there. */
    boolean isUnchanged(@Nullable Node content, @Nullable Node seen, Commit commit) {
        return content == seen ? content == null || editedAt.getOrDefault(content, 0) <= commit.received
                : content != null && seen != null && Contents.toTypedJson(content).equals(Contents.toTypedJson(seen));
    }

    /**
     * Drops the steps of pending undos that would replace such a value, and lets the undo of a pending write bring it back.
     * The forest must show the trunk.
     *
     * @param edited  the nodes in which the user has pending edits, and which therefore return
     * @param current returns the slot to which the edits of another one go
     * @return whether a commit has changed
     */
    boolean adapt(Iterable<Commit> pending, Set<Node> edited, UnaryOperator<@Nullable Place> current) {
        boolean changed = false;
        Map<@Nullable Place, Written> slots = new HashMap<>();
        for (Commit commit : pending) {
            for (Inverse inverse : commit.inverse == null ? List.<Inverse>of() : commit.inverse) {
                if (current.apply(inverse.place()) instanceof Slot slot && !slots.containsKey(slot)) {
                    Written written = new Written();
                    written.assumed = inverse.node();
                    written.actual = slot.node;
                    written.conflicts = !isUnchanged(slot.node, inverse.node(), commit);
                    slots.put(slot, written);
                }
            }
            for (Change change : commit.changes) {
                for (int i = change.steps.size() - 1; i >= 0; i--) {
                    Step step = change.steps.get(i);
                    Written written = slots.get(step.target);
                    if (written == null || !written.conflicts) {
                        continue;
                    }
                    boolean yields = commit.yields && commit.undoes > 0 && !edited.contains(step.node);
                    if (yields && written.intact && (!written.sent || commit.undoesSequenced())) {
                        change.steps.remove(i);
                        written.assumed = step.node;
                        changed = true;
                        continue;
                    }
                    written.sent = true;
                    written.intact = step.node == written.actual || yields && step.node == written.assumed;
                    if (written.intact && step.node != written.actual) {
                        change.steps.set(i, step.with(written.actual, step.target));
                        changed = true;
                    }
                }
            }
        }
        return changed;
    }
}
