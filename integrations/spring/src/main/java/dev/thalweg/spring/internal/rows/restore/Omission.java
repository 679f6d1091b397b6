package dev.thalweg.spring.internal.rows.restore;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.restore.internal.Omissions;
import dev.thalweg.spring.internal.rows.model.Row;
import org.jspecify.annotations.Nullable;

/**
 * Something that a restore leaves out of a form.
 *
 * @param row     the row after the restore that has it
 * @param field   its stored keys in that row; empty for the row itself
 * @param subject the child row that it is about, or null
 */
record Omission(Row row, String field, Cause cause, @Nullable VersionRow subject) {
    /** Why. The words follow "which". */
    enum Cause {
        READ_ONLY("no user can change"),
        NEW("the form did not have then"),
        OTHER_TYPE("had a value of another type"),
        REMOVED("the record no longer has"),
        REQUIRED("was empty then and is required now"),
        WITH_ROW("stays with a value of another type in its row"),
        WITH_GROUP("cannot have its earlier value without a field that is required now"),
        WITH_PARENT("stays, because the row that it belonged to cannot return"),
        UNDELETABLE("was added since, and no user can delete", "historyRowStays"),
        IRREVERSIBLE("was added since, and would take data with it that the form lacks", "historyRowStays"),
        DELETED("lacks a row that other code has deleted or moved away", "historyRowGone"),
        INCOMPLETE("lacks a deleted row that cannot be inserted again", "historyRowGone"),
        NOT_SELECTED("lacks a deleted row that the selected place needs", "historyRowGone"),
        LOST("was deleted with its row, and cannot return", "historyNotReturned"),
        REWRITTEN("got another value when it was saved", Omissions.INEXACT);

        final String words;
        private final String key;

        Cause(String words) {
            this(words, Omissions.KEPT);
        }

        Cause(String words, String key) {
            this.words = words;
            this.key = key;
        }
    }

    Omission(Row row, String field, Cause cause) {
        this(row, field, cause, null);
    }

    /** Returns it for the response. Pages name a row by its values, which only the arguments have. */
    Reason reason(String part) {
        String path = row.field(field);
        String sentence = part + ": the field " + path + ", which " + cause.words;
        return subject == null ? Reason.of(sentence, cause.key, part, path)
                : Reason.of(sentence, cause.key, part, path, subject.linkedValues().toJson());
    }
}
