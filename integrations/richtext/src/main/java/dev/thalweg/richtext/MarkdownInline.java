package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.commonmark.ext.gfm.strikethrough.Strikethrough;
import org.commonmark.node.Code;
import org.commonmark.node.Emphasis;
import org.commonmark.node.HardLineBreak;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.node.Text;

/**
 * Converts the content of a block to nodes of commonmark.
 *
 * @param tags    whether emphasis and line breaks are written as HTML
 * @param oneLine whether the block must stay in one line
 */
record MarkdownInline(boolean tags, boolean oneLine) {
    private static final Set<String> EMPHASIS = Set.of("bold", "italic", "strike");

    /** Returns the content as Markdown can express it: no spaces at the ends of a line or of an emphasis. */
    static List<Run> runs(Block block) {
        if (block.type.equals("image")) {
            return List.of(new Run(Schema.MARKER, image(block, block.attributes())));
        }
        // White space in runs of its own.
        List<Run> parts = new ArrayList<>();
        for (Run run : block.isBlank() ? List.<Run>of() : block.withLabelAsText().shownRuns()) {
            JsonObject marks = marks(run);
            if (run.embed().equals("image")) {
                parts.add(new Run(Schema.MARKER,
                        Attributes.merge(JsonObject.EMPTY, image(block, run.embedAttributes()), marks)));
            } else if (run.isMarker() && !run.embed().equals("mention")) {
                parts.add(new Run(Schema.MARKER, Attributes.merge(run.marks(), marks, run.attributes())));
            } else {
                divide(run.isMarker() ? run.label() : run.text().replace('\r', ' '), marks, parts);
            }
        }
        trim(parts);
        trim(parts.reversed());
        List<Run> runs = new ArrayList<>();
        for (int from = 0, to = 1; from < parts.size(); from = to++) {
            Run first = parts.get(from);
            StringBuilder text = new StringBuilder(first.text());
            while (to < parts.size() && isText(first) && isText(parts.get(to))
                    && parts.get(to).attributes().equals(first.attributes())) {
                text.append(parts.get(to++).text());
            }
            runs.add(new Run(text.toString(), first.attributes()));
        }
        return Collections.unmodifiableList(runs);
    }

    private static JsonObject image(Block block, JsonObject attributes) {
        return block.schema.marker(Schema.EMBED, "image", nonEmpty(attributes, "src", "alt", "title"));
    }

    private static JsonObject marks(Run run) {
        JsonObject marks = Attributes.filter(run.marks(), Format.MARKDOWN::expresses);
        JsonObject link = nonEmpty(Attributes.object(marks, "link"), "href", "title");
        marks = link.has("href") ? marks.with("link", link) : Attributes.without(marks, "link");
        return run.isLineBreak() || run.isMarker() && !run.embed().equals("mention") ? Attributes.without(marks, "code")
                : marks;
    }

    private static JsonObject nonEmpty(JsonObject attributes, String... names) {
        return Attributes.filter(attributes,
                name -> List.of(names).contains(name) && !Attributes.string(attributes, name, "").isEmpty());
    }

    private static void divide(String text, JsonObject marks, List<Run> parts) {
        int from = 0;
        int to = text.length();
        while (from < to && Block.isSpace(text.charAt(from)) && !marks.has("code")) {
            from++;
        }
        while (from < to && Block.isSpace(text.charAt(to - 1)) && !marks.has("code")) {
            to--;
        }
        for (int i = 0, end; i < text.length(); i = end) {
            end = i == from && to > from ? to : i + 1;
            parts.add(new Run(text.substring(i, end), marks));
        }
    }

    /* Removes spaces at the start of each line, and begins each emphasis with its first visible character. */
    private static void trim(List<Run> parts) {
        boolean lineStart = true;
        JsonObject previous = JsonObject.EMPTY;
        List<Run> kept = new ArrayList<>();
        for (Run part : parts) {
            Run run = part;
            if (!run.attributes().has("code") && run.text().chars().allMatch(Block::isSpace)) {
                if (lineStart && run.text().chars().allMatch(character -> character <= ' ')) {
                    continue;
                }
                JsonObject before = previous;
                run = new Run(run.text(),
                        Attributes.filter(run.attributes(), name -> !EMPHASIS.contains(name) || before.has(name)));
            }
            kept.add(run);
            previous = run.attributes();
            lineStart = run.isLineBreak();
        }
        parts.clear();
        parts.addAll(kept);
    }

    private static boolean isText(Run run) {
        return !run.isMarker() && !run.isLineBreak();
    }

    void append(List<Run> runs, Node parent) {
        boolean lastBreak = !runs.isEmpty() && runs.getLast().isLineBreak();
        new MarkdownInline(tags, oneLine || lastBreak).spans(Span.nest(runs), parent);
        if (lastBreak) {
            parent.appendChild(html("<br>"));
        }
    }

    private void spans(List<Span> spans, Node parent) {
        for (Span span : spans) {
            switch (span) {
                case Span.Leaf(Run run) when run.isMarker() && !run.embed().equals("image") -> {
                    boolean note = run.embed().equals(ComputedLabels.NOTE);
                    parent.appendChild(html(HtmlWriter.startTag(run) + (note ? "<sup>" : "")));
                    parent.appendChild(new Text(
                            note ? Attributes.string(run.attributes(), ComputedLabels.LABEL, "") : run.label()));
                    parent.appendChild(html(note ? "</sup></span>" : "</span>"));
                }
                case Span.Leaf(Run run) -> parent.appendChild(leaf(run));
                case Span.Mark mark -> mark(mark, parent);
            }
        }
    }

    private void mark(Span.Mark mark, Node parent) {
        String name = mark.name();
        List<Span> content = mark.content();
        if (name.equals("code")) {
            // Runs with equal marks were joined, so there is only one.
            parent.appendChild(new Code(((Span.Leaf) content.getFirst()).run().text()));
        } else if (EMPHASIS.contains(name) ? tags : !name.equals("link")) {
            parent.appendChild(html(HtmlWriter.startTag(mark)));
            spans(content, parent);
            parent.appendChild(html("</" + HtmlWriter.tag(name) + ">"));
        } else {
            Node node = mark.value() instanceof JsonObject link
                    ? new Link(Attributes.string(link, "href", ""), Attributes.string(link, "title"))
                    : name.equals("bold") ? new StrongEmphasis("**")
                            : name.equals("italic") ? new Emphasis("*") : new Strikethrough("~~");
            parent.appendChild(node);
            spans(content, node);
        }
    }

    private Node leaf(Run run) {
        if (run.isLineBreak()) {
            return tags || oneLine ? html("<br>") : new HardLineBreak();
        } else if (!run.isMarker()) {
            return new Text(run.text());
        }
        JsonObject attributes = run.embedAttributes();
        Image image = new Image(Attributes.string(attributes, "src", ""), Attributes.string(attributes, "title"));
        image.appendChild(new Text(Attributes.string(attributes, "alt", "")));
        return image;
    }

    static HtmlInline html(String tag) {
        HtmlInline html = new HtmlInline();
        html.setLiteral(tag);
        return html;
    }
}
