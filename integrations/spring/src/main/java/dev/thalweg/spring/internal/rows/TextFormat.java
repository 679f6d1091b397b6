package dev.thalweg.spring.internal.rows;

import dev.thalweg.dds.string.SharedString;
import java.util.List;

/** How a column represents a shared string. Pending suggestions are not in the column. */
public sealed interface TextFormat permits PlainText, HtmlText {
    /** Returns the value for the column. */
    String export(SharedString text);

    /** Makes a text equal to a value of the column, and keeps the words that both have. */
    void set(SharedString text, String value);

    /** Returns the export of a text that was set to a value. */
    String normalize(String value);

    /** Returns what a value has and its {@linkplain #normalize export} lacks. */
    default List<String> losses(String value) {
        return List.of();
    }

    /** Returns whether an export refers to attachments of its document, which no reader of the column can load. */
    default boolean hasAttachments(String export) {
        return false;
    }
}
