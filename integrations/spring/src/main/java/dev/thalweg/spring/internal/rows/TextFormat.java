package dev.thalweg.spring.internal.rows;

import dev.thalweg.dds.string.SharedString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How a column represents a shared string. Pending suggestions are not in the column. */
public sealed interface TextFormat permits PlainText, HtmlText {
    /** Writes the next edit of one value. */
    interface Writer {
        /** Replaces the value by the export. */
        Writer EXPORT = new Writer() {};

        /** Returns what any edit would remove from the value. */
        default List<String> losses() {
            return List.of();
        }

        /** Returns the value after an edit between two exports, or null if that needs other changes, too. */
        default @Nullable Written write(String value, String before, String after) {
            return new Written(after, EXPORT);
        }
    }

    /** A new value, and the writer for the edit after it. */
    record Written(String value, Writer next) {}

    /** Returns the value for the column. */
    String export(SharedString text);

    /** Makes a text equal to a value of the column, and keeps the words that both have. */
    void set(SharedString text, String value);

    /** Returns the export of a text that was set to a value. */
    String normalize(String value);

    /** Returns the writer for a value that differs from the export of the text that was set to it. */
    default Writer writer(String export, String value) {
        return Writer.EXPORT;
    }

    /** Returns the writer for a value without losses: an export, or what a hook has made of one and will make again. */
    default Writer writer() {
        return Writer.EXPORT;
    }

    /** Returns a value to {@link #set} that has the {@link HookChanges}, or null if there are none. */
    @Nullable
    String withHookChanges(String export, String value);

    /** Returns whether an export refers to attachments of its document, which no reader of the column can load. */
    default boolean hasAttachments(String export) {
        return false;
    }
}
