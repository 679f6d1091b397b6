package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.internal.Restore;
import dev.thalweg.dds.internal.Restores;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Links the copies that undos and restores insert to their {@link Original}s. All runs with the same units form a chain:
 * the sequenced ones in their order, and then the pending ones. They have the same length, and are split together.
 */
/*
 * Fluid's protocol cannot bring a removed unit back, so an undo inserts an equal one. Without a link between the two,
 * concurrent edits of the original would stay with its tombstone, and two undos would bring the content back twice. So
 * the insertion names its original, and each client looks up the tombstones of that name. Reconciliation uses the
 * chains before pending edits are resubmitted. The names and the rules are in docs/specifications/undo.md.
 *
 * The invariant is that the sequenced state has at most one run of a chain. A sequenced copy of units that are back
 * already joins no chain.
 *
 * The text is "abcde". Bob is offline, and types "y" between "b" and "c". Ada removes "bcd" with the sequence number 7,
 * and undoes that. Her copy has the name [7, 1]: the message 7 has removed the original, which began at 1 in the state
 * before. Bob's client finds the tombstones "b" and "cd" there, with "y" between them. It splits the copy in the same
 * way, and puts each part behind its original in the LogicalOrder. So "y" is resubmitted between the parts, and the
 * text is "abycde".
 */
public final class Copies {
    /**
     * Whether the edits of another client that are applied next belong to a restore. The kernel sets it anew for each
     * operation.
     */
    public boolean restoring;
    /**
     * Whether another client may have sent the pending edits, so that a {@link Reconciliation} cancels none. The
     * container sets it for the one reconciliation before a rebase, and clears it afterwards.
     */
    public boolean shared;

    /**
     * Whether a chain or the neighbour of a pending run may have changed. Without it, a {@link Reconciliation} has
     * nothing to do. Each reconciliation clears it, except while {@link #shared} is set, because that leaves work for
     * the next one.
     */
    boolean changed;
    private final Sequence sequence;
    /* The latest copy of a pending removal. A large undo has many in a row, which need not all search for it. */
    private @Nullable Stamp lastCopy;
    private Stamp lastRemoval = Stamp.OLD;
    private int lastDistance;
    /* Whether content has returned twice, once through this client. `report` tells the user, and clears it. */
    private boolean doubled;

    Copies(Sequence sequence) {
        this.sequence = sequence;
    }

    /** Called when an edit leaves the window. Notes the names of its tombstones that stay. */
    void expiring(Stamp stamp) {
        for (int i = 0; i < stamp.size(); i++) {
            Run run = stamp.get(i);
            if (run.firstRemoval() == stamp &&
                    (run.original != null || LogicalOrder.isNeeded(run) || Units.isNeeded(run))) {
                register(run, key(run, stamp));
            }
        }
    }

    /* Returns null for units that no sequenced state has had, or whose name is forgotten. */
    private static @Nullable Long key(Run tombstone, Stamp removal) {
        int number = removal.sequenceNumber;
        return removal.expired || removal.pending() || tombstone.insertion.sequenceNumber >= number ? tombstone.name
                : Long.valueOf(key(number, RunTree.before(tombstone, View.at(number - 1))));
    }

    private static long key(int sequenceNumber, int position) {
        return ((long) sequenceNumber << 32) + position;
    }

    private void register(Run tombstone, @Nullable Long key) {
        if (key != null) {
            tombstone.name = key;
            sequence.tree.named.put(key, tombstone);
        }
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
        if (tombstone == null) {
            return null;
        }
        Stamp removal = tombstone.firstRemoval();
        boolean stored = removal != null && !removal.expired && removal.sender.clientId.equals(Original.STORED);
        if (removal == null || !(removal.pending() || stored) || removal.order >= limit) {
            Long key = removal == null ? null : key(tombstone, removal);
            // Until the reconciliation, the copy of another client can be between a pending one and its original.
            return key == null ? name(tombstone.original, limit, before)
                    : new Original((int) (key >> 32), (int) (long) key, -1, null);
        }
        int distance = before
                + (stored ? sequence.window.get(sequence.window.size() - 1).order + 1 - removal.order : 0);
        Iterator<Stamp> older = sequence.pending.descendingIterator();
        for (Stamp each = null; each != removal && older.hasNext();) {
            each = older.next();
            distance += each.order < limit ? each.sentCount() : 0;
            if (each == lastCopy && lastRemoval == removal) {
                distance += lastDistance;
                break;
            }
        }
        View view = stored ? new View(removal.sender, removal.reference, false, removal.order) : View.before(removal);
        return new Original(-distance, RunTree.before(tombstone, view), -1, null);
    }

    /**
     * Adds to a name, which may be null, those of the tombstones behind which a run belongs. Of two tombstones, a client
     * that keeps the earlier one has the later one, too. So each named one was removed later than all before it.
     */
    @Nullable
    Original withNeighbours(@Nullable Original name, Run run, int limit, int before) {
        View view = new View(null, View.LATEST, true, limit);
        Original all = name;
        int latest = name == null ? 0 : name.removal();
        Run each = run.previous;
        for (int i = 0; i < LogicalOrder.REACH && each.lengthIn(view) == 0; i++, each = each.previous) {
            Original next = view.includes(each.insertion) ? name(each, limit, before) : null;
            // The negative numbers of pending removals count as the highest.
            if (next != null && next.removal() + Integer.MIN_VALUE > latest + Integer.MIN_VALUE) {
                latest = next.removal();
                all = Original.join(all,
                        new Original(latest, next.position() + each.length - 1, Original.BEHIND, null));
            }
        }
        return all;
    }

    /**
     * Called for an insertion that has just been applied.
     *
     * @param left its neighbour in the view of its sender
     */
    void inserted(Run run, @Nullable Original name, @Nullable Run left) {
        sequence.order.place(left, run);
        follow(run, name != null && name.isCopy() ? name.beside() : name);
        if (name != null && name.isCopy()) {
            link(run.insertion, name);
        }
        changed |= !sequence.pending.isEmpty() &&
                (name != null || !run.pending() && !(isPlain(run.previous) && isPlain(run.next)));
    }

    private static boolean isPlain(Run run) {
        return run.live > 0 && run.shown > 0;
    }

    /* Puts a run behind the first of some removed units that this client has. */
    private void follow(Run run, @Nullable Original name) {
        if (name == null) {
            return;
        }
        View view = viewBefore(run.insertion, name.removal());
        long key = key(name.removal(), name.position());
        Run unit = view == null ? named(key) : sequence.tree.find(name.position(), view);
        if (unit == null || unit.removals == null || isMisplaced(unit, run)) {
            follow(run, name.beside());
            if (unit == null && view == null && run.pending() && name.removal() > 0) {
                var _ = standIn(run, key, 1);
            }
            return;
        }
        shorten(unit, view == null ? 1 : sequence.tree.foundOffset + 1);
        sequence.order.place(unit, run);
    }

    /* A summary in a store has no names, so that its tombstones can be behind later units. */
    private boolean isMisplaced(Run tombstone, Run run) {
        return run.pending() && sequence.order.position(tombstone) > RunTree.shownBefore(run) + run.length;
    }

    /* Finds the tombstones of a name, as far as this client has them. */
    private void link(Stamp stamp, Original name) {
        View view = viewBefore(stamp, name.removal());
        if (view == null && (name.removal() <= 0 || name.removal() > stamp.reference)) {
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
                original = standIn(run, key, run.length);
            }
            if (original != null && original.removals != null
                    && (name.removal() < 0 || view == null || original.removedAt() == name.removal())) {
                append(original, run);
            }
            if (rest != null) {
                sequence.order.place(/* left= */ run, /* run= */ rest);
            }
            run = rest;
        }
        Run kept = name.exchanged() < 0 || stamp.pending() ? null
                : sequence.tree.find(name.exchanged(), View.at(stamp.reference));
        Run inserted = stamp.get(0);
        if (kept != null && inserted.original != null && inserted.length == 1) {
            kept = Objects.requireNonNull(isolate(kept, sequence.tree.foundOffset));
            shorten(kept, 1);
            stamp.exchanged = inserted.copy == null ? null : kept;
            Run place = inserted.previous;
            LogicalOrder.link(kept, inserted);
            LogicalOrder.link(place, kept);
            sequence.order.sequenced(kept);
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

    /* A store has the names in a pending insertion, but not their tombstones. */
    private Run standIn(Run copy, long key, int length) {
        Run tombstone = new Run("", 0, length, JsonObject.EMPTY, Stamp.OLD);
        tombstone.removals = new Link(Stamp.OLD, null);
        sequence.tree.insertBefore(RunTree.nearest(copy, Item.SEQUENCED, true), tombstone, null);
        LogicalOrder.link(copy.previous, tombstone);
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
        if (last.original == null && last.removedAt() != Stamp.PENDING && isMisplaced(last, copy)) {
            LogicalOrder.link(copy.previous, last);
        }
        // An undo from a store must not bring back a withdrawn insertion either.
        if (last.pending() && copy.insertion.size() == 1) {
            copy.insertion.original = last;
        }
        connect(copy, last.copy);
        connect(last, copy);
        LogicalOrder.link(last, copy);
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

    /** Called after each message. Notes what a copy without a name may have done to the edits of this client. */
    public void report(Restores restores, String clientId, List<SequenceEdit> edits) {
        if (doubled) {
            doubled = false;
            restores.report(Restores.Notice.DOUBLED);
        }
        Restore restore = restores.by(clientId);
        if (restore == null) {
            return;
        }
        boolean inserts = false;
        boolean named = false;
        for (SequenceEdit edit : edits) {
            inserts |= edit instanceof SequenceEdit.Insert;
            named |= edit instanceof SequenceEdit.Insert insert && insert.original() != null;
        }
        // The edits of this client that were sequenced while the restore was on its way count, too.
        List<Stamp> own = new ArrayList<>(inserts ? sequence.pending : List.of());
        for (int i = sequence.window.size() - 1; inserts && i >= 0
                && sequence.window.get(i).sequenceNumber > restore.to; i--) {
            if (sequence.window.get(i).sender == sequence.self && !sequence.window.get(i).undoes) {
                own.add(sequence.window.get(i));
            }
        }
        for (Stamp stamp : own) {
            if (stamp.size() > 0 && stamp.edit instanceof SequenceEdit.Insert insert) {
                if (stamp.undoes
                        && (insert.original() == null || !named && restore.reverts(insert.original().removal()))) {
                    restores.report(Restores.Notice.DOUBLED);
                } else if (!named && !stamp.undoes && insert.content() instanceof String
                        && stamp.get(0).previous.removedAt() == sequence.window.newest) {
                    restores.report(Restores.Notice.REPLACED);
                }
            } else if (stamp.size() > 0 && !named && stamp.get(0).removedAt() == sequence.window.newest) {
                restores.report(Restores.Notice.REPLACED);
            }
        }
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
