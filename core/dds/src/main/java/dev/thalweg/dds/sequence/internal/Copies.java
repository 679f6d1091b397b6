package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.json.JsonObject;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Links the copies that undos and restores insert to their {@link Original}s. All runs with the same units form a chain:
 * the sequenced ones in their order, and then the pending ones. They have the same length, and are split together.
 */
public final class Copies {
    /** Whether the edits of another client that are applied next belong to a restore. */
    public boolean restoring;
    /** Whether a chain has changed since the last {@link Reconciliation}. */
    boolean changed;
    private final Sequence sequence;
    /* The latest copy of a pending removal. A large undo has many in a row, which need not all search for it. */
    private @Nullable Stamp lastCopy;
    private Stamp lastRemoval = Stamp.OLD;
    private int lastDistance;
    private boolean doubled;

    Copies(Sequence sequence) {
        this.sequence = sequence;
    }

    /** Notes the name of a run whose first removal has just been sequenced, if it outlasts the window. */
    void removed(Run run, int sequenceNumber) {
        // Pending units are resubmitted before all tombstones at their position, so that only a name keeps their place.
        boolean names = run.removedByOthers && !sequence.pending.isEmpty();
        Run left = names ? RunTree.nearest(run, Item.SHOWN, false) : null;
        Run right = names ? RunTree.adjacent(run, true) : null;
        if ((run.tags != null || run.original != null || run.isAwaited() || isNew(left) || isNew(right))
                && run.insertion.sequenceNumber < sequenceNumber) {
            register(run, key(sequenceNumber, RunTree.before(run, View.at(sequenceNumber - 1))));
        }
        noteBeside(run, sequenceNumber, false);
        noteBeside(run, sequenceNumber, true);
        for (; left != null && isNew(left)
                && (left.neighbour == null || left.follows); left = RunTree.nearest(left, Item.SHOWN, false)) {
            setNeighbour(left, run, false);
        }
        for (Run last = run; right != null && isNew(right)
                && right.neighbour == null; right = RunTree.adjacent(right, true)) {
            last = lastUnit(last);
            setNeighbour(right, last, true);
        }
    }

    /* The other client may have forgotten the adjacent tombstones, so their copies must tell it on which side they are. */
    private static void noteBeside(Run run, int sequenceNumber, boolean forward) {
        for (Run each = run; run.removedByOthers && (each = RunTree.adjacent(each, forward)) != null
                && each.shown == 0 && each.tags != null && each.beside == null;) {
            each.beside = new Original(sequenceNumber,
                    RunTree.before(run, View.at(sequenceNumber - 1)) + (forward ? run.length - 1 : 0),
                    forward ? Original.BEHIND : Original.BEFORE, null);
        }
    }

    private static boolean isNew(@Nullable Run run) {
        return run != null && run.pending() && run.original == null;
    }

    private Run lastUnit(Run run) {
        return run.length == 1 ? run : sequence.tree.split(run, run.length - 1);
    }

    private static long key(int sequenceNumber, int position) {
        return ((long) sequenceNumber << 32) + position;
    }

    private void register(Run tombstone, long key) {
        tombstone.name = key;
        sequence.tree.named.put(tombstone.name, tombstone);
    }

    /** Called when the number of edits that were sent for a pending stamp changes. */
    void rewritten() {
        lastCopy = null;
    }

    /**
     * Returns the name of a tombstone, or null if it has none.
     *
     * @param limit  the order of the pending copy
     * @param before the number of edits that are sent before this one for the same stamp
     */
    @Nullable
    Original name(@Nullable Run tombstone, int limit, int before) {
        Stamp removal = tombstone == null ? null : tombstone.firstRemoval();
        if (tombstone == null || removal == null || !removal.pending() || removal.order >= limit) {
            // Until the reconciliation, the copy of another client can be between a pending one and its original.
            return tombstone == null ? null : tombstone.name == null ? name(tombstone.original, limit, before)
                    : original(tombstone.name, -1, tombstone.beside);
        }
        int distance = before;
        Iterator<Stamp> older = sequence.pending.descendingIterator();
        for (Stamp each = null; each != removal;) {
            each = older.next();
            distance += each.order < limit ? each.sentCount() : 0;
            if (each == lastCopy && lastRemoval == removal) {
                distance += lastDistance;
                break;
            }
        }
        return new Original(-distance, RunTree.before(tombstone, View.before(removal)), -1, tombstone.beside);
    }

    /** Returns the name of the tombstone next to which a pending run was inserted, or null. */
    @Nullable
    Original neighbour(Run run) {
        Long key = run.neighbour != null && run.hasRemovedNeighbour() ? run.neighbour.name : null;
        return key == null ? null : original(key, run.follows ? Original.BEHIND : Original.BEFORE, null);
    }

    private static Original original(long key, int exchanged, @Nullable Original beside) {
        return new Original((int) (key >> 32), (int) key, exchanged, beside);
    }

    /**
     * Called for an insertion that has just been applied.
     *
     * @param left its neighbour in the view
     * @param view that of its sender, or null if it is pending
     */
    void inserted(Run run, SequenceEdit.Insert insert, @Nullable Run left, @Nullable View view) {
        Run right = view == null ? null : RunTree.adjacent(run, true);
        right = right == null || right.shown > 0 ? null : sequence.tree.find(insert.position() + run.length, view);
        if (right != null && mayReturn(right)) {
            setNeighbour(run, right, false);
        } else if (left != null && mayReturn(left)) {
            setNeighbour(run, lastUnit(left), true);
        } else if (insert.original() == null && left != null && left.neighbour != null && left.neighbour.copy == null) {
            setNeighbour(run, left.neighbour, left.follows);
        }
        Original name = insert.original();
        if (name != null && name.beside() != null && view != null && run.neighbour == null) {
            link(run.insertion, name.beside());
        }
        if (name != null) {
            link(run.insertion, name);
        }
        changed |= view != null && run.neighbour != null && !sequence.pending.isEmpty();
    }

    private static boolean mayReturn(Run run) {
        return run.removals != null && (run.tags != null || run.copy != null);
    }

    private static void setNeighbour(Run run, @Nullable Run tombstone, boolean follows) {
        run.neighbour = tombstone;
        run.follows = follows;
    }

    /* Finds the tombstones of a name, as far as this client has them. */
    private void link(Stamp stamp, Original name) {
        View view = viewBefore(stamp, name.removal());
        if (view == null && (name.removal() <= 0 || name.removal() > stamp.reference)) {
            return;
        }
        if (!name.isCopy()) {
            Run run = stamp.get(0);
            long key = key(name.removal(), name.position());
            Run next = view == null ? named(key)
                    : isolate(sequence.tree.find(name.position(), view), sequence.tree.foundOffset);
            if (next != null && next.removedAt() == name.removal() && stamp.pending()) {
                register(next, key);
            }
            boolean follows = name.exchanged() == Original.BEHIND;
            if (next != null && follows) {
                shorten(next, 1);
            }
            setNeighbour(run, next, follows);
            changed |= next != null && stamp.pending();
            return;
        }
        for (Run run = stamp.get(0); run != null;) {
            long key = key(name.removal(), name.position()) + run.start;
            Run original = view == null ? named(key) : isolate(sequence.tree.find(name.position() + run.start, view),
                    sequence.tree.foundOffset);
            Long next = original != null || view != null ? null : sequence.tree.named.higherKey(key);
            int length = original != null ? original.length
                    : next == null ? run.length : (int) Math.min(run.length, next - key);
            Run rest = run.length > length ? sequence.tree.split(run, length) : null;
            if (original == null && view == null && stamp.pending()) {
                original = standIn(run, key);
            }
            if (original != null && original.removals != null
                    && (name.removal() < 0 || view == null || original.removedAt() == name.removal())) {
                if (name.removal() > 0 && stamp.pending()) {
                    register(original, key);
                }
                append(original, run);
            }
            run = rest;
        }
        Run kept = name.exchanged() < 0 || stamp.pending() ? null
                : sequence.tree.find(name.exchanged(), View.at(stamp.reference));
        if (kept != null && stamp.get(0).copy != null && stamp.get(0).length == 1) {
            stamp.exchanged = isolate(kept, sequence.tree.foundOffset);
            shorten(Objects.requireNonNull(stamp.exchanged), 1);
        }
    }

    /* Returns the state in which the position of a name counts, or null if that is forgotten. */
    private @Nullable View viewBefore(Stamp copy, int removal) {
        if (removal >= 0) {
            return removal > sequence.window.expiredAt && removal <= copy.reference ? View.at(removal - 1) : null;
        }
        Iterator<Stamp> older = sequence.pending.descendingIterator();
        int index = sequence.window.size();
        for (int distance = 0; copy.pending() ? older.hasNext() : index > 0;) {
            Stamp each = copy.pending() ? older.next() : sequence.window.get(--index);
            distance += each != copy && each.sender == copy.sender ? each.sentCount() : 0;
            if (distance >= -removal || each == lastCopy && each.sender == copy.sender
                    && distance + lastDistance == -removal) {
                lastRemoval = distance >= -removal ? each : lastRemoval;
                lastCopy = copy;
                lastDistance = -removal;
                return copy.pending() ? View.before(lastRemoval)
                        : new View(copy.sender, copy.reference, false, lastRemoval.order);
            }
        }
        return null;
    }

    private @Nullable Run named(long key) {
        Map.Entry<Long, Run> entry = sequence.tree.named.floorEntry(key);
        return entry == null || key - entry.getKey() >= entry.getValue().length ? null
                : isolate(entry.getValue(), (int) (key - entry.getKey()));
    }

    private @Nullable Run isolate(@Nullable Run run, int offset) {
        return run == null || offset == 0 ? run : sequence.tree.split(run, offset);
    }

    private void shorten(Run run, int length) {
        if (run.length > length) {
            sequence.tree.split(run, length);
        }
    }

    /* A store has the name of a pending copy, but not its tombstone. */
    private Run standIn(Run copy, long key) {
        Run tombstone = new Run("", 0, copy.length, JsonObject.EMPTY, Stamp.OLD);
        tombstone.removals = new Link(Stamp.OLD, null);
        sequence.tree.insertBefore(RunTree.nearest(copy, Item.SEQUENCED, true), tombstone, null);
        register(tombstone, key);
        return tombstone;
    }

    private void append(Run original, Run copy) {
        shorten(original, copy.length);
        Run last = original;
        while (last.copy != null && (copy.pending() || !last.copy.pending())) {
            last = last.copy;
        }
        if (!copy.pending() && (last.live > 0 || last.pending())) {
            doubled |= last.insertion.sender == sequence.self;
            return;
        }
        for (Run later = last.copy; later != null; later = later.copy) {
            later.overtaken = true;
        }
        connect(copy, last.copy);
        connect(last, copy);
        if (!copy.pending()) {
            passAnchors(last, copy);
        }
        changed = true;
    }

    /** Moves the anchors that follow copies. */
    static void passAnchors(Run tombstone, Run copy) {
        for (Anchor anchor : tombstone.takeAnchors()) {
            anchor.attach(anchor.followsCopies ? copy : tombstone, anchor.offset);
        }
    }

    /** Makes one run the copy of another. For null, the other one becomes an end of its chain. */
    static void connect(@Nullable Run original, @Nullable Run copy) {
        if (original != null) {
            original.copy = copy;
        }
        if (copy != null) {
            copy.original = original;
        }
    }

    /** Called before the first removal of a run is applied, if that is one of another client. */
    void removing(Run run) {
        // Of concurrent removals, only the first can be undone. What a user removes after its return stays removed.
        for (Run copy = run.removals == null && restoring ? null : run.copy; copy != null; copy = copy.copy) {
            copy.superseded = true;
            changed = true;
        }
    }

    /**
     * Returns whether a message that has just been applied and an undo of this client may have inserted the same units.
     *
     * @param restore the restore to which the message belongs, if it does
     */
    public boolean takeDoubled(@Nullable Restore restore, List<SequenceEdit> edits) {
        boolean found = doubled;
        doubled = false;
        if (restore == null) {
            return found;
        }
        boolean inserts = false;
        boolean named = false;
        for (SequenceEdit edit : edits) {
            inserts |= edit instanceof SequenceEdit.Insert;
            named |= edit instanceof SequenceEdit.Insert insert && insert.original() != null;
        }
        for (Iterator<Stamp> all = sequence.pending.iterator(); inserts && !found && all.hasNext();) {
            Stamp stamp = all.next();
            found = stamp.undoes && stamp.size() > 0 && stamp.edit instanceof SequenceEdit.Insert insert
                    && (insert.original() == null || !named && restore.reverts(insert.original().removal()));
        }
        return found;
    }

    /** Called when an insertion of this client has been sequenced. */
    void acknowledged(Run run) {
        Run original = run.original;
        run.superseded = false;
        if (original != null && original.live > 0) {
            doubled = true;
            original.copy = null;
            run.original = null;
        }
    }
}
