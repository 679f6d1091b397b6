package dev.thalweg.restore.internal;

import dev.thalweg.restore.internal.Alignment.Gap;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the characters and markers that two texts have in common, whatever their properties are. It compares lines, then
 * words, so that no letters of unrelated words are kept.
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never changed.
public final class TextMatch {
    private static final int FIRST_MARKER = Character.MAX_VALUE + 1;

    /**
     * A sequence in pieces.
     *
     * @param ids    equal for equal pieces
     * @param starts the index of each piece's first element, followed by the number of elements
     */
    private record Pieces(int[] ids, int[] starts) {
        Gap elements(Gap gap, Pieces other) {
            return new Gap(starts[gap.from()], starts[gap.to()], other.starts[gap.otherFrom()],
                    other.starts[gap.otherTo()]);
        }

        /* Matches the elements of matched pieces. */
        int[] expand(int[] matching, Pieces other) {
            int[] elements = Alignment.unmatched(starts[ids.length]);
            for (int i = 0; i < ids.length; i++) {
                for (int at = starts[i]; matching[i] != Alignment.NONE && at < starts[i + 1]; at++) {
                    elements[at] = other.starts[matching[i]] + at - starts[i];
                }
            }
            return elements;
        }
    }

    /** A part of an array as the key of a map. */
    private record Slice(int[] elements, int from, int to) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Slice slice
                    && Arrays.equals(elements, from, to, slice.elements, slice.from, slice.to);
        }

        @Override
        public int hashCode() {
            int hash = 0;
            for (int i = from; i < to; i++) {
                hash = 31 * hash + elements[i];
            }
            return hash;
        }
    }

    private final Map<Object, Integer> ids = new HashMap<>();

    private TextMatch() {}

    /** Returns for each position of a text the position in another text, or {@link Alignment#NONE}. */
    static int[] of(Characters text, Characters other) {
        TextMatch match = new TextMatch();
        return match.match(match.units(text), match.units(other));
    }

    /** Returns for each position of a plain text the position in another one, or a negative number. */
    public static int[] of(String text, String other) {
        return new TextMatch().match(text.chars().toArray(), other.chars().toArray());
    }

    private int[] match(int[] units, int[] otherUnits) {
        Pieces words = words(units);
        Pieces otherWords = words(otherUnits);
        Pieces lines = lines(units, words);
        Pieces otherLines = lines(otherUnits, otherWords);

        int[] sameLines = Alignment.unmatched(lines.ids.length);
        Gap allLines = new Gap(0, lines.ids.length, 0, otherLines.ids.length);
        new Alignment(lines.ids, otherLines.ids, sameLines).match(allLines);

        int[] sameWords = lines.expand(sameLines, otherLines);
        Alignment alignment = new Alignment(words.ids, otherWords.ids, sameWords);
        Alignment.gaps(sameLines, allLines).forEach(gap -> alignment.match(lines.elements(gap, otherLines)));
        for (int i = 1; i + 1 < sameWords.length; i++) {
            // A space between two replaced words is equal by chance.
            if (units[words.starts[i]] == ' ' && sameWords[i - 1] == Alignment.NONE
                    && sameWords[i + 1] == Alignment.NONE) {
                sameWords[i] = Alignment.NONE;
            }
        }

        int[] same = words.expand(sameWords, otherWords);
        Alignment.gaps(same, new Gap(0, units.length, 0, otherUnits.length))
                .forEach(gap -> matchEnds(units, otherUnits, gap, same));
        return same;
    }

    /* Keeps a word that has only gained or lost letters in one place. */
    private static void matchEnds(int[] units, int[] other, Gap gap, int[] same) {
        int shorter = Math.min(gap.to() - gap.from(), gap.otherTo() - gap.otherFrom());
        int start = 0;
        while (start < shorter && units[gap.from() + start] == other[gap.otherFrom() + start]) {
            start++;
        }
        start -= start > 0 && isHighSurrogate(units[gap.from() + start - 1]) ? 1 : 0;
        int end = shorter - start;
        if (Arrays.equals(units, gap.to() - end, gap.to(), other, gap.otherTo() - end, gap.otherTo())) {
            for (int i = 0; i < start; i++) {
                same[gap.from() + i] = gap.otherFrom() + i;
            }
            for (int i = 1; i <= end; i++) {
                same[gap.to() - i] = gap.otherTo() - i;
            }
        }
    }

    /* A unit is a character, or a higher number for all that an annotation cannot change. */
    private int[] units(Characters text) {
        int[] units = new int[text.length()];
        for (int i = 0; i < units.length; i++) {
            units[i] = text.content(i) >= 0 && text.markerId(i) == null ? text.content(i)
                    : FIRST_MARKER + id(text.identity(i));
        }
        return units;
    }

    private Pieces words(int[] units) {
        return pieces(units, i -> !(inWord(units[i - 1]) && inWord(units[i])) && !isHighSurrogate(units[i - 1]));
    }

    private Pieces lines(int[] units, Pieces words) {
        return pieces(words.ids, i -> {
            int last = units[words.starts[i] - 1];
            // Plain text ends its paragraphs with line feeds, and Fluid's rich text with markers.
            return last == '\n' || last >= FIRST_MARKER;
        });
    }

    private Pieces pieces(int[] elements, IntPredicate begins) {
        int[] found = new int[elements.length];
        int[] starts = new int[elements.length + 1];
        int count = 0;
        for (int i = 1; i <= elements.length; i++) {
            if (i == elements.length || begins.test(i)) {
                found[count] = id(new Slice(elements, starts[count], i));
                starts[++count] = i;
            }
        }
        return new Pieces(Arrays.copyOf(found, count), starts);
    }

    private int id(Object key) {
        return ids.computeIfAbsent(key, absent -> ids.size());
    }

    /* Scripts with ideographs have no spaces between their words. */
    private static boolean inWord(int unit) {
        return unit < Characters.MARKER && Character.isLetterOrDigit(unit) && !Character.isIdeographic(unit);
    }

    private static boolean isHighSurrogate(int unit) {
        return unit >= Character.MIN_HIGH_SURROGATE && unit <= Character.MAX_HIGH_SURROGATE;
    }
}
