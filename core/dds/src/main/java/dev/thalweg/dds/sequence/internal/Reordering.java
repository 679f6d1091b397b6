package dev.thalweg.dds.sequence.internal;

import dev.thalweg.dds.internal.Original;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts the positions of one sequence to those of another one with the same units in a different order. This results
 * if both apply the same insertions, but the one as pending edits and the other as sequenced ones.
 */
/*
 * The units from before the mark have the same order in both, and so have the later ones. Only their interleaving
 * differs, which divides the sequences into a few blocks. Edits change the lengths of the blocks, but not their number.
 */
public final class Reordering {
    /** Adjacent units of both sequences. */
    private static final class Block {
        /** Its place among the blocks of the target. */
        final int rank;
        int length;

        Block(int rank, int length) {
            this.rank = rank;
            this.length = length;
        }
    }

    /** A part of a removal: the number of its edit and its start, in the original and in the target. */
    private record Piece(int edit, int start, int length, int targetEdit, int targetStart) {}

    /* In the order of the original. */
    private final List<Block> blocks = new ArrayList<>();
    /* Whether the order differs at all. */
    private boolean differs;
    /* The number of edits so far, and of those that have resulted. */
    private int count;
    private int targetCount;
    private final List<Piece> pieces = new ArrayList<>();

    private final Sequence original;
    /* The units whose removal is pending or later than the mark: the runs of the original, and the names in the target. */
    private final List<Run> removed;
    private final TreeMap<Integer, @Nullable Original> targetNames = new TreeMap<>();

    private Reordering(Sequence original, Sequence target) {
        this.original = original;
        removed = removed(original);
        int units = 0;
        for (Run run : removed(target)) {
            targetNames.put(units, target.copies.name(run, Integer.MAX_VALUE, 0));
            units += run.length;
        }
        if (units != unitsBefore(null)) {
            targetNames.clear();
        }
    }

    /** Notes which units a sequence has now. */
    public static void mark(Sequence sequence) {
        Stamp newest = sequence.pending.peekLast();
        sequence.markedOrder = newest == null ? 0 : newest.order;
        sequence.markedAt = sequence.window.newest;
    }

    /** Compares two marked sequences. Returns null if they differ in the number of earlier or later units. */
    public static @Nullable Reordering of(Sequence original, Sequence target) {
        List<Block> available = parts(target);
        List<Block> wanted = parts(original);
        Reordering reordering = new Reordering(original, target);
        // The first block takes insertions at the start, and the last one those at invalid positions.
        reordering.blocks.add(new Block(-1, 0));
        int[] next = {0, 1};
        for (int i = 0; i < wanted.size(); i++) {
            for (int rest = wanted.get(i).length; rest > 0;) {
                if (next[i % 2] >= available.size()) {
                    return null;
                }
                Block part = available.get(next[i % 2]);
                int length = Math.min(rest, part.length);
                reordering.differs |= part.rank < reordering.blocks.get(reordering.blocks.size() - 1).rank;
                reordering.blocks.add(new Block(part.rank, length));
                rest -= length;
                part.length -= length;
                next[i % 2] += part.length == 0 ? 2 : 0;
            }
        }
        reordering.blocks.add(new Block(Integer.MAX_VALUE, 0));
        return original.length() == target.length() ? reordering : null;
    }

    /* Returns the shown units: alternately those from before the mark, and later ones. */
    private static List<Block> parts(Sequence sequence) {
        List<Block> parts = new ArrayList<>();
        sequence.positions().forEach(0, sequence.length(), (run, from, to) -> {
            boolean later = isLater(sequence, run.insertion);
            while (parts.isEmpty() || parts.size() % 2 == 0 != later) {
                parts.add(new Block(parts.size(), 0));
            }
            parts.get(parts.size() - 1).length += to - from;
        });
        return parts;
    }

    private static boolean isLater(Sequence sequence, Stamp stamp) {
        return stamp.pending() ? stamp.order > sequence.markedOrder : stamp.sequenceNumber > sequence.markedAt;
    }

    private static List<Run> removed(Sequence sequence) {
        List<Run> runs = new ArrayList<>();
        for (Run run = sequence.tree.first(); run != null; run = RunTree.adjacent(run, true)) {
            Stamp removal = run.firstRemoval();
            if (removal != null && (removal.pending() || isLater(sequence, removal))) {
                runs.add(run);
            }
        }
        return runs;
    }

    private int unitsBefore(@Nullable Run tombstone) {
        int units = 0;
        for (int i = 0; i < removed.size() && removed.get(i) != tombstone; i++) {
            units += removed.get(i).length;
        }
        return units;
    }

    /* Returns the name in the target of a unit whose removal is pending in the original, or null. */
    private @Nullable Original earlier(Original name) {
        int distance = count + original.pendingSent;
        for (Stamp removal : original.pending) {
            Run run = distance == -name.removal() ? original.tree.find(name.position(), View.before(removal)) : null;
            if (removed.contains(run)) {
                int unit = unitsBefore(run) + original.tree.foundOffset;
                Map.Entry<Integer, @Nullable Original> first = targetNames.floorEntry(unit);
                Original found = first == null ? null : first.getValue();
                return first == null || found == null ? null
                        : new Original(found.removal() - (found.removal() < 0 ? targetCount : 0),
                                found.position() + unit - first.getKey(), -1, null);
            }
            distance -= removal.sentCount();
        }
        return null;
    }

    /* Returns the name in the target of a unit that a converted edit has removed, or null. */
    private @Nullable Original pending(Original name) {
        for (Piece piece : pieces) {
            int offset = name.position() - piece.start;
            if (piece.edit >= count + name.removal() && offset >= 0 && offset < piece.length) {
                return new Original(piece.targetEdit - targetCount, piece.targetStart + offset, -1, null);
            }
        }
        return null;
    }

    /** Returns the position in the target of a unit of the original. Other numbers are returned unchanged. */
    public int unit(int position) {
        int offset = position;
        for (int i = 0; i < blocks.size() && offset >= 0; i++) {
            if (offset < blocks.get(i).length) {
                return start(i) + offset;
            }
            offset -= blocks.get(i).length;
        }
        return position;
    }

    /** Converts consecutive edits. Later calls refer to the states after them. */
    public List<SequenceEdit> apply(List<SequenceEdit> edits) {
        List<SequenceEdit> converted = new ArrayList<>();
        for (SequenceEdit edit : edits) {
            if (!differs && !(edit instanceof SequenceEdit.Insert)) {
                converted.add(edit);
            } else {
                switch (edit) {
                    case SequenceEdit.Insert insert -> converted.add(insert(insert));
                    case SequenceEdit.Remove remove -> range(remove.start(), remove.end(), null, converted);
                    case SequenceEdit.Annotate annotate -> range(annotate.start(), annotate.end(), annotate, converted);
                    case SequenceEdit.Obliterate cut -> range(cut.first() + (cut.withFirst() ? 0 : 1),
                            cut.last() + (cut.withLast() ? 1 : 0), null, converted);
                }
            }
            count++;
        }
        return converted;
    }

    /* New units follow the unit that is before them in the original. */
    private SequenceEdit insert(SequenceEdit.Insert insert) {
        int offset = insert.position();
        int index = 0;
        while (index < blocks.size() - 1 && offset > blocks.get(index).length) {
            offset -= blocks.get(index++).length;
        }
        blocks.get(index).length += insert.length();
        Original names = null;
        for (Original name = insert.original(); name != null; name = name.beside()) {
            // The name of a pending removal counts edits and positions.
            Original kept = name.removal() < -count ? earlier(name)
                    : differs && name.removal() < 0 ? pending(name) : name;
            if (kept != null) {
                names = Original.join(names, new Original(kept.removal(), kept.position(), name.exchanged(), null));
            }
        }
        targetCount++;
        return insert.at(start(index) + offset, names);
    }

    /* Adds an annotation, or without one a removal, for each block that has units of a range. */
    private void range(int start, int end, SequenceEdit.@Nullable Annotate annotate, List<SequenceEdit> converted) {
        int before = 0;
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            int from = Math.max(start - before, 0);
            int length = Math.min(end - before, block.length) - from;
            before += block.length;
            if (length > 0) {
                int at = start(i) + from;
                if (annotate == null) {
                    pieces.add(new Piece(count, before - block.length + from, length, targetCount, at));
                }
                targetCount++;
                converted.add(annotate == null ? new SequenceEdit.Remove(at, at + length)
                        : new SequenceEdit.Annotate(at, at + length, annotate.values(), annotate.adjustments()));
                block.length -= annotate == null ? length : 0;
            }
        }
    }

    private int start(int index) {
        int rank = blocks.get(index).rank;
        int start = 0;
        for (int i = 0; i < blocks.size(); i++) {
            Block other = blocks.get(i);
            start += other.rank < rank || other.rank == rank && i < index ? other.length : 0;
        }
        return start;
    }
}
