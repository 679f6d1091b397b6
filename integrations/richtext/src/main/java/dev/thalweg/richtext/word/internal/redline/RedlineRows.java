package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lays out a table as accepting its suggestions does, but keeps the struck rows. A file tracks only whole rows, whereas a
 * suggestion can strike a column or join rows, and the text fills its rows with empty cells before and after a decision.
 */
final class RedlineRows {
    /** Each row has the blocks of its cells by their columns. */
    final List<Map<Integer, List<Block>>> rows = new ArrayList<>();
    final int columns;
    /* The index of the cells in the paths of the blocks. */
    private final int depth;
    /* The starts of the blocks that are not struck. */
    private final FlatText accepted;
    /* The cells with the suggestions still pending, by the positions of their blocks. */
    private final Map<Integer, List<Block>> pending = new HashMap<>();
    /* The accepted rows, by the positions in the text of the blocks that remain. */
    private final Map<Integer, List<Block>> acceptedRows = new HashMap<>();

    /** @param outer the number of containers around the table */
    RedlineRows(FlatText text, List<Block> blocks, int outer) {
        depth = outer + 2;
        int[] starts = blocks.stream().mapToInt(Block::start).filter(text::startsBlock).sorted().toArray();
        accepted = text.select(IntStream.of(starts).filter(at -> Tags.deletion(text.attributes(at)) == null));
        List<Block> remaining = accepted.length() == starts.length ? List.of()
                : BlockReader.read(Schema.STANDARD, accepted.contents(Tags::without)).stream()
                        .filter(block -> block.path.size() > depth).toList();
        columns = (remaining.isEmpty() ? blocks : remaining).stream().map(block -> block.path.get(depth))
                .mapToInt(cell -> cell.column + cell.span("colspan")).max().orElse(1);
        if (remaining.isEmpty()) {
            Block.children(blocks, depth - 1).forEach(row -> rows.add(cells(row)));
        } else {
            addRows(blocks, remaining);
        }
    }

    /** Returns whether a cell does not only fill its row. */
    static boolean isStored(List<Block> cell) {
        return cell.stream().anyMatch(block -> block.start() != Run.NOT_STORED);
    }

    private Container cell(List<Block> content) {
        return content.getFirst().path.get(depth);
    }

    private Map<Integer, List<Block>> cells(List<Block> row) {
        Map<Integer, List<Block>> cells = new TreeMap<>();
        Block.children(row, depth).forEach(content -> cells.put(cell(content).column, content));
        return cells;
    }

    private void addRows(List<Block> blocks, List<Block> remaining) {
        Block.children(remaining, depth - 1)
                .forEach(row -> row.stream().filter(block -> block.start() != Run.NOT_STORED)
                        .forEach(block -> acceptedRows.put(accepted.source(block.markerAt), row)));
        Block.children(blocks, depth).stream().filter(RedlineRows::isStored)
                .forEach(content -> content.forEach(block -> pending.put(block.start(), content)));
        List<Block> previous = List.of();
        for (List<Block> row : Block.children(blocks, depth - 1)) {
            List<Block> after = row.stream().map(block -> acceptedRows.get(block.start())).filter(Objects::nonNull)
                    .findFirst().orElse(List.of());
            if (after.isEmpty()) {
                rows.add(cells(row));
                rows.getLast().values().removeIf(content -> !isStored(content));
            } else if (!after.equals(previous)) {
                rows.add(cells(after));
                rows.getLast().replaceAll((column, content) -> withSuggestions(content, row));
                previous = after;
            }
        }
    }

    /* Returns the blocks of the text for an accepted cell. A struck cell stays in its row if its column remains. */
    private List<Block> withSuggestions(List<Block> content, List<Block> row) {
        if (isStored(content)) {
            return content.stream().map(block -> pending.getOrDefault(accepted.source(block.markerAt), List.of()))
                    .distinct().flatMap(List::stream).toList();
        }
        return cells(row).values().stream()
                .filter(other -> Objects.equals(cell(other).id(), cell(content).id())
                        && cell(other).span("colspan") == 1
                        && other.stream().map(Block::start).noneMatch(acceptedRows::containsKey))
                .findFirst().orElse(content);
    }
}
