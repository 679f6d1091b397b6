package dev.thalweg.web.dom;

import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The value of a control, and where each of its characters is in a text that may have changed since. It turns the user's input into
 * edits of the present text, which leave alone what the user has not seen.
 */
final class ShownText {
    private static final int GONE = -1;

    private String value;
    /* For each character of the value, its position in the text before the changes, or GONE. */
    private int[] positions;
    private final List<List<TextEdit>> changes = new ArrayList<>();

    /** What differs between two strings: the range of the first, and what the second has there. */
    record Difference(int from, int to, String inserted) {
        /** @param caret in the second string. Where equal neighbours leave a choice, the change ends there */
        static Difference between(String before, String after, int caret) {
            int shorter = Math.min(before.length(), after.length());
            int suffix = commonSuffix(before, after, Math.min(shorter, after.length() - caret));
            int prefix = 0;
            while (prefix < shorter - suffix && before.charAt(prefix) == after.charAt(prefix)) {
                prefix++;
            }
            suffix = commonSuffix(before, after, shorter - prefix);
            prefix -= prefix > 0 && Character.isHighSurrogate(before.charAt(prefix - 1)) ? 1 : 0;
            suffix -= suffix > 0 && Character.isLowSurrogate(before.charAt(before.length() - suffix)) ? 1 : 0;
            return new Difference(prefix, before.length() - suffix, after.substring(prefix, after.length() - suffix));
        }

        private static int commonSuffix(String before, String after, int limit) {
            int length = 0;
            while (length < limit
                    && before.charAt(before.length() - 1 - length) == after.charAt(after.length() - 1 - length)) {
                length++;
            }
            return length;
        }
    }

    /** @param value has one character for each of the text */
    ShownText(String value) {
        this.value = value;
        positions = new int[value.length()];
        for (int i = 0; i < positions.length; i++) {
            positions[i] = i;
        }
    }

    String value() {
        return value;
    }

    /** Notes a change of the text that the value lacks. It costs nothing until a position is needed. */
    void changed(List<TextEdit> edits) {
        changes.add(edits);
    }

    /** Returns the position in the text that follows the characters before an index. */
    int after(int index) {
        catchUp();
        for (int i = Math.min(index, positions.length) - 1; i >= 0; i--) {
            if (positions[i] != GONE) {
                return positions[i] + 1;
            }
        }
        return 0;
    }

    /** Returns the position of the first character of a range that the text still has, or else that after the earlier ones. */
    int start(int from, int to) {
        catchUp();
        for (int i = from; i < Math.min(to, positions.length); i++) {
            if (positions[i] != GONE) {
                return positions[i];
            }
        }
        return after(from);
    }

    /** Returns the edits of the text for an input. */
    List<TextEdit> edits(Difference typed) {
        int position = start(typed.from, typed.to);
        Delta edits = new Delta().add(new TextEdit.Retain(position)).add(new TextEdit.Insert(clean(typed.inserted)));
        for (int i = typed.from; i < typed.to; i++) {
            if (positions[i] != GONE) {
                edits.add(new TextEdit.Retain(positions[i] - position)).add(new TextEdit.Delete(1));
                position = positions[i] + 1;
            }
        }
        return edits.build();
    }

    /**
     * Notes an input.
     *
     * @param written its {@link #edits}, or none if the text has refused them
     */
    void typed(Difference typed, List<TextEdit> written) {
        int position = start(typed.from, typed.to);
        follow(written);
        int length = typed.inserted.length();
        int[] next = Arrays.copyOf(positions, positions.length + length - (typed.to - typed.from));
        System.arraycopy(positions, typed.to, next, typed.from + length, positions.length - typed.to);
        for (int i = 0; i < length; i++) {
            boolean kept = !written.isEmpty() && typed.inserted.charAt(i) != CollaborativeText.MARKER;
            next[typed.from + i] = kept ? position++ : GONE;
        }
        positions = next;
        value = value.substring(0, typed.from) + typed.inserted + value.substring(typed.to);
    }

    /* A text refuses halves of surrogate pairs, and would take U+FFFC for a marker. */
    private static String clean(String typed) {
        StringBuilder clean = new StringBuilder();
        for (int i = 0; i < typed.length(); i++) {
            char unit = typed.charAt(i);
            boolean paired = Character.isHighSurrogate(unit)
                    ? i + 1 < typed.length() && Character.isLowSurrogate(typed.charAt(i + 1))
                    : i > 0 && Character.isHighSurrogate(typed.charAt(i - 1));
            if (unit != CollaborativeText.MARKER) {
                clean.append(Character.isSurrogate(unit) && !paired ? '\uFFFD' : unit);
            }
        }
        return clean.toString();
    }

    private void catchUp() {
        if (!changes.isEmpty()) {
            follow(Delta.compose(changes));
            changes.clear();
        }
    }

    private void follow(List<TextEdit> edits) {
        int index = 0;
        int passed = 0;
        int shift = 0;
        for (TextEdit edit : edits) {
            int deleted = edit instanceof TextEdit.Delete delete ? delete.length() : 0;
            passed += edit instanceof TextEdit.Retain retain ? retain.length() : deleted;
            for (; index < positions.length && positions[index] < passed; index++) {
                positions[index] = deleted > 0 || positions[index] == GONE ? GONE : positions[index] + shift;
            }
            shift += edit instanceof TextEdit.Insert insert ? insert.text().length() : -deleted;
        }
        for (; index < positions.length; index++) {
            positions[index] += positions[index] == GONE ? 0 : shift;
        }
    }
}
