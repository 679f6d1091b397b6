package dev.thalweg.richtext;

import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Which characters of a text one writer has inserted, and which of these others have deleted. An instance is one pass
 * from the start of the text, which turns the stretches before a change into those after it.
 */
final class Ownership {
    enum Kind {
        OWN,
        /** The writer's, but no longer in the text. */
        DELETED, FOREIGN
    }

    record Stretch(Kind kind, int length) {}

    private final ArrayDeque<Stretch> ahead;
    private final List<Stretch> passed = new ArrayList<>();

    Ownership(List<Stretch> stretches) {
        ahead = new ArrayDeque<>(stretches);
    }

    /** Returns the stretches of a text without own characters. One deleted character stands for the writer's position. */
    static List<Stretch> at(int position, int length) {
        Ownership text = new Ownership(List.of());
        text.add(Kind.FOREIGN, position);
        text.add(Kind.DELETED, 1);
        text.add(Kind.FOREIGN, length - position);
        return text.result();
    }

    /** Returns the number of characters that the text has in some stretches. */
    static int length(List<Stretch> stretches) {
        return stretches.stream().filter(each -> each.kind() != Kind.DELETED).mapToInt(Stretch::length).sum();
    }

    /** Returns the stretches after a change that the writer has not made. */
    static List<Stretch> after(List<Stretch> stretches, List<TextEdit> edits) {
        Ownership text = new Ownership(stretches);
        for (TextEdit edit : edits) {
            switch (edit) {
                case TextEdit.Retain retain -> text.pass(retain.length(), false);
                case TextEdit.Delete delete -> text.pass(delete.length(), true);
                case TextEdit.Insert insert -> text.insertForeign(insert);
            }
        }
        return text.result();
    }

    private void pass(int length, boolean delete) {
        for (int left = length; left > 0;) {
            Stretch next = take(nextKind() == Kind.DELETED ? Integer.MAX_VALUE : left);
            left -= next.kind() == Kind.DELETED ? 0 : next.length();
            if (!delete || next.kind() != Kind.FOREIGN) {
                add(delete ? Kind.DELETED : next.kind(), next.length());
            }
        }
    }

    /*
     * The writer's last character is the \n of its last block. If a user splits that block at its end, the new \n takes
     * this role. Otherwise the writer's next blocks would follow the user's new one. A suggested \n cannot take it,
     * because it may be declined.
     */
    private void insertForeign(TextEdit.Insert insert) {
        String inserted = insert.text();
        int newline = SuggestionKeys.isInserted(insert.attributes()) ? -1 : inserted.indexOf('\n');
        if (newline < 0 || !ahead.stream().filter(each -> each.kind() != Kind.FOREIGN).toList()
                .equals(List.of(new Stretch(Kind.OWN, 1)))) {
            add(Kind.FOREIGN, inserted.length());
            return;
        }
        add(Kind.FOREIGN, newline);
        add(Kind.OWN, 1);
        add(Kind.FOREIGN, inserted.length() - newline - 1);
        int rest = length(List.copyOf(ahead));
        ahead.clear();
        ahead.add(new Stretch(Kind.FOREIGN, rest));
    }

    Kind nextKind() {
        return ahead.getFirst().kind();
    }

    /** Removes the next stretch, or its first characters if it is longer than a limit. */
    Stretch take(int limit) {
        Stretch next = ahead.removeFirst();
        if (next.length() <= limit) {
            return next;
        }
        ahead.addFirst(new Stretch(next.kind(), next.length() - limit));
        return new Stretch(next.kind(), limit);
    }

    /** Adds characters to the result. */
    void add(Kind kind, int length) {
        if (!passed.isEmpty() && passed.getLast().kind() == kind) {
            passed.add(new Stretch(kind, passed.removeLast().length() + length));
        } else if (length > 0) {
            passed.add(new Stretch(kind, length));
        }
    }

    /** Ends the pass, and keeps what it has not reached. */
    List<Stretch> result() {
        ahead.forEach(each -> add(each.kind(), each.length()));
        return passed;
    }
}
