package dev.thalweg.richtext;

import dev.thalweg.richtext.TrackedText.Stamp;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the changes of a stored text to a {@link TrackedText} of its base. A suggestion therefore leaves no trace until
 * it is accepted, and then counts as a change by the user who has accepted it.
 */
final class TrackedBase {
    private record Range(int from, int to) {}

    final TrackedText base;
    /* The stored positions of the suggested insertions, in ascending order. */
    private List<Range> hidden = new ArrayList<>();
    private int length;

    TrackedBase(List<TextEdit> contents) {
        base = new TrackedText(SuggestionKeys.base(contents));
        findHidden(contents);
    }

    /** Returns the length of the stored text. */
    int length() {
        return length;
    }

    void insert(int position, TextEdit.Insert content, Stamp by) {
        boolean suggested = SuggestionKeys.isInserted(content.attributes());
        if (!suggested) {
            base.insert(inBase(position), inBase(content), by);
        }
        replace(position, 0, content.text().length(), suggested);
    }

    void delete(int position, int count, Stamp by) {
        base.delete(inBase(position), inBase(position + count) - inBase(position), by);
        replace(position, count, 0, false);
    }

    /** Gives characters the attributes of some content. */
    void format(int position, TextEdit.Insert content, Stamp by) {
        int count = content.text().length();
        if (SuggestionKeys.isInserted(content.attributes()) || inBase(position + count) - inBase(position) < count) {
            delete(position, count, by);
            insert(position, content, by);
        } else {
            base.format(inBase(position), count, inBase(content).attributes(), by);
        }
    }

    /** See {@link TrackedText#become}. */
    void become(List<TextEdit> contents, Stamp by) {
        base.become(SuggestionKeys.base(contents), by);
        findHidden(contents);
    }

    private void findHidden(List<TextEdit> contents) {
        hidden = new ArrayList<>();
        length = 0;
        for (TextEdit edit : contents) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            if (SuggestionKeys.isInserted(piece.attributes())) {
                add(hidden, length, length + piece.text().length());
            }
            length += piece.text().length();
        }
    }

    private static TextEdit.Insert inBase(TextEdit.Insert content) {
        return new TextEdit.Insert(content.text(), SuggestionKeys.baseAttributes(content.attributes()));
    }

    private int inBase(int position) {
        int result = position;
        for (int i = 0; i < hidden.size() && hidden.get(i).from < position; i++) {
            result -= Math.min(hidden.get(i).to, position) - hidden.get(i).from;
        }
        return result;
    }

    private void replace(int position, int removed, int added, boolean suggested) {
        List<Range> ranges = new ArrayList<>();
        hidden.forEach(range -> add(ranges, range.from, Math.min(range.to, position)));
        add(ranges, position, suggested ? position + added : position);
        int shift = added - removed;
        hidden.forEach(range -> add(ranges, Math.max(range.from, position + removed) + shift, range.to + shift));
        hidden = ranges;
        length += shift;
    }

    private static void add(List<Range> ranges, int from, int to) {
        if (from < to) {
            ranges.add(new Range(!ranges.isEmpty() && ranges.getLast().to == from ? ranges.removeLast().from : from,
                    to));
        }
    }
}
