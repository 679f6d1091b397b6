package dev.thalweg.eventgraph;

import java.util.ArrayList;
import java.util.List;

/**
 * A change of a text, as edits from the start of the text to the last difference.
 *
 * @param edits empty if nothing changed
 */
public record TextChange(List<Edit> edits) {
    static final TextChange NONE = new TextChange(List.of());

    /** Copies the list. */
    public TextChange {
        edits = List.copyOf(edits);
    }

    /** One edit. */
    public sealed interface Edit {
        /**
         * Keeps units.
         *
         * @param length the number of UTF-16 units
         */
        record Retain(int length) implements Edit {}

        /** Inserts text. */
        record Insert(String text) implements Edit {}

        /**
         * Deletes units.
         *
         * @param length the number of UTF-16 units
         */
        record Delete(int length) implements Edit {}
    }

    /** Returns whether the text did not change. */
    public boolean isEmpty() {
        return edits.isEmpty();
    }

    /**
     * Returns a text with this change applied.
     *
     * @throws IllegalArgumentException if the text is too short for it
     */
    public String applyTo(String old) {
        StringBuilder text = new StringBuilder(old.length());
        int at = 0;
        for (Edit edit : edits) {
            switch (edit) {
                case Edit.Retain retain -> {
                    int end = at + retain.length();
                    requireInside(end, old);
                    text.append(old, at, end);
                    at = end;
                }
                case Edit.Insert insert -> text.append(insert.text());
                case Edit.Delete delete -> {
                    at += delete.length();
                    requireInside(at, old);
                }
            }
        }
        return text.append(old, at, old.length()).toString();
    }

    private static void requireInside(int end, String old) {
        if (end > old.length()) {
            throw new IllegalArgumentException(
                    "the change needs a text of at least " + end + " units, was " + old.length());
        }
    }

    /** Returns the change that has the effect of splices, which were the last ones of a document. */
    static TextChange of(Splices splices, TextDocument document) {
        char[] text = document.chars().chars();
        return switch (splices.size()) {
            case 0 -> NONE;
            case 1 -> single(splices.position(0), splices.length(0), splices.content(0), text);
            default -> Composition.of(splices, text, document.length() - splices.growth());
        };
    }

    private static TextChange single(int position, int count, int content, char[] text) {
        Edit edit = content < 0 ? new Edit.Delete(count) : new Edit.Insert(new String(text, content, count));
        return new TextChange(position == 0 ? List.of(edit) : List.of(new Edit.Retain(position), edit));
    }

    /** Combines edits. At the same position, insertions precede deletions; a final retain is omitted. */
    static final class Builder {
        private final List<Edit> edits = new ArrayList<>();
        private final StringBuilder inserted = new StringBuilder();
        private int retained;
        private int deleted;

        void retain(int length) {
            if (length > 0) {
                flush();
                retained += length;
            }
        }

        void insert(char[] text, int from, int length) {
            beforeEdit();
            inserted.append(new String(text, from, length));
        }

        void delete(int length) {
            if (length > 0) {
                beforeEdit();
                deleted += length;
            }
        }

        private void beforeEdit() {
            if (retained > 0) {
                edits.add(new Edit.Retain(retained));
                retained = 0;
            }
        }

        private void flush() {
            if (inserted.length() > 0) {
                edits.add(new Edit.Insert(inserted.toString()));
                inserted.setLength(0);
            }
            if (deleted > 0) {
                edits.add(new Edit.Delete(deleted));
                deleted = 0;
            }
        }

        TextChange build() {
            flush();
            return edits.isEmpty() ? NONE : new TextChange(edits);
        }
    }
}
