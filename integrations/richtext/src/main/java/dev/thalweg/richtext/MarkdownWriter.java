package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.ext.gfm.tables.TableHead;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.BlockQuote;
import org.commonmark.node.BulletList;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.ListBlock;
import org.commonmark.node.ListItem;
import org.commonmark.node.Node;
import org.commonmark.node.OrderedList;
import org.commonmark.node.Paragraph;
import org.commonmark.node.Text;
import org.commonmark.node.ThematicBreak;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.markdown.CoreMarkdownNodeRenderer;
import org.commonmark.renderer.markdown.MarkdownNodeRendererContext;
import org.commonmark.renderer.markdown.MarkdownNodeRendererFactory;
import org.commonmark.renderer.markdown.MarkdownRenderer;

/**
 * Writes blocks as Markdown. Whether its syntax works depends on the surrounding characters, so each block is read
 * back. If the result differs, emphasis is written with HTML tags, and if it still differs, the whole block.
 */
final class MarkdownWriter {
    private static final MarkdownRenderer RENDERER = MarkdownRenderer.builder().extensions(MarkdownReader.EXTENSIONS)
            .build();
    private static final Pattern PLAIN = Pattern.compile("\\p{L}[\\p{L}\\p{N} .,;:'?-]*+");
    private static final Pattern DOTTED = Pattern.compile("\\d++\\.\\d[\\d.]*+");
    /* The number of an item has at most nine digits. */
    private static final int MAX_START = 900_000_000;

    /* The blocks of the nodes that have lines of their own. */
    private final Map<Node, List<Block>> sources = new HashMap<>();

    private MarkdownWriter() {}

    static String write(List<Block> blocks) {
        Document document = new Document();
        new MarkdownWriter().children(blocks, 0, document);
        return document.getFirstChild() == null ? "" : RENDERER.render(document);
    }

    /** @param lastLines receives the blocks that have lines of their own, by an index in the last of these */
    static String write(List<Block> blocks, Map<Integer, List<Block>> lastLines) {
        Document document = new Document();
        MarkdownWriter writer = new MarkdownWriter();
        writer.children(blocks, 0, document);
        Positions positions = new Positions(writer.sources.keySet(), new StringBuilder(), new HashMap<>());
        if (document.getFirstChild() != null) {
            MarkdownRenderer.builder().extensions(MarkdownReader.EXTENSIONS).nodeRendererFactory(positions).build()
                    .render(document, positions.output);
        }
        positions.ends.forEach((node, end) -> lastLines.put(end - 1, Objects.requireNonNull(writer.sources.get(node))));
        return positions.output.toString();
    }

    /** Notes where the output of some nodes ends. An extension renders the rows of tables, so their content counts. */
    private record Positions(Set<Node> nodes, StringBuilder output, Map<Node, Integer> ends)
            implements
                MarkdownNodeRendererFactory {
        @Override
        public NodeRenderer create(MarkdownNodeRendererContext context) {
            return new CoreMarkdownNodeRenderer(context) {
                @Override
                public void render(Node node) {
                    super.render(node);
                    for (Node each = node; each != null; each = each.getParent()) {
                        if (nodes.contains(each)) {
                            ends.put(each, output.length());
                        }
                    }
                }
            };
        }

        @Override
        public Set<Character> getSpecialCharacters() {
            return Set.of();
        }
    }

    private Node showing(List<Block> blocks, Node node) {
        sources.put(node, blocks);
        return node;
    }

    private void children(List<Block> blocks, int depth, Node parent) {
        for (List<Block> child : Block.children(blocks, depth)) {
            Block first = child.getFirst();
            if (first.path.size() == depth) {
                if (!first.isBlank()) {
                    parent.appendChild(showing(child, block(first)));
                }
            } else if (first.path.get(depth).kind == Kind.TABLE) {
                parent.appendChild(table(child, depth));
            } else if (first.path.get(depth).kind == Kind.DETAILS) {
                parent.appendChild(showing(child, html(child, depth)));
            } else {
                Node container = container(first.path.get(depth), parent);
                parent.appendChild(container);
                children(child, depth + 1, container);
                if (container instanceof ListBlock list) {
                    list.setTight(canBeTight(list));
                } else if (first.path.get(depth).type().equals("taskItem")) {
                    checkbox(container, first.path.get(depth).attributes().has("checked") ? "[x]" : "[ ]");
                }
            }
        }
    }

    private static void checkbox(Node item, String box) {
        if (item.getFirstChild() instanceof Paragraph paragraph) {
            paragraph.prependChild(MarkdownInline.html(box + " "));
        } else {
            item.prependChild(new Paragraph());
            item.getFirstChild().appendChild(MarkdownInline.html(box));
        }
    }

    /* Adjacent lists need different markers, or they would be read as one. */
    private static Node container(Container container, Node parent) {
        if (container.kind != Kind.LIST) {
            return container.kind == Kind.QUOTE ? new BlockQuote() : new ListItem();
        } else if (!container.type().equals("orderedList")) {
            BulletList list = new BulletList();
            // Three empty items in one line with the same marker would be a rule.
            boolean taken = parent.getLastChild() == null && parent.getParent() instanceof BulletList outer
                    ? outer.getMarker().equals("-")
                    : parent.getLastChild() instanceof BulletList previous && previous.getMarker().equals("-");
            list.setMarker(taken ? "+" : "-");
            return list;
        }
        OrderedList list = new OrderedList();
        int start = Attributes.integer(container.attributes(), "start", 1);
        list.setMarkerStartNumber(start < 0 || start > MAX_START ? 1 : start);
        list.setMarkerDelimiter(parent.getLastChild() instanceof OrderedList previous
                && previous.getMarkerDelimiter().equals(".") ? ")" : ".");
        return list;
    }

    /* Without a blank line, only some lists can follow a paragraph. */
    private static boolean canBeTight(ListBlock list) {
        for (Node item = list.getFirstChild(); item != null; item = item.getNext()) {
            Node first = item.getFirstChild();
            if (first != null && !(first instanceof Paragraph && (first.getNext() == null
                    || first.getNext() instanceof ListBlock inner && inner.getNext() == null && inner.isTight()
                            && inner.getFirstChild().getFirstChild() != null
                            && !(inner instanceof OrderedList ordered && ordered.getMarkerStartNumber() != 1)))) {
                return false;
            }
        }
        return true;
    }

    private static Node block(Block block) {
        if (block.type.equals("horizontalRule")) {
            ThematicBreak rule = new ThematicBreak();
            rule.setLiteral("***");
            return rule;
        } else if (block.isCode()) {
            FencedCodeBlock code = new FencedCodeBlock();
            String text = block.plainText().replace('\r', ' ');
            code.setLiteral(text.isEmpty() ? "" : text + "\n");
            code.setInfo(HtmlWriter.language(block));
            return code;
        } else if (block.isAtom() && !block.type.equals("image")) {
            return html(List.of(block), block.path.size());
        }
        List<Run> runs = MarkdownInline.runs(block);
        boolean heading = block.type.equals("heading");
        boolean plain = runs.size() == 1 && runs.getFirst().attributes().size() == 0
                && PLAIN.matcher(runs.getFirst().text()).matches();
        for (boolean tags : new boolean[] {false, true}) {
            Node node = heading ? heading(block) : new Paragraph();
            new MarkdownInline(tags, heading).append(runs, node);
            unescapeLabel(block, node);
            if (plain || readsAs(node, List.of(block), 0)) {
                return node;
            }
        }
        return html(List.of(block), block.path.size());
    }

    /* The renderer escapes the period in "4.1", although that cannot begin a list. */
    private static void unescapeLabel(Block block, Node node) {
        String label = block.label();
        if (DOTTED.matcher(label).matches() && node.getFirstChild() instanceof Text text) {
            text.setLiteral(text.getLiteral().substring(label.length()));
            text.insertBefore(MarkdownInline.html(label));
        }
    }

    private static Heading heading(Block block) {
        Heading heading = new Heading();
        heading.setLevel(Attributes.integer(block.attributes(), "level", 1));
        return heading;
    }

    private Node table(List<Block> blocks, int depth) {
        List<List<Block>> rows = Block.children(blocks, depth + 1);
        boolean simple = blocks.stream().allMatch(block -> block.path.size() == depth + 3
                && !block.path.getLast().spans() && (block.type.equals("paragraph") || block.type.equals("image")))
                && rows.stream().allMatch(row -> row.size() == rows.getFirst().size()
                        && Block.children(row, depth + 2).size() == row.size());
        for (int attempt = 0; simple && attempt < 2; attempt++) {
            TableBlock table = new TableBlock();
            table.appendChild(new TableHead());
            for (List<Block> row : rows) {
                boolean header = table.getFirstChild().getFirstChild() == null;
                if (!header && table.getLastChild() instanceof TableHead) {
                    table.appendChild(new TableBody());
                }
                table.getLastChild().appendChild(showing(row, row(row, header, new MarkdownInline(attempt > 0, true))));
            }
            if (readsAs(table, blocks, 3)) {
                return table;
            }
        }
        return showing(blocks, html(blocks, depth));
    }

    private static TableRow row(List<Block> blocks, boolean header, MarkdownInline inline) {
        TableRow row = new TableRow();
        for (Block block : blocks) {
            TableCell cell = new TableCell();
            cell.setHeader(header);
            cell.setAlignment(switch (Attributes.string(block.path.getLast().attributes(), "align", "")) {
                case "left" -> TableCell.Alignment.LEFT;
                case "center" -> TableCell.Alignment.CENTER;
                case "right" -> TableCell.Alignment.RIGHT;
                default -> null;
            });
            inline.append(MarkdownInline.runs(block), cell);
            row.appendChild(cell);
        }
        return row;
    }

    private static HtmlBlock html(List<Block> blocks, int depth) {
        HtmlBlock html = new HtmlBlock();
        html.setLiteral(HtmlWriter.write(blocks, depth, Format.MARKDOWN));
        return html;
    }

    private static boolean readsAs(Node node, List<Block> expected, int depth) {
        Document document = new Document();
        document.appendChild(node);
        String markdown = RENDERER.render(document);
        node.unlink();
        Input input = new Input(expected.getFirst().schema, InputLimits.NONE);
        // A URL that is no link stays readable text, although an import will make a link of it.
        List<Block> read = HtmlReader.read(MarkdownReader.toHtml(markdown, input, false), input);
        if (read.size() != expected.size()) {
            return false;
        }
        for (int i = 0; i < read.size(); i++) {
            Block block = read.get(i);
            if (block.path.size() != depth || block.isCode() || block.type.equals("horizontalRule")
                    || block.type.equals("heading") != expected.get(i).type.equals("heading")
                    || !comparable(block).equals(comparable(expected.get(i)))) {
                return false;
            }
        }
        return true;
    }

    /* Formatting of line breaks and images is invisible, and need not be kept. */
    private static List<Run> comparable(Block block) {
        List<Run> runs = new ArrayList<>();
        for (Run run : MarkdownInline.runs(block)) {
            JsonObject attributes = run.isLineBreak() ? JsonObject.EMPTY : run.attributes();
            runs.add(new Run(run.text(), run.isMarker()
                    ? Attributes.filter(attributes, name -> name.startsWith("$") || name.equals("link")) : attributes));
        }
        return runs;
    }
}
