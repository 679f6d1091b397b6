package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.PlannedBlock;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.Node;
import org.jspecify.annotations.Nullable;

/**
 * The end of growing Markdown that further chunks can still change. Only it is parsed for each chunk.
 *
 * @param idPrefix makes the ids of tables, rows and columns unique. They are numbered, so that each rendering repeats them.
 * @param from     where the tail begins in the source
 * @param context  what is parsed before the tail: the beginning of its list, table or code block
 * @param skipped  the stored characters that the context gives
 * @param settled  how many stored characters precede the tail
 * @param blocks   how many blocks do
 * @param tables   the number of the first table in the context or the tail
 * @param rows     the same for rows, which are counted through all tables
 */
record MarkdownTail(String idPrefix, int from, String context, List<Run> skipped, int settled, int blocks, int tables,
        int rows) {
    /* The header and the delimiters of a table, or the fence and the first line of code. */
    private static final int CONTEXT_LINES = 2;

    /**
     * Markdown as it is stored.
     *
     * @param characters one run for each UTF-16 code unit
     * @param tables     the number that the next table gets
     * @param rows       the number that the next row gets
     */
    record Rendering(List<Run> characters, int tables, int rows, List<Omission> omissions) {
        int blocks() {
            return countBlocks(characters);
        }
    }

    static MarkdownTail whole(String idPrefix) {
        return new MarkdownTail(idPrefix, 0, "", List.of(), 0, 0, 0, 0);
    }

    /** Returns null if the tail has changed the meaning of its context, as the definition of a link can. */
    @Nullable
    Rendering render(String tail) {
        Rendering all = renderWithContext(tail);
        List<Run> characters = all.characters();
        if (characters.size() < skipped.size() || !characters.subList(0, skipped.size()).equals(skipped)) {
            return null;
        }
        return new Rendering(characters.subList(skipped.size(), characters.size()), all.tables(), all.rows(),
                all.omissions());
    }

    Rendering renderWithContext(String tail) {
        Input input = new Input(Schema.STANDARD, InputLimits.STANDARD);
        List<Block> read = Format.MARKDOWN.read(context + tail, input);
        boolean empty = read.size() == 1 && read.getFirst().isBlank() && read.getFirst().path.isEmpty();
        List<PlannedBlock> plan = new ArrayList<>();
        Set<Container> seen = new HashSet<>();
        int table = tables;
        int row = rows;
        for (Block block : empty ? List.<Block>of() : read) {
            for (Container container : block.path) {
                if (container.kind == Kind.TABLE && seen.add(container)) {
                    container.setId(idPrefix + "t" + table++);
                } else if (container.kind == Kind.ROW && seen.add(container)) {
                    container.setId(idPrefix + "r" + row++);
                } else if (container.kind == Kind.CELL) {
                    container.setId(idPrefix + "c" + container.column);
                }
            }
            plan.add(PlannedBlock.copy(block, block.path));
        }
        List<Run> characters = new ArrayList<>();
        for (TextEdit edit : EditWriter.write(List.of(), List.of(), plan)) {
            TextEdit.Insert insert = (TextEdit.Insert) edit;
            for (char unit : insert.text().toCharArray()) {
                // The first block must not continue a list or a quote that the text has before it.
                JsonObject attributes = from == 0 && characters.isEmpty()
                        ? BlockBoundary.beginningContainer(insert.attributes()) : insert.attributes();
                characters.add(new Run(String.valueOf(unit), attributes));
            }
        }
        return new Rendering(characters, table, row, List.copyOf(input.omissions));
    }

    /**
     * Returns a tail that begins with the last block, list item, table row or line of code among the complete lines.
     * Returns this one if that would be read differently without what precedes it, as inside an element of HTML.
     *
     * @param shown what {@link #render} has returned for this tail
     */
    MarkdownTail shortened(String tail, Rendering shown) {
        String source = context + tail;
        Node last = MarkdownReader.parse(source.substring(0, source.lastIndexOf('\n') + 1)).getLastChild();
        if (last == null || last.getSourceSpans().isEmpty()) {
            return this;
        }
        int start = lineStart(source, last, 0);
        int lines = last.getSourceSpans().size();
        int contextEnd = start;
        int cut = start;
        if (last instanceof ListBlock && last.getFirstChild().getNext() != null) {
            contextEnd = lineStart(source, last.getFirstChild().getNext(), 0);
            cut = lineStart(source, last.getLastChild(), 0);
        } else if ((last instanceof TableBlock || last instanceof FencedCodeBlock) && lines > CONTEXT_LINES + 1) {
            contextEnd = lineStart(source, last, CONTEXT_LINES);
            // The last line may be the closing fence.
            cut = lineStart(source, last, lines - 2);
        }
        if (cut <= context.length()) {
            return this;
        }
        // After an empty line, nothing is taken for front matter.
        return cutAt(cut - context.length(), "\n" + source.substring(start, contextEnd), tail, shown);
    }

    private MarkdownTail cutAt(int cut, String newContext, String tail, Rendering shown) {
        String rest = tail.substring(cut);
        MarkdownTail unnumbered = new MarkdownTail(idPrefix, from + cut, newContext, List.of(), 0, 0, 0, 0);
        Rendering counted = unnumbered.renderWithContext(rest);
        MarkdownTail numbered = new MarkdownTail(idPrefix, from + cut, newContext, List.of(), 0, 0,
                shown.tables() - counted.tables(), shown.rows() - counted.rows());
        List<Run> ofContext = numbered.renderWithContext("").characters();
        // The context's last character ends its block, and in code it becomes a line break.
        int skip = Math.max(0, ofContext.size() - 1);
        List<Run> all = (numbered.equals(unnumbered) ? counted : numbered.renderWithContext(rest)).characters();
        List<Run> old = shown.characters();
        int dropped = old.size() - (all.size() - skip);
        if (all.size() < skip || dropped < 0
                || !old.subList(dropped, old.size()).equals(all.subList(skip, all.size()))) {
            return this;
        }
        return new MarkdownTail(idPrefix, from + cut, newContext, List.copyOf(all.subList(0, skip)), settled + dropped,
                blocks + countBlocks(old.subList(0, dropped)), numbered.tables, numbered.rows);
    }

    private static int lineStart(String source, Node node, int line) {
        return source.lastIndexOf('\n', node.getSourceSpans().get(line).getInputIndex() - 1) + 1;
    }

    private static int countBlocks(List<Run> characters) {
        return (int) characters.stream().filter(Run::startsBlock).count();
    }
}
