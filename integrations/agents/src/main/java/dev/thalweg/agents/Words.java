package dev.thalweg.agents;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds words as a reader sees them, whatever their case, formatting, escapes, spaces and quotation marks. */
final class Words {
    record Range(int from, int to) {}

    private static final Pattern MARKUP = Pattern.compile("</?[a-z][^<>]*+>|[*\\\\]|~~|&(?:amp|lt|gt|quot|nbsp);");
    private static final Map<String, Character> ENTITIES = Map.of("&amp;", '&', "&lt;", '<', "&gt;", '>', "&quot;", '"',
            "&nbsp;", ' ');

    private final Pattern literal;
    private final String visible;

    /** @param words not empty */
    Words(String words) {
        literal = Pattern.compile(words, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        // With only punctuation, the markup is what is searched for.
        visible = words.codePoints().anyMatch(Character::isLetterOrDigit) ? visible(words, new ArrayList<>()) : "";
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
