package dev.thalweg.agents;

import dev.thalweg.agents.Replacements.TextChange;
import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the places that one edit has changed in a plain text through the later changes of that text. */
final class EditedRanges {
    /* The whole words in which it has inserted or removed characters. */
    private final List<Range> words = new ArrayList<>();
    /* Where it has removed some, and inserted none. An undo or a person may put them back there. */
    private final List<Range> gaps = new ArrayList<>();
    private final StringBuilder text;

    /** @param result the text after the changes */
    EditedRanges(List<Change> changes, String result) {
        text = new StringBuilder(result);
        for (Change change : changes) {
            TextChange edit = edit(change);
            words.replaceAll(range -> moved(range, edit));
            words.add(new Range(edit.from(), edit.from() + edit.with().length()));
        }
        words.stream()
                .filter(range -> words.stream().noneMatch(other -> other.from() < other.to() && other.touches(range)))
                .forEach(gaps::add);
        words.replaceAll(range -> WordSearch.whole(result, range));
    }

    /**
     * Returns the edits that take back some changes, given the last first. Old words go directly after the new ones, where
     * the merge keeps their order with what people have typed on either side.
     */
    static List<TextChange> inverse(List<Change> changes) {
        List<TextChange> edits = new ArrayList<>();
        for (Change change : changes) {
            int at = change.position();
            int inserted = characters(change.after()).length();
            String removed = characters(change.before());
            TextChange last = edits.isEmpty() ? null : edits.getLast();
            if (last != null && at == last.from() + (inserted == 0 ? 0 : last.with().length())) {
                edits.set(edits.size() - 1, new TextChange(last.from(), last.to() + inserted, removed + last.with()));
            } else {
                edits.add(new TextChange(at, at + inserted, removed));
            }
        }
        return edits;
    }

    /** Returns one character for each position of a segment. */
    private static String characters(@Nullable JsonValue segment) {
        return segment == null ? ""
                : segment instanceof JsonObject json && json.get("text") instanceof JsonString characters
                        ? characters.value() : "\uFFFC";
    }

    private static TextChange edit(Change change) {
        return new TextChange(change.position(), change.position() + characters(change.before()).length(),
                characters(change.after()));
    }

    /** Applies the next later change, and returns whether it has left all places as they were. */
    boolean survive(Change change) {
        if (change.kind() != Change.Kind.INSERT && change.kind() != Change.Kind.REMOVE) {
            return true;
        }
        TextChange edit = edit(change);
        Range changed = new Range(edit.from(), edit.to());
        if (edit.to() > text.length() || gaps.stream().anyMatch(changed::touches)
                || words.stream().anyMatch(range -> range.from() < edit.to() && edit.from() < range.to())) {
            return false;
        }
        text.replace(edit.from(), edit.to(), edit.with());
        gaps.replaceAll(range -> moved(range, edit));
        words.replaceAll(range -> moved(range, edit));
        return true;
    }

    /** Returns whether the later changes have extended none of the words, as from 45 to 450. */
    boolean areWhole() {
        String now = text.toString();
        return words.stream().allMatch(range -> WordSearch.whole(now, range).equals(range));
    }

    private static Range moved(Range range, TextChange edit) {
        int from = range.from() >= edit.to() ? range.from() + edit.growth() : Math.min(range.from(), edit.from());
        return new Range(from,
                Math.max(from,
                        range.to() > edit.to() ? range.to() + edit.growth() : Math.min(range.to(), edit.from())));
    }
}
