package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.InlineFrames.Chosen;
import dev.thalweg.richtext.internal.markup.Part.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Writes the content of one changed block. Typed characters become text, and kept ones keep their spelling. */
final class BlockContent {
    private final Output out;
    private final SkippedLeaves skipped;
    private final Part part;
    private final List<Frame> frames;
    private final InlineFrames inline;
    private final boolean code;
    /* Whether a space would be invisible after what has been written. */
    private boolean afterSpace = true;
    private boolean lineIsEmpty = true;
    private boolean preservesSpace;
    private @Nullable Leaf previous;

    BlockContent(ParsedHtml column, Output out, SkippedLeaves skipped, Part part, List<Frame> frames) {
        this.out = out;
        this.skipped = skipped;
        this.part = part;
        this.frames = frames;
        code = part.block.isCode();
        inline = new InlineFrames(column.rules, frames, code);
    }

    /** @param source the block of the column whose leaves are next, or null for a new block */
    void write(@Nullable Part source) {
        out.enter(frames, List.of());
        List<Unit> units = part.units;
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
    private boolean fits(@Nullable Part other) {
        return other != null && (!code && !other.block.isCode() || other.kind().equals(part.kind()));
    }

    private boolean isKept(Unit unit) {
        return unit.kept != null && fits(unit.kept.part);
    }

    private void kept(int index) {
        Unit unit = part.units.get(index);
        Unit old = Objects.requireNonNull(unit.kept);
        Leaf leaf = old.leaf;
        if (leaf == null) {
            return;
        }
        Chosen chosen = inline.ofKept(unit, leaf);
        boolean blank = unit.isSpace() || unit.isLineBreak();
        skipped.inside(leaf.index, frames, (afterSpace || blank) && !chosen.preservesSpace(), previous == null);
        skipped.pass(leaf);
        if (previous != null && !old.part.equals(previous.part)) {
            out.rejoin(frames, chosen.frames());
        }
        previous = leaf;
        boolean respelled = blank && !leaf.text.isEmpty() && leaf.preserved != chosen.preservesSpace();
        if (respelled || leaf.text.equals(" ")) {
            add(index, chosen);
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

    private void typed(int from, int to, @Nullable Part source) {
        Part current = previous == null ? source : previous.part;
        // What stood before the next character stays there, such as the blank line before a paragraph of an old post.
        for (Leaf next = skipped.next(); afterSpace && next != null && current != null && current.equals(next.part)
                && !next.shown && !next.isFiller(); next = skipped.next()) {
            skipped.inside(next.index + 1, frames, !preservesSpace && !code, previous == null);
        }
        Unit after = to < part.units.size() ? part.units.get(to).kept : null;
        Leaf following = after == null ? null : after.leaf;
        Leaf next = skipped.next();
        List<Leaf> neighbours = new ArrayList<>();
        for (Leaf leaf : new Leaf[] {next != null && current != null && current.equals(next.part)
                && (next.shown ? !next.equals(following) : current.units.isEmpty()) ? next : null,
            previous, following}) {
            if (leaf != null && fits(leaf.part)) {
                neighbours.add(leaf);
            }
        }
        Chosen chosen = null;
        for (int i = from; i < to; i++) {
            Unit unit = part.units.get(i);
            if (chosen == null || !unit.marks.equals(part.units.get(i - 1).marks)) {
                chosen = inline.ofTyped(unit, neighbours);
            }
            add(i, chosen);
        }
    }

    /* Writes a unit as the export has it. Invisible spaces are left out, because each burst would add them again. */
    private void add(int index, Chosen chosen) {
        Unit unit = part.units.get(index);
        if (unit.isSpace() && !chosen.preservesSpace() && (afterSpace || endsLine(index))) {
            return;
        }
        out.enter(frames, chosen.frames());
        out.add(unit.isLineBreak() ? lineBreak() : !unit.isObject() ? Token.escape(unit.key)
                : Token.canonical(Objects.requireNonNull(Objects.requireNonNull(unit.leaf).node)));
        written(unit, chosen);
    }

    private boolean endsLine(int index) {
        int next = index;
        while (next < part.units.size() && part.units.get(next).isSpace()) {
            next++;
        }
        return next == part.units.size() || part.units.get(next).isLineBreak();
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
    void end(@Nullable Part last) {
        boolean filled = false;
        for (Leaf leaf = skipped.next(); last != null && leaf != null && leaf.index < last.to; leaf = skipped.next()) {
            skipped.inside(leaf.index + 1, frames, !preservesSpace && !code, true);
            boolean lineBreak = leaf.text.isEmpty() || code || preservesSpace && leaf.preserved;
            if (!leaf.shown && leaf.isFiller() && last.equals(leaf.part) && fits(last) && !part.isAtom()
                    && (last.units.isEmpty() ? part.units.isEmpty() : lineBreak)) {
                out.enter(frames, Frame.of(leaf.inline().stream()
                        .filter(each -> !each.hasText() || Frame.indexOf(out.open, each) >= 0).toList()));
                out.add(leaf);
                filled = true;
            }
        }
        if (code && part.units.isEmpty() && part.own != null
                && (last == null || !fits(last) || !last.units.isEmpty())) {
            out.enter(frames, Frame.of(List.of(part.own.child(0))));
        } else if (lineIsEmpty && !filled && !(code && part.units.isEmpty())) {
            out.enter(code ? List.copyOf(out.open) : frames, List.of());
            out.add(lineBreak());
        }
    }
}
