package dev.thalweg.richtext;

import dev.thalweg.richtext.Container.Kind;
import java.util.ArrayList;
import java.util.List;

/** Adds the paragraphs and cells that the schema requires. */
final class Repairs {
    private Repairs() {}

    static List<Block> apply(List<Block> blocks, InputLimits limits) {
        List<Block> repaired = new ArrayList<>();
        repair(blocks, 0, repaired, limits);
        return repaired.isEmpty() ? List.of(new Block(Block.PARAGRAPH, List.of())) : repaired;
    }

    private static void repair(List<Block> blocks, int depth, List<Block> repaired, InputLimits limits) {
        for (List<Block> child : Block.children(blocks, depth)) {
            Block first = child.getFirst();
            if (first.path.size() == depth) {
                repaired.add(first);
                limits.checkBlocks(repaired.size());
                continue;
            }
            Kind kind = first.path.get(depth).kind;
            if (kind == Kind.ITEM && (first.path.size() > depth + 1 || !first.type.equals("paragraph"))) {
                repaired.add(new Block(Block.PARAGRAPH, first.path.subList(0, depth + 1)));
            }
            repair(kind == Kind.TABLE ? Tables.complete(child, depth) : child, depth + 1, repaired, limits);
        }
    }
}
