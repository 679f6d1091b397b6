package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes blocks as HTML. No stored value becomes the name of an element or attribute. */
final class HtmlWriter {
    /* White space that a browser would collapse. */
    private static final Pattern SIGNIFICANT_SPACE = Pattern.compile("(?:^|[ \\u2028]) | (?:\\z|\\u2028)|[\\t\\f]");
    private static final Pattern LANGUAGE = Pattern.compile("[\\w+#.-]+");

    private final StringBuilder html = new StringBuilder();
    private final boolean standalone;

    private HtmlWriter(boolean standalone) {
        this.standalone = standalone;
    }

    /**
     * Returns the HTML.
     *
     * @param standalone false inside Markdown: then the result is one line, and has neither mentions nor underlines
     */
    static String write(List<Block> blocks, boolean standalone) {
        return write(blocks, 0, standalone);
    }

    /** Returns the HTML of blocks inside {@code depth} containers. */
    static String write(List<Block> blocks, int depth, boolean standalone) {
        HtmlWriter writer = new HtmlWriter(standalone);
        writer.children(blocks, depth);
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
            if (first.path.size() == depth) {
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
            case LIST -> container.type().equals("bulletList") ? "ul" : "ol";
            case ITEM -> "li";
            case TABLE -> "table";
            case ROW -> "tr";
            case CELL -> container.type().equals("tableHeader") ? "th" : "td";
        };
        open(tag, container.attributes(), "start", "type", "colspan", "rowspan", "align");
        children(blocks, depth);
        close(tag);
    }

    private void block(Block block) {
        switch (block.type) {
            case "horizontalRule" -> html.append("<hr>");
            case "image" -> {
                html.append("<div>");
                image(block.attributes());
                close("div");
            }
            case "codeBlock" -> {
                String language = language(block);
                html.append(language.isEmpty() ? "<pre><code>" : "<pre><code class=\"language-" + language + "\">");
                String code = block.plainText().replace('\r', ' ');
                // The last newline of preformatted text is not shown.
                escape(code.endsWith("\n") ? code + "\n" : code, standalone);
                html.append("</code></pre>");
            }
            case "heading" -> text("h" + Attributes.integer(block.attributes(), "level", 1), block);
            default -> text("p", block);
        }
    }

    private void text(String tag, Block block) {
        List<Run> runs = block.shownRuns().stream().map(this::expressed).toList();
        String text = String.join("", runs.stream().map(Run::text).toList());
        html.append('<').append(tag).append(SIGNIFICANT_SPACE.matcher(text).find() || text.equals("\u00A0")
                ? " style=\"white-space: pre-wrap\">" : ">");
        spans(Span.nest(runs));
        if (text.endsWith(Schema.LINE_BREAK)) {
            // The last one of a block is not shown.
            html.append("<br>");
        }
        close(tag);
    }

    private Run expressed(Run run) {
        JsonObject attributes = standalone ? run.attributes() : Attributes.without(run.attributes(), "underline");
        return new Run(!standalone && run.embed().equals("mention") ? run.label() : run.text().replace('\r', ' '),
                attributes);
    }

    private void spans(List<Span> spans) {
        for (Span span : spans) {
            switch (span) {
                case Span.Leaf(Run run) -> leaf(run);
                case Span.Mark(String name, JsonValue value, List<Span> content) -> {
                    open(tag(name), value instanceof JsonObject link ? link : JsonObject.EMPTY, "href", "title");
                    spans(content);
                    close(tag(name));
                }
            }
        }
    }

    static String tag(String mark) {
        return switch (mark) {
            case "link" -> "a";
            case "bold" -> "strong";
            case "italic" -> "em";
            case "strike" -> "s";
            case "underline" -> "u";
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
            html.append("<span data-type=\"mention\"");
            attribute("data-id", attributes.get("id"));
            attribute("data-label", attributes.get("label"));
            attribute("data-mention-suggestion-char", attributes.get("mentionSuggestionChar"));
            html.append('>');
            escape(run.label(), false);
            close("span");
        } else {
            escape(run.text(), false);
        }
    }

    private void image(JsonObject attributes) {
        open("img", attributes, "src", "alt", "title", "width", "height");
    }

    private void open(String tag, JsonObject attributes, String... names) {
        html.append('<').append(tag);
        for (String name : names) {
            attribute(name, attributes.get(name));
        }
        html.append('>');
    }

    private void close(String tag) {
        html.append("</").append(tag).append('>');
    }

    private void attribute(String name, @Nullable JsonValue value) {
        if (value != null) {
            html.append(' ').append(name).append("=\"");
            escape(value instanceof JsonString string ? string.value() : value.toJson(), false);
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
