package dev.thalweg.richtext.internal;

import java.util.List;

/**
 * The Markdown of a text, and where its blocks are in it.
 *
 * @param passages in the order of the Markdown
 */
public record MarkdownSource(String markdown, List<Passage> passages) {
    /**
     * Whole lines that show one block, one row of a table, or a table in HTML.
     *
     * @param end  the index in the Markdown after its last line feed. It begins where the previous passage ends
     * @param from the position of its first character in the string
     * @param to   the position after its last one
     */
    public record Passage(Block first, int end, int from, int to) {}
}
