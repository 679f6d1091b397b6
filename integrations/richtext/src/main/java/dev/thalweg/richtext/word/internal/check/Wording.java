package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.check.Span.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The characters of a text after some decisions. White space separates words, and does not count otherwise. */
final class Wording {
    static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}\\p{Cc}\\p{Cf}\\uFFFD]++");
    private static final Pattern TOKEN = Pattern
            .compile("[\\p{L}\\p{N}\\p{M}&&\\P{IsIdeographic}]++|(?!" + SPACE + ").");

    /** A word or a sign. */
    record Token(String text, int from) {
        int to() {
            return from + text.length();
        }
    }

    private record Lengths(int least, int most) {}

    private final List<Span> spans;
    private final Predicate<Span> optional;
    /* Where each span begins in the characters, followed by their length. */
    private final int[] starts;
    private final String characters;

    /** @param optional selects the spans of which another wording may have any part, whether they are present or not */
    private Wording(List<Span> spans, Predicate<Span> present, Predicate<Span> optional) {
        this.spans = spans;
        this.optional = optional;
        starts = new int[spans.size() + 1];
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < spans.size(); i++) {
            Span span = spans.get(i);
            all.append(!present.test(span) ? "" : span.kind() == Kind.REFERENCE ? Schema.MARKER : span.words());
            starts[i + 1] = all.length();
        }
        characters = all.toString();
    }

    /** Accepts all changes. All references are equal, since their numbers are computed. */
    static Wording accepted(List<Span> spans) {
        return new Wording(
                spans.stream()
                        .filter(span -> (!span.isDeleted() || span.words().equals("\n")) && span.kind() != Kind.OTHER
                                && span.kind() != Kind.RESULT)
                        .toList(),
                span -> span.kind() != Kind.SUBSTITUTE, span -> span.kind() == Kind.SUBSTITUTE);
    }

    /** Rejects all changes of a file, but {@linkplain #permits permits} either decision for some spans. */
    static Wording rejected(List<Span> spans, Predicate<Span> open) {
        return new Wording(
                spans.stream().filter(span -> span.kind() == Kind.WORDS || span.kind() == Kind.RESULT).toList(),
                span -> !span.isInserted(), open);
    }

    static String squeezed(String words) {
        // The pattern is slow for a whole text, and most characters need none.
        StringBuilder rest = new StringBuilder(words.length());
        words.codePoints()
                .filter(each -> each > ' ' && (each <= '~' || !SPACE.matcher(Character.toString(each)).matches()))
                .forEach(rest::appendCodePoint);
        return rest.toString();
    }

    static List<String> words(String characters) {
        return TOKEN.matcher(characters).results().map(MatchResult::group).toList();
    }

    int length() {
        return characters.length();
    }

    String substring(int from, int to) {
        return characters.substring(from, to);
    }

    /** Returns the tokens of each paragraph that has some. */
    List<List<Token>> lines() {
        List<List<Token>> lines = new ArrayList<>();
        Matcher token = TOKEN.matcher(characters);
        for (int lineEnd = -1; token.find();) {
            if (token.start() > lineEnd) {
                lines.add(new ArrayList<>());
                lineEnd = characters.indexOf('\n', token.start());
                lineEnd = lineEnd < 0 ? length() : lineEnd;
            }
            lines.getLast().add(new Token(token.group(), token.start()));
        }
        return lines;
    }

    /* Returns the indexes of the spans that are in a range or touch it. */
    private IntStream indexes(int from, int to) {
        int found = Arrays.binarySearch(starts, from);
        int first = found < 0 ? -found - 2 : found;
        while (first > 0 && starts[first] == from) {
            first--;
        }
        return IntStream.range(first, spans.size()).takeWhile(i -> starts[i] <= to);
    }

    private String part(int index, int from, int to) {
        return characters.substring(Math.max(from, starts[index]), Math.min(to, starts[index + 1]));
    }

    /** Returns the spans that have words in a range. */
    Stream<Span> spans(int from, int to) {
        return indexes(from, to).filter(i -> !squeezed(part(i, from, to)).isEmpty()).mapToObj(spans::get);
    }

    /** Returns a range as people read it. */
    String quote(int from, int to) {
        return indexes(from, to).mapToObj(i -> part(i, from, to).replace(Schema.MARKER, spans.get(i).words()))
                .collect(Collectors.joining());
    }

    /** Returns whether a range has some characters, for any choice among those of its optional spans. */
    boolean permits(int from, int to, String other) {
        String wanted = squeezed(other);
        // The lengths of the beginnings of the wanted characters that the spans so far can give.
        List<Lengths> possible = List.of(new Lengths(0, 0));
        for (int i : indexes(from, to).toArray()) {
            boolean free = optional.test(spans.get(i));
            String own = squeezed(free ? spans.get(i).words() : part(i, from, to));
            if (!own.isEmpty()) {
                possible = free ? afterAnyPart(possible, own, wanted)
                        : possible.stream().flatMapToInt(each -> IntStream.rangeClosed(each.least, each.most))
                                .filter(length -> wanted.startsWith(own, length))
                                .mapToObj(length -> new Lengths(length + own.length(), length + own.length())).toList();
            }
        }
        return !possible.isEmpty() && possible.getLast().most == wanted.length();
    }

    private static List<Lengths> afterAnyPart(List<Lengths> possible, String own, String wanted) {
        List<Lengths> next = new ArrayList<>();
        for (Lengths each : possible) {
            int most = each.most;
            for (int at = 0; at < own.length() && most < wanted.length(); at++) {
                most += own.charAt(at) == wanted.charAt(most) ? 1 : 0;
            }
            boolean joins = !next.isEmpty() && next.getLast().most + 1 >= each.least;
            next.add(new Lengths(joins ? next.removeLast().least : each.least, most));
        }
        return next;
    }
}
