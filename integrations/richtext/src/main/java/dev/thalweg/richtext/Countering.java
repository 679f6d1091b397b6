package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.richtext.ShownText.Action;
import dev.thalweg.richtext.ShownText.Step;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Turns an edit of the base into a counter-offer where others have suggested a change of the same words. Otherwise,
 * accepting both would join their words, as in "4590 days".
 */
final class Countering {
    /* The end of the id of a suggestion from a Word file. See docs/specifications/word-files.md. */
    private static final Pattern OF_FILE = Pattern.compile("_(?:original|\\p{XDigit}{12})$");

    private final String author;
    private final List<Step> steps;
    private final Set<String> countered;
    private final boolean onlyRivals;
    private final List<Step> result = new ArrayList<>();

    /**
     * @param countered  receives the ids of the suggestions that the result builds on
     * @param onlyRivals whether to counter only a Word file, where both replace words inside a block. That never fails
     */
    Countering(String author, List<Step> steps, Set<String> countered, boolean onlyRivals) {
        this.onlyRivals = onlyRivals;
        this.author = author;
        this.steps = steps;
        this.countered = countered;
    }

    /** Returns the new steps, or throws an {@link IllegalArgumentException} if they would have to restore blocks. */
    List<Step> steps() {
        for (int from = 0, to = 1; from < steps.size(); from = to++) {
            while (isChanged(steps.get(from)) && to < steps.size() && isChanged(steps.get(to))) {
                to++;
            }
            add(steps.subList(from, to));
        }
        return result;
    }

    private static boolean isChanged(Step step) {
        return !stays(step) || !ids(step, Tagged::deletes).isEmpty();
    }

    private static boolean stays(Step step) {
        return step.action() == Action.KEEP || step.action() == Action.FORMAT;
    }

    /** @param run adjacent characters that the edit or pending suggestions insert or delete */
    private void add(List<Step> run) {
        int[] deleted = IntStream.range(0, run.size()).filter(i -> run.get(i).action() == Action.DELETE
                || isInsideDeletion(run, i)).toArray();
        if (deleted.length == 0) {
            result.addAll(run);
            return;
        }
        int first = deleted[0] - (run.get(deleted[0]).action() == Action.INSERT ? 1 : 0);
        int last = deleted[deleted.length - 1];
        // The range grows until it has all of each suggestion that it touches, and no part of a word is outside.
        for (int length = -1; length < last - first;) {
            length = last - first;
            Set<String> touched = ids(run.subList(first, last + 1), tagged -> tagged.inserts() || tagged.deletes());
            for (int i = 0; i < run.size(); i++) {
                Step step = run.get(i);
                if (ids(step, tagged -> true).stream().anyMatch(touched::contains)
                        || (i == last + 1 && (step.action() == Action.INSERT || continues(run, i, -1)))
                        || (i == first - 1 && continues(run, i, 1))) {
                    first = Math.min(first, i);
                    last = Math.max(last, i);
                }
            }
        }
        result.addAll(run.subList(0, first));
        counter(run.subList(first, last + 1));
        result.addAll(run.subList(last + 1, run.size()));
    }

    private static boolean isInsideDeletion(List<Step> run, int index) {
        return index > 0 && run.get(index).action() == Action.INSERT
                && ids(run.get(index - 1), Tagged::deletes).stream()
                        .anyMatch(ids(run.subList(index, run.size()), Tagged::deletes)::contains);
    }

    /* Returns whether a step is a pending insertion that replaces the characters on one side, or extends their word. */
    private static boolean continues(List<Step> run, int index, int side) {
        int other = index + side;
        while (run.get(other).action() == Action.INSERT) {
            other += side;
        }
        String left = run.get(Math.min(index, other)).text();
        String right = run.get(Math.max(index, other)).text();
        JsonObject insertion = SuggestionKeys.tag(run.get(index).stored(), SuggestionKeys.INSERTION);
        return insertion != null
                && (run.get(other).stored().has(SuggestionKeys.DELETION + SuggestionKeys.author(insertion))
                        || (Words.isLetter(left.codePointBefore(left.length()))
                                && Words.isLetter(right.codePointAt(0))));
    }

    private void counter(List<Step> range) {
        boolean inserts = range.stream().anyMatch(step -> step.action() == Action.INSERT);
        if (ids(range, tagged -> (tagged.inserts() || (inserts && tagged.deletes()))
                && !SuggestionKeys.author(tagged.tag()).equals(author)).isEmpty()
                || (onlyRivals && !(inserts && hasRival(range)))) {
            result.addAll(range);
            return;
        }
        Set<String> offers = ids(range, Tagged::inserts);
        List<Step> wanted = range.stream().filter(step -> stays(step) || step.action() == Action.INSERT).toList();
        List<Step> offered = range.stream()
                .filter(step -> step.action() != Action.INSERT && ids(step, Tagged::deletes).isEmpty()).toList();
        if (wanted.stream().anyMatch(step -> stays(step)
                && (step.text().contains("\n") || step.shown().has(Schema.BLOCK)))) {
            throw new IllegalArgumentException(
                    "A pending suggestion deletes the paragraph with these words. Comment, or"
                            + " replace the words that it inserts.");
        }
        // The same words as another author's are a counter-offer, too, so that accepting both gives them once.
        boolean repeats = text(wanted).equals(text(offered))
                && ids(offered, tagged -> tagged.inserts() && !SuggestionKeys.author(tagged.tag()).equals(author))
                        .isEmpty();
        if (onlyRivals && !repeats) {
            // The new counter-offer replaces an earlier one of its author.
            offers.removeAll(ids(range, tagged -> SuggestionKeys.author(tagged.tag()).equals(author)));
        }
        countered.addAll(offers);
        for (Step step : range) {
            if (step.action() != Action.INSERT) {
                // Without new words this builds on nothing, so it must delete the old ones itself.
                boolean gone = ids(step, Tagged::deletes).stream().anyMatch(offers::contains)
                        && (!wanted.isEmpty() || step.stored().has(SuggestionKeys.DELETION + author));
                result.add(
                        new Step(repeats || gone ? Action.SKIP : Action.DELETE, step.at(), step.text(), step.stored(),
                                step.shown(), JsonObject.EMPTY));
            }
        }
        for (Step step : repeats ? List.<Step>of() : wanted) {
            result.add(new Step(Action.INSERT, range.getLast().at(), step.text(), JsonObject.EMPTY,
                    Attributes.changed(step.shown(), step.changes()), JsonObject.EMPTY));
        }
    }

    private boolean hasRival(List<Step> range) {
        return range.stream().noneMatch(step -> step.text().contains("\n") || step.stored().has(Schema.BLOCK))
                && ids(range, tagged -> tagged.inserts() && !SuggestionKeys.author(tagged.tag()).equals(author))
                        .stream()
                        .filter(OF_FILE.asPredicate()).anyMatch(ids(range, Tagged::deletes)::contains);
    }

    private static String text(List<Step> some) {
        return some.stream().map(Step::text).collect(Collectors.joining());
    }

    private static Set<String> ids(Step step, Predicate<Tagged> kind) {
        return ids(List.of(step), kind);
    }

    private static Set<String> ids(List<Step> some, Predicate<Tagged> kind) {
        return some.stream().flatMap(step -> PendingSuggestions.of(step.stored()).stream()).filter(kind)
                .map(Tagged::id).collect(Collectors.toCollection(HashSet::new));
    }
}
