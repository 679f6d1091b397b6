package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;

/**
 * The places at which a column and its export can both be cut, so that the pieces are read as they are in the whole.
 * With these, a burst parses only the {@link Excerpt} around it.
 */
public final class Boundaries {
    /** For a column that must be read as a whole. */
    public static final Boundaries NONE = new Boundaries(List.of(), "");

    private static final Set<String> OPTIONAL_END = Set.of("p", "li", "dd", "dt", "thead", "tbody", "tfoot", "tr", "td",
            "th", "colgroup", "option");
    private static final Set<String> DIVISIBLE = Set.of("div", "section", "article", "main", "center", "blockquote",
            "ul", "ol", "table", "thead", "tbody", "tr", "td");
    /* An edit of an item or a row often concerns the whole container, so small ones are not cut. */
    private static final int MIN_CONTAINER_PIECE = 1_000;

    /** The start tags and end tags of the elements that are open at a cut. */
    record Tags(String opening, String closing, int depth) {
        static Tags of(Source source, List<Element> path) {
            Token body = source.startTag(source.document.body());
            return new Tags(source.html.substring(0, body.isLocated() ? body.end() : 0)
                    + path.stream().map(each -> source.spelling(source.startTag(each))).collect(Collectors.joining()),
                    path.reversed().stream().map(Token::endTag).collect(Collectors.joining()), path.size());
        }
    }

    record Cut(int column, Tags columnTags, int export, Tags exportTags) {
        Cut movedBy(int inColumn, int inExport) {
            return new Cut(column + inColumn, columnTags, export + inExport, exportTags);
        }
    }

    /** The first is before all blocks, and the last after them. */
    final List<Cut> cuts;
    /** The rules of the column's style sheets, which apply to all pieces. */
    final String sheets;

    Boundaries(List<Cut> cuts, String sheets) {
        this.cuts = cuts;
        this.sheets = sheets;
    }

    /** Finds the boundaries of a column that is equivalent to an export. */
    static Boundaries of(ParsedHtml column, ParsedHtml export) {
        Source source = column.source;
        if (export.source.html.isEmpty() || !isTidy(source)) {
            return NONE;
        }
        Map<List<Element>, Tags> tags = new HashMap<>();
        Tags root = Tags.of(source, List.of());
        Tags exportRoot = Tags.of(export.source, List.of());
        List<Cut> cuts = new ArrayList<>(List.of(new Cut(root.opening().length(), root, 0, exportRoot)));
        for (int i = 1; i < column.blocks.size(); i++) {
            List<Element> path = column.blocks.get(i).path;
            List<Element> exported = export.blocks.get(i).path;
            List<Element> around = common(column.blocks.get(i - 1).path, path);
            List<Element> exportedAround = common(export.blocks.get(i - 1).path, exported);
            int containers = export.blocks.get(i).shared;
            if (!beginsIndependently(column, i, around, containers) || exported.size() == exportedAround.size()) {
                continue;
            }
            int at = source.startTag(path.get(around.size())).start();
            Element first = exported.get(exportedAround.size());
            if (at != Token.UNKNOWN && (containers == 0 ? exportedAround.isEmpty()
                    : at - cuts.getLast().column() >= MIN_CONTAINER_PIECE && isBetweenCells(first, exportedAround))) {
                cuts.add(
                        new Cut(at, around.isEmpty() ? root : tags.computeIfAbsent(around, key -> Tags.of(source, key)),
                                export.source.startTag(first).start(), exportedAround.isEmpty() ? exportRoot
                                        : tags.computeIfAbsent(exportedAround, key -> Tags.of(export.source, key))));
            }
        }
        cuts.add(new Cut(source.html.length(), root, export.source.html.length(), exportRoot));
        // The parser moves what stands between the rows of a table.
        for (int i = 1; i < cuts.size(); i++) {
            if (cuts.get(i).column() <= cuts.get(i - 1).column() || cuts.get(i).export() <= cuts.get(i - 1).export()) {
                return NONE;
            }
        }
        return new Boundaries(cuts, source.sheets());
    }

    private static List<Element> common(List<Element> one, List<Element> other) {
        int depth = 0;
        while (depth < one.size() && depth < other.size() && one.get(depth).equals(other.get(depth))) {
            depth++;
        }
        return other.subList(0, depth);
    }

    /* Returns whether only the start tags around a block decide how it is read. A list can continue the one before it. */
    private static boolean beginsIndependently(ParsedHtml column, int index, List<Element> around, int containers) {
        List<Element> previous = column.blocks.get(index - 1).path;
        List<Element> path = column.blocks.get(index).path;
        if (previous.size() == around.size() || path.size() == around.size()) {
            return false;
        }
        Element before = previous.get(around.size());
        Element after = path.get(around.size());
        return column.rules.isBlock(before) && column.rules.isBlock(after) && !(isList(before) && isList(after))
                && around.stream().allMatch(each -> DIVISIBLE.contains(each.normalName()))
                && around.stream().filter(column::isContainer).count() == containers;
    }

    private static boolean isList(Element element) {
        return element.nameIs("ul") || element.nameIs("ol");
    }

    /* Returns whether a cut before an element of the export leaves all rows and merged cells whole. */
    private static boolean isBetweenCells(Element first, List<Element> around) {
        return (!first.nameIs("tr") || hasAllColumns(first)) && around.stream().filter(each -> each.nameIs("tr"))
                .allMatch(row -> row.childrenSize() == 1 && hasAllColumns(row));
    }

    private static boolean hasAllColumns(Element row) {
        return width(row) == width(Objects.requireNonNull(row.parent()).child(0));
    }

    private static int width(Element row) {
        return row.children().stream()
                .mapToInt(cell -> cell.hasAttr("colspan") ? Integer.parseInt(cell.attr("colspan")) : 1).sum();
    }

    /* An element without its end tag has an effect on other blocks. */
    private static boolean isTidy(Source source) {
        return source.document.body().stream().allMatch(element -> element.nameIs("body") || element.tag().isEmpty()
                || OPTIONAL_END.contains(element.normalName())
                || source.startTag(element).isLocated() && source.endTag(element).isLocated());
    }
}
