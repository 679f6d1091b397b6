package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.Rewriter.Result;
import java.util.HashSet;
import java.util.Set;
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
     * @param brokenTag a template tag that the edit has damaged, or null
     */
    public record Revised(String column, Boundaries boundaries, @Nullable BrokenTag brokenTag) {}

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
        Result same = rewriter(parsed.source.html).edit(parsed, export, export);
        return same != null && same.column().source.html.equals(parsed.source.html)
                ? Boundaries.of(parsed, same.export()) : null;
    }

    /**
     * Returns the column after an edit, or null if that cannot be done without other changes.
     *
     * @param before     the export that the column stands for
     * @param after      the export after the edit
     * @param boundaries of the column and {@code before}
     * @param history    ends with this column and {@code before}
     */
    public @Nullable Revised apply(String column, String before, String after, Boundaries boundaries,
            EditHistory history) {
        String lines = lines(column);
        return withLineEnds(column,
                checked(lines, history, revise(lines, lines, before, after, boundaries, rewriter(lines)::edit)));
    }

    /** Does the same for an edit that has deleted blocks which the exports do not tell from their neighbours. */
    public @Nullable Revised delete(String column, String before, String after, EditHistory history,
            DeletedBlocks deleted) {
        String lines = lines(column);
        Rewriter rewriter = new Rewriter(format, TemplateSyntax.of(lines), deleted);
        // An excerpt can end before the deleted blocks.
        return withLineEnds(column,
                checked(lines, history, revise(lines, lines, before, after, Boundaries.NONE, rewriter::edit)));
    }

    /** Does the same for a column that equals its export, and so gets the next one. */
    public static Revised replace(String column, String after, EditHistory history) {
        return new Revised(after, Boundaries.NONE, brokenTag(column, after, history));
    }

    /**
     * Does the same for an edit that brings back what its user has removed or changed, with the markup that it had.
     * Returns null for any other edit.
     *
     * @param user null for the restore of a version, which brings back what anyone has removed
     */
    public @Nullable Revised restore(String column, String before, String after, Boundaries boundaries,
            EditHistory history, @Nullable String user) {
        if (history.isEmpty()) {
            return null;
        }
        String lines = lines(column);
        String earlier = history.columnOf(user, lines, before, after);
        if (earlier != null && history.hasHooks()) {
            // The hook would add again what it has added to that column.
            return withLineEnds(column,
                    revise(earlier, earlier, after, after, Boundaries.NONE, rewriter(earlier)::edit));
        } else if (earlier != null) {
            // That column has been verified already, so only its boundaries are needed.
            Revised near = reviseExcerpt(lines, earlier, before, after, boundaries, rewriter(earlier)::unchanged);
            return withLineEnds(column, near == null ? new Revised(earlier, Boundaries.NONE, null) : near);
        }
        Reversals.Reverted reverted = new Reversals(history, user).revert(lines, before, after);
        if (reverted == null) {
            return null;
        }
        Rewriter rewriter = rewriter(reverted.column());
        Revised revised = checked(lines, history, revise(lines, reverted.column(), before, after, boundaries,
                reverted.inPlace() ? rewriter::edit : rewriter::paste));
        return revised == null || revised.brokenTag != null ? null : withLineEnds(column, revised);
    }

    private Rewriter rewriter(String column) {
        return new Rewriter(format, TemplateSyntax.of(column), DeletedBlocks.NONE);
    }

    /* The partner or the original of a tag can be outside the excerpt, so these checks need the whole column. */
    private static @Nullable Revised checked(String column, EditHistory history, @Nullable Revised revised) {
        return revised == null || revised.brokenTag != null ? revised
                : new Revised(revised.column, revised.boundaries, brokenTag(column, revised.column, history));
    }

    private static @Nullable BrokenTag brokenTag(String column, String revised, EditHistory history) {
        Set<String> fragile = new HashSet<>(EscapedTags.fragile(column));
        fragile.addAll(history.removedTags());
        String escaped = EscapedTags.added(fragile, column, revised);
        if (escaped != null) {
            return new BrokenTag(escaped, BrokenTag.Damage.ESCAPED);
        }
        String unpaired = TemplateSections.unpaired(column, revised);
        return unpaired == null ? null : new BrokenTag(unpaired, BrokenTag.Damage.UNPAIRED);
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
            String html = whole.column().source.html;
            return new Revised(after.isEmpty() && html.isBlank() ? "" : html,
                    Boundaries.of(whole.column(), whole.export()), whole.brokenTag());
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
        return result == null || !result.column().source.sheets().equals(sheets) ? null
                : excerpt.putInto(column, result.column(), result.export(), result.brokenTag());
    }
}
