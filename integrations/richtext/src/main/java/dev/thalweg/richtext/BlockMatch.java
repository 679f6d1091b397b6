package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Diff.Gap;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Similarity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the blocks that correspond in two versions: equal ones, then similar ones, then splits and joins. */
final class BlockMatch {
    /* Larger gaps are compared in parts, because the time grows with the product of their lengths. */
    private static final int MAX_PART = 200;
    /* About the share of common words from which a block is a version of another. */
    private static final double SIMILAR = 0.4;

    /** Ranges of blocks that correspond. At least one of them has a single block. */
    record Link(int from, int to, int otherFrom, int otherTo) {}

    private final List<Block> one;
    private final List<Block> other;
    private final Format format;
    private final Map<Block, int[]> hashes = new HashMap<>();
    private final int[] matching;
    /* Null until a first attempt has linked the cells of one row with those of several. */
    private final @Nullable RowMatch rows;

    private BlockMatch(List<Block> one, List<Block> other, Format format, @Nullable RowMatch rows) {
        this.rows = rows;
        this.one = one;
        this.other = other;
        this.format = format;
        matching = Diff.unmatched(one.size());
    }

    static List<Link> links(List<Block> one, List<Block> other, Format format) {
        List<Link> links = new BlockMatch(one, other, format, null).links();
        RowMatch rows = RowMatch.of(links, one, other, block -> 1 + text(block, format).length());
        return rows == null ? links : new BlockMatch(one, other, format, rows).links();
    }

    /** Returns the content without formatting and white space. */
    static String text(Block block, Format format) {
        if (block.isAtom()) {
            return (block.type.equals("image") ? "" : block.type) + Words.embedKey(block.attributes());
        }
        StringBuilder text = new StringBuilder();
        for (Run run : block.shownRuns()) {
            if (!run.isMarker() || format == Format.MARKDOWN && run.embed().equals("mention")) {
                Words.exported(run.isMarker() ? run.label() : run.text()).codePoints()
                        .filter(point -> !Block.isSpace(point)).forEach(text::appendCodePoint);
            } else {
                text.append(Words.embedKey(run.embedAttributes()));
            }
        }
        return text.toString();
    }

    /* A paragraph with only an image is read back as an image, so both have the same shape. */
    private static String shape(Block block) {
        StringBuilder shape = new StringBuilder(block.type.equals("image") ? "paragraph" : block.type);
        block.path.forEach(container -> shape.append(' ').append(container.kind));
        return shape.toString();
    }

    private List<Link> links() {
        List<String> texts = one.stream().map(this::textInRow).toList();
        List<String> otherTexts = other.stream().map(this::textInRow).toList();
        List<String> keys = keys(one, texts);
        List<String> otherKeys = keys(other, otherTexts);
        // Equal rows come before equal cells.
        List<String> wholeRows = withRows(one, keys);
        List<String> otherWholeRows = withRows(other, otherKeys);
        Diff.matchEnds(wholeRows, otherWholeRows, matching);
        Diff.matchEqual(wholeRows, otherWholeRows, matching);
        Diff.matchEnds(keys, otherKeys, matching);
        Diff.matchEqual(keys, otherKeys, matching);
        Diff.matchEqual(texts, otherTexts, matching);
        List<Link> links = new ArrayList<>();
        Diff.gaps(matching, other.size()).forEach(gap -> matchSimilar(gap, SIMILAR));
        addLinks(new Gap(0, one.size(), 0, other.size()), Diff.invert(matching, other.size()), links);
        // Only now may unrelated blocks replace each other: before, they could have been parts of a split or a join.
        List<Gap> gaps = new ArrayList<>();
        Link previous = new Link(0, 0, 0, 0);
        for (Link link : links) {
            gaps.add(new Gap(previous.to(), link.from(), previous.otherTo(), link.otherFrom()));
            previous = link;
        }
        gaps.add(new Gap(previous.to(), one.size(), previous.otherTo(), other.size()));
        gaps.forEach(gap -> matchSimilar(gap, 0));
        int[] inverse = Diff.invert(matching, other.size());
        links.forEach(link -> Arrays.fill(inverse, link.otherFrom(), link.otherTo(), link.from()));
        gaps.forEach(gap -> addLinks(gap, inverse, links));
        links.sort(Comparator.comparingInt(Link::from));
        return links;
    }

    private String textInRow(Block block) {
        return (rows == null ? "" : rows.name(block)) + text(block, format);
    }

    private void addLinks(Gap gap, int[] inverse, List<Link> links) {
        for (int i = gap.from(), end; i < gap.to(); i = end) {
            int j = matching[i];
            end = i + 1;
            if (j != Diff.NONE) {
                Range split = parts(one.get(i), other, j, inverse);
                Range joined = split.to() - split.from() > 1 ? new Range(i, end)
                        : parts(other.get(j), one, i, matching);
                links.add(new Link(joined.from(), joined.to(), split.from(), split.to()));
                end = joined.to();
            }
        }
    }

    private void matchSimilar(Gap gap, double least) {
        long length = (long) gap.to() - gap.from();
        long otherLength = (long) gap.otherTo() - gap.otherFrom();
        long parts = length * otherLength <= MAX_PART * MAX_PART ? 1
                : Math.ceilDiv(Math.max(length, otherLength), MAX_PART);
        for (int part = 0; part < parts && length * otherLength > 0; part++) {
            matchSimilar(gap.from() + (int) (length * part / parts), gap.from() + (int) (length * (part + 1) / parts),
                    gap.otherFrom() + (int) (otherLength * part / parts),
                    gap.otherFrom() + (int) (otherLength * (part + 1) / parts), least);
        }
    }

    private static List<String> keys(List<Block> blocks, List<String> texts) {
        return IntStream.range(0, blocks.size()).mapToObj(i -> shape(blocks.get(i)) + ":" + texts.get(i)).toList();
    }

    /* Adds the hash code of its row to the key of each block in a table. */
    private static List<String> withRows(List<Block> blocks, List<String> keys) {
        List<Optional<Container>> rows = blocks.stream().map(RowMatch::rowOf).map(Optional::ofNullable).toList();
        Map<Container, Integer> hashes = new HashMap<>();
        for (int i = 0; i < blocks.size(); i++) {
            int hash = keys.get(i).hashCode();
            rows.get(i).ifPresent(row -> hashes.merge(row, hash, (earlier, next) -> 31 * earlier + next));
        }
        return IntStream.range(0, blocks.size())
                .mapToObj(i -> rows.get(i).map(row -> hashes.get(row) + " " + keys.get(i)).orElse(keys.get(i)))
                .toList();
    }

    /* Chooses the pairs with the largest sum of similarities. */
    private void matchSimilar(int from, int to, int otherFrom, int otherTo, double least) {
        double[][] best = new double[to - from + 1][otherTo - otherFrom + 1];
        for (int i = to - from - 1; i >= 0; i--) {
            for (int j = otherTo - otherFrom - 1; j >= 0; j--) {
                best[i][j] = Math.max(Math.max(best[i + 1][j], best[i][j + 1]),
                        best[i + 1][j + 1] + similarity(one.get(from + i), other.get(otherFrom + j), least));
            }
        }
        for (int i = 0, j = 0; from + i < to && otherFrom + j < otherTo;) {
            if (best[i][j] <= best[i + 1][j + 1] + similarity(one.get(from + i), other.get(otherFrom + j), least)) {
                matching[from + i++] = otherFrom + j++;
            } else if (best[i + 1][j] >= best[i][j + 1]) {
                i++;
            } else {
                j++;
            }
        }
    }

    /* Returns a negative number for blocks that cannot correspond, or that are less similar than the least. */
    private double similarity(Block block, Block partner, double least) {
        if (rows != null && rows.separates(block, partner)) {
            return -1;
        } else if (block.isAtom() || partner.isAtom()) {
            return block.type.equals(partner.type) && least == 0 ? 0.1 : -1;
        }
        int[] words = hashes(block);
        int[] otherWords = hashes(partner);
        boolean samePlace = block.path.size() == partner.path.size()
                && (block.path.isEmpty() || block.path.getLast().column == partner.path.getLast().column);
        double similarity = 0.01 + (samePlace ? 0.04 : 0) + (block.type.equals(partner.type) ? 0.02 : 0)
                + Similarity.dice(words, otherWords);
        return similarity < least ? -1 : similarity;
    }

    private record Range(int from, int to) {}

    /* Adds to a block those unmatched neighbours in its cell whose words mostly come from the whole, and marks them. */
    private Range parts(Block whole, List<Block> blocks, int index, int[] matches) {
        int[] rest = null;
        int from = index;
        int to = index + 1;
        for (int step : new int[] {1, -1}) {
            for (int i = index + step; i >= 0 && i < blocks.size() && matches[i] == Diff.NONE; i += step) {
                rest = rest == null ? missing(hashes(whole), hashes(blocks.get(index))) : rest;
                int[] words = hashes(blocks.get(i));
                int[] left = missing(rest, words);
                if (blocks.get(index).isAtom() || !cells(blocks.get(i)).equals(cells(blocks.get(index)))
                        || 2 * (rest.length - left.length) <= words.length) {
                    break;
                }
                rest = left;
                matches[i] = matches[index];
                from = Math.min(from, i);
                to = Math.max(to, i + 1);
            }
        }
        return new Range(from, to);
    }

    private static List<Container> cells(Block block) {
        return block.path.stream().filter(container -> container.kind == Container.Kind.CELL).toList();
    }

    private int[] hashes(Block block) {
        return hashes.computeIfAbsent(block, key -> new Words(List.of(key), format).hashes());
    }

    /* Returns the difference of two sorted multisets. */
    private static int[] missing(int[] all, int[] present) {
        int[] missing = new int[all.length];
        int count = 0;
        int j = 0;
        for (int word : all) {
            while (j < present.length && present[j] < word) {
                j++;
            }
            if (j < present.length && present[j] == word) {
                j++;
            } else {
                missing[count++] = word;
            }
        }
        return Arrays.copyOf(missing, count);
    }
}
