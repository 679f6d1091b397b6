package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The blocks that a burst has deleted beside equal ones. A comparison could take those for them. Immutable. */
public final class DeletedBlocks {
    static final DeletedBlocks NONE = new DeletedBlocks(Set.of());

    /* The string and the column can differ in white space, and spell objects differently. */
    private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** @param number counts the blocks with these letters */
    private record Name(String letters, int number) {
        static Name next(String text, Map<String, Integer> counts) {
            String letters = NO_LETTER.matcher(text).replaceAll("");
            return new Name(letters, counts.merge(letters, 1, Integer::sum));
        }
    }

    private final Set<Name> names;

    private DeletedBlocks(Set<Name> names) {
        this.names = names;
    }

    /**
     * Finds them in the characters that a string had before the burst.
     *
     * @param removed the positions of those that it has removed
     */
    public static DeletedBlocks of(String earlier, BitSet removed) {
        Map<String, Integer> counts = new HashMap<>();
        List<Name> blocks = new ArrayList<>();
        BitSet deleted = new BitSet();
        for (int start = 0, end; start < earlier.length(); start = end + 1) {
            end = earlier.indexOf('\n', start);
            end = end < 0 ? earlier.length() : end;
            deleted.set(blocks.size(), isDeleted(earlier, removed, start, end));
            blocks.add(Name.next(earlier.substring(start, end), counts));
        }
        Set<Name> names = new HashSet<>();
        for (int from = deleted.nextSetBit(0), to; from >= 0; from = deleted.nextSetBit(to)) {
            to = deleted.nextClearBit(from);
            String previous = from == 0 ? null : blocks.get(from - 1).letters;
            String next = to == blocks.size() ? null : blocks.get(to).letters;
            blocks.subList(from, to).stream().filter(name -> name.letters.equals(previous) || name.letters.equals(next))
                    .forEach(names::add);
        }
        return new DeletedBlocks(names);
    }

    /* A selection from the start of one block to that of another leaves the marker of the first to the words of the second. */
    private static boolean isDeleted(String earlier, BitSet removed, int marker, int end) {
        int kept = removed.nextClearBit(marker + 1);
        return removed.get(marker) ? kept >= end
                : end > marker + 1 && kept > end + 1 && earlier.charAt(kept - 2) == '\n';
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    /** Returns the other blocks of a column. One that the export still has as often has been moved, and stays. */
    List<LocatedBlock> remaining(List<LocatedBlock> column, List<LocatedBlock> export) {
        if (isEmpty()) {
            return column;
        }
        Map<String, Integer> copies = Terms.counts(column.stream().map(LocatedBlock::text).toList());
        Map<String, Integer> missing = new HashMap<>(copies);
        export.forEach(block -> Terms.take(block.text(), missing));
        Map<String, Integer> counts = new HashMap<>();
        List<LocatedBlock> remaining = new ArrayList<>();
        for (LocatedBlock block : column) {
            Name name = Name.next(characters(block.units), counts);
            if (!names.contains(name) || copies.getOrDefault(block.text(), 0) < 2
                    || !Terms.take(block.text(), missing)) {
                remaining.add(block);
            }
        }
        return remaining;
    }

    private static String characters(List<Unit> units) {
        return units.stream().filter(unit -> !unit.isObject()).map(unit -> unit.key).collect(Collectors.joining());
    }
}
