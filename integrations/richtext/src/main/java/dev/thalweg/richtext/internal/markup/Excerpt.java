package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.Boundaries.Cut;
import dev.thalweg.richtext.internal.markup.Boundaries.Tags;
import java.util.ArrayList;
import java.util.List;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** The pieces of a column that an edit concerns, with one neighbour on each side, and the tags around all of these. */
final class Excerpt {
    private final Boundaries boundaries;
    private final int first;
    private final int last;
    private final Cut from;
    private final Cut to;

    /** @param inColumn a further change that the excerpt must contain, or null */
    Excerpt(Boundaries boundaries, Splice inExport, @Nullable Splice inColumn) {
        this.boundaries = boundaries;
        List<Cut> cuts = boundaries.cuts;
        int start = 0;
        while (start + 2 < cuts.size() - 1 && cuts.get(start + 2).export() <= inExport.at()
                && (inColumn == null || cuts.get(start + 2).column() <= inColumn.at())) {
            start++;
        }
        int end = cuts.size() - 1;
        while (end - 2 > start && cuts.get(end - 2).export() > inExport.end()
                && (inColumn == null || cuts.get(end - 2).column() > inColumn.end())) {
            end--;
        }
        first = start;
        last = end;
        from = cuts.get(first);
        to = cuts.get(last);
    }

    boolean isWhole() {
        return first == 0 && last == boundaries.cuts.size() - 1;
    }

    /** Returns the excerpt of a version of the column that differs only inside it. */
    String ofColumn(String column) {
        int growth = column.length() - boundaries.cuts.getLast().column();
        return from.columnTags().opening() + column.substring(from.column(), to.column() + growth)
                + to.columnTags().closing();
    }

    /** Does the same for a version of the export. */
    String ofExport(String export) {
        int growth = export.length() - boundaries.cuts.getLast().export();
        return from.exportTags().opening() + export.substring(from.export(), to.export() + growth)
                + to.exportTags().closing();
    }

    /** Returns a column with a new version of this excerpt, or null if that no longer fits between the other pieces. */
    KeptMarkup.@Nullable Revised putInto(String column, ParsedHtml revised, ParsedHtml export,
            @Nullable BrokenTag brokenTag) {
        List<Cut> inner = Boundaries.of(revised, export).cuts;
        if (inner.isEmpty() || !fits(revised, from.columnTags(), to.columnTags())
                || !fits(export, from.exportTags(), to.exportTags())) {
            return null;
        }
        String middle = inside(revised, from.columnTags(), to.columnTags());
        int growth = middle.length() - (to.column() - from.column());
        int exportGrowth = inside(export, from.exportTags(), to.exportTags()).length() - (to.export() - from.export());
        List<Cut> cuts = new ArrayList<>(boundaries.cuts.subList(0, first + 1));
        inner.subList(1, inner.size() - 1).forEach(cut -> cuts.add(cut.movedBy(
                from.column() - from.columnTags().opening().length(),
                from.export() - from.exportTags().opening().length())));
        boundaries.cuts.subList(last, boundaries.cuts.size())
                .forEach(cut -> cuts.add(cut.movedBy(growth, exportGrowth)));
        return new KeptMarkup.Revised(column.substring(0, from.column()) + middle + column.substring(to.column()),
                new Boundaries(cuts, boundaries.sheets), brokenTag);
    }

    private static String inside(ParsedHtml parsed, Tags start, Tags end) {
        String html = parsed.source.html;
        return html.substring(start.opening().length(), html.length() - end.closing().length());
    }

    private static boolean fits(ParsedHtml parsed, Tags start, Tags end) {
        return parsed.source.html.startsWith(start.opening()) && parsed.source.html.endsWith(end.closing())
                && isIn(parsed, parsed.leaves.getFirst(), start) && isIn(parsed, parsed.leaves.getLast(), end);
    }

    private static boolean isIn(ParsedHtml parsed, Leaf leaf, Tags tags) {
        List<Element> path = leaf.path;
        return path.size() >= tags.depth() && Tags.of(parsed.source, path.subList(0, tags.depth())).equals(tags);
    }
}
