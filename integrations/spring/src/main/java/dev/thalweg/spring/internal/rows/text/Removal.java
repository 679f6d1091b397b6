package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where an edit has deleted blocks. Its exports do not tell these from equal ones, whose markup in the column can differ.
 *
 * @param earlier the characters before the edit, without suggested ones
 * @param removed the positions of those that it has removed
 */
public record Removal(String earlier, BitSet removed) {
    static final Removal NONE = new Removal("", new BitSet());

    private static final char KEPT = 'k';
    private static final char REMOVED = 'r';
    private static final char SUGGESTED = 's';
    private static final String MARKER = String.valueOf(CollaborativeText.MARKER);

    /** Takes back the changes that have led to a text. Returns {@link #NONE} unless one has removed the end of a block. */
    static Removal of(SharedString text, List<Change> changes) {
        if (changes.stream()
                .noneMatch(each -> each.kind() == Change.Kind.REMOVE && text(each.before()).contains("\n"))) {
            return NONE;
        }
        StringBuilder characters = new StringBuilder();
        StringBuilder fates = new StringBuilder();
        for (Segment segment : text.getSegments(0, text.getLength())) {
            characters.append(segment instanceof Segment.Text words ? words.text() : MARKER);
            fates.repeat(SuggestionKeys.isInserted(segment.properties()) ? SUGGESTED : KEPT, segment.length());
        }
        for (Change change : changes.reversed()) {
            int at = change.position();
            if (change.kind() == Change.Kind.INSERT) {
                int end = at + text(change.after()).length();
                characters.delete(at, end);
                fates.delete(at, end);
            } else if (change.kind() == Change.Kind.REMOVE) {
                String gone = text(change.before());
                characters.insert(at, gone);
                fates.insert(at,
                        String.valueOf(isSuggested(change.before()) ? SUGGESTED : REMOVED).repeat(gone.length()));
            }
        }
        return withoutSuggested(characters, fates);
    }

    private static Removal withoutSuggested(CharSequence characters, CharSequence fates) {
        StringBuilder earlier = new StringBuilder();
        BitSet removed = new BitSet();
        for (int i = 0; i < characters.length(); i++) {
            if (fates.charAt(i) != SUGGESTED) {
                removed.set(earlier.length(), fates.charAt(i) == REMOVED);
                earlier.append(characters.charAt(i));
            }
        }
        return new Removal(earlier.toString(), removed);
    }

    private static String text(@Nullable JsonValue content) {
        return content instanceof JsonObject run && run.get("text") instanceof JsonString words ? words.value()
                : MARKER;
    }

    private static boolean isSuggested(@Nullable JsonValue content) {
        return content instanceof JsonObject run && run.get("properties") instanceof JsonObject properties
                && SuggestionKeys.isInserted(properties);
    }
}
