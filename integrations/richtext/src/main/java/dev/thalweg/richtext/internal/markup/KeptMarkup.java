package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.Boundaries.Cut;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes a column show what an export shows, with as few changes as possible. Thread-safe.
 *
 * <p>New markup comes only from the export, and all other markup only from the column. No result is returned unless it
 * parses to exactly the intended nodes, and is imported as the export.
 */
public final class KeptMarkup {
    /** A new value of the column, and its boundaries for the next edit. */
    public record Revised(String column, Boundaries boundaries) {}

    private final ColumnFormat format;

    public KeptMarkup(ColumnFormat format) {
        this.format = format;
    }

    /**
     * Returns the column after an edit, or null if that cannot be done without other changes.
     *
     * @param before     the export that the column stands for
     * @param after      the export after the edit
     * @param boundaries of the column and {@code before}
     */
    public @Nullable Revised apply(String column, String before, String after, Boundaries boundaries) {
        // Browsers send forms with CRLF, and read it as LF.
        String lines = column.replace("\r\n", "\n").replace('\r', '\n');
        try {
            Revised revised = boundaries.cuts.isEmpty() || after.isEmpty() ? null
                    : applyNearEdit(lines, before, after, boundaries);
            revised = revised == null ? apply(new ParsedHtml(lines, format), after, -1) : revised;
            return revised == null || !column.contains("\r\n") ? revised
                    : new Revised(revised.column().replace("\n", "\r\n"), revised.boundaries());
        } catch (IllegalArgumentException nestedTooDeeply) {
            return null;
        }
    }

    /** Returns the boundaries of a column, or null if it cannot be written back as it is. */
    public @Nullable Boundaries check(String column, String export) {
        ParsedHtml parsed = new ParsedHtml(column.replace("\r\n", "\n").replace('\r', '\n'), format);
        if (export.isEmpty()) {
            return Safety.isAmbiguous(parsed.source.document) ? null : Boundaries.NONE;
        }
        Revised same = apply(parsed, export, -1);
        return same != null && same.column().equals(parsed.source.html) ? same.boundaries() : null;
    }

    /** @param depth that of the boundaries, or -1 to find it */
    private @Nullable Revised apply(ParsedHtml column, String html, int depth) {
        if (Safety.isAmbiguous(column.source.document)) {
            return null;
        }
        ParsedHtml export = new ParsedHtml(html, format);
        List<Token> tokens = Rewrite.of(column, export);
        String replaced = column.source.replace(column.tokens, tokens);
        ParsedHtml result = replaced.equals(column.source.html) ? column : new ParsedHtml(replaced, format);
        if (!result.source.consistsOf(tokens)) {
            result = new ParsedHtml(column.source.respell(tokens), format);
            if (!result.source.consistsOf(tokens)) {
                return null;
            }
        }
        if (Safety.isAmbiguous(result.source.document) || !Equivalence.holds(result, export)) {
            return null;
        }
        return html.isEmpty() ? new Revised(result.source.html.isBlank() ? "" : result.source.html, Boundaries.NONE)
                : new Revised(result.source.html,
                        Boundaries.of(result, export, depth < 0 ? Boundaries.depth(result) : depth));
    }

    /* Uses only the changed blocks, their neighbours, and the wrappers of all. Returns null if that is not enough. */
    private @Nullable Revised applyNearEdit(String column, String before, String after, Boundaries boundaries) {
        int most = Math.min(before.length(), after.length());
        int head = 0;
        while (head < most && before.charAt(head) == after.charAt(head)) {
            head++;
        }
        int tail = 0;
        while (head + tail < most
                && before.charAt(before.length() - 1 - tail) == after.charAt(after.length() - 1 - tail)) {
            tail++;
        }
        List<Cut> cuts = boundaries.cuts;
        int first = 0;
        while (first + 2 < cuts.size() - 1 && cuts.get(first + 2).export() <= head) {
            first++;
        }
        int last = cuts.size() - 1;
        while (last - 2 > first && cuts.get(last - 2).export() > before.length() - tail) {
            last--;
        }
        Cut from = cuts.get(first);
        Cut to = cuts.get(last);
        String opening = column.substring(0, cuts.getFirst().column());
        String closing = column.substring(cuts.getLast().column());
        ParsedHtml near = new ParsedHtml(opening + column.substring(from.column(), to.column()) + closing, format);
        if (!Equivalence.holds(near, new ParsedHtml(before.substring(from.export(), to.export()), format))) {
            return null;
        }
        int growth = after.length() - before.length();
        Revised revised = apply(near, after.substring(from.export(), to.export() + growth), boundaries.depth);
        List<Cut> inner = revised == null ? List.of() : revised.boundaries().cuts;
        if (revised == null || inner.isEmpty()
                || !revised.column().substring(0, inner.getFirst().column()).equals(opening)
                || !revised.column().substring(inner.getLast().column()).equals(closing)) {
            return null;
        }
        String middle = revised.column().substring(opening.length(), inner.getLast().column());
        int shift = middle.length() - (to.column() - from.column());
        List<Cut> moved = new ArrayList<>(cuts.subList(0, first));
        inner.forEach(cut -> moved
                .add(new Cut(cut.column() - opening.length() + from.column(), cut.export() + from.export())));
        cuts.subList(last + 1, cuts.size())
                .forEach(cut -> moved.add(new Cut(cut.column() + shift, cut.export() + growth)));
        return new Revised(column.substring(0, from.column()) + middle + column.substring(to.column()),
                new Boundaries(boundaries.depth, moved));
    }
}
