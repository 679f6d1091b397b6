package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.markup.Part.Unit;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the blocks of an export with the markup of a column. */
final class Rewrite {
    private final ParsedHtml column;
    private final Matching matching;
    private final BlockFrames blockFrames;
    private final Output out;
    private final SkippedLeaves skipped;
    /* The last block of the column that has been written, and whether nothing has been written since. */
    private @Nullable Part previous;
    private boolean adjacent;
    /* The frames of the last block if it has no element of its own. */
    private @Nullable List<Frame> bare;

    private Rewrite(ParsedHtml column, ParsedHtml export, List<Part> parts) {
        this.column = column;
        matching = new Matching(column.parts, parts);
        parts.forEach(part -> LinkDefaults.adopt(part.units));
        blockFrames = new BlockFrames(column, export, new Models(parts, matching), matching);
        out = new Output(column);
        skipped = new SkippedLeaves(column, out);
    }

    /** Returns the tokens of the new HTML. */
    static List<Token> of(ParsedHtml column, ParsedHtml export) {
        List<Part> parts = export.source.html.isEmpty() ? List.of() : export.parts;
        Part last = column.parts.getLast();
        if (export.endsWithSpareParagraph()
                && !(last.units.isEmpty() && last.type.equals("paragraph") && last.block.path.isEmpty())) {
            parts = parts.subList(0, parts.size() - 1);
        }
        Rewrite rewrite = new Rewrite(column, export, parts);
        BitSet repairs = rewrite.repairs(parts);
        parts.stream().filter(part -> !repairs.get(part.index)).forEach(part -> rewrite.write(part,
                part.index + 1 < export.parts.size() ? export.parts.get(part.index + 1).shared : 0));
        rewrite.skipped.between(column.leaves.size(), List.of());
        rewrite.out.enter(List.of(), List.of());
        return rewrite.out.tokens;
    }

    /* Returns the blocks that the column lacks, and that the reader will add again. */
    private BitSet repairs(List<Part> parts) {
        BitSet repairs = new BitSet();
        for (Part part : parts.reversed()) {
            Part source = matching.source(part);
            List<Container> path = part.block.path;
            Part next = part.index + 1 < parts.size() ? parts.get(part.index + 1) : null;
            boolean empty = part.units.isEmpty() && !path.isEmpty();
            if (empty && (part.isRepair() || source != null && source.isRepair() && part.hasContentOf(source))) {
                int shared = next == null ? 0 : next.shared;
                repairs.set(part.index, part.isRepair() || part.shared < path.size() && switch (path.getLast().kind) {
                    case ITEM -> next != null && shared == path.size()
                            && (next.block.path.size() > shared || !next.block.type.equals("paragraph"));
                    case CELL -> part.shared == path.size() - 1
                            && (shared < path.size() - 1 || shared < path.size() && repairs.get(part.index + 1));
                    case DETAILS -> true;
                    case QUOTE, LIST, TABLE, ROW, CONTENT, OTHER -> false;
                });
            }
        }
        return repairs;
    }

    /** @param sharedWithNext how many of its containers the next block is in */
    private void write(Part part, int sharedWithNext) {
        Part matched = matching.source(part);
        Unit lastKept = part.units.reversed().stream().map(unit -> unit.kept).filter(Objects::nonNull).findFirst()
                .orElse(null);
        Part source = matched == null || matched.isRepair() || lastKept == null && !matching.isHeir(part) ? null
                : matched;
        boolean separated = adjacent && previous != null && source != null && source.index == previous.index + 1;
        List<Frame> frames = blockFrames.of(part, previous, each -> !separated && each.equals(bare));
        Part last = lastKept == null ? source : lastKept.part;
        if (source == null) {
            skipped.beforeNew(frames);
        } else {
            skipped.between(source.from, frames);
        }
        // A cell without content stands for an empty block only as long as it has no other.
        boolean vanishes = source != null && source.units.isEmpty() && source.own == null
                && Math.max(part.shared, sharedWithNext) == part.block.path.size();
        if (source != null && source.equals(last) && !vanishes && part.hasContentOf(source)
                && frames.equals(Frame.of(source.path))) {
            for (Leaf leaf : column.leaves.subList(source.from, source.to)) {
                out.enter(frames, Frame.of(leaf.inline()));
                out.add(leaf);
                skipped.pass(leaf);
            }
        } else {
            BlockContent content = new BlockContent(column, out, skipped, part, frames);
            content.write(source);
            content.end(last != null && matching.isLastUser(part, last) ? last : null);
        }
        bare = part.isAtom() ? null : frames;
        adjacent = last != null;
        previous = last == null ? previous : last;
    }
}
