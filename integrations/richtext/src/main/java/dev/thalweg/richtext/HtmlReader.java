package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Repairs;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.internal.markup.HtmlTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/** Reads HTML as blocks. Elements that the schema lacks are replaced by their content. */
final class HtmlReader {
    /** Elements without meaning here that separate paragraphs. */
    static final Set<String> DIVISIONS = Set.of("address", "article", "aside", "caption", "center", "dd", "div", "dl",
            "dt", "fieldset", "figcaption", "figure", "footer", "form", "header", "hgroup", "legend", "main", "nav",
            "section", "summary");
    /** The other elements that separate paragraphs. */
    static final Set<String> BLOCKS = Set.of("blockquote", "details", "h1", "h2", "h3", "h4", "h5", "h6", "hr", "li",
            "menu", "ol", "p", "pre", "table", "tbody", "td", "tfoot", "th", "thead", "tr", "ul");
    private static final Set<String> INVISIBLE = Set.of("script", "style", "template", "title", "noscript", "iframe",
            "noembed", "noframes", "svg", "select", "xml", "input");
    private static final Pattern CLIPBOARD_HEADER = Pattern.compile("\\AVersion:[\\d.]+\\nStartHTML:[^<]*");
    private static final Pattern WIDTH = Pattern.compile("\\d{1,9}(?:\\.\\d{1,20})?");

    /** What an element passes on to its content. The host is the innermost block element. */
    private record Context(JsonObject marker, JsonObject layout, JsonObject marks, boolean preserveSpace,
            Element host) {
        Context in(JsonObject block) {
            return new Context(block, layout, marks, preserveSpace, host);
        }
    }

    private final Input input;
    private final Schema schema;
    private final Styles styles;
    private final HtmlOmissions omissions;
    private final HtmlTrace trace;
    private final List<Container> path;
    private InlineContent content;
    /* The lists and items that were open at the end of the last list. */
    private List<Container> lastLevels = List.of();

    private HtmlReader(Input input, Styles styles, HtmlOmissions omissions, HtmlTrace trace) {
        this.trace = trace;
        this.input = input;
        this.styles = styles;
        this.omissions = omissions;
        schema = input.schema;
        path = input.path;
        content = new InlineContent(input.exact);
    }

    static List<Block> read(String html, Input input) {
        return read(html, Jsoup.parse(CLIPBOARD_HEADER.matcher(html).replaceFirst("")), input, HtmlTrace.NONE);
    }

    /** Reads the document that was parsed from some HTML, and changes it. */
    static List<Block> read(String html, Document document, Input input, HtmlTrace trace) {
        document.outputSettings().prettyPrint(false);
        document.traverse((node, depth) -> InputLimits.checkElementDepth(node instanceof Element ? depth - 2 : 0));
        Styles styles = new Styles(document, input.exact);
        // These searches take longer than reading a chunk of Markdown, and find nothing without attributes or prefixes.
        if (document.stream().anyMatch(element -> element.attributesSize() > 0 || element.normalName().contains(":"))) {
            OfficeHtml.convert(document, input);
            WordLists.convert(document, styles);
            ExportedLists.convert(document, styles, input);
        }
        HtmlReader reader = new HtmlReader(input, styles, new HtmlOmissions(html, document, input), trace);
        Context context = new Context(Block.PARAGRAPH, JsonObject.EMPTY, JsonObject.EMPTY, false, document.body());
        reader.children(document.body(), context);
        reader.endBlock(context);
        return Repairs.apply(input.schema, input.blocks, input.limits, true);
    }

    private void children(Element parent, Context context) {
        for (Node child : parent.childNodes()) {
            node(child, context);
        }
    }

    private void node(Node node, Context context) {
        if (node instanceof TextNode text) {
            trace.node(text, context.preserveSpace());
            content.text(text.getWholeText(), context.marks(), context.preserveSpace());
        } else if (node instanceof Element element) {
            HtmlObjects.Found object = isHidden(element) ? null : HtmlObjects.find(element, input.exact);
            if (object != null) {
                object(object, element, context);
            } else if (isShown(element)) {
                element(element, context);
            }
        }
    }

    private boolean isHidden(Element element) {
        return element.hasAttr("hidden") || "none".equals(styles.of(element).get("display"))
                || element.hasClass("Apple-interchange-newline") || element.hasClass("ql-ui")
                || element.hasClass("ql-cursor");
    }

    /* Reports the element otherwise. */
    private boolean isShown(Element element) {
        boolean shown = !INVISIBLE.contains(element.normalName()) && !isHidden(element);
        if (!shown) {
            omissions.whole(element);
        }
        return shown;
    }

    static boolean isBlock(Element element) {
        return DIVISIONS.contains(element.normalName()) || BLOCKS.contains(element.normalName());
    }

    private Context enter(Element element, Context outer) {
        HtmlFormatting formatting = new HtmlFormatting(element, styles.of(element), isBlock(element), input.source);
        omissions.tag(element, formatting.block());
        return new Context(outer.marker(), formatting.layout(outer.layout()), formatting.marks(outer.marks(), input),
                formatting.preservesSpace(outer.preserveSpace()), formatting.block() ? element : outer.host());
    }

    private void element(Element element, Context outer) {
        String name = element.normalName();
        Context context = enter(element, outer);
        if (!isBlock(element)) {
            inline(element, context);
            return;
        }
        endBlock(outer);
        switch (element.hasClass("ql-code-block-container") ? "pre" : name) {
            case "p", "li" -> textBlock(element, context);
            case "h1", "h2", "h3", "h4", "h5", "h6" -> textBlock(element, context.in(
                    schema.marker(Schema.BLOCK, "heading",
                            JsonObject.of("level", JsonValue.of(name.charAt(1) - '0')))));
            case "hr" -> {
                trace.node(element, false);
                add("horizontalRule", JsonObject.EMPTY, List.of(), outer);
            }
            case "pre" -> code(element, context);
            case "blockquote" -> fill(container("blockquote", JsonObject.EMPTY, element), element, context);
            case "ul", "ol", "menu" -> list(element, context.in(Block.PARAGRAPH));
            case "table" -> table(element, context);
            case "details" -> details(element, context);
            default -> {
                children(element, context);
                endBlock(context);
            }
        }
    }

    private void inline(Element element, Context context) {
        if (element.nameIs("br")) {
            trace.node(element, false);
            content.lineBreak(context.marks());
        } else if (element.hasClass("Apple-converted-space") || styles.of(element).containsKey("mso-spacerun")) {
            element.nodeStream(TextNode.class).forEach(text -> trace.node(text, context.preserveSpace()));
            content.text(element.wholeText().replace('\u00A0', ' '), context.marks(), context.preserveSpace());
        } else {
            children(element, context);
        }
    }

    private void object(HtmlObjects.Found object, Element element, Context context) {
        String type = object.type();
        JsonObject valid = schema.attributes(type, object.values(), "");
        String url = type.equals("video") ? "value" : "src";
        if (object.values().has(url) && !valid.has(url)) {
            input.omitUrl(type.equals("image") ? "image" : "link", Attributes.string(object.values(), url, ""));
        }
        if (Schema.EMBEDS.contains(type)) {
            trace.node(element, false);
            content.embed(
                    Attributes.merge(JsonObject.EMPTY, schema.marker(Schema.EMBED, type, valid), context.marks()));
        } else {
            endBlock(context);
            trace.node(element, false);
            add(type, valid, List.of(), context);
        }
    }

    /* Reads an element as at least one block. */
    private void textBlock(Element element, Context context) {
        int before = input.blocks.size();
        children(element, context);
        endBlock(context);
        if (input.blocks.size() == before) {
            add(List.of(), context);
        }
    }

    private void endBlock(Context context) {
        if (!content.isEmpty()) {
            List<Run> runs = content.finish();
            Run only = runs.size() == 1 ? runs.getFirst() : null;
            if (only != null && only.embed().equals("image") && !only.attributes().has("link")
                    && context.marker().equals(Block.PARAGRAPH) && !(input.exact && hasOwnStyle(only, context))) {
                add("image", only.embedAttributes(), List.of(), context);
            } else {
                add(runs, context);
            }
        }
        trace.noBlock();
        content = new InlineContent(input.exact);
    }

    /* An image that is a block has no marks. */
    private static boolean hasOwnStyle(Run image, Context context) {
        return Stream.of("textStyle", "highlight")
                .anyMatch(mark -> !Objects.equals(image.attributes().get(mark), context.marks().get(mark)));
    }

    private void add(List<Run> runs, Context context) {
        String type = Attributes.string(context.marker(), Schema.BLOCK, "");
        add(type, schema.attributes(type, context.marker(), "$."), runs, context);
    }

    private void add(String type, JsonObject values, List<Run> runs, Context context) {
        input.add(schema.marker(Schema.BLOCK, type, Attributes.merge(JsonObject.EMPTY, values, context.layout())),
                runs);
        trace.block(input.blocks.getLast(), context.host());
    }

    private Container container(String type, JsonObject values, Element element) {
        Container container = Container.of(type, values);
        trace.container(container, element);
        return container;
    }

    private void code(Element pre, Context context) {
        Element named = pre.selectFirst("[class*=language-], [data-language]");
        String language = named == null ? "" : Objects.requireNonNullElse(HtmlFormatting.classValue(named, "language-"),
                InputLimits.wellFormed(named.attr("data-language")).replaceFirst("^plain$", ""));
        StringBuilder lines = new StringBuilder();
        codeLines(pre, lines);
        InlineContent code = new InlineContent(input.exact);
        code.text(lines.toString(), JsonObject.EMPTY, true);
        add("codeBlock", language.isEmpty() ? JsonObject.EMPTY : JsonObject.of("language", JsonValue.of(language)),
                code.finish(), context);
    }

    /* Highlighters and editors put each line into an element of its own. */
    private void codeLines(Element parent, StringBuilder lines) {
        for (Node child : parent.childNodes()) {
            if (child instanceof TextNode text && (!text.isBlank() || !parent.hasClass("ql-code-block-container"))) {
                trace.node(text, true);
                lines.append(text.getWholeText());
            } else if (child instanceof Element element && isShown(element)) {
                boolean line = isBlock(element) && !element.nameIs("td") && !element.nameIs("th");
                if (element.nameIs("br")) {
                    trace.node(element, true);
                    lines.append('\n');
                } else if (line && endsInLine(lines)) {
                    lines.append('\n');
                } else if (element.nameIs("img") || element.hasAttr("href")) {
                    input.omitUrl(element.nameIs("img") ? "image" : "link",
                            element.attr(element.nameIs("img") ? "src" : "href"));
                } else if (!isBlock(element) && !element.nameIs("code") && !element.nameIs("span")) {
                    input.omit("element", "<" + element.normalName() + "> in code");
                }
                codeLines(element, lines);
                if (line && endsInLine(lines)) {
                    lines.append('\n');
                }
            }
        }
    }

    private static boolean endsInLine(StringBuilder lines) {
        return !lines.isEmpty() && lines.charAt(lines.length() - 1) != '\n';
    }

    /* Reads an element as the content of a container. */
    private void fill(Container container, Element element, Context context) {
        path.add(container);
        textBlock(element, context.in(Block.PARAGRAPH));
        path.removeLast();
    }

    private void details(Element details, Context context) {
        path.add(container("details", HtmlObjects.values("details", details, "", input.exact), details));
        Element summary = details.children().stream().filter(child -> child.nameIs("summary")).findFirst().orElse(null);
        InlineContent title = new InlineContent(input.exact);
        if (summary != null) {
            // A summary is one block, and has only text.
            int before = input.blocks.size();
            textBlock(summary, enter(summary, context).in(Block.SUMMARY));
            List<Block> parts = input.blocks.subList(before, input.blocks.size());
            for (Block part : parts) {
                title.text(title.isEmpty() ? "" : " ", JsonObject.EMPTY, false);
                part.runs.forEach(run -> title.text(run.isMarker() ? run.label() : run.text(), run.marks(), true));
            }
            if (parts.stream().anyMatch(part -> part.isAtom() || part.runs.stream().anyMatch(Run::isMarker))) {
                input.omit("element", summary.outerHtml(), summary.selectFirst("img") != null);
            }
            trace.merge(parts);
            parts.clear();
            summary.remove();
        }
        input.add(Block.SUMMARY, title.runs());
        if (summary != null) {
            trace.block(input.blocks.getLast(), summary);
        }
        fill(Container.of("detailsContent", JsonObject.EMPTY), details, context);
        path.removeLast();
    }

    private void list(Element list, Context context) {
        int outside = path.size();
        Element previous = list.previousElementSibling();
        Element first = list.firstElementChild();
        // Quill 1 begins a new element wherever the type changes, whatever the level.
        if (previous != null && (previous.nameIs("ul") || previous.nameIs("ol")) && first != null
                && (HtmlFormatting.indent(first) > 0 || lastLevels.size() > 2)) {
            path.addAll(lastLevels);
        }
        for (Node child : list.childNodes()) {
            if (child instanceof Element item && item.nameIs("li")) {
                endBlock(context);
                beginItem(list, item, outside);
            } else if (child instanceof TextNode text && text.isBlank() && content.isEmpty()) {
                continue;
            } else if (path.size() == outside) {
                // What stands between items, such as a nested list, belongs to the item before it.
                beginItem(list, new Element("li"), outside);
            }
            node(child, context);
        }
        endBlock(context);
        lastLevels = List.copyOf(path.subList(outside, path.size()));
        path.subList(outside, path.size()).clear();
    }

    /* Quill has one flat list, whose items tell their type and level. Markdown can mix tasks with other items. */
    private void beginItem(Element list, Element item, int outside) {
        Boolean checked = checked(list, item);
        String type = checked != null ? "taskList" : switch (item.attr("data-list")) {
            case "bullet" -> "bulletList";
            case "ordered" -> "orderedList";
            default -> list.nameIs("ol") ? "orderedList" : "bulletList";
        };
        if (checked != null && list.nameIs("ol") && !item.hasAttr("data-list")) {
            input.omit("attribute", "the numbers of a task list");
        }
        int depth = outside + 2 * HtmlFormatting.indent(item);
        InputLimits.checkDepth(depth);
        boolean continues = path.size() > depth && path.get(depth).type().equals(type);
        path.subList(Math.min(path.size(), continues ? depth + 1 : depth), path.size()).clear();
        while (path.size() < depth + 2) {
            path.add((path.size() - outside) % 2 == 0
                    ? container(type, HtmlObjects.values(type, list, "", input.exact), list)
                    : Container.of(Container.itemOf(type), JsonObject.of("checked",
                            JsonValue.of(path.size() > depth && Boolean.TRUE.equals(checked)))));
        }
        trace.container(path.getLast(), item);
    }

    /* Returns null unless the item is a task. Removes its checkbox. */
    private static @Nullable Boolean checked(Element list, Element item) {
        Node box = item;
        while (box != null && Set.of("li", "p", "label", "div", "span").contains(box.normalName())) {
            box = box.childNodes().stream().filter(child -> !(child instanceof TextNode text && text.isBlank()))
                    .findFirst().orElse(null);
        }
        if (box instanceof Element checkbox && checkbox.nameIs("input")
                && checkbox.attr("type").equalsIgnoreCase("checkbox")) {
            Element label = checkbox.parent();
            // Tiptap's label has only a description for screen readers.
            (item.hasAttr("data-checked") && label != null && label.nameIs("label") ? label : checkbox).remove();
            if (!item.hasAttr("data-checked")) {
                return checkbox.hasAttr("checked");
            }
        }
        if (item.attr("role").equals("checkbox")) {
            // Google Docs draws the box with an image.
            if (box instanceof Element image && image.nameIs("img")) {
                image.remove();
            }
            return item.attr("aria-checked").equals("true");
        } else if (item.attr("data-list").endsWith("checked")) {
            return item.attr("data-list").equals("checked");
        }
        Element holder = item.hasAttr("data-checked") ? item : list;
        if (holder.hasAttr("data-checked")) {
            return !holder.attr("data-checked").equals("false");
        }
        return list.attr("data-type").equals("taskList") ? Boolean.FALSE : null;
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
        path.add(container("table", JsonObject.EMPTY, table));
        Grid grid = new Grid(input);
        for (Element row : rows) {
            grid.nextRow();
            if (isShown(row)) {
                path.add(container("tableRow", JsonObject.EMPTY, row));
                Context inRow = enter(row, new Context(Block.PARAGRAPH, context.layout(), context.marks(), false, row));
                for (Element element : row.children()) {
                    if (element.nameIs("td") || element.nameIs("th")) {
                        Container cell = cell(element);
                        grid.place(cell);
                        fill(cell, element, enter(element, inRow));
                    }
                }
                path.removeLast();
            }
        }
        path.removeLast();
    }

    private Container cell(Element element) {
        String align = styles.of(element).getOrDefault("text-align", element.attr("align").toLowerCase(Locale.ROOT));
        JsonObject values = HtmlObjects.values("tableCell", element, "", input.exact).with("align",
                JsonValue.of(align));
        String[] widths = element.attr(element.hasAttr("colwidth") ? "colwidth" : "data-colwidth").split(",", -1);
        if (Stream.of(widths).allMatch(WIDTH.asMatchPredicate())) {
            values = values.with("colwidth",
                    new JsonArray(Stream.of(widths).map(width -> JsonValue.of(Double.parseDouble(width))).toList()));
        }
        return container(element.nameIs("th") ? "tableHeader" : "tableCell", values, element);
    }
}
