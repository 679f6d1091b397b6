package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.BitSet;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the exported insertions that a reviewer has declined, and the deletions that they have accepted. A comparison of
 * words would also mark their neighbours as changed, because a suggestion can end inside a word or repeat the next one.
 */
final class DecidedText {
    /* So many equal characters in a row are no chance, and divide the texts into parts that are examined separately. */
    private static final int ANCHOR = 24;
    private static final int MAX_ALTERNATIVES = 64;

    private record Removed(int from, int to, @Nullable Removed earlier) {}

    private DecidedText() {}

    /** Returns the characters of suggestions that the returned text lacks. */
    static BitSet find(FlatText sent, FlatText returned, int[] matching) {
        BitSet removed = new BitSet();
        int from = 0;
        int returnedFrom = 0;
        for (int at = 1, equal = 0; at < sent.length(); at++) {
            boolean continues = matching[at] > 0 && matching[at] == matching[at - 1] + 1;
            equal = continues && !Tags.insertsOrDeletes(sent.attributes(at)) ? equal + 1 : 0;
            if (equal == ANCHOR) {
                int to = at - ANCHOR / 2;
                examine(sent, from, to, returned.substring(returnedFrom, matching[to]), removed);
                from = to;
                returnedFrom = matching[to];
                equal = 0;
            }
        }
        examine(sent, from, sent.length(), returned.substring(returnedFrom, returned.length()), removed);
        return removed;
    }

    /** Returns the end of the characters that have the same insertion and deletion as one. */
    static int stretchEnd(FlatText text, int from, int limit) {
        JsonObject insertion = Tags.insertion(text.attributes(from));
        JsonObject deletion = Tags.deletion(text.attributes(from));
        int to = from + 1;
        while (to < limit && Objects.equals(insertion, Tags.insertion(text.attributes(to)))
                && Objects.equals(deletion, Tags.deletion(text.attributes(to)))) {
            to++;
        }
        return to;
    }

    /** Tries to get the returned characters by leaving out whole suggestions. */
    static void examine(FlatText sent, int from, int to, String returned, BitSet removed) {
        if (returned.length() >= to - from) {
            return;
        }
        // By the number of returned characters that are explained.
        TreeMap<Integer, Removed> ways = new TreeMap<>(Map.of(0, new Removed(0, 0, null)));
        for (int start = from; start < to && !ways.isEmpty();) {
            int end = stretchEnd(sent, start, to);
            String stretch = sent.substring(start, end);
            TreeMap<Integer, Removed> next = new TreeMap<>();
            for (Map.Entry<Integer, Removed> way : ways.entrySet()) {
                if (returned.startsWith(stretch, way.getKey())) {
                    next.put(way.getKey() + stretch.length(), way.getValue());
                }
                if (Tags.insertsOrDeletes(sent.attributes(start))) {
                    next.putIfAbsent(way.getKey(), new Removed(start, end, way.getValue()));
                }
            }
            while (next.size() > MAX_ALTERNATIVES) {
                next.pollFirstEntry();
            }
            ways = next;
            start = end;
        }
        for (Removed each = ways.get(returned.length()); each != null; each = each.earlier) {
            removed.set(each.from, each.to);
        }
    }
}
