package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the blocks of an export with the markup of a column. */
final class Rewrite {
    private final ParsedHtml column;
    private final Matching matching;
    private final List<LocatedBlock> blocks;
    private final BlockFrames blockFrames;
    private final RemovedFormats removed;
    private final Output out;
    private final SkippedLeaves skipped;
    /* The last block of the column that has been written, and whether nothing has been written since. */
    private @Nullable LocatedBlock previous;
    private boolean adjacent;
    /* The frames of the last block if it has no element of its own. */
    private @Nullable List<Frame> bare;

    private Rewrite(ParsedHtml column, ParsedHtml export, Matching matching, RemovedFormats removed) {
        this.column = column;
        this.matching = matching;
        this.removed = removed;
        blocks = matching.export;
        blocks.forEach(block -> LinkDefaults.adopt(block.units));
        blockFrames = new BlockFrames(column, export, new Models(blocks, matching), matching, removed);
        out = new Output(column);
        skipped = new SkippedLeaves(column, out);
    }

    /** Returns the tokens of the new HTML. */
    static List<Token> of(ParsedHtml column, ParsedHtml export, Matching matching, RemovedFormats removed) {
        Rewrite rewrite = new Rewrite(column, export, matching, removed);
        BitSet repairs = rewrite.repairs();
        rewrite.blocks.stream().filter(block -> !repairs.get(block.index)).forEach(block -> rewrite.write(block,
                block.index + 1 < export.blocks.size() ? export.blocks.get(block.index + 1).shared : 0));
        rewrite.skipped.end();
        rewrite.out.enter(List.of(), List.of());
        return rewrite.out.tokens;
    }

    /* Returns the blocks that the column lacks, and that the reader will add again. */
    private BitSet repairs() {
        BitSet repairs = new BitSet();
        for (LocatedBlock block : blocks.reversed()) {
            LocatedBlock source = matching.source(block);
            boolean emptyInContainer = block.units.isEmpty() && !block.content.path.isEmpty();
            boolean unchangedRepair = source != null && source.isRepair() && block.hasContentOf(source);
            repairs.set(block.index, emptyInContainer
                    && (block.isRepair() || unchangedRepair && isAddedAgain(block, repairs.get(block.index + 1))));
        }
        return repairs;
    }

    private boolean isAddedAgain(LocatedBlock block, boolean nextIsRepair) {
        int depth = block.content.path.size();
        LocatedBlock next = block.index + 1 < blocks.size() ? blocks.get(block.index + 1) : null;
        int sharedWithNext = next == null ? 0 : next.shared;
        boolean beginsContainer = block.shared < depth;
        return beginsContainer && switch (block.content.path.getLast().kind) {
            case ITEM -> sharedWithNext == depth && next != null && !canBeginItem(next, depth);
            case CELL -> {
                boolean followsCell = block.shared == depth - 1;
                boolean endsRow = sharedWithNext < depth - 1 || sharedWithNext < depth && nextIsRepair;
                yield followsCell && endsRow;
            }
            case DETAILS -> true;
            case QUOTE, LIST, TABLE, ROW, CONTENT, OTHER -> false;
        };
    }

    private static boolean canBeginItem(LocatedBlock block, int depth) {
        return block.content.path.size() == depth && block.content.type.equals("paragraph");
    }

    /** @param sharedWithNext how many of its containers the next block is in */
    private void write(LocatedBlock block, int sharedWithNext) {
        LocatedBlock matched = matching.source(block);
        Unit lastKept = block.units.reversed().stream().map(unit -> unit.kept).filter(Objects::nonNull).findFirst()
                .orElse(null);
        LocatedBlock source = matched == null || matched.isRepair() || lastKept == null && !matching.isHeir(block)
                ? null
                : matched;
        boolean separated = adjacent && previous != null && source != null && source.index == previous.index + 1;
        List<Frame> frames = blockFrames.of(block, previous, each -> !separated && each.equals(bare));
        LocatedBlock last = lastKept == null ? source : lastKept.block;
        if (source == null) {
            skipped.beforeNew(frames);
        } else {
            skipped.between(source.from, frames);
        }
        // A cell without content stands for an empty block only as long as it has no other.
        boolean vanishes = source != null && source.units.isEmpty() && source.own == null
                && Math.max(block.shared, sharedWithNext) == block.content.path.size();
        if (source != null && source.equals(last) && !vanishes && block.hasContentOf(source)
                && frames.equals(Frame.of(source.path))) {
            for (Leaf leaf : column.leaves.subList(source.from, source.to)) {
                out.enter(frames, Frame.of(leaf.inline()));
                out.add(leaf);
                skipped.pass(leaf);
            }
        } else {
            BlockContent content = new BlockContent(column, out, skipped, block, frames, removed);
            content.write(source);
            content.end(last != null && matching.isLastUser(block, last) ? last : null);
        }
        bare = block.isAtom() ? null : frames;
        adjacent = last != null;
        previous = last == null ? previous : last;
    }
}
