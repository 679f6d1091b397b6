package dev.thalweg.richtext;

import java.util.ArrayList;
import java.util.List;

/** A notation for rich text, and what it can express. */
enum Format {
    HTML, MARKDOWN;

    List<Block> read(String input, InputLimits limits) {
        String clean = limits.clean(input);
        return expressible(HtmlReader.read(this == HTML ? clean : MarkdownReader.toHtml(clean, limits), limits));
    }

    String write(List<Block> blocks) {
        return this == HTML ? HtmlWriter.write(expressible(blocks), true) : MarkdownWriter.write(expressible(blocks));
    }

    boolean expresses(String mark) {
        return Schema.MARKS.contains(mark) && (this == HTML || !mark.equals("underline"));
    }

    /**
     * Leaves out paragraphs that only stand for unknown content, and in Markdown all blank ones. No container becomes
     * empty by that.
     */
    List<Block> expressible(List<Block> blocks) {
        List<Block> kept = new ArrayList<>();
        collect(blocks, 0, kept);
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
