package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/** A listener to which the HTML reader reports the source nodes of each block and container that it creates. */
public interface HtmlTrace {
    HtmlTrace NONE = new HtmlTrace() {};

    /** Reports a text, a line break or an object of the next block. */
    default void node(Node node, boolean preservesSpace) {}

    /** Reports that the nodes since the last block were only white space. */
    default void noBlock() {}

    /** Reports that the nodes of some blocks belong to the next one instead. */
    default void merge(List<Block> parts) {}

    /** @param host the innermost block element around its content */
    default void block(Block block, Element host) {}

    default void container(Container container, Element element) {}
}
