package dev.thalweg.restore.internal;

import dev.thalweg.restore.internal.Alignment.Gap;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;

/** Chooses the characters that a restore keeps, given those that are known to exist in both states of a string. */
/*
 * A split of a block inserts a line feed and a start marker, and a join deletes them. So the delimiters that survive
 * can belong to another block than before. With those, a restore would insert and remove text across the borders of
 * blocks, and what is typed there concurrently would change its block. The delimiters therefore follow the text that
 * they enclose.
 */
final class KeptText {
    private final Characters earlier;
    private final Characters present;
    private final int[] kept;

    private KeptText(Characters earlier, Characters present, int[] kept) {
        this.earlier = earlier;
        this.present = present;
        this.kept = kept;
    }

    /**
     * Corrects the delimiters of blocks, and adds copies: text that fills a gap between the kept characters with its
     * earlier content, as after an undo or a restore.
     *
     * @param known the present position for each earlier one, or {@link Alignment#NONE}. It is changed and returned
     */
    static int[] complete(Characters earlier, Characters present, int[] known) {
        KeptText text = new KeptText(earlier, present, known);
        if (!text.keepIfSame(text.all())) {
            for (int i = 0; i < known.length; i++) {
                if (known[i] != Alignment.NONE && !Objects.equals(earlier.markerId(i), present.markerId(known[i]))) {
                    known[i] = Alignment.NONE;
                }
            }
            if (earlier.hasBlocks() || present.hasBlocks()) {
                text.alignBlocks();
            }
            text.gaps().forEach(text::keepIfSame);
        }
        return known;
    }

    private Gap all() {
        return new Gap(0, earlier.length(), 0, present.length());
    }

    private List<Gap> gaps() {
        return Alignment.gaps(kept, all());
    }

    private boolean keepIfSame(Gap gap) {
        boolean same = earlier.same(gap, present);
        for (int i = gap.from(); same && i < gap.to(); i++) {
            kept[i] = gap.otherFrom() + i - gap.from();
        }
        return same;
    }

    private void alignBlocks() {
        for (int i = 0; i < kept.length; i++) {
            if (earlier.endsBlock(i)) {
                kept[i] = Alignment.NONE;
            }
        }
        gaps().forEach(this::alignStart);
        gaps().forEach(this::alignEnd);
    }

    /* If text follows the gap, the markers that begin its block in both states are the same. */
    private void alignStart(Gap gap) {
        if (gap.to() == kept.length || earlier.beginsBlock(gap.to())) {
            return;
        }
        // The marker before the gap belongs to that text unless both states have a later one.
        int before = gap.from() > 0 && earlier.beginsBlock(gap.from() - 1) ? 1 : 0;
        int marker = last(gap.from() - before, gap.to(), earlier::isDelimiter);
        int other = last(gap.otherFrom() - before, gap.otherTo(), present::isDelimiter);
        if (marker >= 0 && other >= 0 && earlier.beginsBlock(marker) && present.beginsBlock(other)
                && Objects.equals(earlier.markerId(marker), present.markerId(other))) {
            if (marker < gap.from() || other < gap.otherFrom()) {
                kept[gap.from() - 1] = Alignment.NONE;
            }
            kept[marker] = other;
        }
    }

    /* The line feeds that end the block before the gap in both states are the same. */
    private void alignEnd(Gap gap) {
        int end = first(gap.from(), gap.to(), earlier::isDelimiter);
        int other = first(gap.otherFrom(), gap.otherTo(), present::isDelimiter);
        if (gap.from() > 0 && end >= 0 && other >= 0 && earlier.endsBlock(end) && present.endsBlock(other)
                && Objects.equals(earlier.markerId(end), present.markerId(other))) {
            kept[end] = other;
        }
    }

    private static int first(int from, int to, IntPredicate test) {
        for (int i = from; i < to; i++) {
            if (test.test(i)) {
                return i;
            }
        }
        return -1;
    }

    private static int last(int from, int to, IntPredicate test) {
        for (int i = to - 1; i >= from; i--) {
            if (test.test(i)) {
                return i;
            }
        }
        return -1;
    }
}
