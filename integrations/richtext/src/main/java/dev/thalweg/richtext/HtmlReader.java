package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** Reads HTML as blocks. Elements that the schema lacks are replaced by their content. */
final class HtmlReader {
    /** Elements without meaning here that separate paragraphs. */
    static final Set<String> DIVISIONS = Set.of("address", "article", "aside", "caption", "center", "dd", "details",
            "div", "dl", "dt", "fieldset", "figcaption", "figure", "footer", "form", "header", "hgroup", "legend",
            "main", "nav", "section", "summary");
    private static final Set<String> INVISIBLE = Set.of("script", "style", "template", "title", "noscript", "iframe",
            "noembed", "noframes", "svg", "select", "xml");
    private static final Pattern CLIPBOARD_HEADER = Pattern.compile("\\AVersion:[\\d.]+\\nStartHTML:[^<]*");
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,9}");
    /* About the stored length of an entry of $in. */
    private static final int ENTRY_LENGTH = 32;

    /** What an element passes on to its content. */
    private record Context(JsonObject marker, JsonObject marks, boolean preserveSpace) {
        Context in(JsonObject block) {
            return new Context(block, marks, preserveSpace);
        }
    }

    private final InputLimits limits;
    private final Styles styles;
    private final List<Block> blocks = new ArrayList<>();
    private final List<Container> path = new ArrayList<>();
    private InlineContent content = new InlineContent();
    private long expandedLength;

    private HtmlReader(InputLimits limits, Styles styles) {
        this.limits = limits;
        this.styles = styles;
    }

    static List<Block> read(String html, InputLimits limits) {
        Document document = Jsoup.parse(CLIPBOARD_HEADER.matcher(html).replaceFirst(""));
        document.traverse((node, depth) -> limits.checkElementDepth(node instanceof Element ? depth - 2 : 0));
        HtmlReader reader = new HtmlReader(limits, new Styles(document));
        WordLists.convert(document, reader.styles);
        Context context = new Context(Block.PARAGRAPH, JsonObject.EMPTY, false);
        reader.children(document.body(), context);
        reader.endBlock(context);
        return Repairs.apply(reader.blocks, limits);
    }

    private void children(Element parent, Context context) {
        for (Node child : parent.childNodes()) {
            node(child, context);
        }
    }

    private void node(Node node, Context context) {
        if (node instanceof TextNode text) {
            content.text(text.getWholeText(), context.marks(), context.preserveSpace());
        } else if (node instanceof Element element) {
            Map<String, String> style = styles.of(element);
            if (isVisible(element, style)) {
                element(element, style, context);
            }
        }
    }

    private static boolean isVisible(Element element, Map<String, String> style) {
        return !INVISIBLE.contains(element.normalName()) && !element.hasAttr("hidden")
                && !"none".equals(style.get("display")) && !"ignore".equals(style.get("mso-list"))
                && !element.hasClass("Apple-interchange-newline");
    }

    private void element(Element element, Map<String, String> style, Context outer) {
        String name = element.normalName();
        String space = style.get("white-space");
        Context context = new Context(outer.marker(), marks(element, style, outer.marks()),
                space == null ? outer.preserveSpace() : space.startsWith("pre") || space.equals("break-spaces"));
        if (DIVISIONS.contains(name)) {
            endBlock(outer);
            children(element, context);
            endBlock(context);
            return;
        }
        switch (name) {
            case "br" -> content.lineBreak(context.marks());
            case "img" -> embed("image", values(element, "src", "alt", "title", "width", "height"), context);
            case "p", "li" -> textBlock(element, outer, context);
            case "h1", "h2", "h3", "h4", "h5", "h6" -> textBlock(element, outer, context.in(
                    Schema.marker(Schema.BLOCK, "heading",
                            JsonObject.of("level", JsonValue.of(name.charAt(1) - '0')))));
            case "hr" -> {
                endBlock(outer);
                add(Schema.marker(Schema.BLOCK, "horizontalRule", JsonObject.EMPTY), List.of());
            }
            case "pre" -> {
                endBlock(outer);
                code(element);
            }
            case "blockquote" -> {
                endBlock(outer);
                fill(Container.of("blockquote", JsonObject.EMPTY), element, context);
            }
            case "ul", "ol", "menu" -> {
                endBlock(outer);
                list(name.equals("ol") ? "orderedList" : "bulletList", element, context);
            }
            case "table" -> {
                endBlock(outer);
                table(element, context);
            }
            default -> inline(element, style, context);
        }
    }

    private void inline(Element element, Map<String, String> style, Context context) {
        if (element.attr("data-type").equals("mention")) {
            JsonObject.Builder mention = JsonObject.builder();
            Map.of("id", "data-id", "label", "data-label", "mentionSuggestionChar", "data-mention-suggestion-char")
                    .forEach((name, attribute) -> mention.putIfPresent(name,
                            element.hasAttr(attribute) ? InputLimits.wellFormed(element.attr(attribute)) : null));
            embed("mention", mention.build(), context);
        } else if (element.hasClass("Apple-converted-space") || style.containsKey("mso-spacerun")) {
            content.text(element.wholeText().replace('\u00A0', ' '), context.marks(), context.preserveSpace());
        } else {
            children(element, context);
        }
    }

    private static JsonObject marks(Element element, Map<String, String> style, JsonObject outer) {
        String weight = style.getOrDefault("font-weight", "");
        String slant = style.getOrDefault("font-style", "");
        String decoration = style.getOrDefault("text-decoration", "");
        JsonObject marks = switch (element.normalName()) {
            case "b", "strong" -> outer.with("bold", Attributes.TRUE);
            case "i", "em" -> outer.with("italic", Attributes.TRUE);
            case "s", "del", "strike" -> outer.with("strike", Attributes.TRUE);
            case "u" -> outer.with("underline", Attributes.TRUE);
            case "code", "tt", "kbd", "samp" -> outer.with("code", Attributes.TRUE);
            case "a" -> {
                JsonObject link = Schema.attributes("link", values(element, "href", "title"), "");
                yield link.has("href") ? outer.with("link", link) : outer;
            }
            default -> outer;
        };
        if (weight.startsWith("bold") || INTEGER.matcher(weight).matches() && Integer.parseInt(weight) >= 600) {
            marks = marks.with("bold", Attributes.TRUE);
        } else if (weight.equals("normal") || weight.equals("lighter") || INTEGER.matcher(weight).matches()) {
            marks = Attributes.without(marks, "bold");
        }
        if (slant.equals("italic") || slant.startsWith("oblique")) {
            marks = marks.with("italic", Attributes.TRUE);
        } else if (slant.equals("normal")) {
            marks = Attributes.without(marks, "italic");
        }
        if (decoration.contains("line-through")) {
            marks = marks.with("strike", Attributes.TRUE);
        }
        // Word processors underline links with a style, on an element inside the link or around it.
        if (decoration.contains("underline") && !marks.has("link")
                && !(element.childNodeSize() == 1 && element.childNode(0).nameIs("a"))) {
            marks = marks.with("underline", Attributes.TRUE);
        }
        return marks;
    }

    /* Returns the attributes that are not empty. */
    private static JsonObject values(Element element, String... names) {
        JsonObject.Builder values = JsonObject.builder();
        for (String name : names) {
            String value = InputLimits.wellFormed(element.attr(name));
            if (Set.of("width", "height", "start", "colspan", "rowspan").contains(name)
                    && INTEGER.matcher(value.strip()).matches()) {
                values.put(name, Integer.parseInt(value.strip()));
            } else if (!value.isEmpty()) {
                values.put(name, value);
            }
        }
        return values.build();
    }

    private void embed(String type, JsonObject values, Context context) {
        content.embed(Attributes.merge(JsonObject.EMPTY, Schema.marker(Schema.EMBED, type, values), context.marks()));
    }

    private void textBlock(Element element, Context outer, Context context) {
        endBlock(outer);
        int before = blocks.size();
        children(element, context);
        endBlock(context);
        if (blocks.size() == before) {
            add(context.marker(), List.of());
        }
    }

    private void endBlock(Context context) {
        if (!content.isEmpty()) {
            List<Run> runs = content.finish();
            Run only = runs.size() == 1 ? runs.getFirst() : null;
            if (only != null && only.embed().equals("image") && !only.attributes().has("link")
                    && context.marker().equals(Block.PARAGRAPH)) {
                add(Schema.marker(Schema.BLOCK, "image", only.embedAttributes()), List.of());
            } else {
                add(context.marker(), runs);
            }
        }
        content = new InlineContent();
    }

    private void add(JsonObject marker, List<Run> runs) {
        Block block = new Block(marker, path);
        block.runs.addAll(runs);
        blocks.add(block);
        limits.checkBlocks(blocks.size());
        limits.checkDepth(path.size());
        expandedLength += (long) ENTRY_LENGTH * path.size();
        for (Run run : runs) {
            JsonObject link = Attributes.object(run.attributes(), "link");
            expandedLength += run.text().length() + Attributes.string(link, "href", "").length()
                    + Attributes.string(link, "title", "").length();
        }
        limits.checkExpandedLength(expandedLength);
    }

    private void code(Element pre) {
        Element named = pre.selectFirst("[class*=language-]");
        String language = named == null ? null
                : named.classNames().stream().filter(name -> name.matches("language-.+")).findFirst()
                        .map(name -> InputLimits.wellFormed(name.substring("language-".length()))).orElse(null);
        InlineContent code = new InlineContent();
        code.text(pre.wholeText(), JsonObject.EMPTY, true);
        add(Schema.marker(Schema.BLOCK, "codeBlock", JsonObject.builder().putIfPresent("language", language).build()),
                code.finish());
    }

    /* Reads an element as the content of a container, which gets at least one block. */
    private void fill(Container container, Element element, Context context) {
        path.add(container);
        textBlock(element, context, context.in(Block.PARAGRAPH));
        path.removeLast();
    }

    private void list(String type, Element list, Context outer) {
        Context context = outer.in(Block.PARAGRAPH);
        path.add(Container.of(type, values(list, "start", "type")));
        // What stands between items, such as a nested list, belongs to the item before it.
        path.add(Container.of("listItem", JsonObject.EMPTY));
        for (Node child : list.childNodes()) {
            if (child.nameIs("li")) {
                endBlock(context);
                path.set(path.size() - 1, Container.of("listItem", JsonObject.EMPTY));
            }
            if (!(child instanceof TextNode text && text.isBlank() && content.isEmpty())) {
                node(child, context);
            }
        }
        endBlock(context);
        path.removeLast();
        path.removeLast();
    }

    private void table(Element table, Context context) {
        List<Element> rows = new ArrayList<>();
        for (Element child : table.children()) {
            if (child.nameIs("caption")) {
                node(child, context);
            } else {
                rows.addAll(child.nameIs("tr") ? List.of(child) : child.children());
            }
        }
        path.add(Container.of("table", JsonObject.EMPTY));
        // For each column, the first row that no cell from above covers.
        Map<Integer, Integer> free = new HashMap<>();
        for (int row = 0; row < rows.size(); row++) {
            if (isVisible(rows.get(row), styles.of(rows.get(row)))) {
                path.add(Container.of("tableRow", JsonObject.EMPTY));
                row(rows.get(row), row, free, context);
                path.removeLast();
            }
        }
        path.removeLast();
    }

    private void row(Element row, int index, Map<Integer, Integer> free, Context context) {
        int column = 0;
        for (Element element : row.children()) {
            if (!element.nameIs("td") && !element.nameIs("th")) {
                continue;
            }
            Map<String, String> style = styles.of(element);
            String align = style.getOrDefault("text-align", element.attr("align").toLowerCase(Locale.ROOT));
            Container cell = Container.of(element.nameIs("th") ? "tableHeader" : "tableCell",
                    values(element, "colspan", "rowspan").with("align", JsonValue.of(align)));
            int first = column;
            while (free.getOrDefault(column, 0) > index) {
                column++;
            }
            cell.column = column;
            for (int end = column + cell.span("colspan"), rows = cell.span("rowspan"); column < end; column++) {
                if (rows > 1) {
                    free.put(column, index + rows);
                }
            }
            expandedLength += (long) ENTRY_LENGTH * (column - first);
            fill(cell, element, new Context(Block.PARAGRAPH, marks(element, style, context.marks()), false));
        }
    }
}
