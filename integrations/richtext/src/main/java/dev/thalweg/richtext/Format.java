package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import java.util.ArrayList;
import java.util.List;

/** A notation for rich text, and what it can express. */
enum Format {
    HTML, MARKDOWN, JSON;

    List<Block> read(String source, Input input) {
        String clean = input.clean(source);
        return expressible(switch (this) {
            case HTML -> HtmlReader.read(clean, input);
            case MARKDOWN -> HtmlReader.read(MarkdownReader.toHtml(clean, input, true), input);
            case JSON -> JsonReader.read(clean, input);
        });
    }

    String write(List<Block> blocks) {
        return switch (this) {
            case HTML -> HtmlWriter.write(expressible(blocks), 0, this);
            case MARKDOWN -> MarkdownWriter.write(expressible(blocks));
            case JSON -> TreeWriter.write(blocks).toJson().toJson();
        };
    }

    boolean expresses(String mark) {
        return this == JSON || Schema.MARKS.contains(mark)
                && (this == HTML || !mark.equals("underline") && !mark.equals("textStyle"));
    }

    /**
     * Leaves out notes without an embed, paragraphs that only stand for unknown content, and in Markdown all blank ones.
     * No container becomes empty by the latter two.
     */
    List<Block> expressible(List<Block> blocks) {
        if (this == JSON) {
            return blocks;
        }
        List<Block> kept = new ArrayList<>();
        collect(blocks.stream().filter(block -> !block.isOrphan()).toList(), 0, kept);
        return kept;
    }

    private void collect(List<Block> blocks, int depth, List<Block> kept) {
        int before = kept.size();
        for (List<Block> child : Block.children(blocks, depth)) {
            Block first = child.getFirst();
            if (first.path.size() > depth) {
                collect(child, depth + 1, kept);
            } else if (!first.isBlank() || this == HTML && !first.hasUnknownContent()) {
                kept.add(first);
            }
        }
        if (kept.size() == before) {
            blocks.stream().filter(block -> !block.hasUnknownContent()).findFirst().ifPresent(kept::add);
        }
        if (kept.size() == before && depth > 0) {
            kept.add(blocks.getFirst());
        }
    }
}
