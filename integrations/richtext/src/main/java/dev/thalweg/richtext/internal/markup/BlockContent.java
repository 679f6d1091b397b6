package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.InlineFrames.Chosen;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Writes the content of one changed block. Typed characters become text, and kept ones keep their spelling. */
final class BlockContent {
    private final Output out;
    private final SkippedLeaves skipped;
    private final LocatedBlock block;
    private final List<Frame> frames;
    private final InlineFrames inline;
    private final boolean code;
    /* Whether a space would be invisible after what has been written. */
    private boolean afterSpace = true;
    private boolean lineIsEmpty = true;
    private boolean preservesSpace;
    private @Nullable Leaf previous;

    BlockContent(ParsedHtml column, Output out, SkippedLeaves skipped, LocatedBlock block, List<Frame> frames,
            RemovedFormats removed) {
        this.out = out;
        this.skipped = skipped;
        this.block = block;
        this.frames = frames;
        code = block.content.isCode();
        inline = new InlineFrames(column.rules, frames, code, removed);
    }

    /** @param source the block of the column whose leaves are next, or null for a new block */
    void write(@Nullable LocatedBlock source) {
        out.enter(frames, List.of());
        List<Unit> units = block.units;
        for (int from = 0, to = 0; from < units.size(); from = to) {
            while (to < units.size() && !isKept(units.get(to))) {
                to++;
            }
            if (to > from) {
                typed(from, to, source);
            } else {
                kept(to++);
            }
        }
    }

    /* Code shares no markup with other text, and its language can be anywhere in its elements. */
    private boolean fits(@Nullable LocatedBlock other) {
        return other != null && (!code && !other.content.isCode() || other.kind().equals(block.kind()));
    }

    private boolean isKept(Unit unit) {
        return unit.kept != null && fits(unit.kept.block);
    }

    private void kept(int index) {
        Unit unit = block.units.get(index);
        Unit old = Objects.requireNonNull(unit.kept);
        Leaf leaf = old.leaf;
        if (leaf == null) {
            return;
        }
        Chosen chosen = inline.ofKept(unit, leaf);
        boolean blank = unit.isSpace() || unit.isLineBreak();
        skipped.inside(leaf.index, frames, (afterSpace || blank) && !chosen.preservesSpace(), previous == null);
        skipped.pass(leaf);
        if (previous != null && !old.block.equals(previous.block)) {
            out.rejoin(frames, chosen.frames());
        }
        previous = leaf;
        boolean respelled = blank && !leaf.text.isEmpty() && leaf.preserved != chosen.preservesSpace();
        if (respelled) {
            add(index, chosen);
            return;
        } else if ((leaf.text.equals(" ") || leaf.isFiller()) && isInvisible(index, chosen)) {
            return;
        }
        out.enter(frames, chosen.frames());
        if (!old.values.equals(unit.values) && leaf.node instanceof Element image && unit.leaf != null
                && unit.leaf.node instanceof Element exported) {
            Element look = Spellings.copy(image);
            Spellings.differences(old.values, unit.values).forEach(name -> Spellings.take(look, name, exported));
            out.add(leaf, Token.of(Token.startTag(look)));
        } else {
            out.add(leaf);
        }
        written(unit, chosen);
    }

    private void typed(int from, int to, @Nullable LocatedBlock source) {
        LocatedBlock current = previous == null ? source : previous.block;
        Unit after = to < block.units.size() ? block.units.get(to).kept : null;
        Leaf following = after == null ? null : after.leaf;
        // What stood before the next character stays there, such as the blank line before a paragraph of an old post.
        for (Leaf next = skipped.next(); next != null && afterSpace && isUnshownIn(next, current)
                && !sharesInlineElement(next, following)
                && !leavesContinuedElement(next, from); next = skipped.next()) {
            skipped.inside(next.index + 1, frames, !preservesSpace && !code, previous == null);
        }
        Leaf next = skipped.next();
        List<Leaf> neighbours = new ArrayList<>();
        for (Leaf leaf : new Leaf[] {next != null && current != null && current.equals(next.block)
                && (next.shown ? !next.equals(following) : current.units.isEmpty()) ? next : null,
            previous, following}) {
            if (leaf != null && fits(leaf.block)) {
                neighbours.add(leaf);
            }
        }
        Chosen chosen = null;
        for (int i = from; i < to; i++) {
            Unit unit = block.units.get(i);
            if (chosen == null || !unit.marks.equals(block.units.get(i - 1).marks)) {
                chosen = inline.ofTyped(unit, neighbours);
                writeIcons(chosen, current, following);
            }
            add(i, chosen);
        }
    }

    private static boolean isUnshownIn(Leaf leaf, @Nullable LocatedBlock block) {
        return block != null && block.equals(leaf.block) && !leaf.shown && !leaf.isFiller();
    }

    /* Characters that continue an element are written before its end. Otherwise it would be repeated for them. */
    private boolean leavesContinuedElement(Leaf leaf, int typed) {
        return previous != null && !leaf.path.containsAll(previous.inline())
                && block.units.get(typed).marks.equals(block.units.get(typed - 1).marks);
    }

    private static boolean sharesInlineElement(Leaf leaf, @Nullable Leaf other) {
        return other != null && !leaf.inline().isEmpty() && other.inline().contains(leaf.inline().getFirst());
    }

    /*
     * Writes the next leaves that editors do not show, if typed characters would otherwise separate them from the words
     * of their element, or come before the icon with which it begins.
     */
    private void writeIcons(Chosen typed, @Nullable LocatedBlock current, @Nullable Leaf following) {
        List<Element> around = typed.frames().stream().map(Frame::origin).toList();
        List<Frame> open = List.copyOf(out.open);
        for (Leaf next = skipped.next(); next != null && isUnshownIn(next, current); next = skipped.next()) {
            boolean endsElement = next.inline().stream().anyMatch(each -> Frame.indexOf(open, each) >= 0
                    && !around.contains(each) && (following == null || !following.path.contains(each)));
            boolean beginsElement = next.inline().stream()
                    .anyMatch(each -> Frame.indexOf(open, each) < 0 && around.contains(each));
            if (!endsElement && !beginsElement) {
                return;
            }
            skipped.inside(next.index + 1, frames, afterSpace && !preservesSpace && !code, previous == null);
        }
    }

    /* Writes a unit as the export has it. Invisible spaces are left out, because each burst would add them again. */
    private void add(int index, Chosen chosen) {
        Unit unit = block.units.get(index);
        if (isInvisible(index, chosen)) {
            return;
        }
        out.enter(frames, chosen.frames());
        out.add(unit.isLineBreak() ? lineBreak() : !unit.isObject() ? Token.escape(unit.key)
                : Token.canonical(Objects.requireNonNull(Objects.requireNonNull(unit.leaf).node)));
        written(unit, chosen);
    }

    private boolean isInvisible(int index, Chosen chosen) {
        return block.units.get(index).isSpace() && !chosen.preservesSpace() && (afterSpace || endsLine(index));
    }

    private boolean endsLine(int index) {
        int next = index;
        while (next < block.units.size() && block.units.get(next).isSpace()) {
            next++;
        }
        return next == block.units.size() || block.units.get(next).isLineBreak();
    }

    private String lineBreak() {
        return code ? "\n" : "<br>";
    }

    private void written(Unit unit, Chosen chosen) {
        preservesSpace = chosen.preservesSpace();
        boolean collapses = unit.isSpace() && !preservesSpace;
        afterSpace = collapses || unit.isLineBreak();
        lineIsEmpty = unit.isLineBreak() || lineIsEmpty && collapses;
    }

    /**
     * Ends the block. An empty last line needs a line break to have a height.
     *
     * @param last the block of the column whose remaining leaves belong to this one
     */
    void end(@Nullable LocatedBlock last) {
        boolean filled = false;
        for (Leaf leaf = skipped.next(); last != null && leaf != null && leaf.index < last.to; leaf = skipped.next()) {
            skipped.inside(leaf.index + 1, frames, !preservesSpace && !code, true);
            boolean lineBreak = leaf.text.isEmpty() || code || preservesSpace && leaf.preserved;
            boolean lineWasFilled = !code && !lineIsEmpty && !last.units.isEmpty()
                    && last.units.getLast().isLineBreak();
            if (!leaf.shown && leaf.isFiller() && last.equals(leaf.block) && fits(last) && !block.isAtom()
                    && !lineWasFilled
                    && (last.units.isEmpty() ? block.units.isEmpty() : lineBreak)) {
                out.enter(frames, Frame.of(leaf.inline().stream()
                        .filter(each -> !each.hasText() || Frame.indexOf(out.open, each) >= 0).toList()));
                out.add(leaf);
                filled = true;
            }
        }
        if (code && block.units.isEmpty() && block.own != null
                && (last == null || !fits(last) || !last.units.isEmpty())) {
            out.enter(frames, Frame.of(List.of(block.own.child(0))));
        } else if (lineIsEmpty && !filled && !(code && block.units.isEmpty())) {
            out.enter(code ? List.copyOf(out.open) : frames, List.of());
            out.add(lineBreak());
        }
    }
}
