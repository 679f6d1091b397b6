package dev.thalweg.service.simulation;

import static dev.thalweg.service.simulation.Invariant.NOTHING_FORBIDDEN;

import dev.thalweg.json.JsonObject;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The part of the {@link Oracle} that knows suggestions. */
final class SuggestionOracle {
    /** The attribute for which formats are suggested. */
    static final String COLOR = "color";

    /** A pending suggestion on a word, with the key of its tag. */
    record Mark(String key, String id, String author) {
        static List<Mark> in(JsonObject attributes) {
            List<Mark> marks = new ArrayList<>();
            for (int i = 0; i < attributes.size(); i++) {
                JsonObject tag = SuggestionKeys.pendingTag(attributes, attributes.name(i));
                if (tag != null) {
                    marks.add(new Mark(attributes.name(i), SuggestionKeys.id(tag), SuggestionKeys.author(tag)));
                }
            }
            marks.sort(Comparator.comparing(Mark::key));
            return marks;
        }

        @Override
        public String toString() {
            return key + " " + id + " of " + author;
        }
    }

    private final Oracle oracle;
    private final Set<String> arrived = new HashSet<>();
    private int ids;

    SuggestionOracle(Oracle oracle) {
        this.oracle = oracle;
    }

    String newId() {
        return "s" + (1000 + ids++);
    }

    /** Returns whether the service's document has ever had a suggestion. */
    boolean arrived(String id) {
        return arrived.contains(id);
    }

    /** Checks what a stored operation has done to suggestions, and all that a reviewer has done to the cards. */
    void sequenced(View before, View after, Oracle.Author author) {
        for (View.Entry entry : after.entries) {
            entry.marks().forEach(mark -> arrived.add(mark.id()));
            if (before.has(entry.name()) && before.entries.stream()
                    .noneMatch(old -> old.name().equals(entry.name()) && old.marks().equals(entry.marks()))) {
                oracle.checkPermission(entry, author);
            }
        }
        if (author.role() == Role.REVIEWER) {
            List<View.Entry> expected = withoutSuggestionsOf(author.user(), before);
            List<View.Entry> actual = withoutSuggestionsOf(author.user(), after);
            oracle.require(expected.equals(actual), NOTHING_FORBIDDEN,
                    () -> "a reviewer has changed the cards; they were " + expected + " and are " + actual);
        }
    }

    private static List<View.Entry> withoutSuggestionsOf(User user, View view) {
        List<View.Entry> rest = new ArrayList<>();
        for (View.Entry entry : view.entries) {
            List<Mark> others = entry.marks().stream().filter(mark -> !mark.author().equals(user.name)).toList();
            if (entry.part().equals(Board.TREE) && entry.marks().stream()
                    .noneMatch(mark -> mark.key().equals(SuggestionKeys.INSERTION) && !others.contains(mark))) {
                rest.add(new View.Entry(entry.name(), entry.part(), entry.place(), entry.parent(), entry.style(),
                        others));
            }
        }
        return rest;
    }

    /**
     * Returns whether a decision can remove a word. It can only while the word has a suggestion, so that the later of two
     * opposite decisions cannot remove the version that the first has kept.
     */
    static boolean isRemovable(View.Entry entry) {
        return entry.marks().stream().anyMatch(mark -> !mark.key().startsWith(SuggestionKeys.FORMAT));
    }
}
