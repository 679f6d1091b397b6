package dev.thalweg.eventgraph;

import java.util.List;

/**
 * Shows a text after any number of its events, in the order in which this replica received them. A step takes time in
 * proportion to the difference, not to the length of the text or its history.
 */
public final class TextPlayer {
    private final TextHistory history;
    private final Rope rope = new Rope();
    private int at;

    /** Starts at the empty text. */
    TextPlayer(TextHistory history) {
        this.history = history;
    }

    /** Returns the number of events, which grows with the document. */
    public int length() {
        return history.units().events();
    }

    /** Returns the number of events in the shown version. */
    public int at() {
        return at;
    }

    /** Returns the text at the shown version. */
    public String text() {
        return rope.text(0, rope.length());
    }

    /** Returns the length of the shown text in UTF-16 units. */
    public int textLength() {
        return rope.length();
    }

    /**
     * Returns who wrote a part of the shown text, as {@link TextHistory#blame}.
     *
     * @throws IllegalArgumentException if the range is not inside the text
     */
    public List<Authorship> blame(int from, int to) {
        if (from < 0 || to < from || to > rope.length()) {
            throw new IllegalArgumentException(
                    "range " + from + " to " + to + " is outside the text of length " + rope.length());
        }
        return history.units().blame(history.units().versionOf(at), from, to);
    }

    /** Returns the change from the shown version to the current text of the document. */
    public TextChange changeToNow() {
        return history.change(history.units().versionOf(at), history.units().versionOf(length()));
    }

    /**
     * Shows the text after the first {@code events} events, or after one more where that would split a surrogate pair.
     *
     * @return how the shown text changed
     * @throws IllegalArgumentException if there are fewer events
     */
    public TextChange moveTo(int events) {
        int[] from = history.units().versionOf(at);
        int wanted = events;
        history.units().versionOf(wanted);
        if (history.splitsPair(wanted)) {
            wanted++;
        }
        TextChange change = history.change(from, history.units().versionOf(wanted));
        int position = 0;
        for (TextChange.Edit edit : change.edits()) {
            switch (edit) {
                case TextChange.Edit.Retain retain -> position += retain.length();
                case TextChange.Edit.Insert insert -> {
                    rope.insert(position, insert.text().toCharArray(), 0, insert.text().length());
                    position += insert.text().length();
                }
                case TextChange.Edit.Delete delete -> rope.delete(position, delete.length());
            }
        }
        at = wanted;
        return change;
    }
}
