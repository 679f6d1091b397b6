package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.TrackedText.Kind;
import dev.thalweg.richtext.TrackedText.Trace;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes blocks as HTML. No stored value becomes the name of an element or attribute. */
final class HtmlWriter {
    /* White space that a browser would collapse. */
    private static final Pattern SIGNIFICANT_SPACE = Pattern.compile("(?:^|[ \\u2028]) | (?:\\z|\\u2028)|[\\t\\f]");
    private static final Pattern LANGUAGE = Pattern.compile("[^\\p{Z}\\p{C}`\"'<>&\\\\]+");

    private final StringBuilder html = new StringBuilder();
    private final Format format;
    private final boolean standalone;
    private final Traces traces;

    private HtmlWriter(Format format) {
        this(format, Traces.NONE);
    }

    private HtmlWriter(Format format, Traces traces) {
        this.format = format;
        this.traces = traces;
        standalone = format == Format.HTML;
    }

    /**
     * Returns the HTML of blocks inside {@code depth} containers. For use inside Markdown, it is one line, and has only
     * what Markdown expresses elsewhere.
     */
    static String write(List<Block> blocks, int depth, Format format) {
        HtmlWriter writer = new HtmlWriter(format);
        writer.children(blocks, depth);
        return writer.html.toString();
    }

    /** Returns the HTML of blocks with their changes. */
    static String write(List<Block> blocks, Traces traces) {
        HtmlWriter writer = new HtmlWriter(Format.HTML, traces);
        writer.children(blocks, 0);
        return writer.html.toString();
    }

    /** Returns the start tag of a mark, for use inside Markdown. */
    static String startTag(Span.Mark mark) {
        HtmlWriter writer = new HtmlWriter(Format.MARKDOWN);
        writer.open(mark);
        return writer.html.toString();
    }

    /** Returns the start tag of the {@code span} for an embed, for use inside Markdown. */
    static String startTag(Run embed) {
        HtmlWriter writer = new HtmlWriter(Format.MARKDOWN);
        writer.openObject("span", embed.embed(), embed.embedAttributes());
        return writer.html.toString();
    }

    /** Returns the language of a code block if it is one word, and otherwise the empty string. */
    static String language(Block block) {
        String language = Attributes.string(block.attributes(), "language", "");
        return LANGUAGE.matcher(language).matches() ? language : "";
    }

    private void children(List<Block> blocks, int depth) {
        for (List<Block> child : Block.children(blocks, depth)) {
            Block first = child.getFirst();
            if (first.path.size() == depth && first.isAtom()) {
                traced(traces.of(first), "div", () -> block(first));
            } else if (first.path.size() == depth) {
                block(first);
            } else {
                container(first.path.get(depth), child, depth + 1);
            }
            if (depth == 0 && standalone) {
                html.append('\n');
            }
        }
    }

    private void container(Container container, List<Block> blocks, int depth) {
        String tag = switch (container.kind) {
            case QUOTE -> "blockquote";
            case LIST -> container.type().equals("orderedList") ? "ol" : "ul";
            case ITEM -> "li";
            case TABLE -> "table";
            case ROW -> "tr";
            case CELL -> container.type().equals("tableHeader") ? "th" : "td";
            case DETAILS -> "details";
            case CONTENT, OTHER -> "div";
        };
        JsonObject values = container.attributes();
        html.append('<').append(tag);
        attributes(values, "start", "type", "colspan", "rowspan", "align");
        if (standalone && values.get("colwidth") instanceof JsonArray widths) {
            attribute("colwidth",
                    JsonValue.of(String.join(",", widths.values().stream().map(JsonValue::toJson).toList())));
        }
        change(traces.of(blocks));
        html.append(switch (container.type()) {
            case "taskList" -> " data-type=\"taskList\">";
            case "taskItem" -> " data-type=\"taskItem\" data-checked=\"" + values.has("checked")
                    + "\"><label><input type=\"checkbox\" disabled" + (values.has("checked") ? " checked" : "")
                    + "></label><div>";
            case "details" -> values.has("open") ? " open>" : ">";
            case "detailsContent" -> " data-type=\"detailsContent\">";
            default -> ">";
        });
        children(blocks, depth);
        if (container.type().equals("taskItem")) {
            close("div");
        }
        close(tag);
    }

    private void block(Block block) {
        switch (block.type) {
            case "horizontalRule" -> html.append("<hr>");
            case "image" -> {
                open("div", block, false);
                image(block.attributes());
                close("div");
            }
            case "codeBlock" -> {
                String language = language(block);
                open("pre", block, false);
                html.append("<code");
                attribute(language.isEmpty() ? "data-language" : "class",
                        language.isEmpty() ? block.attributes().get("language") : JsonValue.of("language-" + language));
                html.append('>');
                code(block);
                html.append("</code></pre>");
            }
            case "heading" -> text("h" + Attributes.integer(block.attributes(), "level", 1), block);
            case "paragraph" -> text("p", block);
            case Schema.SUMMARY -> text("summary", block);
            default -> object(block);
        }
    }

    private void code(Block block) {
        List<Run> runs = block.shownRuns();
        for (Run run : block.runs) {
            Trace trace = traces.of(run);
            if (block.shows(run)) {
                traced(trace, "span",
                        () -> escape(run.isLineBreak() ? "\n" : run.text().replace('\r', ' '), standalone));
            } else if (trace != null && trace.kind() == Kind.DELETED && block.schema.showsEmbed(run)) {
                // It was removed when its paragraph became code.
                traced(trace, "span", () -> leaf(block.shown(run)));
            }
        }
        end(block, runs, () -> escape("\n", standalone));
    }

    /* The last line break of a block is not shown, so it needs another one. */
    private void end(Block block, List<Run> runs, Runnable lineBreak) {
        Trace trace = traces.ofEnd(block);
        if (trace != null) {
            traced(trace, "span", () -> html.append('\u00B6'));
        } else if (!runs.isEmpty() && runs.getLast().text().endsWith(Schema.LINE_BREAK)) {
            lineBreak.run();
        }
    }

    /** @param plainTag the element for content that has only been formatted */
    private void traced(@Nullable Trace trace, String plainTag, Runnable content) {
        if (trace == null) {
            content.run();
            return;
        }
        String tag = switch (trace.kind()) {
            case INSERTED -> "ins";
            case DELETED -> "del";
            case FORMATTED -> plainTag;
        };
        html.append('<').append(tag);
        Instant time = trace.by().time();
        if (trace.kind() == Kind.FORMATTED) {
            change(trace);
        } else {
            author(trace);
            attribute("datetime", time == null ? null : JsonValue.of(time.truncatedTo(ChronoUnit.SECONDS).toString()));
        }
        html.append('>');
        content.run();
        close(tag);
    }

    private void change(@Nullable Trace trace) {
        if (trace != null) {
            attribute("data-change", JsonValue.of(trace.kind().name().toLowerCase(Locale.ROOT)));
            author(trace);
        }
    }

    private void author(Trace trace) {
        attribute("data-author", JsonValue.of(trace.by().id()));
        attribute("title", JsonValue.of(trace.by().name().isEmpty() ? trace.by().id() : trace.by().name()));
        String suggestion = trace.by().suggestion();
        attribute("data-suggestion", suggestion == null ? null : JsonValue.of(suggestion));
    }

    /* A player is written as a link, because a frame would run a page that another user has chosen. */
    private void object(Block block) {
        JsonValue source = block.attributes().get("src");
        openObject("div", block.type, block.attributes());
        if (source != null) {
            html.append("<a");
            attribute("href", source);
            html.append('>');
        }
        escape(block.plainText(), false);
        html.append(source == null ? "</div>" : "</a></div>");
    }

    private void openObject(String tag, String type, JsonObject values) {
        html.append('<').append(tag);
        attribute("data-type", JsonValue.of(HtmlObjects.hyphenated(type)));
        Schema.names(type).stream().filter(name -> !name.equals("label") || !ComputedLabels.isLabelled(type))
                .forEach(name -> attribute("data-" + HtmlObjects.hyphenated(name), values.get(name)));
        html.append('>');
    }

    private void open(String tag, Block block, boolean preserveSpace) {
        JsonObject layout = standalone ? block.attributes() : JsonObject.EMPTY;
        List<String> style = new ArrayList<>(preserveSpace ? List.of("white-space: pre-wrap") : List.of());
        html.append('<').append(tag);
        attributes(layout, "dir");
        int indent = Attributes.integer(layout, "indent", 0);
        if (indent > 0) {
            attribute("class", JsonValue.of("ql-indent-" + indent));
            style.add("padding-inline-start: " + 3 * indent + "em");
        }
        style(style, Attributes.filter(layout, "textAlign"::equals));
        change(block.isAtom() ? null : traces.of(block));
        html.append('>');
    }

    private void style(List<String> declarations, JsonObject values) {
        List<String> all = new ArrayList<>(declarations);
        for (int i = 0; i < values.size(); i++) {
            if (!string(values.value(i)).isBlank()) {
                all.add(HtmlObjects.hyphenated(values.name(i)) + ": " + string(values.value(i)));
            }
        }
        attribute("style", all.isEmpty() ? null : JsonValue.of(String.join("; ", all)));
    }

    private void text(String tag, Block block) {
        List<Run> runs = block.shownRuns().stream().map(this::expressed).toList();
        String text = String.join("", runs.stream().map(Run::text).toList());
        open(tag, block, SIGNIFICANT_SPACE.matcher(text).find() || text.equals("\u00A0"));
        String label = block.label();
        if (!label.isEmpty()) {
            html.append("<span data-type=\"thalweg-label\">");
            escape(label, false);
            html.append("</span>").append(block.prefix().substring(label.length()));
        }
        spans(Span.nest(runs));
        end(block, runs, () -> html.append("<br>"));
        close(tag);
    }

    private Run expressed(Run run) {
        return new Run(!standalone && run.embed().equals("mention") ? run.label() : run.text().replace('\r', ' '),
                Attributes.filter(run.attributes(), name -> name.startsWith("$") || format.expresses(name)), run.at());
    }

    private void spans(List<Span> spans) {
        for (Span span : spans) {
            switch (span) {
                case Span.Leaf(Run run) -> traced(traces.of(run), "span", () -> leaf(run));
                case Span.Mark mark -> {
                    open(mark);
                    spans(mark.content());
                    close(tag(mark.name()));
                }
            }
        }
    }

    private void open(Span.Mark mark) {
        JsonObject values = mark.value() instanceof JsonObject object ? object : JsonObject.EMPTY;
        JsonValue color = values.get("color");
        html.append('<').append(tag(mark.name()));
        if (mark.name().equals("textStyle")) {
            style(List.of(), values);
        } else if (color != null) {
            attribute("data-color", color);
            style(List.of(), JsonObject.of("backgroundColor", color));
        } else {
            attributes(values, "href", "title");
            // An author must not apply the classes of the page, or give another page access to its window.
            for (String name : standalone ? List.of("target", "rel", "class") : List.<String>of()) {
                attribute("data-" + name, values.get(name));
            }
        }
        html.append('>');
    }

    static String tag(String mark) {
        return switch (mark) {
            case "link" -> "a";
            case "bold" -> "strong";
            case "italic" -> "em";
            case "strike" -> "s";
            case "underline" -> "u";
            case "textStyle" -> "span";
            case "highlight" -> "mark";
            case "subscript" -> "sub";
            case "superscript" -> "sup";
            default -> "code";
        };
    }

    private void leaf(Run run) {
        JsonObject attributes = run.embedAttributes();
        if (run.isLineBreak()) {
            html.append("<br>");
        } else if (run.embed().equals("image")) {
            image(attributes);
        } else if (run.isMarker()) {
            openObject("span", run.embed(), attributes);
            boolean note = run.embed().equals(ComputedLabels.NOTE);
            html.append(note ? "<sup>" : "");
            escape(note ? Attributes.string(attributes, "label", "") : run.label(), false);
            html.append(note ? "</sup></span>" : "</span>");
        } else {
            escape(run.text(), false);
        }
    }

    private void image(JsonObject attributes) {
        html.append("<img");
        attributes(attributes, "src", "alt", "title", "width", "height");
        html.append('>');
    }

    private void attributes(JsonObject values, String... names) {
        for (String name : names) {
            attribute(name, values.get(name));
        }
    }

    private static String string(JsonValue value) {
        return value instanceof JsonString string ? string.value() : value.toJson();
    }

    private void close(String tag) {
        html.append("</").append(tag).append('>');
    }

    private void attribute(String name, @Nullable JsonValue value) {
        if (value != null) {
            html.append(' ').append(name).append("=\"");
            escape(string(value), false);
            html.append('"');
        }
    }

    private void escape(String text, boolean keepNewlines) {
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            switch (character) {
                case '&' -> html.append("&amp;");
                case '<' -> html.append("&lt;");
                case '>' -> html.append("&gt;");
                case '"' -> html.append("&quot;");
                case '\n' -> html.append(keepNewlines ? "\n" : "&#10;");
                case '\r' -> html.append("&#13;");
                case '\0' -> html.append('\uFFFD');
                default -> html.append(character);
            }
        }
    }
}
