package dev.thalweg.agents;

import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.Arrays;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The characters of one view of a rich text, and their positions in its string. In this package, the <em>base</em> is
 * the view with all suggestions declined, and <em>accepted</em> is the view with all of them accepted.
 */
final class CharacterView {
    final String text;
    private final int[] positions;
    /* The stored attributes, by the index of the first character that has them. */
    private final TreeMap<Integer, JsonObject> attributes = new TreeMap<>();

    private CharacterView(SharedString string, Predicate<JsonObject> hidden) {
        StringBuilder shown = new StringBuilder();
        positions = new int[string.getLength()];
        int position = 0;
        for (TextEdit edit : string.collaborative().contents()) {
            TextEdit.Insert piece = (TextEdit.Insert) edit;
            if (!hidden.test(piece.attributes())) {
                attributes.put(shown.length(), piece.attributes());
                for (int i = 0; i < piece.text().length(); i++) {
                    positions[shown.length() + i] = position + i;
                }
                shown.append(piece.text());
            }
            position += piece.text().length();
        }
        text = shown.toString();
    }

    static CharacterView base(SharedString string) {
        return new CharacterView(string, SuggestionKeys::isInserted);
    }

    static CharacterView accepted(SharedString string) {
        return new CharacterView(string, CharacterView::isStruck);
    }

    /** Returns the characters that no suggestion inserts or deletes. */
    static CharacterView undisputed(SharedString string) {
        return new CharacterView(string, stored -> SuggestionKeys.isInserted(stored) || isStruck(stored));
    }

    private static boolean isStruck(JsonObject stored) {
        return tags(stored, SuggestionKeys.DELETION).findAny().isPresent();
    }

    /** Returns the ids of the suggestions whose keys in some attributes have a prefix. */
    static Stream<String> tags(JsonObject stored, String prefix) {
        return IntStream.range(0, stored.size()).mapToObj(stored::name).filter(key -> key.startsWith(prefix))
                .map(key -> SuggestionKeys.tag(stored, key)).filter(Objects::nonNull).map(SuggestionKeys::id);
    }

    /** Does the same for a range that is not empty. */
    Stream<String> tags(Range range, String prefix) {
        return attributes.subMap(attributes.floorKey(range.from()), range.to()).values().stream()
                .flatMap(stored -> tags(stored, prefix));
    }

    /** Returns how many of the characters precede a position of the string. */
    int index(int position) {
        int found = Arrays.binarySearch(positions, 0, text.length(), position);
        return found < 0 ? -found - 1 : found;
    }

    Range range(int fromPosition, int toPosition) {
        return new Range(index(fromPosition), index(toPosition));
    }

    int position(int index) {
        return positions[index];
    }

    /** Returns the formats of a character, without suggested ones. */
    JsonObject formats(int index) {
        return SuggestionKeys.baseAttributes(attributes.floorEntry(index).getValue());
    }
}
