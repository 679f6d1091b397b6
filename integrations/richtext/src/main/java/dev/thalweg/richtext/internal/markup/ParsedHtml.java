package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jsoup.nodes.DataNode;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/** HTML as a sequence of leaves, and the blocks that the reader has made of these. */
final class ParsedHtml {
    private record Read(Node node, boolean preserved) {}

    private record Origin(Element host, List<Read> nodes) {}

    /* What the reader has got. Its leaf is null if the reader has made the node itself. */
    private record Piece(String text, Node node, boolean preserved, @Nullable Leaf leaf) {}

    private final class Trace implements HtmlTrace {
        private List<Read> pending = new ArrayList<>();

        @Override
        public void node(Node node, boolean preservesSpace) {
            pending.add(new Read(node, preservesSpace));
        }

        @Override
        public void noBlock() {
            pending.clear();
        }

        @Override
        public void merge(List<Block> merged) {
            merged.forEach(each -> pending.addAll(Objects.requireNonNull(origins.remove(each)).nodes()));
        }

        @Override
        public void block(Block block, Element host) {
            if (originals.get(host) instanceof Element original) {
                origins.put(block, new Origin(original, pending));
            }
            pending = new ArrayList<>();
        }

        @Override
        public void container(Container container, Element element) {
            if (originals.get(element) instanceof Element original) {
                containers.put(container, original);
            }
        }
    }

    final Source source;
    final ColumnFormat.Reading rules;
    final List<Token> tokens = new ArrayList<>();
    final List<Leaf> leaves = new ArrayList<>();
    final List<LocatedBlock> blocks = new ArrayList<>();
    /** It lacks those that the reader has made up, such as the lists of Word. */
    final Map<Container, Element> containers = new HashMap<>();
    private final Set<Element> containerElements;
    /* The reader changes its document, so it gets a copy. */
    private final Map<Node, Node> originals = new HashMap<>();
    private final Map<Block, Origin> origins = new HashMap<>();
    /* The nodes that were read, with whether their white space is preserved. */
    private final Map<Node, Boolean> read = new HashMap<>();
    /* The elements that have something of a block inside. */
    private final Set<Element> opened = new HashSet<>();
    private final Set<Element> emptyHosts = new HashSet<>();
    /* The first leaf of each node, and the one after its last. */
    private final Map<Node, int[]> ranges = new HashMap<>();
    private final Map<Element, int[]> tokenRanges = new HashMap<>();
    private final ColumnFormat format;
    private final @Nullable String sheets;

    ParsedHtml(String html, ColumnFormat format) {
        this(new Source(html), format, null);
    }

    /** @param sheets the rules of all style sheets if the source is only a piece of a column, or else null */
    ParsedHtml(Source source, ColumnFormat format, @Nullable String sheets) {
        this.source = source;
        this.format = format;
        this.sheets = sheets;
        Document copy = source.document.clone();
        Iterator<Node> nodes = source.document.nodeStream().iterator();
        copy.nodeStream().forEach(node -> originals.put(node, nodes.next()));
        if (sheets != null && !sheets.isEmpty()) {
            copy.getElementsByTag("style").forEach(Element::empty);
            copy.head().appendElement("style").appendChild(new DataNode(sheets));
        }
        rules = format.read(copy, new Trace());
        containerElements = new HashSet<>(containers.values());
        origins.values().forEach(this::open);
        flatten(source.document.body(), List.of());
        Map<Element, Integer> blocksInside = new HashMap<>();
        origins.values()
                .forEach(origin -> path(origin.host()).forEach(each -> blocksInside.merge(each, 1, Integer::sum)));
        for (Block content : rules.blocks()) {
            LocatedBlock block = new LocatedBlock(blocks.size(), content,
                    blocks.isEmpty() ? 0 : Container.shared(blocks.getLast().content.path, content.path));
            blocks.add(block);
            Origin origin = origins.get(content);
            if (origin != null && ranges.containsKey(origin.host())) {
                locate(block, origin, !isContainer(origin.host()) && blocksInside.getOrDefault(origin.host(), 0) == 1);
            }
        }
        // The copy takes as much memory as the document.
        originals.clear();
        origins.clear();
    }

    /** Returns this HTML with other tokens in its own spelling, or null if it would not be parsed as these. */
    @Nullable
    ParsedHtml with(List<Token> wanted) {
        String aroundStrays = source.replaceAroundStrays(tokens, wanted);
        ParsedHtml result = aroundStrays == null ? null : parsedAs(aroundStrays, wanted);
        result = result == null ? parsedAs(source.replace(tokens, wanted), wanted) : result;
        return result == null ? parsedAs(source.replaceAll(tokens, wanted), wanted) : result;
    }

    /** Reads another version of this HTML. Returns null unless it consists of some tokens. */
    @Nullable
    ParsedHtml parsedAs(String html, List<Token> wanted) {
        if (html.equals(source.html)) {
            return source.consistsOf(wanted) ? this : null;
        }
        Source other = new Source(html);
        return other.consistsOf(wanted) ? new ParsedHtml(other, format, sheets) : null;
    }

    /** Returns whether the last block can be the empty paragraph that Tiptap appends by itself to any other kind of block. */
    boolean endsWithSpareParagraph() {
        LocatedBlock last = blocks.getLast();
        LocatedBlock before = blocks.get(Math.max(last.index - 1, 0));
        return last.units.isEmpty() && last.content.path.isEmpty() && last.content.marker.equals(Block.PARAGRAPH)
                && (!before.type.equals("paragraph") || !before.content.path.isEmpty()
                        || !before.units.isEmpty() && before.units.getLast().isObject());
    }

    boolean isContainer(Element element) {
        return containerElements.contains(element);
    }

    boolean has(Element element) {
        return ranges.containsKey(element);
    }

    /** Returns the leaves of an element, or none if it is only a descendant of a leaf. */
    List<Leaf> leavesOf(Element element) {
        int[] range = tokenRanges.containsKey(element) ? ranges.get(element) : null;
        return range == null ? List.of() : leaves.subList(range[0], range[1]);
    }

    /** Returns the index of the first token of an element. */
    int startOf(Element element) {
        return Objects.requireNonNull(tokenRanges.get(element))[0];
    }

    /** Returns the index after the last token of an element. */
    int endOf(Element element) {
        return Objects.requireNonNull(tokenRanges.get(element))[1];
    }

    /** Returns an element with its ancestors inside the body, outermost first. */
    List<Element> path(Element element) {
        List<Element> path = new ArrayList<>();
        for (Element each = element; each != null && !each.nameIs("body"); each = each.parent()) {
            path.add(each);
        }
        return List.copyOf(path.reversed());
    }

    private void open(Origin origin) {
        openAround(origin.host());
        if (origin.nodes().isEmpty()) {
            emptyHosts.add(origin.host());
        }
        for (Read each : origin.nodes()) {
            Node node = originals.get(each.node());
            if (node != null) {
                read.put(node, each.preserved());
                openAround(node.parentElement());
            }
        }
    }

    private void openAround(@Nullable Element innermost) {
        Element element = innermost;
        while (element != null && opened.add(element)) {
            element = element.parent();
        }
    }

    private void flatten(Element parent, List<Element> path) {
        int first = leaves.size();
        if (emptyHosts.contains(parent)) {
            leaves.add(new Leaf(leaves.size(), tokens.size(), null, "", path, Token.of(""), false));
        }
        for (Node child : parent.childNodes()) {
            int from = leaves.size();
            int firstToken = tokens.size();
            if (child instanceof TextNode text) {
                boolean preserved = read.getOrDefault(text, false);
                List<String> pieces = split(text.getWholeText(), preserved);
                Iterator<Token> spelled = source.pieces(text, pieces).iterator();
                pieces.forEach(piece -> add(text, piece, path, spelled.next(), preserved));
                ranges.put(text, new int[] {from, leaves.size()});
            } else if (child instanceof Element element && opened.contains(element) && !Safety.isSealed(element)) {
                tokens.add(source.startTag(element));
                flatten(element, path(element));
                tokens.add(source.endTag(element));
            } else {
                add(child, "", path, source.whole(child), false);
                child.nodeStream().filter(read::containsKey)
                        .forEach(node -> ranges.put(node, new int[] {from, from + 1}));
            }
            if (child instanceof Element element) {
                tokenRanges.put(element, new int[] {firstToken, tokens.size()});
            }
        }
        ranges.put(parent, new int[] {first, leaves.size()});
    }

    private void add(Node node, String text, List<Element> path, Token token, boolean preserved) {
        leaves.add(new Leaf(leaves.size(), tokens.size(), node, text, path, token, preserved));
        tokens.add(token);
    }

    /* Returns code points, and runs of collapsible white space. */
    private static List<String> split(String text, boolean preserved) {
        List<String> pieces = new ArrayList<>();
        for (int from = 0, to; from < text.length(); from = to) {
            to = text.offsetByCodePoints(from, 1);
            while (!preserved && to < text.length() && Leaf.isSpace(text.charAt(from))
                    && Leaf.isSpace(text.charAt(to))) {
                to++;
            }
            pieces.add(to == from + 1 ? Characters.of(text.charAt(from)) : text.substring(from, to));
        }
        return pieces;
    }

    private void locate(LocatedBlock block, Origin origin, boolean owns) {
        List<Piece> pieces = new ArrayList<>();
        for (Read each : origin.nodes()) {
            int[] range = ranges.get(originals.get(each.node()));
            List<String> texts = each.node() instanceof TextNode text ? split(text.getWholeText(), each.preserved())
                    : List.of("");
            for (int i = 0; i < texts.size(); i++) {
                // All characters of a sealed element have one leaf.
                pieces.add(new Piece(texts.get(i), each.node(), each.preserved(),
                        range == null ? null : leaves.get(Math.min(range[0] + i, range[1] - 1))));
            }
        }
        int[] host = Objects.requireNonNull(ranges.get(origin.host()));
        var indexes = pieces.stream().map(Piece::leaf).filter(Objects::nonNull).mapToInt(leaf -> leaf.index)
                .summaryStatistics();
        block.path = path(origin.host());
        block.own = owns ? origin.host() : null;
        block.from = owns || indexes.getCount() == 0 ? host[0] : indexes.getMin();
        block.to = owns ? host[1] : indexes.getCount() == 0 ? Math.min(host[0] + 1, host[1]) : indexes.getMax() + 1;
        if (!owns && indexes.getCount() > 0) {
            includeInlineElements(block);
        }
        leaves.subList(block.from, block.to).forEach(leaf -> leaf.block = block);
        pair(block.units, pieces);
    }

    /* An icon at the edge of a link belongs to the block that has the words of the link. */
    private void includeInlineElements(LocatedBlock block) {
        int depth = block.path.size();
        while (block.from > 0 && continuesInline(leaves.get(block.from - 1), leaves.get(block.from), depth)) {
            block.from--;
        }
        while (block.to < leaves.size() && continuesInline(leaves.get(block.to), leaves.get(block.to - 1), depth)) {
            block.to++;
        }
    }

    private boolean continuesInline(Leaf leaf, Leaf edge, int depth) {
        return leaf.block == null && leaf.path.size() > depth && edge.path.size() > depth
                && leaf.path.get(depth).equals(edge.path.get(depth))
                && leaf.path.get(depth).stream().noneMatch(rules::isBlock) && !read.containsKey(leaf.node);
    }

    private static void pair(List<Unit> units, List<Piece> pieces) {
        int next = 0;
        for (Unit unit : units) {
            int at = next;
            while (at < pieces.size() && !shows(unit, pieces.get(at)) && isDropped(pieces.get(at))) {
                at++;
            }
            if (at < pieces.size() && shows(unit, pieces.get(at))) {
                next = at + 1;
                Leaf leaf = pieces.get(at).leaf();
                unit.leaf = leaf;
                if (leaf != null) {
                    leaf.shown = true;
                }
            }
        }
    }

    private static boolean isDropped(Piece piece) {
        return !piece.preserved() && Leaf.isSpace(piece.text())
                || piece.text().length() == 1 && "\u00A0\uFEFF\uFFFC".contains(piece.text());
    }

    private static boolean shows(Unit unit, Piece piece) {
        if (piece.node() instanceof Element element) {
            return element.nameIs("br") ? unit.isLineBreak() : unit.isObject();
        }
        return unit.key.equals(piece.text()) || unit.key.equals("\uFFFD") && !isDropped(piece)
                || unit.isLineBreak() && piece.preserved() && piece.text().equals("\n")
                || unit.key.equals(" ") && (Leaf.isSpace(piece.text()) || piece.text().equals("\u00A0"));
    }
}
