package dev.thalweg.agents;

import dev.thalweg.agents.Replacements.TextChange;
import dev.thalweg.agents.RichEdits.Outcome;
import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Reviewing;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Suggests the replacement of terms in one rich text. It leaves the insertions of other authors alone: a change there
 * is a counter-offer, so accepting the term would accept them too.
 *
 * @param base that view before the call
 * @param accepted that view before the call
 * @param earlier the ids of the suggestions that were pending before the call
 * @param own those of them that the agent has made
 */
record TermEdits(SharedString text, CharacterView base, CharacterView accepted, Set<String> earlier, Set<String> own) {
    /**
     * Edits the text, and returns the outcomes by the numbers of the changes.
     *
     * @param view returns the text in which the agent suggests, with the given suggestions accepted
     */
    Map<Integer, Outcome> store(Map<Integer, Term> terms, Function<Set<String>, Reviewing> view) {
        Set<Integer> corrections = new HashSet<>();
        terms.forEach((number, term) -> ChangeTool.numbered(Set.of(number), () -> {
            if (term.in(accepted.text).stream()
                    .noneMatch(place -> accepted.tags(place, SuggestionKeys.INSERTION).anyMatch(own::contains))
                    && withdraw(term)) {
                corrections.add(number);
            }
        }));
        CharacterView shown = CharacterView.accepted(text);
        BitSet taken = new BitSet();
        TreeMap<Integer, TextChange> edits = new TreeMap<>();
        Map<Integer, Integer> counts = new HashMap<>();
        terms.forEach((number, term) -> ChangeTool.numbered(Set.of(number), () -> {
            for (Range place : term.in(shown.text)) {
                if (taken.get(place.from(), place.to()).isEmpty()
                        && shown.tags(place, SuggestionKeys.INSERTION).allMatch(own::contains)) {
                    taken.set(place.from(), place.to());
                    edits.put(place.from(), term.at(place));
                    counts.merge(number, 1, Integer::sum);
                }
            }
        }));
        Delta delta = new Delta();
        int next = 0;
        for (var entry : edits.entrySet()) {
            TextChange edit = entry.getValue();
            int model = edit.from() < edit.to() ? edit.from() : Math.max(entry.getKey(), edit.from() - 1);
            delta.add(new TextEdit.Retain(edit.from() - next)).add(new TextEdit.Delete(edit.to() - edit.from()))
                    .add(new TextEdit.Insert(edit.with(), shown.formats(model)));
            next = edit.to();
        }
        view.apply(Replacements.ids(Suggestions.list(text))).apply(delta.build());
        Map<Integer, Outcome> outcomes = new HashMap<>();
        String result = CharacterView.accepted(text).text;
        terms.forEach((number, term) -> ChangeTool.numbered(Set.of(number), () -> {
            int count = counts.getOrDefault(number, 0);
            String rest = term.otherForms(result)
                    + skipped("insert", shown, term, place -> !taken.get(place.from()))
                    + skipped("delete", base, term, place -> base.tags(place, SuggestionKeys.DELETION)
                            .anyMatch(id -> count == 0 || earlier.contains(id)));
            term.requireFound(count, rest);
            outcomes.put(number, new Outcome("suggested in " + Term.places(count)
                    + (corrections.contains(number) ? ", in place of your earlier suggestions." : ".") + rest,
                    List.of(Integer.toString(count))));
        }));
        return outcomes;
    }

    /** Withdraws what the agent has suggested for exactly this term, and returns whether there was any. */
    private boolean withdraw(Term term) {
        Set<String> withdrawn = new HashSet<>();
        List<Placed> pending = Placed.in(text);
        for (Range place : term.in(base.text)) {
            List<Placed> there = pending.stream().filter(each -> each.range().touches(place)).toList();
            if (base.tags(place, SuggestionKeys.DELETION).findAny().isPresent() && there.stream().allMatch(
                    each -> own.contains(each.suggestion().id()) && each.range().from() >= place.from()
                            && each.range().to() <= place.to() && !each.suggestion().deleted().isEmpty())) {
                there.forEach(each -> withdrawn.add(each.suggestion().id()));
            }
        }
        return !withdrawn.isEmpty() && Suggestions.declineAlone(text, withdrawn) > 0;
    }

    private static String skipped(String verb, CharacterView words, Term term, Predicate<Range> test) {
        List<Range> places = term.in(words.text).stream().filter(test).toList();
        return places.isEmpty() ? "" : "\nUnchanged in " + Term.places(places.size()) + " that pending suggestions "
                + verb + ":" + Replacements.surroundings(words.text, places);
    }
}
