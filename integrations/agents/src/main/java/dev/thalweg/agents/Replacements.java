package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static java.util.stream.Collectors.joining;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Locates and compares the words of replacements. */
final class Replacements {
    static final String NOT_EMPTY = "This text has words. Use replace with words to find, or append.";

    private static final Pattern REFERENCE = Pattern
            .compile("<span data-type=\"thalweg-reference\"[^>]*>([^<]+)</span>");
    private static final int CONTEXT = 40;
    private static final int MAX_PLACES = 15;

    private Replacements() {}

    /** Returns a character for each position of a string. */
    static String plain(SharedString text) {
        return text.collaborative().contents().stream()
                .map(each -> each instanceof TextEdit.Insert insert ? insert.text() : "").collect(joining());
    }

    /** Returns the index of the only occurrence of words that are not empty. */
    static int locate(String text, String find) {
        int[] places = WordSearch.indexes(text, find).toArray();
        if (places.length == 0) {
            List<WordSearch.Range> similar = new WordSearch(find).in(text);
            require(similar.isEmpty(), "The text does not have %s in this spelling. Copy it from here, and keep its"
                    + " markup:%s", Errors.quote(find), surroundings(text, similar));
            throw Errors.invalid("The text does not have %s. Copy the words exactly as you have read them, without the"
                    + " \"| \" before each line.", Errors.quote(find));
        } else if (places.length > 1) {
            throw Errors.invalid("%s occurs several times (%d). Add words around it, or use replace_all:%s",
                    Errors.quote(find), places.length, surroundings(text,
                            IntStream.of(places).mapToObj(at -> new WordSearch.Range(at, at + find.length()))
                                    .toList()));
        }
        return places[0];
    }

    /** Returns a line for each of the first places, each after a line feed. */
    static String surroundings(String text, List<WordSearch.Range> places) {
        return places.stream().limit(MAX_PLACES).map(place -> {
            int from = Math.max(text.lastIndexOf('\n', place.from() - 1) + 1, place.from() - CONTEXT);
            int lineEnd = text.indexOf('\n', place.to());
            int to = Math.min(lineEnd < 0 ? text.length() : lineEnd, place.to() + CONTEXT);
            return ("\n" + text.substring(Errors.boundary(text, from), Errors.boundary(text, to)))
                    .replace("\uFFFC", "").replaceAll("\\R", "\n" + Page.TEXT);
        }).collect(joining());
    }

    /** Returns the characters of a string for words that a model may have copied with their Markdown. */
    static String spelling(SharedString text, String find) {
        String plain = plain(text);
        List<WordSearch.Range> similar = plain.contains(find) ? List.of() : new WordSearch(find).in(plain);
        return similar.size() == 1 ? plain.substring(similar.getFirst().from(), similar.getFirst().to()) : find;
    }

    /** Returns the edit of a plain text that leaves the equal ends of both versions as they are. */
    static TextChange difference(int index, String find, String with) {
        require(!find.equals(with), "This changes nothing.");
        int shorter = Math.min(find.length(), with.length());
        int start = 0;
        while (start < shorter && find.charAt(start) == with.charAt(start)) {
            start++;
        }
        start = Errors.boundary(find, start);
        int end = 0;
        while (end < shorter - start && find.charAt(find.length() - 1 - end) == with.charAt(with.length() - 1 - end)) {
            end++;
        }
        end -= end > 0 && Character.isLowSurrogate(find.charAt(find.length() - end)) ? 1 : 0;
        return new TextChange(index + start, index + find.length() - end, with.substring(start, with.length() - end));
    }

    /** Like {@link #difference}, but divides no word. */
    static TextChange differentWords(int index, String find, String with) {
        TextChange least = difference(0, find, with);
        int from = least.from();
        int to = least.to();
        while (WordSearch.isInside(find, from) || WordSearch.isInside(with, from)) {
            from--;
        }
        while (WordSearch.isInside(find, to) || WordSearch.isInside(with, to + least.growth())) {
            to++;
        }
        return new TextChange(index + from, index + to, with.substring(from, to + least.growth()));
    }

    /** A replacement of a range of characters. */
    record TextChange(int from, int to, String with) {
        void apply(SharedString text, int shift) {
            if (!with.isEmpty()) {
                text.insertText(to + shift, with);
            }
            if (to > from) {
                text.removeText(from + shift, to + shift);
            }
        }

        /** Returns how far it moves what follows it. */
        int growth() {
            return with.length() - (to - from);
        }
    }

    /* Models like to copy only the label of a reference, which would then no longer follow its clause. */
    static void requireComputedLabels(String find, String with) {
        String typed = REFERENCE.matcher(with).replaceAll(" ");
        for (MatchResult reference : REFERENCE.matcher(find).results().toList()) {
            Pattern label = Pattern.compile("(?<![\\w.])" + Pattern.quote(reference.group(1)) + "(?!\\.?\\w)");
            require(with.contains(reference.group()) || label.matcher(typed).results().count() <= label
                    .matcher(REFERENCE.matcher(find).replaceAll(" ")).results().count(),
                    "%s is a computed reference. Copy its whole <span>.", Errors.quote(reference.group(1)));
        }
    }

    static Set<String> ids(List<Suggestion> suggestions) {
        return suggestions.stream().map(Suggestion::id).collect(Collectors.toSet());
    }

    /** Returns a text that is equal for suggestions that change the same words in the same way. */
    static String effect(Suggestion suggestion) {
        return List.of(suggestion.deleted(), suggestion.inserted(), suggestion.formatted()).toString();
    }
}
