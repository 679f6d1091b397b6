package dev.thalweg.dds.sequence.internal;

import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the pending edits to the chains of {@link Copies}, before they are resubmitted. The edits of removed units go to
 * their copy. A pending copy of units that exist gives way to these, and takes their pending removal with it.
 */
public final class Reconciliation {
    private Reconciliation() {}

    /** Returns whether a pending edit may have changed. None may be on its way, and all must be resubmitted next. */
    public static boolean run(Sequence sequence) {
        if (!sequence.copies.changed) {
            return false;
        }
        sequence.copies.changed = sequence.copies.shared;
        boolean changed = sequence.order.arrange();
        for (int i = 0; i < sequence.window.size(); i++) {
            Stamp stamp = sequence.window.get(i);
            for (int j = 0; stamp.edit instanceof SequenceEdit.Insert && j < stamp.size(); j++) {
                Run copy = stamp.get(j);
                for (Run from = copy.live > 0 ? copy.original : null; from != null; from = from.original) {
                    moveEdits(sequence, from, copy, !copy.written);
                    renameUnits(from, copy);
                    changed = true;
                }
            }
        }
        List<Run> due = new ArrayList<>();
        for (Stamp stamp : sequence.pending) {
            for (Run run : stamp.inOrder()) {
                if (run.insertion == stamp && run.original != null
                        && !(run.original.pending() && run.original.original != null)) {
                    due.add(run);
                }
            }
        }
        // The service takes an overtaken copy from no client, and a store would forget that it is one.
        due.removeIf(copy -> sequence.copies.shared && !copy.overtaken);
        while (!due.isEmpty()) {
            // From the right, each copy is next to its original, and can be replaced without an event.
            due.sort((one, other) -> RunTree.compare(other, one));
            List<Run> later = new ArrayList<>();
            for (Run copy : due) {
                if (copy.copy != null) {
                    later.add(copy.copy);
                }
                changed |= resolve(sequence, copy, Objects.requireNonNull(copy.original));
            }
            due = later;
        }
        sequence.pending.forEach(Stamp::forgetUnstamped);
        sequence.withdrawals += changed ? 1 : 0;
        return changed;
    }

    private static boolean resolve(Sequence sequence, Run copy, Run original) {
        Stamp removal = original.firstRemoval();
        if (removal != null && removal.pending() && removal.range == null && copy.has(removal)) {
            // The user has seen both, and has removed both.
            removal = null;
        }
        // The service rejects the decision on a suggestion without its removal.
        if (removal != null && (!removal.pending() ? !copy.superseded
                : removal.range != null || original.properties.has(SuggestionKeys.DECIDED))) {
            return false;
        }
        Run target = original;
        Run kept = original.insertion.exchanged;
        if (kept != null && kept.shown > 0 && removal == null) {
            moveEdits(sequence, kept, original, true);
            target = kept;
        }
        int position = RunTree.shownBefore(copy);
        int distance = RunTree.shownBefore(target) - position;
        boolean same = removal != null && removal.pending() && Objects.requireNonNull(target.removals).next == null
                && copy.shown > 0 && (distance == 0 || distance == copy.length) && !(copy.content instanceof Units);
        sequence.muted = same;
        moveEdits(sequence, copy, target, true);
        if (removal != null && removal.pending()) {
            sequence.unstamp(original, removal);
        }
        renameUnits(copy, target);
        if (copy.copy != null && copy.copy.insertion.original == copy) {
            // A withdrawal would take the copy of a deleted run for that of a rejected one.
            copy.copy.insertion.original = target;
        }
        copy.insertion.original = null;
        copy.insertion.scattered = true;
        sequence.delete(copy);
        sequence.muted = false;
        if (same) {
            sequence.observer.annotated(position, target, copy.properties);
        }
        return true;
    }

    private static void renameUnits(Run from, Run to) {
        if (from.content instanceof Units units && to.content instanceof Units others) {
            units.replaced(from.start, from.length, others, to.start);
        }
    }

    /** Called before a pending copy is revoked. If its removal is withdrawn as well, later edits go to the original. */
    static void revoking(Sequence sequence, Run copy) {
        Run original = copy.original;
        if (original != null && original.removedAt() == Stamp.PENDING
                && original.lengthIn(View.before(copy.insertion)) > 0) {
            // A removal and its undo cancel each other out. That copy is revoked next, and passes on its edits.
            moveEdits(sequence, copy, original, copy.copy == null);
        }
    }

    private static void moveEdits(Sequence sequence, Run from, Run to, boolean withRemovals) {
        List<Stamp> stamps = new ArrayList<>();
        addPending(from.annotations, stamps);
        addPending(withRemovals ? from.removals : null, stamps);
        for (Stamp stamp : stamps) {
            // An undo and its redo cancel out, and leave alone what another client has brought back.
            // A user who has seen both, and has removed only the copy, wants to keep the other.
            boolean cancels = from.overtaken && from.pending() && stamp.edit instanceof SequenceEdit.Remove
                    && (stamp.undoes || to.shown > 0 && stamp.rewritten == null
                            && stamp.reference >= to.insertion.sequenceNumber);
            if (!cancels && !to.has(stamp)) {
                sequence.stamp(to, stamp);
            }
            if (!from.pending()) {
                sequence.unstamp(from, stamp);
            }
        }
        stamps.clear();
        addPending(to.annotations, stamps);
        stamps.sort((one, other) -> one.order - other.order);
        to.annotations = Link.filter(to.annotations, stamp -> !stamp.pending());
        stamps.forEach(stamp -> to.annotations = new Link(stamp, to.annotations));
        if (!stamps.isEmpty()) {
            sequence.show(to, Sequence.withPending(to));
        }
        for (Tracked.Tag tag = Tracked.current(from.tags); tag != null; tag = tag.next()) {
            Stamp edit = tag.set().stamp;
            if (tag.set().tagOf(to) == null
                    && (from.pending() || edit != null && (edit.pending() || !tag.set().isRemoval()))) {
                to.tags = new Tracked.Tag(tag.set(), tag.before(), tag.after(), to.tags);
                tag.set().add(to);
            }
        }
        for (Anchor anchor : from.takeAnchors()) {
            boolean moves = from.pending() || anchor.followsCopies || anchor.owner != null && anchor.owner.pending();
            anchor.attach(moves ? to : from, anchor.offset);
        }
    }

    private static void addPending(@Nullable Link list, List<Stamp> stamps) {
        for (Link link = list; link != null; link = link.next) {
            if (link.stamp.pending()) {
                stamps.add(link.stamp);
            }
        }
    }
}
