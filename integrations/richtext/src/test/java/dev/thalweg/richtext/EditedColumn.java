package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.EditHistory;
import dev.thalweg.richtext.internal.markup.KeptMarkup;
import dev.thalweg.text.CollaborativeText;

/** A column with kept markup that gets one burst after another, as from the owner of its document. */
final class EditedColumn {
    static final ColumnFormat FORMAT = ColumnFormat.forKeptMarkup();

    String value;
    String export;
    private final KeptMarkup markup;
    private Boundaries boundaries;
    private EditHistory history = EditHistory.EMPTY;

    EditedColumn(String value) {
        this(value, new KeptMarkup(FORMAT));
    }

    EditedColumn(String value, KeptMarkup markup) {
        this(value, export(value), markup);
    }

    /** For a text that has less than an import would give it. */
    EditedColumn(String value, String export) {
        this(value, export, new KeptMarkup(FORMAT));
    }

    private EditedColumn(String value, String export, KeptMarkup markup) {
        this.value = value;
        this.markup = markup;
        this.export = export;
        boundaries = markup.check(value, export);
        assertThat(boundaries).as("is editable").isNotNull();
    }

    static String export(String html) {
        CollaborativeText text = SharedString.TYPE.create("text", "test").collaborative();
        var unusedOmissions = FORMAT.format().set(text, html);
        return html.isEmpty() ? "" : FORMAT.format().export(text).stripTrailing();
    }

    /** Replaces a piece of the export, and returns what {@link #set} returns. */
    String replace(String user, String piece, String replacement) {
        assertThat(export).contains(piece);
        return set(user, export.replace(piece, replacement));
    }

    /** Returns the column after an edit to some HTML, or why that edit is refused. */
    String set(String user, String edited) {
        return write(user, edited, user);
    }

    /** Does the same for the restore of a version. */
    String restore(String user, String version) {
        return write(user, version, null);
    }

    /** Continues with the stored form of the history, as after a restart. */
    void reload() {
        history = EditHistory.read(history.toStored());
    }

    private String write(String user, String edited, String remover) {
        String after = export(edited);
        KeptMarkup.Revised revised = markup.restore(value, export, after, boundaries, history, remover);
        revised = revised == null ? markup.apply(value, export, after, boundaries, history) : revised;
        if (revised == null || revised.brokenTag() != null) {
            return revised == null ? "refused" : "refused for " + revised.brokenTag().source();
        }
        history = history.with(user, value, revised.column(), export, after);
        value = revised.column();
        export = after;
        boundaries = revised.boundaries();
        return value;
    }
}
