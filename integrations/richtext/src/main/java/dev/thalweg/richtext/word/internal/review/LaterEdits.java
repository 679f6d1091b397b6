package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.StoredEdit;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.store.SuggestionHistory;
import dev.thalweg.rules.Change;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** What has happened to a text since its export: where its characters are now, and which ids were stored. */
public final class LaterEdits {
    /** @param origin the position of its first character at the export, or {@link Diff#NONE} */
    private record Piece(int origin, int length) {}

    /** Joins the two parts of a suggestion's id: that of its proposal, and the wording of its file. */
    public static final String ID_SEPARATOR = "_";
    private static final Pattern WORDING = Pattern.compile(ID_SEPARATOR + "\\p{XDigit}{12}$");

    /** The ids of the stored comments and the parts of those of suggestions, also if they have been removed again. */
    final Set<String> ids = new HashSet<>();
    /** For each stored character, its present position or {@link Diff#NONE}. */
    final int[] storedToPresent;
    /* The pieces on both sides of the last edit, near which the next one usually is. */
    private final Deque<Piece> left = new ArrayDeque<>();
    private final Deque<Piece> right = new ArrayDeque<>();
    private int cursor;

    LaterEdits(List<StoredEdit> edits, Handle text, int length) {
        right.add(new Piece(0, length));
        for (StoredEdit edit : edits) {
            for (Change change : edit.changes()) {
                if (change.kind() == Change.Kind.SET && change.path().size() == 1) {
                    ids.add(change.path().getFirst().substring(change.path().getFirst().indexOf('/') + 1));
                }
            }
            SuggestionHistory.changesOf(edit, text).forEach(this::apply);
        }
        storedToPresent = Diff.unmatched(length);
        moveTo(Integer.MAX_VALUE);
        int position = 0;
        for (Piece piece : left) {
            for (int i = 0; piece.origin != Diff.NONE && i < piece.length; i++) {
                storedToPresent[piece.origin + i] = position + i;
            }
            position += piece.length;
        }
    }

    /** Returns whether the suggestion with a tag has come from a returned file. */
    public static boolean isOfFile(JsonObject tag) {
        return WORDING.matcher(SuggestionKeys.id(tag)).find();
    }

    /** Returns the length that the text has after the edits. */
    int length() {
        return cursor;
    }

    private void apply(Change change) {
        boolean removes = change.kind() == Change.Kind.REMOVE;
        JsonObject content = (removes ? change.before() : change.after()) instanceof JsonObject json ? json
                : JsonObject.EMPTY;
        JsonObject attributes = Attributes.object(content, "properties");
        Attributes.names(attributes).stream().filter(SuggestionKeys::isReserved)
                .map(key -> SuggestionKeys.id(Attributes.object(attributes, key)))
                .forEach(id -> ids.addAll(List.of(id.split(ID_SEPARATOR, -1))));
        int length = Attributes.string(content, "text", Schema.MARKER).length();
        if (removes) {
            moveTo(change.position());
            moveTo(change.position() + length);
            while (cursor > change.position()) {
                cursor -= left.removeLast().length;
            }
        } else if (change.kind() == Change.Kind.INSERT) {
            moveTo(change.position());
            int joined = !left.isEmpty() && left.getLast().origin == Diff.NONE ? left.removeLast().length : 0;
            left.add(new Piece(Diff.NONE, joined + length));
            cursor += length;
        }
    }

    private void moveTo(int position) {
        while (cursor > position) {
            right.addFirst(left.removeLast());
            cursor -= right.getFirst().length;
        }
        while (cursor < position && !right.isEmpty()) {
            Piece piece = right.removeFirst();
            int taken = Math.min(piece.length, position - cursor);
            left.add(new Piece(piece.origin, taken));
            if (taken < piece.length) {
                right.addFirst(
                        new Piece(piece.origin == Diff.NONE ? Diff.NONE : piece.origin + taken, piece.length - taken));
            }
            cursor += taken;
        }
    }
}
