package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Stored contents as one {@link Editing} sees them. It translates positions and edits back to the stored text. */
final class ShownText {
    /** What an edit does to some characters. */
    enum Action {
        /** Steps over characters that the writer does not see. */
        SKIP, KEEP, FORMAT, DELETE, INSERT
    }

    /**
     * Characters with equal attributes that are treated in the same way.
     *
     * @param at      the position in the shown text before the edits
     * @param shown   the attributes that the writer sees, or those of an insertion
     * @param changes those of {@link Action#FORMAT}
     */
    record Step(Action action, int at, String text, JsonObject stored, JsonObject shown, JsonObject changes) {
        boolean edits() {
            return action != Action.SKIP && action != Action.KEEP;
        }

        /** Adds the edits of the stored text. */
        void write(Editing editing, Delta edits) {
            JsonObject format = action == Action.FORMAT ? editing.format(stored, changes) : JsonObject.EMPTY;
            if (action == Action.INSERT) {
                edits.add(editing.insert(text, shown));
            } else if (action == Action.DELETE) {
                edits.add(editing.delete(text.length(), stored));
            } else if (format != null) {
                edits.add(new TextEdit.Retain(text.length(), format));
            } else {
                // An attribute has room for one suggestion, so this one replaces the characters.
                edits.add(editing.delete(text.length(), stored));
                edits.add(editing.insert(text, Attributes.changed(shown, changes)));
            }
        }
    }

    /* The attribute shown is null if the characters are hidden. */
    private record Piece(String text, JsonObject stored, @Nullable JsonObject shown, int storedAt) {}

    private final List<Piece> pieces = new ArrayList<>();
    /* The pieces that are not hidden, by their shown position. */
    private final TreeMap<Integer, Piece> visible = new TreeMap<>();
    private int length;
    private int storedLength;

    ShownText(List<TextEdit> contents, Editing editing) {
        for (TextEdit edit : contents) {
            TextEdit.Insert insert = (TextEdit.Insert) edit;
            Piece piece = new Piece(insert.text(), insert.attributes(), editing.shown(insert.attributes()),
                    storedLength);
            pieces.add(piece);
            storedLength += piece.text.length();
            if (piece.shown != null) {
                visible.put(length, piece);
                length += piece.text.length();
            }
        }
    }

    int length() {
        return length;
    }

    List<TextEdit> contents() {
        return contents(0, length);
    }

    /** Returns a valid range as insertions. */
    List<TextEdit> contents(int from, int to) {
        Delta contents = new Delta();
        if (from < to) {
            visible.subMap(visible.floorKey(from), to).forEach((at, piece) -> contents.add(new TextEdit.Insert(
                    piece.text.substring(Math.max(0, from - at), Math.min(piece.text.length(), to - at)),
                    piece.shown == null ? JsonObject.EMPTY : piece.shown)));
        }
        return contents.build();
    }

    /** Returns the stored position of the character at a shown one, and the stored length for the shown length. */
    int storedPosition(int position) {
        if (position < 0 || position > length) {
            throw new IllegalArgumentException("position must be from 0 to " + length + ", was " + position);
        }
        return position == length ? storedLength
                : visible.floorEntry(position).getValue().storedAt + position - visible.floorKey(position);
    }

    /** Returns how many shown characters precede a stored position. */
    int shownPosition(int storedPosition) {
        return visible.values().stream()
                .mapToInt(piece -> Math.clamp(storedPosition - (long) piece.storedAt, 0, piece.text.length())).sum();
    }

    /** Returns the edits of the stored text for edits of the shown one. */
    List<TextEdit> translate(List<TextEdit> edits, Editing editing) {
        Delta stored = new Delta();
        steps(edits).forEach(step -> step.write(editing, stored));
        return stored.build();
    }

    /**
     * Returns what edits of the shown text do to all stored characters. A replacement follows what it replaces.
     *
     * @throws IllegalArgumentException if an edit is outside the text
     */
    List<Step> steps(List<TextEdit> edits) {
        Walk walk = new Walk();
        for (TextEdit edit : edits) {
            switch (edit) {
                case TextEdit.Insert insert -> walk.insertions.add(insert);
                case TextEdit.Delete delete -> walk.pass(delete.length(), Action.DELETE, JsonObject.EMPTY);
                case TextEdit.Retain retain -> {
                    walk.insert();
                    walk.pass(retain.length(), retain.attributes().size() == 0 ? Action.KEEP : Action.FORMAT,
                            retain.attributes());
                }
            }
        }
        walk.insert();
        walk.pass(length - walk.position, Action.KEEP, JsonObject.EMPTY);
        walk.skip(true);
        return walk.steps;
    }

    /** One pass through the pieces. */
    private final class Walk {
        final List<Step> steps = new ArrayList<>();
        /* They wait for the deletions at their place. */
        final List<TextEdit.Insert> insertions = new ArrayList<>();
        int position;
        private int index;
        private int offset;
        private char previous = '\n';

        void pass(int count, Action action, JsonObject changes) {
            if (count < 0 || count > length - position) {
                throw new IllegalArgumentException("the length of a retain or delete at position " + position
                        + " must be from 0 to " + (length - position) + ", was " + count);
            }
            for (int end = position + count; position < end;) {
                skip(true);
                Piece piece = pieces.get(index);
                String text = piece.text.substring(offset, Math.min(piece.text.length(), offset + end - position));
                steps.add(new Step(action, position, text, piece.stored,
                        piece.shown == null ? JsonObject.EMPTY : piece.shown, changes));
                previous = text.charAt(text.length() - 1);
                position += text.length();
                offset += text.length();
                if (offset == piece.text.length()) {
                    index++;
                    offset = 0;
                }
            }
        }

        /* New words stay in the block of the words before them, also if a suggestion splits it there. */
        void insert() {
            if (insertions.isEmpty()) {
                return;
            }
            if (previous == '\n' || previous == CollaborativeText.MARKER) {
                skip(true);
            } else if (steps.getLast().action != Action.DELETE) {
                skip(false);
            }
            insertions.stream().filter(each -> !each.text().isEmpty()).forEach(each -> steps.add(new Step(
                    Action.INSERT, position, each.text(), JsonObject.EMPTY, each.attributes(), JsonObject.EMPTY)));
            insertions.clear();
        }

        void skip(boolean acrossBlocks) {
            while (index < pieces.size() && pieces.get(index).shown == null
                    && (acrossBlocks || !pieces.get(index).text.contains("\n"))) {
                Piece piece = pieces.get(index++);
                steps.add(new Step(Action.SKIP, position, piece.text, piece.stored, JsonObject.EMPTY,
                        JsonObject.EMPTY));
            }
        }
    }
}
