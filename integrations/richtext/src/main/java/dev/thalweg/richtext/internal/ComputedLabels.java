package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The labels of the clauses, references and notes of a text, by docs/specifications/numbering.md, in linear time. */
public final class ComputedLabels {
    public static final String REFERENCE = "thalwegReference";
    public static final String NOTE = "thalwegNote";
    /** The attribute of the blocks in the body of a note. */
    public static final String NOTE_ID = "$.thalwegNoteId";
    /** Attributes of embeds: the id that a reference names, the id of a note, and the label of either. */
    public static final String TARGET = "$.target";
    public static final String ID = "$.id";
    public static final String LABEL = "$.label";
    public static final String DANGLING = "[?]";
    /** The types of blocks that can be in the body of a note. */
    public static final Set<String> NOTE_TYPES = Set.of("paragraph", "heading", "codeBlock", "image");
    public static final ComputedLabels NONE = new ComputedLabels();

    /** Chooses the characters that count. */
    @FunctionalInterface
    public interface View {
        /** Returns the attributes with which a character counts, or null if it does not. */
        @Nullable
        JsonObject shown(int position, JsonObject attributes);
    }

    private record Reference(int position, JsonObject embed, @Nullable CountedClause context) {}

    private final Map<Integer, String> labels = new HashMap<>();
    private final Map<String, CountedClause> clauses = new HashMap<>();
    private final Map<Integer, CountedClause> starts = new HashMap<>();
    private final Map<String, String> notes = new HashMap<>();
    private final Set<Integer> dangling = new HashSet<>();

    private ComputedLabels() {}

    /** Counts all of some contents, whatever tags of suggestions they have. */
    public static ComputedLabels of(List<TextEdit> contents) {
        return of(contents, (position, attributes) -> attributes);
    }

    public static ComputedLabels of(List<TextEdit> contents, View view) {
        ComputedLabels labels = new ComputedLabels();
        labels.new Counter().count(contents, view);
        return labels;
    }

    /** Returns the labels of the accepted text, and for what is struck those of the base. */
    public static ComputedLabels withSuggestions(List<TextEdit> contents) {
        return ofChanges(contents,
                (position, stored) -> SuggestionKeys.isInserted(stored) ? null : SuggestionKeys.baseAttributes(stored),
                (position, stored) -> isStruck(stored) ? null : stored);
    }

    /** Returns the labels after some changes, and for what these delete the labels before them. */
    public static ComputedLabels ofChanges(List<TextEdit> contents, View before, View after) {
        ComputedLabels merged = of(contents, after);
        ComputedLabels earlier = of(contents, before);
        earlier.labels.forEach((position, label) -> {
            if (merged.labels.putIfAbsent(position, label) == null && earlier.isDangling(position)) {
                merged.dangling.add(position);
            }
        });
        earlier.starts.forEach(merged.starts::putIfAbsent);
        earlier.notes.forEach(merged.notes::putIfAbsent);
        return merged;
    }

    private static boolean isStruck(JsonObject stored) {
        return Attributes.names(stored).stream()
                .anyMatch(key -> key.startsWith(SuggestionKeys.DELETION) && SuggestionKeys.tag(stored, key) != null);
    }

    /** Returns the id of the note in whose body a start marker is, or null. */
    public static @Nullable String noteOf(JsonObject marker) {
        return NOTE_TYPES.contains(Attributes.string(marker, Schema.BLOCK, "")) ? Attributes.string(marker, NOTE_ID)
                : null;
    }

    public static boolean isEndnote(JsonObject embed) {
        return Clause.isSet(embed, "$.endnote");
    }

    /** Returns whether embeds of a type show a computed label. */
    public static boolean isLabelled(String embed) {
        return embed.equals(REFERENCE) || embed.equals(NOTE);
    }

    /** Returns the label of the start marker or the embed at a position, or the empty string. */
    public String at(int position) {
        return labels.getOrDefault(position, "");
    }

    /** Returns the label of the clause at a start marker with those above it, such as 4.1(a), or the empty string. */
    public String fullNumber(int position) {
        CountedClause clause = starts.get(position);
        return clause == null || at(position).isBlank() ? "" : clause.reference("full", false, null);
    }

    /** Returns whether the embed at a position refers to something that the text lacks. */
    public boolean isDangling(int position) {
        return dangling.contains(position);
    }

    /** Returns whether the text has the embed of a note. */
    public boolean hasNote(String id) {
        return notes.containsKey(id);
    }

    /** One pass through the text. References can precede their targets, so they get their labels at the end. */
    private final class Counter {
        private final ClauseCounters counters = new ClauseCounters();
        private final int[] lastNotes = new int[2];
        private final List<Reference> references = new ArrayList<>();
        private final Map<String, Integer> bodies = new HashMap<>();
        private @Nullable CountedClause context;
        /* The start marker of the open block. */
        private JsonObject block = JsonObject.EMPTY;

        void count(List<TextEdit> contents, View view) {
            int position = 0;
            for (TextEdit edit : contents) {
                TextEdit.Insert insert = (TextEdit.Insert) edit;
                for (int i = 0; i < insert.text().length(); i++, position++) {
                    char character = insert.text().charAt(i);
                    JsonObject shown = character == '\n' || character == '\uFFFC'
                            ? view.shown(position, insert.attributes()) : null;
                    if (shown == null) {
                        continue;
                    }
                    if (character == '\n') {
                        block = JsonObject.EMPTY;
                    } else {
                        marker(position, shown);
                    }
                }
            }
            references.forEach(this::resolve);
            bodies.forEach((id, start) -> labels.put(start, notes.getOrDefault(id, "")));
        }

        private void marker(int position, JsonObject marker) {
            String embed = Attributes.string(marker, Schema.EMBED, "");
            String type = Attributes.string(block, Schema.BLOCK, "");
            if (Attributes.string(marker, Schema.BLOCK) != null) {
                block = marker;
                start(position);
            } else if (type.equals("codeBlock") || type.equals(Schema.SUMMARY)) {
                labels.put(position, "");
            } else if (embed.equals(REFERENCE)) {
                references.add(new Reference(position, marker, noteOf(block) == null ? context : null));
            } else if (embed.equals(NOTE)) {
                String id = Attributes.string(marker, ID);
                set(position, id == null ? null : notes.computeIfAbsent(id, absent -> nextNote(marker)));
            }
        }

        private void start(int position) {
            Clause clause = Clause.of(block);
            String id = Attributes.string(block, Clause.ID);
            String note = noteOf(block);
            labels.put(position, "");
            if (clause != null) {
                CountedClause counted = counters.next(clause);
                context = counted;
                starts.put(position, counted);
                labels.put(position, counted.label());
                if (id != null) {
                    clauses.putIfAbsent(id, counted);
                }
            }
            if (note != null) {
                bodies.putIfAbsent(note, position);
            }
        }

        private String nextNote(JsonObject embed) {
            if (Clause.isSet(embed, "$.custom")) {
                return "";
            }
            int kind = isEndnote(embed) ? 1 : 0;
            lastNotes[kind] = Clause.integer(embed, "$.start", Clause.MAX_START, lastNotes[kind] + 1);
            String label = NumberStyles.format(lastNotes[kind],
                    Attributes.string(embed, "$.style", isEndnote(embed) ? "lowerRoman" : "decimal"));
            return label.substring(0, Math.min(label.length(), Clause.MAX_TEXT));
        }

        private void resolve(Reference reference) {
            String target = Attributes.string(reference.embed, TARGET);
            String form = Attributes.string(reference.embed, "$.form", "full");
            CountedClause clause = clauses.get(target);
            set(reference.position, target == null ? Attributes.string(reference.embed, LABEL)
                    : form.equals("note") ? notes.get(target) : clause == null ? null
                            : clause.reference(form, Clause.isSet(reference.embed, "$.numeric"), reference.context));
        }

        private void set(int position, @Nullable String label) {
            labels.put(position, label == null ? DANGLING : label);
            if (label == null) {
                dangling.add(position);
            }
        }
    }
}
