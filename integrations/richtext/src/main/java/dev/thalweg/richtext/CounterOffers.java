package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.PendingSuggestions.Tagged;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the suggestions that change what another one inserts. See docs/specifications/suggestions.md. */
final class CounterOffers {
    /* By the id of a suggestion: those that it builds on, and those that build on it. */
    private final Map<String, Set<String>> offers = new HashMap<>();
    private final Map<String, Set<String>> counterOffers = new HashMap<>();
    private final Map<String, JsonObject> inserting = new HashMap<>();
    private final Set<String> deleting = new HashSet<>();

    CounterOffers(List<TextEdit> contents) {
        List<List<String>> struck = new ArrayList<>();
        // The ids of the inserted pieces since the last end of a block or character of the base.
        List<String> adjacent = new ArrayList<>();
        for (TextEdit edit : contents) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            JsonObject insertion = SuggestionKeys.tag(piece.attributes(), SuggestionKeys.INSERTION);
            List<String> deletions = PendingSuggestions.of(piece.attributes()).stream().filter(Tagged::deletes)
                    .map(Tagged::id).toList();
            deleting.addAll(deletions);
            if (insertion != null) {
                String id = SuggestionKeys.id(insertion);
                inserting.putIfAbsent(id, insertion);
                deletions.forEach(other -> struck.add(List.of(other, id)));
                int last = adjacent.lastIndexOf(id);
                adjacent.subList(last < 0 ? adjacent.size() : last + 1, adjacent.size())
                        .forEach(inner -> add(inner, id));
            }
            if (insertion == null || piece.text().contains("\n")) {
                adjacent.clear();
            }
            if (insertion != null && !piece.text().endsWith("\n")) {
                adjacent.add(SuggestionKeys.id(insertion));
            }
        }
        struck.stream().filter(pair -> inserting.containsKey(pair.getFirst()))
                .forEach(pair -> add(pair.getFirst(), pair.getLast()));
    }

    private void add(String counterOffer, String offer) {
        offers.computeIfAbsent(counterOffer, id -> new HashSet<>()).add(offer);
        counterOffers.computeIfAbsent(offer, id -> new HashSet<>()).add(counterOffer);
    }

    /** Returns some suggestions together with all that they build on. */
    Set<String> withOffers(Set<String> ids) {
        return reachable(ids, offers, id -> true);
    }

    /** Returns for each declined replacement the tags of the counter-offers that take it over, sorted by id. */
    Map<String, List<JsonObject>> successors(Set<String> declined) {
        Map<String, List<JsonObject>> successors = new HashMap<>();
        for (String id : declined.stream().filter(deleting::contains).toList()) {
            successors.put(id, reachable(Set.of(id), counterOffers, declined::contains).stream()
                    .filter(each -> !declined.contains(each)).map(each -> Objects.requireNonNull(inserting.get(each)))
                    .toList());
        }
        return successors;
    }

    private static Set<String> reachable(Set<String> start, Map<String, Set<String>> next, Predicate<String> passable) {
        Set<String> found = new TreeSet<>(start);
        Deque<String> open = new ArrayDeque<>(start);
        while (!open.isEmpty()) {
            for (String id : next.getOrDefault(open.pop(), Set.of())) {
                if (found.add(id) && passable.test(id)) {
                    open.push(id);
                }
            }
        }
        return found;
    }
}
