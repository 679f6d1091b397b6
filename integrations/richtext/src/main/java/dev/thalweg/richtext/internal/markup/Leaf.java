package dev.thalweg.richtext.internal.markup;

import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/** What is kept or deleted as a whole: a character, a run of white space, an object, or a node that the reader skips. */
final class Leaf {
    final int index;
    /** The number of tokens before it. */
    final int position;
    /** Null for the leaf that marks the place of an empty block. */
    final @Nullable Node node;
    /** Empty unless the node is a text. */
    final String text;
    /** The elements around it, outermost first. */
    final List<Element> path;
    final Token token;
    final boolean preserved;
    /** The block that it is in, even if that does not show it. */
    @Nullable
    LocatedBlock block;
    boolean shown;

    Leaf(int index, int position, @Nullable Node node, String text, List<Element> path, Token token,
            boolean preserved) {
        this.index = index;
        this.position = position;
        this.node = node;
        this.text = text;
        this.path = path;
        this.token = token;
        this.preserved = preserved;
    }

    static boolean isSpace(String text) {
        return !text.isEmpty() && isSpace(text.charAt(0));
    }

    static boolean isSpace(char character) {
        return " \t\n\f\r".indexOf(character) >= 0;
    }

    boolean isCollapsible() {
        return !preserved && isSpace(text);
    }

    /** Returns whether this, unless it is shown, only gives height to an empty line. */
    boolean isFiller() {
        return node instanceof TextNode ? text.equals("\u00A0") || preserved && text.equals("\n")
                : node != null && node.nameIs("br");
    }

    /** Returns whether this draws the checkbox or the bullet of an item. */
    boolean isItemMarker() {
        return node instanceof Element element && path.stream().anyMatch(each -> each.nameIs("li"))
                && element.is(".ql-ui, input[type=checkbox], label:has(input[type=checkbox])");
    }

    /** Returns whether this means nothing without its parent. */
    boolean isDependent() {
        return node == null || isSpace(text) || isFiller() || isItemMarker()
                || node instanceof Element element && element.is("colgroup, thead, tbody, tfoot, tr, caption");
    }

    /** Returns the elements around it inside its block. */
    List<Element> inline() {
        return path.subList(block == null ? path.size() : Math.min(block.path.size(), path.size()), path.size());
    }
}
