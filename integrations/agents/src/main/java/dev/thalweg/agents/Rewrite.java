package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static java.util.stream.Collectors.joining;

import dev.thalweg.agents.Texts.TextChange;
import dev.thalweg.agents.Words.Range;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Reviewing;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Suggests all changes of one call in one rich text. Whatever their number, there is at most one pass each for pending
 * words, for words of the base, and for terms.
 */
final class Rewrite {
    sealed interface Request {}

    record Replace(String find, String with) implements Request {}

    /** Writes into a text whose base is empty. */
    record Fill(String with) implements Request {}

    /** @param first whether the text was empty in the version. It must still be so, or it would get two answers */
    record Append(String with, boolean first) implements Request {}

    record Rename(Term term) implements Request {}

    /** @param effects equal in two states of a text if the change does the same in both */
    record Outcome(String report, List<String> effects) {}

    /** @param range the positions in the base, which suggestions do not move */
    private record Placed(Suggestion suggestion, Range range) {}

    private record Planned(Range range, String with, String remark) {}

    private final SharedString text;
    private final Author agent;
    private final Supplier<String> ids;
    private final Wording wording;
    private final Wording offered;
    private final List<Placed> before;
    private final Set<String> earlier;
    private final Revised base;
    private final Revised accepted;
    private final Map<Integer, Planned> planned = new TreeMap<>();
    private final Map<Integer, Term> terms = new TreeMap<>();
    private final Map<Integer, Outcome> outcomes = new TreeMap<>();
    private boolean filled;

    /** @param ids returns those of new suggestions */
    Rewrite(SharedString text, Author agent, Supplier<String> ids) {
        this.text = text;
        this.agent = agent;
        this.ids = ids;
        wording = Wording.base(text);
        offered = Wording.accepted(text);
        before = pending();
        earlier = Texts.ids(before.stream().map(Placed::suggestion).toList());
        base = new Revised(view(Set.of()));
        accepted = before.isEmpty() ? base : new Revised(view(earlier));
    }

    private Reviewing view(Set<String> shown) {
        return Reviewing.by(agent, text).countering(shown, ids);
    }

    private List<Placed> pending() {
        Wording now = Wording.base(text);
        return Suggestions.list(text).stream().map(each -> new Placed(each, now.range(each.from(), each.to())))
                .toList();
    }

    /** Finds the place of a change, and edits nothing yet. */
    void add(int number, Request request) {
        switch (request) {
            case Replace(String find, String with) -> {
                Texts.requireComputedLabels(find, with);
                boolean pending = !before.isEmpty() && meansPendingWords(find);
                Revised view = pending ? accepted : base;
                plan(number, view, view.replacement(find, with), with, pending ? "" : ambiguity(find));
            }
            case Fill(String with) -> {
                require(base.markdown().isBlank(), "%s", Texts.NOT_EMPTY);
                require(!filled, "An earlier change writes the same text. Join both.");
                for (Placed other : before) {
                    require(other.suggestion().author().equals(agent), "%s has suggested words for this text. Use"
                            + " replace with these words, or append.", Errors.name(other.suggestion().author()));
                }
                filled = true;
                plan(number, base, base.appending(with), with, "");
            }
            case Append(String with, boolean first) -> {
                require(!first || text.getText().isBlank(), "%s", Texts.NOT_EMPTY);
                plan(number, accepted, accepted.appending(with), with, "");
            }
            case Rename(Term term) -> terms.put(number, term);
        }
    }

    private boolean meansPendingWords(String find) {
        if (base.markdown().contains(find)) {
            return isRetyped(find.replace("*", "")) && accepted.resembles(find);
        }
        return accepted.markdown().contains(find) || (!base.resembles(find) && accepted.resembles(find));
    }

    /* If a suggestion rewrites a sentence and keeps these words, a change of the old ones would undo all the rest. */
    private boolean isRetyped(String words) {
        int old = wording.text.indexOf(words);
        if (old < 0 || words.isEmpty() || Words.indexes(offered.text, words).limit(2).count() != 1) {
            return false;
        }
        int kept = offered.text.indexOf(words);
        Range place = wording.range(offered.position(kept), offered.position(kept + words.length() - 1));
        List<String> deleting = wording.tags(new Range(old, old + words.length()), SuggestionKeys.DELETION).toList();
        return before.stream()
                .anyMatch(each -> deleting.contains(each.suggestion().id()) && each.range().touches(place));
    }

    /* The words of the base count first, but the model may have meant the pending ones. */
    private String ambiguity(String find) {
        return Words.indexes(offered.text, find).count() <= Math.max(1,
                Words.indexes(wording.text, find).count()) ? ""
                        : ". A pending suggestion elsewhere has the same words. If you meant those, undo this and"
                                + " add words around them";
    }

    private void plan(int number, Revised view, TextChange edit, String with, String remark) {
        Range stored = view.add(edit);
        planned.put(number, new Planned(wording.range(stored.from(), stored.to()), with, remark));
    }

    /** Edits the text, and returns the outcomes by the numbers of the changes. */
    Map<Integer, Outcome> store() {
        if (!planned.isEmpty()) {
            revise();
        }
        if (!terms.isEmpty()) {
            rename();
        }
        return outcomes;
    }

    private void revise() {
        List<String> omitted = new ArrayList<>();
        Changes.numbered(planned.keySet(), () -> {
            List<Suggestion> first = List.of();
            if (!before.isEmpty()) {
                omitted.addAll(accepted.store());
                first = Suggestions.list(text).stream().filter(each -> !earlier.contains(each.id())).toList();
                require(!filled || first.isEmpty(), "Two changes write the same text. Join both.");
                int unused = filled ? Suggestions.declineAlone(text, earlier) : 0;
            }
            omitted.addAll(base.store());
            require(first.isEmpty() || (Texts.ids(Suggestions.list(text)).containsAll(Texts.ids(first))
                    && Notes.countered(text).keySet().stream().allMatch(earlier::contains)),
                    "Two changes have the same words. Join both.");
        });
        List<Placed> after = pending();
        Set<String> kept = after.stream().map(Rewrite::key).collect(Collectors.toSet());
        List<Placed> lost = before.stream().filter(each -> !kept.contains(key(each))).toList();
        List<Placed> made = after.stream().filter(each -> !earlier.contains(each.suggestion().id())).toList();
        // The agent has the id of its user, so its suggestion takes the place of one that the user has made.
        for (Placed each : lost) {
            Author author = each.suggestion().author();
            Changes.numbered(changesAt(each), () -> require(author.equals(agent),
                    "%s has a pending suggestion for these words. Comment, or replace the words that it inserts.",
                    author.id().equals(agent.id()) ? "Your user" : Errors.name(author)));
        }
        Map<Integer, List<Suggestion>> madeBy = byChange(made);
        Set<Integer> revising = byChange(lost).keySet();
        Set<String> counters = Notes.countered(text).values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        planned.forEach((number, change) -> Changes.numbered(Set.of(number), () -> {
            List<Suggestion> own = madeBy.getOrDefault(number, List.of());
            require(!own.isEmpty(), "This changes nothing, or has already been suggested.");
            String without = omitted.stream().filter(change.with()::contains).distinct().collect(joining(" "));
            outcomes.put(number, new Outcome("suggested"
                    + (own.stream().anyMatch(each -> counters.contains(each.id())) ? " as a counter-offer" : "")
                    + (revising.contains(number) ? " in place of your earlier suggestion" : "")
                    + (without.isEmpty() ? "" : ", without " + Errors.quote(without)) + change.remark(),
                    own.stream().map(Texts::effect).toList()));
        }));
    }

    private static String key(Placed placed) {
        return placed.suggestion().id() + Texts.effect(placed.suggestion());
    }

    private Map<Integer, List<Suggestion>> byChange(List<Placed> suggestions) {
        Map<Integer, List<Suggestion>> result = new HashMap<>();
        suggestions.forEach(each -> changesAt(each)
                .forEach(number -> result.computeIfAbsent(number, key -> new ArrayList<>()).add(each.suggestion())));
        return result;
    }

    /* Among equal or moved paragraphs, the comparison can choose another one than the change has named. */
    private Collection<Integer> changesAt(Placed suggestion) {
        List<Integer> near = planned.entrySet().stream()
                .filter(each -> each.getValue().range().touches(suggestion.range())).map(Map.Entry::getKey).toList();
        return near.isEmpty() ? planned.keySet() : near;
    }

    /* A change in the insertion of another author is a counter-offer, so accepting the term would accept that too. */
    private void rename() {
        Set<String> own = Texts
                .ids(before.stream().map(Placed::suggestion).filter(each -> each.author().equals(agent)).toList());
        Set<Integer> corrections = new HashSet<>();
        terms.forEach((number, term) -> Changes.numbered(Set.of(number), () -> {
            if (term.in(offered.text).stream()
                    .noneMatch(place -> offered.tags(place, SuggestionKeys.INSERTION).anyMatch(own::contains))
                    && withdraw(term, own)) {
                corrections.add(number);
            }
        }));
        Wording shown = Wording.accepted(text);
        BitSet taken = new BitSet();
        TreeMap<Integer, TextChange> edits = new TreeMap<>();
        Map<Integer, Integer> counts = new HashMap<>();
        terms.forEach((number, term) -> Changes.numbered(Set.of(number), () -> {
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
        view(Texts.ids(Suggestions.list(text))).apply(delta.build());
        String result = Wording.accepted(text).text;
        terms.forEach((number, term) -> Changes.numbered(Set.of(number), () -> {
            int count = counts.getOrDefault(number, 0);
            String rest = term.otherForms(result)
                    + skipped("insert", shown, term, place -> !taken.get(place.from()))
                    + skipped("delete", wording, term, place -> wording.tags(place, SuggestionKeys.DELETION)
                            .anyMatch(id -> count == 0 || earlier.contains(id)));
            term.requireFound(count, rest);
            outcomes.put(number, new Outcome("suggested in " + Term.places(count)
                    + (corrections.contains(number) ? ", in place of your earlier suggestions." : ".") + rest,
                    List.of(Integer.toString(count))));
        }));
    }

    /** Withdraws what the agent has suggested for exactly this term, and returns whether there was any. */
    private boolean withdraw(Term term, Set<String> own) {
        Set<String> withdrawn = new HashSet<>();
        List<Placed> pending = pending();
        for (Range place : term.in(wording.text)) {
            List<Placed> there = pending.stream().filter(each -> each.range().touches(place)).toList();
            if (wording.tags(place, SuggestionKeys.DELETION).findAny().isPresent() && there.stream().allMatch(
                    each -> own.contains(each.suggestion().id()) && each.range().from() >= place.from()
                            && each.range().to() <= place.to() && !each.suggestion().deleted().isEmpty())) {
                there.forEach(each -> withdrawn.add(each.suggestion().id()));
            }
        }
        return !withdrawn.isEmpty() && Suggestions.declineAlone(text, withdrawn) > 0;
    }

    private static String skipped(String verb, Wording words, Term term, Predicate<Range> test) {
        List<Range> places = term.in(words.text).stream().filter(test).toList();
        return places.isEmpty() ? "" : "\nUnchanged in " + Term.places(places.size()) + " that pending suggestions "
                + verb + ":" + Texts.surroundings(words.text, places);
    }
}
