package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The units that an edit of this client has changed, kept so that the edit can be reverted. Their tombstones stay in
 * the sequence until the set is released.
 */
/*
 * An undo stores no positions, because each later edit would change them. It tags the runs instead, and finds their
 * positions when it is needed. The invariant is that the set has all units of the edit until it is released: both parts
 * of a split run keep the tag, and Compaction neither drops nor joins a tagged run. When an undo brings back a removed
 * run, the copy gets the tags of its insertion and annotations, so that these can be undone next.
 *
 * The text is "abcde". Ada removes "bcd", while Bob types "x" behind "b". The text is "axe", and Ada's set has the two
 * tombstones "b" and "cd". `revert` inserts a copy of each at its place in the LogicalOrder, which gives "abxcde".
 */
public final class Tracked extends RunSet {
    /** The membership of a run in a set, with its properties before and after the edit. An immutable list. */
    record Tag(Tracked set, JsonObject before, JsonObject after, @Nullable Tag next) {}

    /** Applies the edits that revert another one. */
    @FunctionalInterface
    public interface Editor {
        /** Applies a local edit and returns its stamp. */
        Stamp apply(SequenceEdit edit);
    }

    /** The edit once it has been applied. */
    @Nullable
    Stamp stamp;
    private final Sequence sequence;
    private final SequenceEdit edit;
    /* The value of Sequence.withdrawals for which the tags are right. */
    private int withdrawals;

    /** Creates an empty set for an edit that is about to be applied. */
    public Tracked(Sequence sequence, SequenceEdit edit) {
        this.sequence = sequence;
        this.edit = edit;
        withdrawals = sequence.withdrawals;
    }

    boolean isRemoval() {
        return edit instanceof SequenceEdit.Remove || edit instanceof SequenceEdit.Obliterate;
    }

    void tag(Run run, JsonObject before) {
        run.tags = new Tag(this, before, run.properties, run.tags);
        add(run);
    }

    /** Returns the membership of a run in this set, or null. */
    @Nullable
    Tag tagOf(Run run) {
        Tag tag = run.tags;
        while (tag != null && tag.set() != this) {
            tag = tag.next();
        }
        return tag;
    }

    /** Returns the tags whose sets have not been released. */
    static @Nullable Tag current(@Nullable Tag tags) {
        Tag kept = null;
        for (Tag tag = tags; tag != null; tag = tag.next()) {
            if (!tag.set().expired) {
                kept = new Tag(tag.set(), tag.before(), tag.after(), kept);
            }
        }
        return kept;
    }

    /** Reverts what is left of the edit. Units and properties that have changed since are left alone. */
    public void revert(Editor target) {
        Editor editor = inverse -> target.apply(Renaming.of(sequence, inverse));
        renew();
        List<Run> runs = inOrder();
        if (isRemoval()) {
            for (Run run : runs) {
                if (run.newest().shown == 0 && !run.removedByOthers) {
                    insertCopy(run, editor);
                }
            }
            return;
        }
        List<SequenceEdit> edits = new ArrayList<>();
        Run right = null;
        for (int i = runs.size() - 1; i >= 0; i--) {
            if (runs.get(i).shown > 0) {
                addInverse(runs.get(i), right, edits);
                right = runs.get(i);
            }
        }
        Stamp annotation = edit instanceof SequenceEdit.Annotate && stamp != null && stamp.pending() ? stamp : null;
        edits.forEach(inverse -> editor.apply(inverse).reverted = annotation);
    }

    /** Makes the undo of a pending edit independent of the earlier ones that have been withdrawn. */
    void renew() {
        Stamp own = stamp;
        if (withdrawals == sequence.withdrawals || own == null || !own.pending() || expired) {
            return;
        }
        withdrawals = sequence.withdrawals;
        if (own.edit instanceof SequenceEdit.Annotate annotate) {
            for (Run run : own.inOrder()) {
                Tag others = null;
                for (Tag tag = run.tags; tag != null; tag = tag.next()) {
                    others = tag.set() == this ? others : new Tag(tag.set(), tag.before(), tag.after(), others);
                }
                JsonObject before = Sequence.withPending(run, own.order);
                run.tags = new Tag(this, before, Properties.apply(before, annotate), others);
            }
        }
    }

    private void addInverse(Run run, @Nullable Run right, List<SequenceEdit> edits) {
        int start = RunTree.shownBefore(run);
        int end = start + run.length;
        SequenceEdit last = edits.isEmpty() ? null : edits.get(edits.size() - 1);
        if (edit instanceof SequenceEdit.Insert) {
            if (last instanceof SequenceEdit.Remove next && next.start() == end) {
                end = next.end();
                edits.remove(edits.size() - 1);
            }
            edits.add(new SequenceEdit.Remove(start, end));
            return;
        }
        Tag tag = tagOf(run);
        JsonObject values = tag == null ? JsonObject.EMPTY
                : Properties.reverting(sequence.rename.apply(tag.before()), sequence.rename.apply(tag.after()),
                        sequence.rename.apply(run.properties));
        if (values.size() > 0) {
            // The withdrawal of another pending annotation may change the values for this run only.
            if (last instanceof SequenceEdit.Annotate next && next.start() == end && next.values().equals(values)
                    && run.pendingAnnotations <= 1 && right != null && right.pendingAnnotations <= 1) {
                end = next.end();
                edits.remove(edits.size() - 1);
            }
            edits.add(new SequenceEdit.Annotate(start, end, values, JsonObject.EMPTY));
        }
    }

    private void insertCopy(Run run, Editor editor) {
        Object content = run.content instanceof String text ? text.substring(run.start, run.start + run.length)
                : run.content instanceof Units units ? units.copy(run.start, run.start + run.length) : run.content;
        Run last = run.newest();
        Original name = sequence.copies.name(last, Integer.MAX_VALUE, 0);
        Stamp stamp = editor.apply(new SequenceEdit.Insert(sequence.order.position(last), content, run.length,
                run.properties, sequence.copies.withNeighbours(name, last, Integer.MAX_VALUE, 0)));
        stamp.original = stamp.pending() && (run.pending() || run.pendingAnnotations > 0) ? run : null;
        // The editor of a matrix submits each edit at once, so that its stamp may have expired.
        Run lines = content instanceof Units units ? units.run(0) : null;
        Run copy = lines == null ? stamp.get(0) : lines;
        if (name == null) {
            sequence.order.place(last, copy);
        }
        inherit(run, copy);
    }

    /* Lets a copy take the place of a tombstone for older edits and for stable positions. */
    private static void inherit(Run tombstone, Run copy) {
        for (Tag tag = tombstone.tags; tag != null; tag = tag.next()) {
            if (!tag.set().isRemoval() && !tag.set().expired) {
                copy.tags = new Tag(tag.set(), tag.before(), tag.after(), copy.tags);
                tag.set().add(copy);
            }
        }
        // The anchors have followed a restore that has been undone since.
        for (Run each = tombstone; each != null && each != copy; each = each.copy) {
            Copies.passAnchors(each, copy);
        }
    }

    /** Ends the tracking. */
    public void release() {
        stamp = null;
        sequence.compaction.expire(this);
        sequence.compaction.run();
    }
}
