package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds what an edit has kept: first whole blocks, then words, then characters. Sets {@link Unit#kept}. */
final class Matching {
    private static final String START = Schema.MARKER;

    /** The blocks of the export that the column should have. */
    final List<LocatedBlock> export;
    /* The block of the column with which each one of the export begins. */
    private final Map<LocatedBlock, LocatedBlock> sources = new HashMap<>();
    /* By the blocks of the column: the one that gets its element, and the last one that has something of it. */
    private final Map<LocatedBlock, LocatedBlock> heirs = new HashMap<>();
    private final Map<LocatedBlock, LocatedBlock> lastUsers = new HashMap<>();

    static Matching of(ParsedHtml column, ParsedHtml export) {
        return of(column, export, DeletedBlocks.NONE);
    }

    static Matching of(ParsedHtml column, ParsedHtml export, DeletedBlocks deleted) {
        List<LocatedBlock> blocks = export.source.html.isEmpty() ? List.of() : export.blocks;
        LocatedBlock last = column.blocks.getLast();
        boolean endsWithEmptyParagraph = last.units.isEmpty() && last.type.equals("paragraph")
                && last.content.path.isEmpty();
        List<LocatedBlock> wanted = export.endsWithSpareParagraph() && !endsWithEmptyParagraph
                ? blocks.subList(0, blocks.size() - 1) : blocks;
        return new Matching(deleted.remaining(column.blocks, wanted), wanted);
    }

    private Matching(List<LocatedBlock> column, List<LocatedBlock> export) {
        this.export = export;
        List<String> oldTexts = column.stream().map(LocatedBlock::text).toList();
        List<String> newTexts = export.stream().map(LocatedBlock::text).toList();
        List<String> oldKeys = placed(column, oldTexts);
        List<String> newKeys = placed(export, newTexts);
        int[] matching = Diff.unmatched(column.size());
        Diff.matchEnds(oldKeys, newKeys, matching);
        Diff.matchEqual(oldTexts, newTexts, matching);
        Diff.matchEnds(oldKeys, newKeys, matching);
        Diff.matchEnds(oldTexts, newTexts, matching);
        Map<LocatedBlock, LocatedBlock> starts = new HashMap<>();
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
    LocatedBlock source(LocatedBlock block) {
        return sources.get(block);
    }

    /** Returns whether a block gets the elements of its source. Others get copies. */
    boolean isHeir(LocatedBlock block) {
        return block.equals(heirs.get(sources.get(block)));
    }

    boolean isLastUser(LocatedBlock block, LocatedBlock source) {
        return block.equals(lastUsers.get(source));
    }

    private static List<String> placed(List<LocatedBlock> blocks, List<String> texts) {
        return IntStream.range(0, blocks.size()).mapToObj(i -> place(blocks.get(i)) + texts.get(i)).toList();
    }

    private static String place(LocatedBlock block) {
        return START + block.kind() + block.containerTypes() + block.shared;
    }

    private static void keep(List<Unit> old, List<Unit> now) {
        for (int i = 0; i < Math.min(old.size(), now.size()); i++) {
            now.get(i).kept = old.get(i);
        }
    }

    private static void matchContent(List<LocatedBlock> column, List<LocatedBlock> export,
            Map<LocatedBlock, LocatedBlock> starts) {
        List<List<Unit>> oldWords = words(column);
        List<List<Unit>> newWords = words(export);
        int[] words = Diff.unmatched(oldWords.size());
        Function<List<Unit>, String> plain = word -> word.getFirst().key.equals(START) ? place(word.getFirst().block)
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
                    && (!first.kept.block.content.isAtom() || first.block.content.isAtom())) {
                starts.put(first.block, first.kept.block);
            }
        }
    }

    private static List<String> keys(List<Unit> units) {
        return units.stream().map(unit -> unit.key).toList();
    }

    /* The start of a block is a word, too. So is a template tag, whose brackets could be taken for those of the next. */
    private static List<List<Unit>> words(List<LocatedBlock> blocks) {
        List<List<Unit>> words = new ArrayList<>();
        for (LocatedBlock block : blocks) {
            if (!block.isAtom()) {
                words.add(List.of(new Unit(block, START, block.attributes, block.attributes)));
            }
            List<Unit> units = block.units;
            BitSet inTags = TemplateTags.continuations(units);
            for (int from = 0, to = 1; from < units.size(); to++) {
                if (to == units.size() || !inTags.get(to) && (!isLetter(units.get(from)) || !isLetter(units.get(to))
                        || !units.get(from).marks.equals(units.get(to).marks))) {
                    words.add(units.subList(from, to));
                    from = to;
                }
            }
        }
        return words;
    }

    static boolean isLetter(Unit unit) {
        int point = unit.key.codePointAt(0);
        return Character.isLetterOrDigit(point) && !Character.isIdeographic(point);
    }

    /* Blocks with kept characters come first, so that Enter at the start of a heading leaves its id with the words. */
    private void assign(List<LocatedBlock> export, Map<LocatedBlock, LocatedBlock> starts) {
        for (LocatedBlock block : export) {
            for (Unit unit : block.units) {
                if (unit.kept != null && sources.putIfAbsent(block, unit.kept.block) == null) {
                    heirs.putIfAbsent(unit.kept.block, block);
                }
                if (unit.kept != null) {
                    lastUsers.put(unit.kept.block, block);
                }
            }
        }
        for (LocatedBlock block : export) {
            LocatedBlock start = starts.get(block);
            if (start != null && sources.putIfAbsent(block, start) == null
                    && lastUsers.putIfAbsent(start, block) == null) {
                heirs.put(start, block);
            }
        }
    }
}
