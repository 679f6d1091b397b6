package dev.thalweg.richtext.internal.markup;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of a burst on a column, or on an excerpt of it. Each method gets the exports of the same range, and returns
 * null unless the result is verified.
 *
 * @param tags the {@link TemplateSyntax} of the whole column
 */
record Rewriter(ColumnFormat format, Pattern tags, DeletedBlocks deleted) {
    record Result(ParsedHtml column, ParsedHtml export, @Nullable BrokenTag brokenTag) {}

    /** For a column that has the content already. */
    @Nullable
    Result unchanged(ParsedHtml column, String unusedBefore, String after) {
        ParsedHtml export = new ParsedHtml(after, format);
        return Equivalence.holds(column, export) ? new Result(column, export, null) : null;
    }

    /** For a column that still has the pasted content where it was cut. */
    @Nullable
    Result paste(ParsedHtml column, String before, String after) {
        if (!ColumnLimits.canMove(column.source.html, after)) {
            return null;
        }
        ParsedHtml between = new ParsedHtml(before, format);
        Matching removal = Matching.of(column, between);
        ParsedHtml moved = Moves.apply(column, Matching.of(between, new ParsedHtml(after, format)), removal);
        return moved == null ? null : edit(moved, before, after);
    }

    @Nullable
    Result edit(ParsedHtml column, String before, String after) {
        if (Safety.isAmbiguous(column.source.document)) {
            return null;
        }
        ParsedHtml export = new ParsedHtml(after, format);
        Matching matching = Matching.of(column, export, deleted);
        ParsedHtml moved = ColumnLimits.canMove(column.source.html, after) ? Moves.apply(column, matching, null) : null;
        Result result = moved == null ? null : write(moved, before, after);
        return result != null && result.brokenTag == null ? result : write(column, before, export, matching);
    }

    /* A matching is stored in the units of its export, so each version of the column needs an export of its own. */
    private @Nullable Result write(ParsedHtml column, String before, String after) {
        ParsedHtml export = new ParsedHtml(after, format);
        return write(column, before, export, Matching.of(column, export, deleted));
    }

    private @Nullable Result write(ParsedHtml column, String before, ParsedHtml export, Matching matching) {
        String after = export.source.html;
        ParsedHtml reduced = TemplateSections.withoutEndsOfDeleted(column, matching);
        if (reduced != null) {
            return write(reduced, before, after);
        }
        RemovedFormats removed = new RemovedFormats(matching,
                () -> before.equals(after) || !ColumnLimits.canMove(column.source.html, before) ? null
                        : Matching.of(column, new ParsedHtml(before, format)));
        List<Token> tokens = Strays.withoutBlank(column.tokens, Rewrite.of(column, export, matching, removed));
        ParsedHtml result = column.with(tokens);
        result = result == null ? column.parsedAs(column.source.respell(tokens), tokens) : result;
        if (result == null || Safety.isAmbiguous(result.source.document) || !Equivalence.holds(result, export)) {
            return null;
        }
        String displaced = TemplateTags.broken(tags, column, matching, tokens, result.source.html);
        return new Result(result, export,
                displaced == null ? null : new BrokenTag(displaced, BrokenTag.Damage.DISPLACED));
    }
}
