package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The units that an edit of this client has changed, kept so that the edit can be reverted. Their tombstones stay in
 * the sequence until the set is released.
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
    private final boolean behind;
    /*
     * Where removed units return. Their tombstone does not tell: restored units are inserted before all tombstones at
     * their position, also before those of units that were to their left.
     */
    private @Nullable Anchor gap;
    /* The value of Sequence.withdrawals for which the gap and the tags are right. */
    private int withdrawals;

    /** Creates an empty set for an edit of text that is about to be applied. */
    public Tracked(Sequence sequence, SequenceEdit edit) {
        this(sequence, edit, false);
    }

    /**
     * Creates an empty set for an edit that is about to be applied.
     *
     * @param behind whether removed units return behind those that were inserted at their place since
     */
    public Tracked(Sequence sequence, SequenceEdit edit, boolean behind) {
        this(edit, sequence, behind);
        if (edit instanceof SequenceEdit.Remove remove) {
            setGap(behind ? remove.end() : remove.start(), null);
        } else if (edit instanceof SequenceEdit.Obliterate obliterate) {
            setGap(obliterate.first() + (obliterate.withFirst() ? 0 : 1), null);
        }
    }

    private Tracked(SequenceEdit edit, Sequence sequence, boolean behind) {
        this.sequence = sequence;
        this.edit = edit;
        this.behind = behind;
        withdrawals = sequence.withdrawals;
    }

    /** Does the same for an edit of another client, whose positions are not those that this client shows. */
    public static Tracked remote(Sequence sequence, SequenceEdit edit, boolean behind) {
        return new Tracked(edit, sequence, behind);
    }

    /** Called with the runs that an edit of another client is about to change, in order. */
    void findGap(List<Run> runs) {
        if (!runs.isEmpty() && !(edit instanceof SequenceEdit.Annotate)) {
            Run nearest = runs.get(behind ? runs.size() - 1 : 0);
            int position = RunTree.shownBefore(nearest) + (behind ? nearest.shown : 0);
            Anchor anchor = setGap(position, null);
            // A pending removal and its copy may yet cancel out, and they can be on different sides of the gap.
            Run live = RunTree.nearest(nearest, Item.LIVE, behind);
            Run original = anchor.run == null ? null : anchor.run.original;
            if (live != null && (RunTree.shownBefore(live) == position || original != null && original.live > 0)) {
                anchor.release();
                anchor.moveOn(live);
            }
        }
    }

    private Anchor setGap(int position, @Nullable View view) {
        releaseGap();
        gap = sequence.positions().gapAnchor(position, view, behind);
        gap.waits = true;
        return gap;
    }

    private void releaseGap() {
        if (gap != null) {
            if (gap.run != null) {
                sequence.compaction.queue(gap.run);
            }
            gap.release();
        }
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
        if (gap != null) {
            restore(runs, sequence.positions().gap(gap), gap.forward ? runs.size() - 1 : 0, editor);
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
        List<Run> runs = own.inOrder();
        if (gap != null && !runs.isEmpty()) {
            // Units that were removed next to the gap may be back.
            View view = View.before(own);
            Run last = runs.get(runs.size() - 1);
            setGap(behind ? RunTree.before(last, view) + last.lengthIn(view) : RunTree.before(runs.get(0), view), view);
        } else if (own.edit instanceof SequenceEdit.Annotate annotate) {
            for (Run run : runs) {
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

    /* The run with the index `nearest` is next to the gap. */
    private void restore(List<Run> runs, int start, int nearest, Editor editor) {
        int[] places = new int[runs.size()];
        for (int i = 0; i < places.length; i++) {
            places[i] = RunTree.shownBefore(runs.get(i));
        }
        int[] positions = new int[places.length];
        for (int i = 0; i < places.length; i++) {
            positions[i] = places[i] == places[nearest] ? start : places[i];
        }
        if (places.length > 0) {
            // Resubmitted units stand before the tombstones.
            int first = Math.min(start, places[0]);
            for (Run run; behind && first > 0 && (run = sequence.tree.find(first - 1, null)) != null
                    && run.hasRemovedNeighbour();) {
                first = RunTree.shownBefore(run);
            }
            sequence.positions().forEach(first, Math.max(start, places[places.length - 1]), (run, from, to) -> {
                int position = RunTree.shownBefore(run);
                for (int i = 0; run.hasRemovedNeighbour() && i < positions.length; i++) {
                    positions[i] = run.belongsBefore(runs.get(i)) ? Math.max(positions[i], position + run.length)
                            : Math.min(positions[i], position);
                }
            });
        }
        int restored = 0;
        for (int i = 0; i < places.length; i++) {
            Run run = runs.get(i);
            if (run.newest().shown > 0 || run.removedByOthers) {
                continue;
            }
            insertCopy(run, restored + positions[i], editor);
            restored += run.length;
        }
    }

    private void insertCopy(Run run, int position, Editor editor) {
        Object content = run.content instanceof String text ? text.substring(run.start, run.start + run.length)
                : run.content instanceof Units units ? units.copy(run.start, run.start + run.length) : run.content;
        Stamp stamp = editor.apply(new SequenceEdit.Insert(position, content, run.length, run.properties,
                sequence.copies.name(run.newest(), Integer.MAX_VALUE, 0)));
        stamp.original = stamp.pending() && (run.pending() || run.pendingAnnotations > 0) ? run : null;
        // The editor of a matrix submits each edit at once, so that its stamp may have expired.
        Run lines = content instanceof Units units ? units.run(0) : null;
        Run copy = lines == null ? stamp.get(0) : lines;
        inherit(run, copy);
    }

    /* Lets a copy take the place of a tombstone for older edits and for stable positions. */
    private static void inherit(Run tombstone, Run copy) {
        for (Tag tag = tombstone.tags; tag != null; tag = tag.next()) {
            if (tag.set().gap == null && !tag.set().expired) {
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
        releaseGap();
        sequence.compaction.expire(this);
        sequence.compaction.run();
    }
}
