package dev.thalweg.richtext;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.UserHost;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.DecisionChecksum;
import dev.thalweg.text.internal.SuggestionKeys;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Accepts or declines suggestions, with the operations of docs/specifications/suggestions.md. */
enum Decision {
    ACCEPT, DECLINE;

    private static final SecureRandom RANDOM = new SecureRandom();

    /** Decides on suggestions in one operation, and returns how many of them were pending. */
    int apply(SharedString text, Set<String> given) {
        return apply(text, given, false);
    }

    /** Like {@link #apply(SharedString, Set)}, but without regard to offers and counter-offers. */
    int applyAlone(SharedString text, Set<String> ids) {
        return apply(text, ids, true);
    }

    /* A redo decides again, because the suggestions may have changed since the undo. */
    private int apply(SharedString text, Set<String> given, boolean alone) {
        if (text.collaborative().readOnly()) {
            throw new IllegalStateException("the text is read-only");
        }
        Set<String> pending = new HashSet<>();
        text.repeatableOperation(() -> {
            List<TextEdit> contents = text.collaborative().contents();
            if (alone) {
                return operation(contents, given, Map.of(), pending);
            }
            CounterOffers counterOffers = new CounterOffers(contents);
            // A user who may only suggest cannot write the tags of others.
            boolean handsOver = this == DECLINE
                    && !(ChannelDriver.host(text) instanceof UserHost host && !host.mayEdit());
            return operation(contents, this == ACCEPT ? counterOffers.withOffers(given) : given,
                    handsOver ? counterOffers.successors(given) : Map.of(), pending);
        });
        return (int) given.stream().filter(pending::contains).count();
    }

    /** @param pending receives the ids of the suggestions that are pending */
    private List<StringEdit> operation(List<TextEdit> contents, Set<String> ids,
            Map<String, List<JsonObject>> successors, Set<String> pending) {
        List<StringEdit> operation = new ArrayList<>();
        List<StringEdit> results = new ArrayList<>();
        Map<String, JsonObject> values = decided(contents, ids, RANDOM.nextInt(2, DecisionChecksum.MODULUS));
        int end = 0;
        for (TextEdit edit : contents) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            JsonObject stored = piece.attributes();
            int start = end;
            end += piece.text().length();
            Set<String> decided = tagIds(stored, ids);
            for (String id : decided) {
                // The service rejects this if a concurrent edit has changed the suggestion.
                operation.add(new StringEdit.Annotate(start, end,
                        JsonObject.of(SuggestionKeys.DECIDED, Objects.requireNonNull(values.get(id)))));
            }
            if (!decided.isEmpty()) {
                PendingSuggestions.of(stored).stream().map(Tagged::id).filter(ids::contains).forEach(pending::add);
                JsonObject changes = changes(stored, ids, successors);
                results.add(changes == null ? new StringEdit.Remove(start, end)
                        : new StringEdit.Annotate(start, end, changes.with(SuggestionKeys.DECIDED, JsonNull.NULL)));
            }
        }
        // From the end, so that no removal moves a later range.
        operation.addAll(results.reversed());
        return operation;
    }

    /** Returns the value of the key with which a decision names each suggestion. */
    static Map<String, JsonObject> decided(List<TextEdit> contents, Set<String> ids, int factor) {
        Map<String, Integer> lengths = new HashMap<>();
        Map<String, DecisionChecksum> checksums = new HashMap<>();
        for (TextEdit edit : contents) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            for (String id : tagIds(piece.attributes(), ids)) {
                lengths.merge(id, piece.text().length(), Integer::sum);
                checksums.computeIfAbsent(id, absent -> new DecisionChecksum(id, factor)).add(piece.attributes(),
                        piece.text().length());
            }
        }
        Map<String, JsonObject> values = new HashMap<>();
        checksums.forEach((id, checksum) -> values.put(id,
                SuggestionKeys.decided(id, lengths.getOrDefault(id, 0)).with("checksum", checksum.finish())));
        return values;
    }

    private static Set<String> tagIds(JsonObject stored, Set<String> ids) {
        Set<String> found = new TreeSet<>();
        for (int i = 0; i < stored.size(); i++) {
            JsonObject tag = SuggestionKeys.tag(stored, stored.name(i));
            if (tag != null && ids.contains(SuggestionKeys.id(tag))) {
                found.add(SuggestionKeys.id(tag));
            }
        }
        return found;
    }

    /** Returns the changes of a character's attributes, or null if the decision removes the character. */
    @Nullable
    JsonObject changes(JsonObject stored, Set<String> ids) {
        return changes(stored, ids, Map.of());
    }

    private @Nullable JsonObject changes(JsonObject stored, Set<String> ids, Map<String, List<JsonObject>> successors) {
        JsonObject changes = JsonObject.EMPTY;
        JsonObject inserter = null;
        List<JsonObject> deleters = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            String key = stored.name(i);
            JsonObject tag = SuggestionKeys.tag(stored, key);
            if (tag == null || !ids.contains(SuggestionKeys.id(tag))) {
                continue;
            }
            Tagged tagged = new Tagged(key, tag);
            List<JsonObject> next = successors.getOrDefault(tagged.id(), List.of());
            if (this == ACCEPT ? tagged.deletes() : tagged.inserts() && next.isEmpty()) {
                return null;
            }
            if (tagged.deletes()) {
                deleters.addAll(next);
            } else if (tagged.inserts() && !next.isEmpty()) {
                inserter = next.getFirst();
            }
            changes = changes.with(key, JsonNull.NULL);
            if (this == DECLINE && !tagged.deletes() && !tagged.inserts()
                    && SuggestionKeys.pendingTag(stored, key) != null) {
                changes = changes.with(tagged.attribute(), SuggestionKeys.before(tag));
            }
        }
        return handedOver(stored, changes, inserter, deleters);
    }

    /* Adds the tags of counter-offers. One that would both insert and delete the character removes it. */
    private static @Nullable JsonObject handedOver(JsonObject stored, JsonObject own, @Nullable JsonObject inserter,
            List<JsonObject> deleters) {
        JsonObject changes = inserter == null ? own : own.with(SuggestionKeys.INSERTION, inserter);
        for (JsonObject tag : deleters) {
            String key = SuggestionKeys.DELETION + SuggestionKeys.author(tag);
            changes = Attributes.changed(stored, changes).has(key) ? changes : changes.with(key, tag);
        }
        return inserter != null && PendingSuggestions.of(Attributes.changed(stored, changes)).stream()
                .anyMatch(each -> each.deletes() && each.id().equals(SuggestionKeys.id(inserter))) ? null : changes;
    }
}
