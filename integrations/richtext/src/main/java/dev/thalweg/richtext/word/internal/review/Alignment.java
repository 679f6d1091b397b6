package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Similarity;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Matches the characters of two texts that were read from files: first tables, rows, cells and paragraphs, and then the
 * words of those that differ. So no difference crosses the border of a cell.
 */
final class Alignment {
    /* How far a similar paragraph or row is searched. It keeps the time linear if all of them have changed. */
    private static final int WINDOW = 50;
    /* More than either half of a split paragraph has in common with the whole. */
    private static final double SIMILAR_PARAGRAPH = 0.75;
    private static final double SIMILAR_CONTAINER = 0.3;
    private static final Pattern TOKEN = Pattern.compile(Similarity.WORD + "|\\n\\uFFFC|\\uFFFC|\\X");

    /** A table, row or cell with its id, or else a paragraph. */
    private record Node(FlatText text, int from, int to, String id, List<Node> children) {
        boolean isParagraph() {
            return children.isEmpty();
        }

        String key() {
            if (isParagraph() && to == from + 2) {
                return String.join("", Attributes.names(LayoutDifferences.contentOf(text.attributes(from)))) + "\n";
            }
            return isParagraph() ? Alignment.key(text, from + 1, to) : Alignment.key(text, from, to) + "\n";
        }

        String characters() {
            return text.substring(from, to);
        }
    }

    /** For each character of the first text, its position in the second or {@link Diff#NONE}. */
    final int[] matching;
    /** The ids of the columns that only one of two matched rows has. */
    final Set<String> unmatchedColumns = new HashSet<>();
    /*
     * The ids of the second text's columns, by those of the first text's. Empty cells would match differently in each
     * row.
     */
    private final Map<String, String> columns = new HashMap<>();

    Alignment(FlatText one, FlatText other) {
        matching = Diff.unmatched(one.length());
        blocks(tree(one), tree(other));
    }

    private static String key(FlatText text, int from, int to) {
        StringBuilder key = new StringBuilder(text.substring(from, to));
        for (int at = from; at < to; at++) {
            if (text.charAt(at) == '\uFFFC') {
                key.append(Attributes.string(text.attributes(at), ObjectReader.NAME, ""));
            }
        }
        return key.toString();
    }

    private static List<Node> tree(FlatText text) {
        List<Node> paragraphs = new ArrayList<>();
        for (int from = 0; from < text.length(); from = paragraphs.getLast().to) {
            paragraphs.add(new Node(text, from, Math.min(text.length(), text.lineEnd(from) + 1), "", List.of()));
        }
        return group(paragraphs, 0);
    }

    private static List<Node> group(List<Node> paragraphs, int depth) {
        List<String> ids = paragraphs.stream().map(each -> Entries.of(each.text.attributes(each.from)))
                .map(path -> depth < path.size() ? Entries.id(path.get(depth)) : "").toList();
        List<Node> nodes = new ArrayList<>();
        for (int from = 0, to = 1; to <= ids.size(); to++) {
            if (to == ids.size() || ids.get(from).isEmpty() || !ids.get(to).equals(ids.get(from))) {
                Node first = paragraphs.get(from);
                nodes.add(ids.get(from).isEmpty() ? first : new Node(first.text, first.from, paragraphs.get(to - 1).to,
                        ids.get(from), group(paragraphs.subList(from, to), depth + 1)));
                from = to;
            }
        }
        return nodes;
    }

    /** Returns the position in the other list for each element that both have. */
    static int[] equal(List<String> one, List<String> other) {
        int[] pairs = Diff.unmatched(one.size());
        Diff.matchEnds(one, other, pairs);
        Diff.matchEqual(one, other, pairs);
        Diff.matchEnds(one, other, pairs);
        return pairs;
    }

    private static int[] pair(List<Node> one, List<Node> other) {
        int[] pairs = equal(one.stream().map(Node::key).toList(), other.stream().map(Node::key).toList());
        Diff.gaps(pairs, other.size()).forEach(gap -> pairSimilar(one, other, gap, pairs));
        for (Diff.Gap gap : Diff.gaps(pairs, other.size())) {
            int[] own = IntStream.range(gap.from(), gap.to()).filter(i -> !one.get(i).isParagraph()).toArray();
            int[] others = IntStream.range(gap.otherFrom(), gap.otherTo()).filter(i -> !other.get(i).isParagraph())
                    .toArray();
            for (int i = 0; i < Math.min(own.length, others.length); i++) {
                pairs[own[i]] = others[i];
            }
        }
        return pairs;
    }

    private static void pairSimilar(List<Node> one, List<Node> other, Diff.Gap gap, int[] pairs) {
        Similarity.Threshold threshold = (i, j) -> one.get(i).isParagraph() != other.get(j).isParagraph() ? 1
                : one.get(i).isParagraph() ? SIMILAR_PARAGRAPH : SIMILAR_CONTAINER;
        Similarity.match(gap, i -> one.get(i).characters(), j -> other.get(j).characters(), threshold, WINDOW, pairs);
    }

    private static void forPairs(List<Node> one, List<Node> other, int[] pairs, BiConsumer<Node, Node> action) {
        for (int i = 0; i < pairs.length; i++) {
            if (pairs[i] != Diff.NONE) {
                action.accept(one.get(i), other.get(pairs[i]));
            }
        }
    }

    private void blocks(List<Node> one, List<Node> other) {
        int[] pairs = pair(one, other);
        forPairs(one, other, pairs, (block, partner) -> {
            if (block.isParagraph()) {
                words(List.of(block), List.of(partner));
            } else {
                forPairs(block.children, partner.children, pair(block.children, partner.children),
                        (row, otherRow) -> cells(row.children, otherRow.children));
            }
        });
        for (Diff.Gap gap : Diff.gaps(pairs, other.size())) {
            words(one.subList(gap.from(), gap.to()).stream().takeWhile(Node::isParagraph).toList(),
                    other.subList(gap.otherFrom(), gap.otherTo()).stream().takeWhile(Node::isParagraph).toList());
        }
    }

    private void cells(List<Node> one, List<Node> other) {
        int[] pairs = IntStream.range(0, one.size()).toArray();
        if (one.size() != other.size()) {
            boolean known = one.stream()
                    .allMatch(cell -> columns.containsKey(cell.id) || unmatchedColumns.contains(cell.id));
            pairs = known ? equal(one.stream().map(cell -> columns.getOrDefault(cell.id, "")).toList(),
                    other.stream().map(Node::id).toList()) : pair(one, other);
            Set<String> ids = Stream.concat(one.stream(), other.stream()).map(Node::id)
                    .collect(Collectors.toCollection(HashSet::new));
            forPairs(one, other, pairs, (cell, partner) -> {
                columns.put(cell.id, partner.id);
                ids.remove(cell.id);
                ids.remove(partner.id);
            });
            unmatchedColumns.addAll(ids);
        }
        forPairs(one, other, pairs, (cell, partner) -> blocks(cell.children, partner.children));
    }

    /* The first start and the last end always match. Between them, an end and the next start are one token. */
    private void words(List<Node> one, List<Node> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return;
        }
        Node first = one.getFirst();
        if (one.size() == 1 && other.size() == 1 && first.key().equals(other.getFirst().key())) {
            match(first.from, first.to, other.getFirst().from);
            return;
        }
        matching[first.from] = other.getFirst().from;
        matching[one.getLast().to - 1] = other.getLast().to - 1;
        int[] bounds = bounds(one);
        int[] otherBounds = bounds(other);
        int[] pairs = equal(tokens(first.text, bounds), tokens(other.getFirst().text, otherBounds));
        for (int i = 0; i < pairs.length; i++) {
            if (pairs[i] != Diff.NONE) {
                match(bounds[i], bounds[i + 1], otherBounds[pairs[i]]);
            }
        }
    }

    private void match(int from, int to, int otherFrom) {
        for (int at = from; at < to; at++) {
            matching[at] = otherFrom + at - from;
        }
    }

    private static int[] bounds(List<Node> paragraphs) {
        int from = paragraphs.getFirst().from + 1;
        String content = paragraphs.getFirst().text.substring(from, Math.max(from, paragraphs.getLast().to - 1));
        return IntStream
                .concat(IntStream.of(from), TOKEN.matcher(content).results().mapToInt(token -> from + token.end()))
                .toArray();
    }

    private static List<String> tokens(FlatText text, int[] bounds) {
        Map<String, String> shared = new HashMap<>();
        return IntStream.range(1, bounds.length)
                .mapToObj(i -> shared.computeIfAbsent(key(text, bounds[i - 1], bounds[i]), key -> key)).toList();
    }
}
