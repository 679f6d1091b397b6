package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;

/** Converts blocks to the tree that an editor shows. */
final class TreeWriter {
    private TreeWriter() {}

    static RichTextNode write(List<Block> blocks) {
        return node("doc", JsonObject.EMPTY, children(blocks, 0), JsonObject.EMPTY);
    }

    private static List<RichTextNode> children(List<Block> blocks, int depth) {
        List<RichTextNode> nodes = new ArrayList<>();
        for (List<Block> child : Block.children(blocks, depth)) {
            Block first = child.getFirst();
            if (first.path.size() == depth) {
                String label = first.labels.at(first.markerAt);
                JsonObject values = label.isEmpty() ? first.attributes()
                        : first.attributes().with(ExportedLabels.LABEL, JsonValue.of(label));
                nodes.add(node(first.type, values, inline(first), JsonObject.EMPTY));
            } else {
                Container container = first.path.get(depth);
                nodes.add(node(container.type(), container.attributes(), children(child, depth + 1), JsonObject.EMPTY));
            }
        }
        return nodes;
    }

    private static List<RichTextNode> inline(Block block) {
        List<RichTextNode> nodes = new ArrayList<>();
        StringBuilder text = new StringBuilder();
        JsonObject textMarks = JsonObject.EMPTY;
        // An application's schema may allow marks where Tiptap's does not.
        boolean all = block.schema.open();
        for (Run run : block.shownRuns()) {
            JsonObject marks = block.isCode() && !all ? JsonObject.EMPTY : run.marks();
            if (marks.has("code") && !all) {
                marks = JsonObject.of("code", Attributes.TRUE);
            }
            boolean leaf = run.isMarker() || run.isLineBreak() && !block.isCode() && !block.type.equals(Schema.SUMMARY);
            if (leaf || !marks.equals(textMarks)) {
                endText(text, textMarks, nodes);
                textMarks = marks;
            }
            if (leaf) {
                List<RichTextNode> content = new ArrayList<>();
                endText(new StringBuilder(Attributes.string(run.attributes(), Schema.TEXT, "")), JsonObject.EMPTY,
                        content);
                nodes.add(node(run.isMarker() ? run.embed() : "hardBreak", run.embedAttributes(), content, marks));
            } else {
                text.append(run.isLineBreak() && block.isCode() ? "\n" : run.text());
            }
        }
        endText(text, textMarks, nodes);
        return nodes;
    }

    private static void endText(StringBuilder text, JsonObject marks, List<RichTextNode> nodes) {
        if (!text.isEmpty()) {
            nodes.add(new RichTextNode("text", JsonObject.EMPTY, List.of(), text.toString(), marks));
            text.setLength(0);
        }
    }

    private static RichTextNode node(String type, JsonObject attributes, List<RichTextNode> content, JsonObject marks) {
        return new RichTextNode(type, Schema.withDefaults(type, attributes), content, "", marks);
    }
}
