package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.ext.autolink.AutolinkType;
import org.commonmark.ext.footnotes.FootnotesExtension;
import org.commonmark.ext.gfm.strikethrough.StrikethroughExtension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Code;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlRenderer;

/** Converts Markdown to HTML for {@link HtmlReader}, which thereby also reads the HTML that Markdown may contain. */
final class MarkdownReader implements NodeRenderer {
    /* One tilde is common in prose, as in "~5 to ~7". */
    static final List<Extension> EXTENSIONS = List.of(TablesExtension.builder().maxCells(Integer.MAX_VALUE).build(),
            StrikethroughExtension.builder().requireTwoTildes(true).build());

    private static final Parser PARSER = parser().build();
    private static final Parser LINKING_PARSER = parser().extensions(List.of(AutolinkExtension.builder()
            .linkTypes(AutolinkType.URL, AutolinkType.WWW, AutolinkType.EMAIL).build())).build();
    private static final HtmlRenderer RENDERER = HtmlRenderer.builder().extensions(EXTENSIONS).softbreak(" ")
            .nodeRendererFactory(MarkdownReader::new).build();

    /* YAML or TOML. Without a key at its start, the first line is a rule. */
    private static final Pattern FRONT_MATTER = Pattern.compile("(?s)(?:---[ \\t]*+\\n(?=(?:#[^\\n]*+\\n){0,20}+"
            + "[\\p{L}\\w\"'][\\p{L}\\w\"' .-]*+:\\s).*?\\n(?:---|\\.\\.\\.)"
            + "|\\+\\+\\+\\n(?=[\\w-]++ *+=).*?\\n\\+\\+\\+)[ \\t]*+(?:\\n|\\z)");
    private static final Pattern DELIMITER_ROW = Pattern.compile("[-|:>\\s]++");
    private static final Pattern DELIMITER = Pattern.compile("-++");
    private static final Pattern TAG = Pattern.compile("\\s*+(?:<!--|</?([a-z][a-z0-9]*+)(?![\\w:-]))");
    private static final Set<String> INLINE_TAGS = Set.of("a", "b", "br", "code", "del", "em", "i", "img", "ins", "kbd",
            "mark", "s", "small", "span", "strike", "strong", "sub", "sup", "u");
    private static final Map<String, String> PRESERVE_SPACE = Map.of("style", "white-space: pre-wrap");

    private final HtmlNodeRendererContext context;

    private MarkdownReader(HtmlNodeRendererContext context) {
        this.context = context;
    }

    /* It reads deeper levels as text. These bounds are above those for which the input is refused. */
    private static Parser.Builder parser() {
        return Parser.builder().extensions(EXTENSIONS).extensions(List.of(FootnotesExtension.create()))
                .includeSourceSpans(IncludeSourceSpans.BLOCKS).maxOpenBlockParsers(2 * Schema.MAX_DEPTH)
                .maxInlineNesting(InputLimits.MAX_ELEMENT_DEPTH + 1);
    }

    /* The parser pads short rows with empty cells, and its own limit applies to each table alone. */
    private static void checkCells(String markdown, InputLimits limits) {
        long cells = 0;
        long columns = 0;
        for (String line : markdown.split("\n", -1)) {
            if (line.chars().allMatch(character -> character == ' ' || character == '\t')) {
                columns = 0;
            } else if (line.contains("|") && DELIMITER_ROW.matcher(line).matches()) {
                columns = Math.max(columns, DELIMITER.matcher(line).results().count());
            }
            cells += columns;
            limits.checkBlocks(cells);
        }
    }

    /** Returns the syntax tree, whose blocks know their lines. */
    static Node parse(String markdown) {
        return PARSER.parse(markdown);
    }

    /**
     * Returns the HTML.
     *
     * @param linkUrls whether URLs in the text become links
     */
    static String toHtml(String source, Input input, boolean linkUrls) {
        String markdown = source;
        Matcher frontMatter = FRONT_MATTER.matcher(source);
        if (frontMatter.lookingAt()) {
            input.omit("front matter", frontMatter.group().strip());
            markdown = source.substring(frontMatter.end());
        }
        checkCells(markdown, input.limits);
        Node document = (linkUrls ? LINKING_PARSER : PARSER).parse(markdown);
        MarkdownExtensions.convert(document, markdown, input);
        StringBuilder html = new StringBuilder();
        // A link by reference repeats its URL, so the result can be far longer than the input.
        RENDERER.render(document, new Appendable() {
            @Override
            public Appendable append(CharSequence text) {
                return append(text, 0, text.length());
            }

            @Override
            public Appendable append(CharSequence text, int start, int end) {
                input.limits.checkExpandedLength(html.append(text, start, end).length() - input.images);
                return this;
            }

            @Override
            public Appendable append(char character) {
                return append(String.valueOf(character));
            }
        });
        return html.toString();
    }

    @Override
    public Set<Class<? extends Node>> getNodeTypes() {
        return Set.of(Text.class, Code.class, HtmlInline.class, HtmlBlock.class, MarkdownExtensions.Checkbox.class);
    }

    @Override
    public void render(Node node) {
        switch (node) {
            case MarkdownExtensions.Checkbox box ->
                    context.getWriter().raw(box.checked ? "<input type=checkbox checked>" : "<input type=checkbox>");
            case Code code -> element("code", PRESERVE_SPACE, code.getLiteral());
            case Text text when text.getLiteral().contains("  ") || text.getLiteral().contains("\t") ->
                    element("span", PRESERVE_SPACE, text.getLiteral());
            case Text text -> context.getWriter().text(text.getLiteral());
            case HtmlInline html when isHtml(html.getLiteral(), false) -> context.getWriter().raw(html.getLiteral());
            case HtmlInline html -> context.getWriter().text(html.getLiteral());
            case HtmlBlock html when isHtml(html.getLiteral(), true) -> {
                context.getWriter().line();
                context.getWriter().raw(html.getLiteral());
                context.getWriter().line();
            }
            case HtmlBlock html -> element("p", PRESERVE_SPACE, html.getLiteral().strip());
            default -> throw new IllegalStateException("unexpected node " + node);
        }
    }

    /* Other tags are most likely text, as in "List<String>" or "a <title> element". */
    static boolean isHtml(String html, boolean block) {
        Matcher tag = TAG.matcher(html);
        if (!tag.lookingAt()) {
            return false;
        }
        String name = tag.group(1);
        return name == null || INLINE_TAGS.contains(name)
                || block && (name.equals("picture") || HtmlReader.BLOCKS.contains(name)
                        || HtmlReader.DIVISIONS.contains(name));
    }

    private void element(String tag, Map<String, String> attributes, String text) {
        context.getWriter().tag(tag, attributes);
        context.getWriter().text(text);
        context.getWriter().tag("/" + tag);
    }
}
