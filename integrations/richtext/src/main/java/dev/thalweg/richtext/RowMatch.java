package dev.thalweg.richtext;

import dev.thalweg.richtext.BlockMatch.Link;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rows of tables that correspond in two versions, one to one. Without it, a cell of a deleted row could take the
 * place of an equal one in the next row, and a suggestion would strike half of each row.
 */
final class RowMatch {
    private record Pair(Container row, Container other) {}

    /* Corresponding rows have the same number. */
    private final Map<Container, Integer> numbers = new HashMap<>();

    private RowMatch() {}

    /** Pairs the rows with the largest weight of linked blocks, or returns null if no link contradicts that. */
    static @Nullable RowMatch of(List<Link> links, List<Block> one, List<Block> other, ToIntFunction<Block> weight) {
        Map<Pair, Integer> weights = new LinkedHashMap<>();
        for (Link link : links) {
            Container row = rowOf(one.get(link.from()));
            Container otherRow = rowOf(other.get(link.otherFrom()));
            if (row != null && otherRow != null) {
                weights.merge(new Pair(row, otherRow), weight.applyAsInt(one.get(link.from())), Integer::sum);
            }
        }
        RowMatch match = new RowMatch();
        weights.entrySet().stream().sorted(Map.Entry.<Pair, Integer>comparingByValue().reversed())
                .map(Map.Entry::getKey).forEachOrdered(match::add);
        return match.numbers.size() == 2 * weights.size() ? null : match;
    }

    /** Returns the innermost row of a block. A cell that spans several rows belongs to none. */
    static @Nullable Container rowOf(Block block) {
        for (int depth = block.path.size() - 1; depth > 0; depth--) {
            if (block.path.get(depth).kind == Container.Kind.CELL) {
                return block.path.get(depth).span("rowspan") > 1 ? null : block.path.get(depth - 1);
            }
        }
        return null;
    }

    private void add(Pair pair) {
        if (!numbers.containsKey(pair.row()) && !numbers.containsKey(pair.other())) {
            int number = numbers.size();
            numbers.put(pair.row(), number);
            numbers.put(pair.other(), number);
        }
    }

    /** Returns whether two blocks are in rows that do not correspond. */
    boolean separates(Block block, Block other) {
        return rowOf(block) != null && rowOf(other) != null && !name(block).equals(name(other));
    }

    /** Returns a name that only the blocks of corresponding rows share, or the empty string outside of rows. */
    String name(Block block) {
        Container row = rowOf(block);
        if (row == null) {
            return "";
        }
        numbers.putIfAbsent(row, numbers.size());
        return numbers.get(row) + "\n";
    }
}
