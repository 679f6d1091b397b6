package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static java.util.stream.Collectors.joining;

import dev.thalweg.agents.Replacements.TextChange;
import dev.thalweg.agents.WordSearch.Range;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Whole words that are replaced everywhere. They are not Markdown, so neither links nor computed labels change.
 *
 * <p>They match across formats. The new words get the format of the first character that they replace.
 */
record Term(String find, String with) {
    private static final int MAX_LENGTH = 1000;
    private static final int MAX_PLACES = 2000;
    private static final int MAX_FORMS = 10;

    Term {
        require(!find.isBlank(), "The member \"find\" is empty.");
        require(!find.equals(with), "This changes nothing.");
        for (String words : List.of(find, with)) {
            require(words.length() <= MAX_LENGTH && words.matches("[^\\v\\x{FFFC}]*"),
                    "%s must be one line of at most %d characters.", Errors.quote(words), MAX_LENGTH);
        }
    }

    /** Returns the occurrences, except for those that are already a part of the new words. */
    List<Range> in(String text) {
        String typed = WordSearch.typed(text);
        String longer = WordSearch.typed(with);
        int offset = with.length() > find.length() ? longer.indexOf(WordSearch.typed(find)) : -1;
        List<Range> places = Pattern.compile(WordSearch.typed(find), Pattern.LITERAL).matcher(typed).results()
                .map(each -> new Range(each.start(), each.end()))
                .filter(each -> WordSearch.whole(text, each).equals(each)
                        && (offset < 0 || !typed.startsWith(longer, each.from() - offset)))
                .toList();
        require(places.size() <= MAX_PLACES, "%s occurs %d times, the limit is %d.", Errors.quote(find), places.size(),
                MAX_PLACES);
        return places;
    }

    TextChange at(Range place) {
        return Replacements.differentWords(place.from(), find, with);
    }

    void requireFound(int count, String hints) {
        require(count > 0, "The text has no %s to replace. Give whole words in their case, without Markdown.%s",
                Errors.quote(find), hints);
    }

    static String places(int count) {
        return count + (count == 1 ? " place" : " places");
    }

    /** Returns the numbers and first places of the plurals, capitals and other forms that a text has, or the empty string. */
    String otherForms(String text) {
        String typed = WordSearch.typed(text);
        List<Range> places = Pattern
                .compile(WordSearch.typed(find), Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                .matcher(typed).results().map(each -> WordSearch.whole(text, new Range(each.start(), each.end())))
                .filter(place -> !List.of(WordSearch.typed(find), WordSearch.typed(with)).contains(place.of(typed)))
                .toList();
        Map<String, Long> forms = places.stream()
                .collect(Collectors.groupingBy(place -> place.of(typed), LinkedHashMap::new, Collectors.counting()));
        return forms.isEmpty() ? "" : forms.entrySet().stream().limit(MAX_FORMS)
                .map(each -> Errors.quote(each.getKey()) + " (" + each.getValue() + ")")
                .collect(joining(", ", " Other forms are unchanged: ", forms.size() > MAX_FORMS ? ", and more." : "."))
                + Replacements.surroundings(text, places);
    }
}
