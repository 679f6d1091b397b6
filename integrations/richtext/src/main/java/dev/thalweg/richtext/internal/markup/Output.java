package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.ColumnFormat.Inherited;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jsoup.nodes.Element;

/** Collects the tokens of the new HTML. It writes each element and leaf of the column at most once as it was. */
final class Output {
    final List<Token> tokens = new ArrayList<>();
    /** The frames around the last token. */
    final List<Frame> open = new ArrayList<>();
    private final ParsedHtml column;
    private final List<Token> endTags = new ArrayList<>();
    private final Set<Element> usedElements = new HashSet<>();
    private final BitSet usedLeaves = new BitSet();
    /* By the inline frames that are written as a part of an earlier one. */
    private final Map<Frame, Frame> continued = new HashMap<>();

    Output(ParsedHtml column) {
        this.column = column;
    }

    /** Closes and opens elements, so that exactly some frames are open. */
    void enter(List<Frame> outer, List<Frame> inner) {
        List<Frame> frames = new ArrayList<>(outer);
        inner.forEach(frame -> frames.add(continued.getOrDefault(frame, frame)));
        int shared = Frame.shared(open, frames);
        while (open.size() > shared) {
            open.removeLast();
            tokens.add(endTags.removeLast());
        }
        frames.subList(shared, frames.size()).forEach(this::open);
    }

    /** Makes the inline frames after a join continue the open ones, as far as Enter would have made them of these. */
    void rejoin(List<Frame> outer, List<Frame> inner) {
        for (int i = 0; i < inner.size() && outer.size() + i < open.size(); i++) {
            Frame first = open.get(outer.size() + i);
            if (!isRepetition(inner.get(i).look(), first.look())) {
                return;
            }
            continued.put(inner.get(i), first);
        }
    }

    private boolean isRepetition(Element second, Element first) {
        return second.nameIs(first.normalName())
                && Token.startTag(second).equals(Token.startTag(Safety.repeated(first)))
                && column.rules.inside(second, Inherited.NOTHING).equals(column.rules.inside(first, Inherited.NOTHING));
    }

    private void open(Frame frame) {
        boolean ofColumn = column.has(frame.origin());
        boolean repeated = ofColumn && (frame.copyFor() != null || !usedElements.add(frame.origin()));
        Element look = repeated ? Safety.repeated(frame.look()) : frame.look();
        boolean original = ofColumn && look.equals(frame.origin());
        tokens.add(original ? column.source.startTag(look) : Token.of(Token.startTag(look)));
        endTags.add(original ? column.source.endTag(look) : Token.of(Token.endTag(look)));
        open.add(frame);
        add(frame.lead());
    }

    /** Adds HTML that is escaped, or comes from the export. */
    void add(String html) {
        if (!html.isEmpty()) {
            tokens.add(Token.of(html));
        }
    }

    void add(Leaf leaf) {
        add(leaf, leaf.token);
    }

    /** Adds a leaf of the column in another form. */
    void add(Leaf leaf, Token token) {
        if (leaf.node != null && !usedLeaves.get(leaf.index)) {
            usedLeaves.set(leaf.index);
            tokens.add(token);
        }
    }
}
