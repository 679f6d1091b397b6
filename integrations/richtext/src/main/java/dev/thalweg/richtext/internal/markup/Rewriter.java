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
/*
 * The column is the HTML in the application's database, which can have markup that the editor does not know. An export
 * is the editor's text as standard HTML, and a burst is one edit of a client. Storing the export would lose that
 * markup. So the column is matched with the export after the burst, and written again: what has stayed comes from the
 * column, and what is new from the export. package-info.java describes the steps.
 *
 * The matching is a guess, so nothing relies on it. The invariant is that the column of each result has been parsed,
 * and has the same content as the export `after`. A result can still damage a template tag, which it then names.
 *
 * Ada types an "e" behind "on". Her editor knows neither the class nor the span:
 *
 *     column  <P class='a'>It is <SPAN id=b>on</SPAN></P>
 *     after   <p>It is one</p>
 *     result  <P class='a'>It is <SPAN id=b>one</SPAN></P>
 */
record Rewriter(ColumnFormat format, Pattern tags, DeletedBlocks deleted) {
    record Result(ParsedHtml column, ParsedHtml export, @Nullable BrokenTag brokenTag) {}

    /** Returns a column as it is, if it has the content of the export already. */
    @Nullable
    Result unchanged(ParsedHtml column, String unusedBefore, String after) {
        ParsedHtml export = new ParsedHtml(after, format);
        return Equivalence.holds(column, export) ? new Result(column, export, null) : null;
    }

    /** Applies a paste to a column that still has the pasted content where it was cut, by moving its elements. */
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

    /**
     * Applies any burst. It first tries to move the elements whose content now stands elsewhere, so that they keep
     * their markup. If that fails or damages a template tag, it writes the burst without moves.
     */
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
