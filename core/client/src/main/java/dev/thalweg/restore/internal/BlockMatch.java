package dev.thalweg.restore.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.restore.internal.Alignment.Gap;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the blocks that two rich texts have in common if the edits between them are unknown: those whose content occurs
 * once in both. A block that only looks similar may be another one, such as the empty cell of another day.
 */
final class BlockMatch {
    private final Map<List<Object>, Integer> ids = new HashMap<>();
    /* The ids of blocks that nothing distinguishes are negative, and all different. */
    private int blank = Alignment.NONE;

    private BlockMatch() {}

    /** Returns for each position of a text the position in another text, or {@link Alignment#NONE}. */
    static int[] of(Characters text, Characters other) {
        BlockMatch match = new BlockMatch();
        int[] starts = starts(text);
        int[] otherStarts = starts(other);
        int[] blocks = Alignment.unmatched(starts.length - 1);
        new Alignment(match.ids(text, starts), match.ids(other, otherStarts), blocks)
                .matchUnique(new Gap(0, blocks.length, 0, otherStarts.length - 1));
        Lines same = new Lines();
        for (int i = 0; i < blocks.length; i++) {
            if (blocks[i] != Alignment.NONE) {
                same.add(starts[i], otherStarts[blocks[i]], starts[i + 1] - starts[i]);
            }
        }
        return same.matching(text.length());
    }

    /* Returns the position of each block, followed by the length. */
    private static int[] starts(Characters text) {
        List<Integer> starts = new ArrayList<>();
        for (int i = 0; i <= text.length(); i++) {
            if (i == 0 || i == text.length() || text.beginsBlock(i) || text.endsBlock(i - 1)) {
                starts.add(i);
            }
        }
        return starts.stream().mapToInt(Integer::intValue).toArray();
    }

    private int[] ids(Characters text, int[] starts) {
        int[] found = new int[starts.length - 1];
        for (int i = 0; i < found.length; i++) {
            found[i] = id(text, starts[i], starts[i + 1]);
        }
        return found;
    }

    /* Rows, columns and the attributes of images and mentions count, but formatting does not. */
    private int id(Characters text, int from, int to) {
        List<Integer> units = new ArrayList<>();
        boolean hasWords = false;
        List<Object> key = new ArrayList<>();
        for (int i = from; i < to; i++) {
            if (text.markerId(i) != null) {
                key.add(List.of(i - from, text.identity(i)));
            }
            units.add(text.content(i));
            hasWords |= !text.isMarker(i) && text.content(i) > ' ';
            if (text.isMarker(i)) {
                describe(text.properties(i), !text.beginsBlock(i) || to - from <= 2, key);
            }
        }
        if (key.isEmpty() && !hasWords) {
            return --blank;
        }
        key.add(units);
        return ids.computeIfAbsent(key, absent -> ids.size());
    }

    private static void describe(JsonObject marker, boolean withAttributes, List<Object> key) {
        for (int i = 0; withAttributes && i < marker.size(); i++) {
            if (marker.name(i).startsWith("$.")) {
                key.add(List.of(marker.name(i), marker.value(i)));
            }
        }
        if (marker.get("$in") instanceof JsonArray containers) {
            for (JsonValue container : containers.values()) {
                if (container instanceof JsonObject entry && entry.get("id") instanceof JsonString id) {
                    key.add(id);
                }
            }
        }
    }
}
