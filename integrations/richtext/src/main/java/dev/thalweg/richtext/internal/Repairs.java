package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.ArrayList;
import java.util.List;

/** Adds the paragraphs, cells and parts of details that the schema requires. */
public final class Repairs {
    private final Schema schema;
    private final InputLimits limits;
    private final boolean items;
    private final List<Block> repaired = new ArrayList<>();

    private Repairs(Schema schema, InputLimits limits, boolean items) {
        this.schema = schema;
        this.limits = limits;
        this.items = items;
    }

    /**
     * Returns the blocks with those that were added.
     *
     * @param items whether list items must begin with a paragraph
     */
    public static List<Block> apply(Schema schema, List<Block> blocks, InputLimits limits, boolean items) {
        Repairs repairs = new Repairs(schema, limits, items);
        repairs.repair(blocks, 0);
        return blocks.isEmpty() ? List.of(new Block(schema, Block.PARAGRAPH, List.of())) : repairs.repaired;
    }

    private void repair(List<Block> blocks, int depth) {
        for (List<Block> child : Block.children(blocks, depth)) {
            Block first = child.getFirst();
            if (first.path.size() == depth) {
                repaired.add(first);
                limits.checkBlocks(repaired.size());
                continue;
            }
            List<Container> path = first.path.subList(0, depth + 1);
            Kind kind = path.getLast().kind;
            boolean nested = first.path.size() > path.size();
            if (kind == Kind.ITEM && items && (nested || !first.type.equals("paragraph"))) {
                repaired.add(new Block(schema, Block.PARAGRAPH, path));
            } else if (kind == Kind.DETAILS && nested) {
                repaired.add(new Block(schema, Block.SUMMARY, path));
            }
            repair(kind == Kind.TABLE ? Tables.complete(child, depth) : child, depth + 1);
            if (kind == Kind.DETAILS && child.getLast().path.size() == path.size()) {
                repaired.add(new Block(schema, Block.PARAGRAPH, path));
                repaired.getLast().path.add(Container.of("detailsContent", JsonObject.EMPTY));
            }
        }
    }
}
