package dev.thalweg.richtext;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.TrackedText.Stamp;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the pending suggestions in stored contents. */
final class PendingSuggestions {
    /** One of the keys with which a character belongs to a pending suggestion. */
    record Tagged(String key, JsonObject tag) {
        String id() {
            return SuggestionKeys.id(tag);
        }

        boolean inserts() {
            return key.equals(SuggestionKeys.INSERTION);
        }

        boolean deletes() {
            return key.startsWith(SuggestionKeys.DELETION);
        }

        /** Returns the attribute that is changed, if the character is neither inserted nor deleted. */
        String attribute() {
            return key.substring(SuggestionKeys.FORMAT.length());
        }

        Stamp stamp() {
            return new Stamp(SuggestionKeys.author(tag), Attributes.string(tag, "name", ""), time(), id());
        }

        Instant time() {
            return Instant.ofEpochMilli(tag.get("time") instanceof JsonNumber time ? (long) time.value() : 0);
        }
    }

    private PendingSuggestions() {}

    /** Returns the tags of a character, sorted by id. */
    static List<Tagged> of(JsonObject stored) {
        List<Tagged> all = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            JsonObject tag = SuggestionKeys.pendingTag(stored, stored.name(i));
            if (tag != null) {
                all.add(new Tagged(stored.name(i), tag));
            }
        }
        all.sort(Comparator.comparing(Tagged::id).thenComparing(Tagged::key));
        return all;
    }

    /** Returns the base with the suggestions as changes. An insertion counts before a deletion, and that before a format. */
    static TrackedText tracked(List<TextEdit> contents) {
        TrackedText text = new TrackedText(SuggestionKeys.base(contents));
        List<Runnable> deletions = new ArrayList<>();
        int position = 0;
        for (TextEdit edit : contents) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            int start = position;
            int length = piece.text().length();
            position += length;
            Tagged tagged = of(piece.attributes()).stream()
                    .min(Comparator.comparingInt(each -> each.inserts() ? 0 : each.deletes() ? 1 : 2)).orElse(null);
            if (tagged == null) {
                continue;
            }
            JsonObject suggested = Attributes.filter(piece.attributes(), key -> !SuggestionKeys.isReserved(key));
            if (tagged.inserts()) {
                text.insert(start, new TextEdit.Insert(piece.text(), suggested), tagged.stamp());
            } else if (tagged.deletes()) {
                deletions.add(() -> text.delete(start, length, tagged.stamp()));
            } else {
                text.format(start, length, suggested, tagged.stamp());
            }
        }
        // Positions do not count deleted characters.
        deletions.reversed().forEach(Runnable::run);
        return text;
    }
}
