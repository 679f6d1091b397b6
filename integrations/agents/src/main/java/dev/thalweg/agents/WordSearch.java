package dev.thalweg.agents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds words as a reader sees them, whatever their case, formatting, escapes, spaces and quotation marks. */
final class WordSearch {
    record Range(int from, int to) {
        String of(String text) {
            return text.substring(from, to);
        }

        boolean touches(Range other) {
            return from <= other.to && other.from <= to;
        }
    }

    /**
     * A text that is prepared for searches.
     *
     * @param sources the range in the text of each visible character
     */
    record Searched(String visible, List<Range> sources) {
        static Searched of(String text) {
            List<Range> sources = new ArrayList<>();
            return new Searched(WordSearch.visible(text, sources), sources);
        }
    }

    private static final Pattern MARKUP = Pattern.compile("</?[a-z][^<>]*+>|[*\\\\]|~~|&(?:amp|lt|gt|quot|nbsp);");
    private static final Map<String, Character> ENTITIES = Map.of("&amp;", '&', "&lt;", '<', "&gt;", '>', "&quot;", '"',
            "&nbsp;", ' ');

    private final Pattern literal;
    private final String visible;

    /** @param words not empty */
    WordSearch(String words) {
        literal = Pattern.compile(words, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        // With only punctuation, the markup is what is searched for.
        visible = words.codePoints().anyMatch(Character::isLetterOrDigit) ? visible(words, new ArrayList<>()) : "";
    }

    /** Returns the indexes at which a text has exactly some characters, which are not empty. */
    static IntStream indexes(String text, String exact) {
        return IntStream.iterate(text.indexOf(exact), at -> at >= 0, at -> text.indexOf(exact, at + 1));
    }

    /** Returns whether an index is inside a word, a number such as 1,000, or a surrogate pair. */
    static boolean isInside(String text, int index) {
        return index > 0 && index < text.length() && (Character.isLowSurrogate(text.charAt(index))
                || (isOfWord(text, index - 1) && isOfWord(text, index)));
    }

    private static boolean isOfWord(String text, int index) {
        char character = text.charAt(index);
        if (character == '.' || character == ',') {
            return index > 0 && index + 1 < text.length() && Character.isDigit(text.charAt(index - 1))
                    && Character.isDigit(text.charAt(index + 1));
        }
        if (character == '_') {
            return index > 0 && index + 1 < text.length() && Character.isLetterOrDigit(text.charAt(index - 1))
                    && Character.isLetterOrDigit(text.charAt(index + 1));
        }
        int type = Character.getType(character);
        return (Character.isLetterOrDigit(character) || type == Character.NON_SPACING_MARK
                || type == Character.COMBINING_SPACING_MARK) && switch (Character.UnicodeScript.of(character)) {
                    case HAN, HIRAGANA, KATAKANA, THAI, LAO, KHMER, MYANMAR -> false;
                    default -> true;
                };
    }

    /** Returns a range with the rest of the words in which it begins and ends. */
    static Range whole(String text, Range range) {
        int from = range.from();
        int to = range.to();
        while (isInside(text, from)) {
            from--;
        }
        while (isInside(text, to)) {
            to++;
        }
        return new Range(from, to);
    }

    /** Returns a text of the same length with ordinary spaces and straight quotation marks. */
    static String typed(String text) {
        char[] characters = text.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            char plain = plain(characters[i]);
            characters[i] = characters[i] != '\n' && " '\"".indexOf(plain) >= 0 ? plain : characters[i];
        }
        return new String(characters);
    }

    /** Returns the occurrences in their order. A literal one can overlap one that ignores markup. */
    List<Range> in(String text) {
        List<Range> found = new ArrayList<>();
        literal.matcher(text).results().forEach(each -> found.add(new Range(each.start(), each.end())));
        if (!visible.isBlank()) {
            List<Range> sources = new ArrayList<>();
            String seen = visible(text, sources);
            for (int at = seen.indexOf(visible); at >= 0; at = seen.indexOf(visible, at + visible.length())) {
                found.add(new Range(sources.get(at).from(), sources.get(at + visible.length() - 1).to()));
            }
        }
        return found.stream().distinct().sorted(Comparator.comparingInt(Range::from)).toList();
    }

    /** @param sources receives the range in the text of each returned character */
    private static String visible(String text, List<Range> sources) {
        StringBuilder seen = new StringBuilder();
        Matcher markup = MARKUP.matcher(text);
        int to;
        for (int from = 0; from < text.length(); from = to) {
            boolean marked = "<*\\~&".indexOf(text.charAt(from)) >= 0 && markup.region(from, text.length()).lookingAt();
            to = marked ? markup.end() : from + 1;
            Character next = marked ? ENTITIES.get(markup.group()) : Character.valueOf(plain(text.charAt(from)));
            if (next != null && (next != ' ' || seen.isEmpty() || seen.charAt(seen.length() - 1) != ' ')) {
                seen.append(next.charValue());
                sources.add(new Range(from > 0 && text.charAt(from - 1) == '\\' ? from - 1 : from, to));
            }
        }
        return seen.toString();
    }

    private static char plain(char character) {
        return switch (character) {
            case '‘', '’' -> '\'';
            case '“', '”', '„' -> '"';
            default -> Character.isWhitespace(character) || Character.isSpaceChar(character) ? ' '
                    : Character.toLowerCase(character);
        };
    }
}
