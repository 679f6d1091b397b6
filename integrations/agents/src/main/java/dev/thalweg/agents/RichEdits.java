package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static java.util.stream.Collectors.joining;

import dev.thalweg.agents.Replacements.TextChange;
import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Reviewing;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Suggests all changes of one call in one rich text. Whatever their number, there is at most one pass each for pending
 * words, for words of the base, and for terms.
 *
 * <p>A replacement searches the exact Markdown, then the Markdown with all suggestions accepted, and then both in any
 * spelling. The last works only if the changed words have no markup in them. Otherwise, or if the words occur several
 * times, the error shows their places.
 */
final class RichEdits {
    sealed interface Request {}

    record Replace(String find, String with) implements Request {}

    /** Writes into a text whose base is empty. */
    record Fill(String with) implements Request {}

    /** @param first whether the text was empty in the version. It must still be so, or it would get two answers */
    record Append(String with, boolean first) implements Request {}

    record Rename(Term term) implements Request {}

    /** @param effects equal in two states of a text if the change does the same in both */
    record Outcome(String report, List<String> effects) {}

    private record Planned(Range range, String with, String remark) {}

    private final SharedString text;
    private final Author agent;
    private final Supplier<String> ids;
    private final CharacterView base;
    private final CharacterView accepted;
    private final List<Placed> before;
    private final Set<String> earlier;
    private final MarkdownView baseMarkdown;
    private final MarkdownView acceptedMarkdown;
    private final Map<Integer, Planned> planned = new TreeMap<>();
    private final Map<Integer, Term> terms = new TreeMap<>();
    private final Map<Integer, Outcome> outcomes = new TreeMap<>();
    private boolean filled;

    /** @param ids returns those of new suggestions */
    RichEdits(SharedString text, Author agent, Supplier<String> ids) {
        this.text = text;
        this.agent = agent;
        this.ids = ids;
        base = CharacterView.base(text);
        accepted = CharacterView.accepted(text);
        before = Placed.in(text);
        earlier = Replacements.ids(before.stream().map(Placed::suggestion).toList());
        baseMarkdown = new MarkdownView(view(Set.of()));
        acceptedMarkdown = before.isEmpty() ? baseMarkdown : new MarkdownView(view(earlier));
    }

    private Reviewing view(Set<String> shown) {
        return Reviewing.by(agent, text).countering(shown, ids);
    }

    /** Finds the place of a change, and edits nothing yet. */
    void add(int number, Request request) {
        switch (request) {
            case Replace(String find, String with) -> {
                Replacements.requireComputedLabels(find, with);
                boolean pending = !before.isEmpty() && meansPendingWords(find);
                MarkdownView view = pending ? acceptedMarkdown : baseMarkdown;
                plan(number, view, view.replacement(find, with), with, pending ? "" : ambiguity(find));
            }
            case Fill(String with) -> {
                require(baseMarkdown.markdown().isBlank(), "%s", Replacements.NOT_EMPTY);
                require(!filled, "An earlier change writes the same text. Join both.");
                for (Placed other : before) {
                    require(other.suggestion().author().equals(agent), "%s has suggested words for this text. Use"
                            + " replace with these words, or append.", Errors.name(other.suggestion().author()));
                }
                filled = true;
                plan(number, baseMarkdown, baseMarkdown.appending(with), with, "");
            }
            case Append(String with, boolean first) -> {
                require(!first || text.getText().isBlank(), "%s", Replacements.NOT_EMPTY);
                plan(number, acceptedMarkdown, acceptedMarkdown.appending(with), with, "");
            }
            case Rename(Term term) -> terms.put(number, term);
        }
    }

    private boolean meansPendingWords(String find) {
        if (baseMarkdown.markdown().contains(find)) {
            return isRetyped(find.replace("*", "")) && acceptedMarkdown.resembles(find);
        }
        return acceptedMarkdown.markdown().contains(find)
                || (!baseMarkdown.resembles(find) && acceptedMarkdown.resembles(find));
    }

    /* If a suggestion rewrites a sentence and keeps these words, a change of the old ones would undo all the rest. */
    private boolean isRetyped(String words) {
        int old = base.text.indexOf(words);
        if (old < 0 || words.isEmpty() || WordSearch.indexes(accepted.text, words).limit(2).count() != 1) {
            return false;
        }
        int kept = accepted.text.indexOf(words);
        Range place = base.range(accepted.position(kept), accepted.position(kept + words.length() - 1));
        List<String> deleting = base.tags(new Range(old, old + words.length()), SuggestionKeys.DELETION).toList();
        return before.stream()
                .anyMatch(each -> deleting.contains(each.suggestion().id()) && each.range().touches(place));
    }

    /* The words of the base count first, but the model may have meant the pending ones. */
    private String ambiguity(String find) {
        return WordSearch.indexes(accepted.text, find).count() <= Math.max(1,
                WordSearch.indexes(base.text, find).count()) ? ""
                        : ". A pending suggestion elsewhere has the same words. If you meant those, undo this and"
                                + " add words around them";
    }

    private void plan(int number, MarkdownView view, TextChange edit, String with, String remark) {
        Range stored = view.add(edit);
        planned.put(number, new Planned(base.range(stored.from(), stored.to()), with, remark));
    }

    /** Edits the text, and returns the outcomes by the numbers of the changes. */
    Map<Integer, Outcome> store() {
        if (!planned.isEmpty()) {
            revise();
        }
        if (!terms.isEmpty()) {
            Set<String> own = Replacements.ids(
                    before.stream().map(Placed::suggestion).filter(each -> each.author().equals(agent)).toList());
            outcomes.putAll(new TermEdits(text, base, accepted, earlier, own).store(terms, this::view));
        }
        return outcomes;
    }

    private void revise() {
        List<String> omitted = new ArrayList<>();
        ChangeTool.numbered(planned.keySet(), () -> {
            List<Suggestion> first = List.of();
            if (!before.isEmpty()) {
                omitted.addAll(acceptedMarkdown.store());
                first = Suggestions.list(text).stream().filter(each -> !earlier.contains(each.id())).toList();
                require(!filled || first.isEmpty(), "Two changes write the same text. Join both.");
                int _ = filled ? Suggestions.declineAlone(text, earlier) : 0;
            }
            omitted.addAll(baseMarkdown.store());
            require(first.isEmpty() || (Replacements.ids(Suggestions.list(text)).containsAll(Replacements.ids(first))
                    && Notes.countered(text).keySet().stream().allMatch(earlier::contains)),
                    "Two changes have the same words. Join both.");
        });
        List<Placed> after = Placed.in(text);
        Set<String> kept = after.stream().map(RichEdits::key).collect(Collectors.toSet());
        List<Placed> lost = before.stream().filter(each -> !kept.contains(key(each))).toList();
        List<Placed> made = after.stream().filter(each -> !earlier.contains(each.suggestion().id())).toList();
        // The agent has the id of its user, so its suggestion takes the place of one that the user has made.
        for (Placed each : lost) {
            Author author = each.suggestion().author();
            ChangeTool.numbered(changesAt(each), () -> require(author.equals(agent),
                    "%s has a pending suggestion for these words. Comment, or replace the words that it inserts.",
                    author.id().equals(agent.id()) ? "Your user" : Errors.name(author)));
        }
        Map<Integer, List<Suggestion>> madeBy = byChange(made);
        Set<Integer> revising = byChange(lost).keySet();
        Set<String> counters = Notes.countered(text).values().stream().flatMap(Set::stream).collect(Collectors.toSet());
        planned.forEach((number, change) -> ChangeTool.numbered(Set.of(number), () -> {
            List<Suggestion> own = madeBy.getOrDefault(number, List.of());
            require(!own.isEmpty(), "This changes nothing, or has already been suggested.");
            String without = omitted.stream().filter(change.with()::contains).distinct().collect(joining(" "));
            outcomes.put(number, new Outcome("suggested"
                    + (own.stream().anyMatch(each -> counters.contains(each.id())) ? " as a counter-offer" : "")
                    + (revising.contains(number) ? " in place of your earlier suggestion" : "")
                    + (without.isEmpty() ? "" : ", without " + Errors.quote(without)) + change.remark(),
                    own.stream().map(Replacements::effect).toList()));
        }));
    }

    private static String key(Placed placed) {
        return placed.suggestion().id() + Replacements.effect(placed.suggestion());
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
}
