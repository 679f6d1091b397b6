package dev.thalweg.restore.internal;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Protects a replacement of which a restore brings back one version. The undo of that restore removes this version again,
 * and so decides on the suggestion. If another decision has removed the other version by then, both would be lost.
 */
final class RestoredSuggestions {
    private RestoredSuggestions() {}

    /**
     * Returns edits of the restored text that set and remove the key of a decision. Their undo does the same, and the
     * service rejects it unless the suggestion is pending.
     *
     * @param kept for each position, {@link Alignment#NONE} if the restore inserts its character
     */
    static List<StringEdit> edits(SharedString earlier, int[] kept) {
        record Inserted(String id, int start, int end) {}
        List<Inserted> inserted = new ArrayList<>();
        Set<String> partlyKept = new HashSet<>();
        int start = 0;
        for (Segment segment : earlier.getSegments(0, kept.length)) {
            int end = start + segment.length();
            for (String id : ids(segment.properties())) {
                for (int from = start, to = start; from < end; from = to) {
                    boolean inserts = kept[from] == Alignment.NONE;
                    while (to < end && inserts == (kept[to] == Alignment.NONE)) {
                        to++;
                    }
                    if (inserts) {
                        inserted.add(new Inserted(id, from, to));
                    } else {
                        partlyKept.add(id);
                    }
                }
            }
            start = end;
        }
        List<StringEdit> edits = new ArrayList<>();
        for (Inserted each : inserted) {
            if (partlyKept.contains(each.id())) {
                edits.add(new StringEdit.Annotate(each.start(), each.end(),
                        JsonObject.of(SuggestionKeys.DECIDED, JsonObject.of("id", JsonValue.of(each.id())))));
                edits.add(new StringEdit.Annotate(each.start(), each.end(),
                        JsonObject.of(SuggestionKeys.DECIDED, JsonNull.NULL)));
            }
        }
        return edits;
    }

    /* Returns the suggestions that insert or delete a character. */
    private static List<String> ids(JsonObject attributes) {
        List<String> ids = new ArrayList<>(0);
        for (int i = 0; i < attributes.size(); i++) {
            JsonObject tag = SuggestionKeys.tag(attributes, attributes.name(i));
            if (tag != null && !attributes.name(i).startsWith(SuggestionKeys.FORMAT)) {
                ids.add(SuggestionKeys.id(tag));
            }
        }
        return ids;
    }
}
