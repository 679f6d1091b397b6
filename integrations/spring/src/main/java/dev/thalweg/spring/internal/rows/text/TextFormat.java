package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.spring.internal.rows.Rejected;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** How a column represents a shared string. Pending suggestions are not in the column. */
public sealed interface TextFormat permits PlainText, HtmlText {
    /** Writes the next edit of one value. */
    interface Writer {
        /** Replaces the value by the export. */
        Writer EXPORT = new Writer() {};
        /** Does the same for a value whose markup cannot be kept. */
        Writer LOSSY = new Writer() {};

        /** Returns the limit that the value exceeds, so that it cannot be edited at all, or null. */
        default @Nullable String exceededLimit() {
            return null;
        }

        /** Returns the value after an edit, or null if that needs other changes, too. */
        default @Nullable Written write(String value, Edit edit) {
            return new Written(edit.after, EXPORT, null);
        }

        /** Returns whether this has earlier values, from which removed content gets its markup again. */
        default boolean hasHistory() {
            return false;
        }

        default Writer withoutHistory() {
            return this;
        }

        /** Returns the writer after a hook has changed the value, or after the text has got that change. */
        default Writer afterHook(String value, String newValue, String export, String newExport) {
            return EXPORT;
        }

        /** Returns how many edits of its history have removed markup that the text lacks. */
        default int removals() {
            return 0;
        }

        /** Returns whether the edit that has led to it is one of these. */
        default boolean followsRemoval() {
            return false;
        }

        /** Returns the stored form of that history, by the numbers of its edits. */
        default SortedMap<Integer, JsonValue> storedHistory() {
            return new TreeMap<>();
        }

        default Writer withStoredHistory(SortedMap<Integer, JsonValue> stored) {
            return this;
        }
    }

    /**
     * A user's edit between two exports.
     *
     * @param restores whether it restores a version
     */
    record Edit(String before, String after, String user, boolean restores, Removal removal) {}

    /**
     * A new value, and the writer for the edit after it.
     *
     * @param damage returns the rejection for the name of the text if the value damages a template; otherwise null
     */
    record Written(String value, Writer next, @Nullable Function<String, Rejected> damage) {}

    /** Returns the value for the column. */
    String export(SharedString text);

    /** Makes a text equal to a value of the column, and keeps the words that both have. */
    void set(SharedString text, String value);

    /** Returns the export of a text that was set to a value. */
    String normalize(String value);

    /** Returns whether a text with some export needs no refresh for a value. */
    default boolean standsFor(String export, String value) {
        return normalize(value).equals(export);
    }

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
