package dev.thalweg.richtext.internal.markup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Counts the terms of an export: its words, other characters and tags. */
final class Terms {
    private static final Pattern TERM = Pattern.compile("<[^>]*+>|&#?\\w++;|[\\p{L}\\p{N}&&\\P{IsIdeographic}]++|\\S");

    private Terms() {}

    private static List<String> of(String html) {
        return TERM.matcher(html).results().map(MatchResult::group).toList();
    }

    /** Returns the terms that a splice of an export removes, and does not insert again. */
    static List<String> lost(Splice export) {
        Map<String, Integer> remaining = counts(of(export.inserted()));
        return of(export.removed()).stream().filter(term -> !take(term, remaining)).toList();
    }

    /** Returns how many terms a splice removes or adds. */
    static int distance(Splice export) {
        return lost(export).size() + lost(export.inverse()).size();
    }

    private static boolean isWord(String term) {
        return !term.startsWith("<") || term.startsWith("<img");
    }

    static boolean hasWords(List<String> terms) {
        return terms.stream().anyMatch(Terms::isWord);
    }

    static List<String> words(List<String> terms) {
        return terms.stream().filter(Terms::isWord).toList();
    }

    /** Returns the characters of an export that are neither white space nor in a tag. */
    static String visible(String html) {
        return String.join("", words(of(html)));
    }

    static Map<String, Integer> counts(List<String> terms) {
        Map<String, Integer> counts = new HashMap<>();
        terms.forEach(term -> counts.merge(term, 1, Integer::sum));
        return counts;
    }

    /** Removes one occurrence of a term, and returns whether there was one. */
    static boolean take(String term, Map<String, Integer> counts) {
        boolean present = counts.containsKey(term);
        counts.computeIfPresent(term, (key, count) -> count == 1 ? null : count - 1);
        return present;
    }
}
