package dev.thalweg.richtext.internal.markup;

import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Comment;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.select.NodeVisitor;
import org.jspecify.annotations.Nullable;

/**
 * A tag, some characters, or a whole node.
 *
 * @param canonical one spelling for all tokens that parse to the same. It is HTML, except for a {@code node}
 * @param node      the node of the column, if it can have raw text or foreign elements
 * @param start     the position in the column, or {@link #UNKNOWN}
 */
record Token(String canonical, @Nullable Node node, int start, int end) {
    static final int UNKNOWN = -1;

    static Token of(String html) {
        return new Token(html, null, UNKNOWN, UNKNOWN);
    }

    boolean isLocated() {
        return start != UNKNOWN;
    }

    String html() {
        return node == null ? canonical : node.outerHtml();
    }

    /** Escapes all that could end a comment, raw text or an attribute value, in case that a browser sees one there. */
    static String escape(String text) {
        if (text.length() == 1 && "&<>\"\r".indexOf(text.charAt(0)) < 0) {
            return text;
        }
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
                .replace("\r", "&#13;");
    }

    static String startTag(Element element) {
        StringBuilder tag = new StringBuilder("<").append(element.normalName());
        for (Attribute attribute : element.attributes()) {
            tag.append(' ').append(attribute.getKey()).append("=\"").append(escape(attribute.getValue())).append('"');
        }
        return tag.append(element.tag().namespace().equals(Parser.NamespaceHtml) ? ">" : " foreign>").toString();
    }

    static String endTag(Element element) {
        return element.tag().isEmpty() ? "" : "</" + element.normalName() + ">";
    }

    static String canonical(Node root) {
        StringBuilder html = new StringBuilder();
        root.traverse(new NodeVisitor() {
            @Override
            public void head(Node node, int depth) {
                html.append(switch (node) {
                    case Element element -> startTag(element);
                    case TextNode text -> escape(text.getWholeText());
                    case DataNode data -> escape(data.getWholeData());
                    case Comment comment -> "<!--" + escape(comment.getData()) + "-->";
                    default -> "<!" + escape(node.outerHtml()) + ">";
                });
            }

            @Override
            public void tail(Node node, int depth) {
                html.append(node instanceof Element element ? endTag(element) : "");
            }
        });
        return html.toString();
    }
}
