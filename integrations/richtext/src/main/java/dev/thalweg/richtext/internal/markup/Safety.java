package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Schema;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.CDataNode;
import org.jsoup.nodes.Comment;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;

/** The rules by which an edit cannot make code of the markup that other programs have written. */
final class Safety {
    private static final Set<String> RAW_TEXT = Set.of("script", "style", "textarea", "title", "xmp", "plaintext",
            "iframe",
            "noembed", "noframes", "noscript");
    /* What they contain is text for one parser and markup for another, depending on its age or on scripting. */
    private static final Set<String> DISPUTED = Set.of("noscript", "svg", "math", "select");
    /* Frameworks run code in attributes of any name, also in data attributes, so only known ones are repeated. */
    private static final Set<String> REPEATED = Set.of("class", "style", "dir", "lang", "title", "align", "valign",
            "width",
            "height", "color", "bgcolor", "face", "size", "border", "cellpadding", "cellspacing", "nowrap", "scope",
            "colspan", "rowspan", "colwidth", "start", "type", "reversed", "open", "href", "target", "rel", "role",
            "aria-level", "aria-checked", "data-type", "data-list", "data-checked", "data-color", "data-colwidth",
            "data-language", "data-target", "data-rel", "data-class");
    private static final String EMBEDDING = "object, applet, video, audio, canvas";
    private static final Pattern ACTIVE_STYLE = Pattern.compile("(?i)\\\\|/\\*|expression|script:|behavior|binding");

    private Safety() {}

    /** Returns whether the content of an element is no ordinary HTML. It is kept or deleted as a whole. */
    static boolean isSealed(Element element) {
        return RAW_TEXT.contains(element.normalName()) || element.nameIs("template")
                || !element.tag().namespace().equals(Parser.NamespaceHtml);
    }

    /** Returns whether a browser might be inside a script, a tag or a comment where this parser sees text. */
    static boolean isAmbiguous(Document document) {
        return document.nodeStream().anyMatch(node -> node.nameIs("plaintext") || node.nameIs("frameset")
                || hidesMarkup(node) && (node instanceof CDataNode && !isInside(node, Set.of("svg", "math"))
                        || isInside(node, DISPUTED))
                || node instanceof Element element && RAW_TEXT.contains(element.normalName()) && isUnclosed(element));
    }

    private static boolean isInside(Node node, Set<String> names) {
        Node each = node;
        while (each != null && !names.contains(each.normalName())) {
            each = each.parentNode();
        }
        return each != null;
    }

    private static boolean hidesMarkup(Node node) {
        return switch (node) {
            case Comment comment -> comment.getData().contains("<");
            case DataNode data -> data.getWholeData().contains("<");
            case CDataNode data -> data.getWholeText().contains("<");
            case TextNode text -> text.getWholeText().contains("<") && text.parentNode() instanceof Element parent
                    && RAW_TEXT.contains(parent.normalName());
            case Element element -> element.attributes().asList().stream()
                    .anyMatch(each -> each.getKey().contains("<") || each.getValue().contains("<"));
            default -> false;
        };
    }

    /* Browsers ignore the slash in <script/>. */
    private static boolean isUnclosed(Element element) {
        return element.tag().namespace().equals(Parser.NamespaceHtml) && (element.endSourceRange().isImplicit()
                || element.endSourceRange().endPos() <= element.sourceRange().endPos());
    }

    /** Counts what no edit may add or double: ids, handlers and other such attributes, comments, scripts and forms. */
    static Map<String, Long> unrepeatable(String html) {
        return Jsoup.parse(html).nodeStream().flatMap(node -> switch (node) {
            case Comment comment -> Stream.of(Token.canonical(comment));
            case Element element -> isSealed(element) ? Stream.of(Token.canonical(element)) : unrepeatable(element);
            default -> Stream.<String>empty();
        }).collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    }

    private static Stream<String> unrepeatable(Element element) {
        Element copy = repeated(element);
        // Users can add pictures themselves.
        Set<String> exported = element.nameIs("img") ? Set.of("src", "alt") : Set.of();
        return Stream.concat(copy.nameIs(element.normalName()) ? Stream.empty() : Stream.of(element.normalName()),
                element.attributes().asList().stream()
                        .filter(each -> !copy.hasAttr(each.getKey()) && !exported.contains(each.getKey()))
                        .map(each -> each.getKey() + "=" + each.getValue()));
    }

    /** Returns the element for a second part of an element. It has no id, event handler or unsafe address, and is no form. */
    static Element repeated(Element element) {
        Element copy = new Element(
                element.nameIs("form") ? "div" : element.is(EMBEDDING) ? "span" : element.normalName());
        for (Attribute attribute : element.attributes()) {
            String name = attribute.getKey();
            String value = attribute.getValue();
            boolean unsafe = name.equals("style") && ACTIVE_STYLE.matcher(value).find() || name.equals("href")
                    && Schema.STANDARD.mark("link", JsonObject.of("href", JsonValue.of(value))) == null;
            if (REPEATED.contains(name) && !unsafe) {
                copy.attr(name, value);
            }
        }
        return copy;
    }
}
