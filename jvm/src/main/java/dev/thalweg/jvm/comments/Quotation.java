package dev.thalweg.jvm.comments;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The words on which a thread was started. Each of its comments has them, so that it survives the others.
 *
 * @param around null if nothing around the words identified their place
 */
record Quotation(Handle text, String quote, @Nullable Surroundings around) {
    static final int MAX_QUOTE = 1000;

    /** Positions of a text; {@code to} is exclusive. */
    record Range(int from, int to) {}

    /** Returns the quotation of a range of the {@link #characters} of a text. */
    static Quotation of(Handle text, SearchedText searched, Range range) {
        String characters = searched.characters;
        int end = Math.min(range.to, range.from + MAX_QUOTE);
        String quote = characters.substring(range.from, splits(characters, end) ? end - 1 : end);
        return new Quotation(text, quote,
                quote.length() == range.to - range.from ? Surroundings.at(searched, range) : null);
    }

    /**
     * Returns one character for each position: a newline for the start of a block that is no picture, and U+FFFC for
     * another marker.
     */
    static String characters(SharedString text, int from, int to) {
        StringBuilder characters = new StringBuilder(to - from);
        for (Segment segment : text.getSegments(from, to)) {
            characters.append(switch (segment) {
                case Segment.Text each -> each.text();
                case Segment.Marker each -> isLimit(each) ? "\n" : CollaborativeText.MARKER;
            });
        }
        return characters.toString();
    }

    private static boolean isLimit(Segment.Marker marker) {
        return marker.properties().has("$block") && !JsonValue.of("image").equals(marker.properties().get("$block"));
    }

    /**
     * Returns the first two places that match a pattern, each {@link #trimmed}.
     *
     * @param suggested whether suggested insertions count; otherwise a match can extend across them
     */
    static List<Range> search(SharedString text, Pattern pattern, boolean suggested) {
        String all = characters(text, 0, text.getLength());
        StringBuilder searched = new StringBuilder();
        int[] positions = new int[all.length()];
        int position = 0;
        for (Segment segment : text.getSegments(0, all.length())) {
            boolean counts = suggested || !SuggestionKeys.isInserted(segment.properties());
            for (int i = position; counts && i < position + segment.length(); i++) {
                positions[searched.length()] = i;
                searched.append(all.charAt(i));
            }
            position += segment.length();
        }
        List<Range> ranges = new ArrayList<>();
        Matcher found = pattern.matcher(searched);
        for (int from = 0; ranges.size() < 2 && found.find(from) && !found.group().matches("\n*");) {
            ranges.add(Objects.requireNonNull(trimmed(text, positions[found.start()], positions[found.end() - 1] + 1)));
            from = found.start();
            while (searched.charAt(from) == '\n') {
                from++;
            }
            from++;
        }
        return ranges;
    }

    /** Returns a valid range without the limits of blocks at its ends, or null if nothing else is in it. */
    static @Nullable Range trimmed(SharedString text, int from, int to) {
        int start = from;
        int end = to;
        while (start < end && characters(text, start, start + 1).equals("\n")) {
            start++;
        }
        while (start < end && characters(text, end - 1, end).equals("\n")) {
            end--;
        }
        return start < end ? new Range(start, end) : null;
    }

    /** Returns whether a position is inside a surrogate pair. */
    static boolean splits(String characters, int position) {
        return position > 0 && position < characters.length()
                && Character.isSurrogatePair(characters.charAt(position - 1), characters.charAt(position));
    }

    /** Returns the words of an anchor with the positions of its first and last character, or null if they are gone. */
    @Nullable
    Range anchored(SharedString string, int first, int last) {
        Range range = first < 0 || last >= string.getLength() ? null : trimmed(string, first, last + 1);
        // At the edge of a text, both ends of deleted words slide to the same character.
        return range != null && range.to - range.from == 1 && !isAt(string, range) ? null : range;
    }

    /** Returns whether a range has exactly the quoted words. */
    boolean isAt(SharedString string, Range range) {
        return range.to - range.from == quote.length() && characters(string, range.from, range.to).equals(quote);
    }

    /** Returns whether the words begin at a position, and have what was around them. */
    boolean isSurroundedAt(String characters, int from) {
        return around != null && !quote.isEmpty() && characters.startsWith(quote, from)
                && around.areAround(characters, new Range(from, from + quote.length()));
    }

    /** Returns whether any place has the words and what was around them. */
    boolean isSurroundedIn(String characters) {
        int from = quote.isEmpty() ? -1 : characters.indexOf(quote);
        while (from >= 0 && around != null && !around.areAround(characters, new Range(from, from + quote.length()))) {
            from = characters.indexOf(quote, from + 1);
        }
        return from >= 0 && around != null;
    }

    /** Returns the only place that has the words and what was around them, or null. */
    @Nullable
    Range find(String characters) {
        if (around == null || quote.isEmpty()) {
            return null;
        }
        Range found = null;
        for (int from = characters.indexOf(quote); from >= 0; from = characters.indexOf(quote, from + 1)) {
            Range range = new Range(from, from + quote.length());
            if (around.identify(characters, range)) {
                if (found != null) {
                    return null;
                }
                found = range;
            }
        }
        return found;
    }
}
