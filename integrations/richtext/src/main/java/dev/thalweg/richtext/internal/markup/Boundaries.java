package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jsoup.nodes.Element;

/**
 * The places at which a column and its export can both be cut, so that the pieces are read as they are in the whole.
 * With these, a burst parses only the blocks around it.
 */
public final class Boundaries {
    /** For a column that must be read as a whole. */
    public static final Boundaries NONE = new Boundaries(0, List.of());

    private static final Set<String> OPTIONAL_END = Set.of("p", "li", "dd", "dt", "thead", "tbody", "tfoot", "tr", "td",
            "th",
            "colgroup", "option");

    record Cut(int column, int export) {}

    /** The number of wrappers around all blocks. Their tags are before the first cut, and after the last. */
    final int depth;
    final List<Cut> cuts;

    Boundaries(int depth, List<Cut> cuts) {
        this.depth = depth;
        this.cuts = cuts;
    }

    /** Returns the number of wrappers that all blocks of a column are in. */
    static int depth(ParsedHtml column) {
        List<Element> first = column.parts.getFirst().around();
        int depth = 0;
        while (depth < first.size() && first.get(depth).is("div, section, article, main")
                && !column.isContainer(first.get(depth)) && isAround(column, first.get(depth))) {
            depth++;
        }
        return depth;
    }

    private static boolean isAround(ParsedHtml column, Element wrapper) {
        return column.parts.stream().allMatch(part -> part.isRepair() || part.around().contains(wrapper));
    }

    /** Finds the boundaries of a column that is equivalent to an export. */
    static Boundaries of(ParsedHtml column, ParsedHtml export, int depth) {
        Source source = column.source;
        Element root = depth == 0 ? source.document.body() : column.parts.getFirst().around().stream().skip(depth - 1)
                .findFirst().orElse(null);
        if (root == null || depth > 0 && !isAround(column, root) || !isTidy(source, root)) {
            return NONE;
        }
        List<Cut> cuts = new ArrayList<>();
        Token start = source.startTag(root);
        Token end = source.endTag(root);
        cuts.add(new Cut(start.isLocated() ? start.end() : 0, 0));
        for (int i = 1; i < column.parts.size(); i++) {
            List<Element> before = column.parts.get(i - 1).path;
            List<Element> after = column.parts.get(i).path;
            List<Element> exported = export.parts.get(i).path;
            if (export.parts.get(i).shared == 0 && before.size() > depth && after.size() > depth && !exported.isEmpty()
                    && areIndependent(column, before.get(depth), after.get(depth))) {
                cuts.add(new Cut(source.startTag(after.get(depth)).start(),
                        export.source.startTag(exported.getFirst()).start()));
            }
        }
        cuts.add(new Cut(depth > 0 ? end.start() : source.html.length(), export.source.html.length()));
        // The parser moves what stands between the rows of a table.
        for (int i = 1; i < cuts.size(); i++) {
            if (cuts.get(i).column() <= cuts.get(i - 1).column() || cuts.get(i).export() <= cuts.get(i - 1).export()) {
                return NONE;
            }
        }
        return new Boundaries(depth, cuts);
    }

    /* A list can continue the one before it. */
    private static boolean areIndependent(ParsedHtml column, Element before, Element after) {
        return !before.equals(after) && column.rules.isBlock(before) && column.rules.isBlock(after)
                && !(before.is("ul, ol") && after.is("ul, ol"));
    }

    /* A style sheet or an element without its end tag has an effect on other blocks. */
    private static boolean isTidy(Source source, Element root) {
        return root.stream().allMatch(element -> element.nameIs("body") || !element.nameIs("style")
                && (element.tag().isEmpty() || OPTIONAL_END.contains(element.normalName())
                        || source.startTag(element).isLocated() && source.endTag(element).isLocated()));
    }
}
