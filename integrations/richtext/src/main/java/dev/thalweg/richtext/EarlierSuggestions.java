package dev.thalweg.richtext;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.ShownText.Action;
import dev.thalweg.richtext.ShownText.Step;
import dev.thalweg.richtext.internal.CellKeys;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Compares an edit with the pending suggestions that its author has made before, and that the author does not see. */
/*
 * A program that suggests, such as an agent, gets a view without the suggestions of its earlier runs. If it runs again,
 * it makes the same changes or better ones, and accepting both would double the words. So each stretch of the new edit,
 * which is a group of changes that would become one suggestion, is compared with the earlier suggestions of that
 * author.
 *
 * The invariant is that only that author's hidden suggestions are named, and that nothing is changed here.
 * SuggestingText leaves out the stretches that repeat a suggestion, and declines the suggestions that are reworded or
 * overwritten.
 *
 * The text is "Pay in thirty days", and Ada has suggested "sixty" for "thirty". Her new view shows "thirty". If she
 * replaces that with "sixty" again, both have the same effect on the shown text, so `repeated` names the earlier
 * suggestion, and nothing is stored. If she writes "ninety", she deletes the same word, so `overwritten` names it, and
 * only "ninety" is left to decide on.
 */
final class EarlierSuggestions {
    /** The edits of the shown text that one suggestion stands for. */
    private static final class Effect {
        final Delta edits = new Delta();
        private int position;

        void add(Step step, TextEdit edit) {
            edits.add(new TextEdit.Retain(Math.max(0, step.at() - position))).add(edit);
            position = step.at() + (edit instanceof TextEdit.Insert ? 0 : step.text().length());
        }
    }

    /** What a suggestion or a stretch inserts. */
    private static final class Insertion {
        final StringBuilder text = new StringBuilder();
        /* Images, mentions and the like. */
        final Set<String> objects = new HashSet<>();

        void add(String characters, JsonObject attributes) {
            text.append(characters);
            String key = Words.embedKey(new Run(Schema.MARKER, attributes, Run.NOT_STORED).embedAttributes());
            if (characters.contains(Schema.MARKER) && !key.equals(Words.embedKey(JsonObject.EMPTY))) {
                objects.add(key);
            }
        }

        Set<String> words() {
            Set<String> words = new HashSet<>(objects);
            StringBuilder word = new StringBuilder();
            (text + " ").codePoints().forEach(point -> {
                if (Words.isLetter(point)) {
                    word.appendCodePoint(point);
                } else {
                    words.add(word.toString().toLowerCase(Locale.ROOT));
                    words.add(Character.isLetterOrDigit(point) ? Character.toString(point) : "");
                    word.setLength(0);
                }
            });
            words.remove("");
            return words;
        }

        /** Returns whether most words of the shorter one are in the other, so that both together would double them. */
        boolean overlaps(Insertion other) {
            Set<String> own = words();
            Set<String> others = other.words();
            int fewer = Math.min(own.size(), others.size());
            own.retainAll(others);
            return fewer > 0 ? 2 * own.size() > fewer
                    : text.indexOf(other.text.toString()) >= 0 || other.text.indexOf(text.toString()) >= 0;
        }
    }

    /* The end of one block and the start of the next are the same place. */
    private static final int NEAR = 2;

    private final String author;
    private final Set<String> shown;

    /** @param shown the ids of the suggestions that the author sees */
    EarlierSuggestions(String author, Set<String> shown) {
        this.author = author;
        this.shown = shown;
    }

    private List<Tagged> at(Step step) {
        return PendingSuggestions.of(step.stored()).stream()
                .filter(each -> SuggestionKeys.author(each.tag()).equals(author) && !shown.contains(each.id()))
                .toList();
    }

    /** Returns the id of the earlier suggestion for each stretch that would only repeat one. */
    Map<Integer, String> repeated(List<Step> steps, int[] stretches) {
        Map<String, Effect> earlier = new HashMap<>();
        Map<Integer, Effect> added = new HashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            List<Tagged> tags = at(step);
            tags.stream().map(Tagged::id).distinct().forEach(id -> earlier.computeIfAbsent(id, absent -> new Effect())
                    .add(step, edit(step, tags.stream().filter(each -> each.id().equals(id)).toList())));
            if (step.edits()) {
                added.computeIfAbsent(stretches[i], absent -> new Effect()).add(step, edit(step));
            }
        }
        Map<List<TextEdit>, String> ids = new HashMap<>();
        earlier.forEach((id, effect) -> ids.put(effect.edits.build(), id));
        Map<Integer, String> repeated = new HashMap<>();
        added.forEach((stretch, effect) -> {
            String id = ids.get(effect.edits.build());
            if (id != null) {
                repeated.put(stretch, id);
            }
        });
        return repeated;
    }

    private static TextEdit edit(Step step) {
        return switch (step.action()) {
            case INSERT -> new TextEdit.Insert(step.text(), CellKeys.without(step.shown()));
            case DELETE -> new TextEdit.Delete(step.text().length());
            case SKIP, KEEP, FORMAT -> new TextEdit.Retain(step.text().length(), step.changes());
        };
    }

    private static TextEdit edit(Step step, List<Tagged> tags) {
        JsonObject changes = JsonObject.EMPTY;
        for (Tagged tagged : tags) {
            if (tagged.inserts()) {
                return new TextEdit.Insert(step.text(), CellKeys.without(SuggestionKeys.baseAttributes(step.stored())));
            } else if (tagged.deletes()) {
                return new TextEdit.Delete(step.text().length());
            }
            changes = changes.with(tagged.attribute(),
                    Objects.requireNonNullElse(tagged.tag().get("after"), JsonNull.NULL));
        }
        return new TextEdit.Retain(step.text().length(), changes);
    }

    /**
     * Returns the ids of the earlier suggestions whose insertions a stretch extends, shortens or rewords. Other words at
     * the same place are an addition.
     *
     * @param ignored the numbers of stretches that are not stored
     */
    Set<String> reworded(List<Step> steps, int[] stretches, Set<Integer> ignored) {
        Map<String, Insertion> earlier = new HashMap<>();
        TreeMap<Integer, Set<String>> places = new TreeMap<>();
        for (Step step : steps) {
            for (Tagged tagged : at(step).stream().filter(Tagged::inserts).toList()) {
                earlier.computeIfAbsent(tagged.id(), absent -> new Insertion()).add(step.text(), step.stored());
                places.computeIfAbsent(step.at(), absent -> new HashSet<>()).add(tagged.id());
            }
        }
        Map<Integer, Insertion> added = new HashMap<>();
        Map<Integer, Set<String>> near = new HashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (step.edits() && !ignored.contains(stretches[i])) {
                int end = step.at() + (step.action() == Action.INSERT ? 0 : step.text().length());
                places.subMap(step.at() - NEAR, true, end + NEAR, true).values()
                        .forEach(near.computeIfAbsent(stretches[i], absent -> new HashSet<>())::addAll);
                if (step.action() == Action.INSERT) {
                    added.computeIfAbsent(stretches[i], absent -> new Insertion()).add(step.text(), step.shown());
                }
            }
        }
        Set<String> reworded = new HashSet<>();
        added.forEach((stretch, insertion) -> near.getOrDefault(stretch, Set.of()).stream()
                .filter(id -> insertion.overlaps(Objects.requireNonNull(earlier.get(id)))).forEach(reworded::add));
        return reworded;
    }

    /** Returns the ids of the earlier suggestions whose keys a step overwrites. */
    List<String> overwritten(Step step) {
        return at(step).stream().filter(each -> each.deletes() ? step.action() == Action.DELETE
                : !each.inserts() && step.changes().has(each.attribute())).map(Tagged::id).toList();
    }
}
