package dev.thalweg.richtext;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Comment;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Reports the markup that {@link HtmlReader} passes over, unless it only concerns the layout of a page. */
final class HtmlOmissions {
    /* Inline elements that are read, or that mean nothing. */
    private static final Set<String> ELEMENTS = Set.of("a", "b", "strong", "i", "em", "s", "del", "strike", "u", "sub",
            "sup", "code", "tt", "kbd", "samp", "mark", "span", "font", "br", "wbr", "nobr", "label", "meta", "link",
            "picture", "source", "col", "colgroup");
    private static final Set<String> ATTRIBUTES = Set.of("class", "style", "lang", "dir", "role", "align", "valign",
            "href", "target", "rel", "type", "start", "colspan", "rowspan", "colwidth", "width", "height", "border",
            "cellspacing", "cellpadding", "nowrap", "clear", "size", "color", "face", "open", "contenteditable",
            "spellcheck", "tabindex", "charset", "content", "http-equiv", "noshade", "scope");
    /* What programs write for themselves: conditions of Word, and the bounds of a selection. */
    private static final Pattern GENERATED = Pattern
            .compile("\\s*+(?:\\[if |\\[endif|(?:Start|End)Fragment|\\?xml|\\z)");
    /* The elements that are left out although a page shows an image or words for them. */
    private static final String SHOWN = "svg, select, input[value]:not([type=hidden], [type=checkbox], [type=radio])";
    private static final Pattern TAG_START = Pattern.compile("</?[a-zA-Z]");

    private final Input input;
    private final Set<String> linked = new HashSet<>();

    HtmlOmissions(String html, Document document, Input input) {
        this.input = input;
        document.select("a[href^=#]").forEach(link -> linked.add(link.attr("href").substring(1)));
        document.nodeStream(Comment.class).filter(comment -> !GENERATED.matcher(comment.getData()).lookingAt())
                .forEach(comment -> input.omit("comment", comment.getData().strip()));
        document.head().select("script").forEach(this::whole);
        // The parser drops a tag that the input ends in.
        var unfinished = TAG_START.matcher(html);
        if (unfinished.find(html.lastIndexOf('>') + 1)) {
            input.omit("element", html.substring(unfinished.start()).strip(), true);
        }
    }

    /** Reports an element that is left out with its content. */
    void whole(Element element) {
        boolean empty = element.childNodeSize() == 0 && !element.hasAttr("src") && !element.hasAttr("data")
                && !element.nameIs("input");
        if (!empty && !element.nameIs("style") && !element.nameIs("xml") && !element.hasClass("ql-ui")
                && !element.hasClass("ql-cursor")) {
            input.omit(element.nameIs("svg") ? "image" : "element", element.outerHtml(), element.is(SHOWN));
        }
    }

    /** Reports what is lost of an element whose content is read. Those with a prefix are Word's. */
    void tag(Element element, boolean block) {
        String name = element.normalName();
        if (name.contains(":")) {
            return;
        } else if (!block && !ELEMENTS.contains(name)) {
            input.omit("element", "<" + name + element.attributes().html() + ">");
            return;
        }
        for (Attribute attribute : element.attributes()) {
            String key = attribute.getKey();
            boolean lost = key.equals("id") || key.equals("name") ? linked.contains(attribute.getValue())
                    : !ATTRIBUTES.contains(key) && !key.startsWith("data-") && !key.startsWith("aria-")
                            && !key.contains(":") && !(key.equals("title") && element.hasAttr("href"));
            if (lost) {
                input.omit("attribute", name + " " + attribute.html());
            }
        }
    }
}
