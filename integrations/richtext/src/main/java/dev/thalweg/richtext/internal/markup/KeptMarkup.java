package dev.thalweg.richtext.internal.markup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes a column show what an export shows, with as few changes as possible. Thread-safe.
 *
 * <p>New markup comes only from the export, and all other markup only from the column. No result is returned unless it
 * parses to exactly the intended nodes, and is imported as the export.
 */
public final class KeptMarkup {
    /**
     * A new value of the column, and its boundaries for the next edit.
     *
     * @param brokenTag a template tag that the edit has changed or displaced although its user has not touched it, or null
     */
    public record Revised(String column, Boundaries boundaries, @Nullable String brokenTag) {}

    private record Result(ParsedHtml column, ParsedHtml export, @Nullable String brokenTag) {}

    /* Rewrites a column or an excerpt of it, given the exports of the same range. */
    private interface Step {
        @Nullable
        Result apply(ParsedHtml column, String before, String after);
    }

    private final ColumnFormat format;

    public KeptMarkup(ColumnFormat format) {
        this.format = format;
    }

    /** Returns a column with LF between its lines. Browsers send forms with CRLF, and read it as LF. */
    static String lines(String column) {
        return column.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Returns the boundaries of a column, or null if it cannot be written back as it is. */
    public @Nullable Boundaries check(String column, String export) {
        ParsedHtml parsed = new ParsedHtml(lines(column), format);
        if (export.isEmpty()) {
            return Safety.isAmbiguous(parsed.source.document) ? null : Boundaries.NONE;
        }
        Result same = rewrite(parsed, export);
        return same != null && same.column.source.html.equals(parsed.source.html) ? Boundaries.of(parsed, same.export)
                : null;
    }

    /**
     * Returns the column after an edit, or null if that cannot be done without other changes.
     *
     * @param before     the export that the column stands for
     * @param after      the export after the edit
     * @param boundaries of the column and {@code before}
     */
    public @Nullable Revised apply(String column, String before, String after, Boundaries boundaries) {
        String lines = lines(column);
        return withLineEnds(column, revise(lines, lines, before, after, boundaries, this::edit));
    }

    /**
     * Does the same for an edit that brings back what its user has removed or changed, with the markup that it had.
     * Returns null for any other edit.
     *
     * @param history ends with this column and {@code before}
     */
    public @Nullable Revised restore(String column, String before, String after, Boundaries boundaries,
            EditHistory history, String user) {
        if (history.isEmpty()) {
            return null;
        }
        String lines = lines(column);
        String earlier = history.columnOf(user, lines, before, after);
        if (earlier != null) {
            // That column has been verified already, so only its boundaries are needed.
            Revised near = reviseExcerpt(lines, earlier, before, after, boundaries, this::unchanged);
            return withLineEnds(column, near == null ? new Revised(earlier, Boundaries.NONE, null) : near);
        }
        EditHistory.Reverted reverted = history.revert(user, lines, before, after);
        Revised revised = reverted == null ? null
                : revise(lines, reverted.column(), before, after, boundaries,
                        reverted.inPlace() ? this::edit : this::paste);
        return revised == null || revised.brokenTag != null ? null : withLineEnds(column, revised);
    }

    private static @Nullable Revised withLineEnds(String column, @Nullable Revised revised) {
        return revised == null || !column.contains("\r\n") ? revised
                : new Revised(revised.column.replace("\n", "\r\n"), revised.boundaries, revised.brokenTag);
    }

    /** @param base the version of the column to rewrite */
    private @Nullable Revised revise(String column, String base, String before, String after, Boundaries boundaries,
            Step step) {
        try {
            Revised near = reviseExcerpt(column, base, before, after, boundaries, step);
            Result whole = near != null || !ColumnLimits.canEdit(base, before, after) ? null
                    : step.apply(new ParsedHtml(base, format), before, after);
            if (whole == null) {
                return near;
            }
            String html = whole.column.source.html;
            return new Revised(after.isEmpty() && html.isBlank() ? "" : html, Boundaries.of(whole.column, whole.export),
                    whole.brokenTag);
        } catch (IllegalArgumentException nestedTooDeeply) {
            return null;
        }
    }

    /* Returns null if the blocks near the edit are not enough. */
    private @Nullable Revised reviseExcerpt(String column, String base, String before, String after,
            Boundaries boundaries, Step step) {
        if (boundaries.cuts.isEmpty() || after.isEmpty()) {
            return null;
        }
        boolean reverted = !base.equals(column);
        Excerpt excerpt = new Excerpt(boundaries, Splice.between(before, after),
                reverted ? Splice.between(column, base) : null);
        if (excerpt.isWhole()
                || !ColumnLimits.canEdit(excerpt.ofColumn(base), excerpt.ofExport(before), excerpt.ofExport(after))) {
            return null;
        }
        ParsedHtml near = new ParsedHtml(new Source(excerpt.ofColumn(column)), format, boundaries.sheets);
        if (!Equivalence.holds(near, new ParsedHtml(excerpt.ofExport(before), format))) {
            return null;
        }
        String sheets = near.source.sheets();
        near = reverted ? new ParsedHtml(new Source(excerpt.ofColumn(base)), format, boundaries.sheets) : near;
        Result result = step.apply(near, excerpt.ofExport(before), excerpt.ofExport(after));
        return result == null || !result.column.source.sheets().equals(sheets) ? null
                : excerpt.putInto(column, result.column, result.export, result.brokenTag);
    }

    private @Nullable Result unchanged(ParsedHtml column, String unusedBefore, String after) {
        ParsedHtml export = new ParsedHtml(after, format);
        return Equivalence.holds(column, export) ? new Result(column, export, null) : null;
    }

    private @Nullable Result edit(ParsedHtml column, String unusedBefore, String after) {
        return rewrite(column, after);
    }

    /* The column still has the pasted content where it was cut. */
    private @Nullable Result paste(ParsedHtml column, String before, String after) {
        if (!ColumnLimits.canMove(column.source.html, after)) {
            return null;
        }
        ParsedHtml between = new ParsedHtml(before, format);
        Matching removal = Matching.of(column, between);
        ParsedHtml moved = Moves.apply(column, Matching.of(between, new ParsedHtml(after, format)), removal);
        return moved == null ? null : rewrite(moved, after);
    }

    private @Nullable Result rewrite(ParsedHtml column, String html) {
        if (Safety.isAmbiguous(column.source.document)) {
            return null;
        }
        ParsedHtml export = new ParsedHtml(html, format);
        Matching matching = Matching.of(column, export);
        ParsedHtml moved = ColumnLimits.canMove(column.source.html, html) ? Moves.apply(column, matching, null) : null;
        if (moved != null) {
            // A matching is stored in the units of its export.
            ParsedHtml again = new ParsedHtml(html, format);
            Result result = write(moved, again, Matching.of(moved, again));
            if (result != null && result.brokenTag == null) {
                return result;
            }
        }
        return write(column, export, matching);
    }

    private static @Nullable Result write(ParsedHtml column, ParsedHtml export, Matching matching) {
        List<Token> tokens = Strays.withoutBlank(column.tokens, Rewrite.of(column, export, matching));
        ParsedHtml result = column.with(tokens);
        result = result == null ? column.parsedAs(column.source.respell(tokens), tokens) : result;
        if (result == null || Safety.isAmbiguous(result.source.document) || !Equivalence.holds(result, export)) {
            return null;
        }
        return new Result(result, export, TemplateTags.broken(column, matching, tokens, result.source.html));
    }
}
