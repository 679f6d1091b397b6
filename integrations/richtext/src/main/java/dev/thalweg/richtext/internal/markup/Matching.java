package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.markup.Part.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds what an edit has kept: first whole blocks, then words, then characters. Sets {@link Unit#kept}. */
final class Matching {
    private static final String START = Schema.MARKER;

    /* The block of the column with which each one of the export begins. */
    private final Map<Part, Part> sources = new HashMap<>();
    /* By the blocks of the column: the one that gets its element, and the last one that has something of it. */
    private final Map<Part, Part> heirs = new HashMap<>();
    private final Map<Part, Part> lastUsers = new HashMap<>();

    Matching(List<Part> column, List<Part> export) {
        List<String> oldTexts = column.stream().map(Part::text).toList();
        List<String> newTexts = export.stream().map(Part::text).toList();
        List<String> oldKeys = column.stream().map(part -> key(part, oldTexts)).toList();
        List<String> newKeys = export.stream().map(part -> key(part, newTexts)).toList();
        int[] matching = Diff.unmatched(column.size());
        Diff.matchEnds(oldKeys, newKeys, matching);
        Diff.matchEqual(oldTexts, newTexts, matching);
        Diff.matchEnds(oldKeys, newKeys, matching);
        Diff.matchEnds(oldTexts, newTexts, matching);
        Map<Part, Part> starts = new HashMap<>();
        for (int i = 0; i < matching.length; i++) {
            if (matching[i] != Diff.NONE) {
                starts.put(export.get(matching[i]), column.get(i));
                keep(column.get(i).units, export.get(matching[i]).units);
            }
        }
        for (Diff.Gap gap : Diff.gaps(matching, export.size())) {
            matchContent(column.subList(gap.from(), gap.to()), export.subList(gap.otherFrom(), gap.otherTo()), starts);
        }
        assign(export, starts);
    }

    /** Returns null for a new block. */
    @Nullable
    Part source(Part part) {
        return sources.get(part);
    }

    /** Returns whether a block gets the elements of its source. Others get copies. */
    boolean isHeir(Part part) {
        return part.equals(heirs.get(sources.get(part)));
    }

    boolean isLastUser(Part part, Part source) {
        return part.equals(lastUsers.get(source));
    }

    private static String key(Part part, List<String> texts) {
        return place(part) + texts.get(part.index);
    }

    private static String place(Part part) {
        return START + part.kind() + part.containerTypes() + part.shared;
    }

    private static void keep(List<Unit> old, List<Unit> now) {
        for (int i = 0; i < Math.min(old.size(), now.size()); i++) {
            now.get(i).kept = old.get(i);
        }
    }

    private static void matchContent(List<Part> column, List<Part> export, Map<Part, Part> starts) {
        List<List<Unit>> oldWords = words(column);
        List<List<Unit>> newWords = words(export);
        int[] words = Diff.unmatched(oldWords.size());
        Function<List<Unit>, String> plain = word -> word.getFirst().key.equals(START) ? place(word.getFirst().part)
                : String.join("", keys(word));
        Function<List<Unit>, String> marked = word -> word.getFirst().marks.toJson() + plain.apply(word);
        Diff.matchEnds(oldWords.stream().map(marked).toList(), newWords.stream().map(marked).toList(), words);
        Diff.matchEqual(oldWords.stream().map(plain).toList(), newWords.stream().map(plain).toList(), words);
        for (int i = 0; i < words.length; i++) {
            if (words[i] != Diff.NONE) {
                keep(oldWords.get(i), newWords.get(words[i]));
            }
        }
        for (Diff.Gap gap : Diff.gaps(words, newWords.size())) {
            List<Unit> old = oldWords.subList(gap.from(), gap.to()).stream().flatMap(List::stream).toList();
            List<Unit> now = newWords.subList(gap.otherFrom(), gap.otherTo()).stream().flatMap(List::stream).toList();
            int[] units = Diff.unmatched(old.size());
            Diff.matchEnds(keys(old), keys(now), units);
            for (int i = 0; i < units.length; i++) {
                if (units[i] != Diff.NONE) {
                    now.get(units[i]).kept = old.get(i);
                }
            }
        }
        for (List<Unit> word : newWords) {
            Unit first = word.getFirst();
            // A figure does not become a paragraph.
            if (first.key.equals(START) && first.kept != null
                    && (!first.kept.part.block.isAtom() || first.part.block.isAtom())) {
                starts.put(first.part, first.kept.part);
            }
        }
    }

    private static List<String> keys(List<Unit> units) {
        return units.stream().map(unit -> unit.key).toList();
    }

    /* The start of a block is a word, too. */
    private static List<List<Unit>> words(List<Part> parts) {
        List<List<Unit>> words = new ArrayList<>();
        for (Part part : parts) {
            if (!part.isAtom()) {
                words.add(List.of(new Unit(part, START, part.attributes, part.attributes)));
            }
            for (int from = 0, to = 1; from < part.units.size(); to++) {
                if (to == part.units.size() || !isLetter(part.units.get(from)) || !isLetter(part.units.get(to))
                        || !part.units.get(from).marks.equals(part.units.get(to).marks)) {
                    words.add(part.units.subList(from, to));
                    from = to;
                }
            }
        }
        return words;
    }

    private static boolean isLetter(Unit unit) {
        int point = unit.key.codePointAt(0);
        return Character.isLetterOrDigit(point) && !Character.isIdeographic(point);
    }

    /* Blocks with kept characters come first, so that Enter at the start of a heading leaves its id with the words. */
    private void assign(List<Part> export, Map<Part, Part> starts) {
        for (Part part : export) {
            for (Unit unit : part.units) {
                if (unit.kept != null && sources.putIfAbsent(part, unit.kept.part) == null) {
                    heirs.putIfAbsent(unit.kept.part, part);
                }
                if (unit.kept != null) {
                    lastUsers.put(unit.kept.part, part);
                }
            }
        }
        for (Part part : export) {
            Part start = starts.get(part);
            if (start != null && sources.putIfAbsent(part, start) == null
                    && lastUsers.putIfAbsent(start, part) == null) {
                heirs.put(start, part);
            }
        }
    }
}
