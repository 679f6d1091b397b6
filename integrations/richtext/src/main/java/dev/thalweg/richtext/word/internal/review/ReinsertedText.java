package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Finds exported text again that an undo, a restore or a move has replaced by equal new characters. */
final class ReinsertedText {
    /* A shorter paragraph, such as a price, can be equal to another one by chance. */
    private static final int MIN_MOVED = 20;

    private ReinsertedText() {}

    /** Returns the present position of each stored character, given those of the characters that were never removed. */
    static int[] find(FlatText stored, FlatText present, int[] remaining) {
        int[] origins = Diff.invert(remaining, present.length());
        FlatText text = present
                .filter(at -> origins[at] != Diff.NONE || Tags.insertion(present.attributes(at)) == null);
        int[] owners = IntStream.range(0, text.length()).map(at -> origins[text.source(at)]).toArray();
        int[] matching = Diff.invert(owners, stored.length());
        for (Diff.Gap gap : Diff.gaps(matching, text.length())) {
            List<String> lines = lines(stored.substring(gap.from(), gap.to()));
            List<String> others = lines(text.substring(gap.otherFrom(), gap.otherTo()));
            int[] pairs = Diff.unmatched(lines.size());
            Diff.matchEnds(lines, others, pairs);
            for (int i = 0, from = gap.from(), j = 0, otherFrom = gap.otherFrom(); i < pairs.length; i++) {
                while (j < pairs[i]) {
                    otherFrom += others.get(j++).length();
                }
                match(from, otherFrom, pairs[i] == Diff.NONE ? 0 : lines.get(i).length(), matching, owners);
                from += lines.get(i).length();
            }
        }
        Map<String, Integer> paragraphs = uniqueParagraphs(text);
        uniqueParagraphs(stored).forEach((paragraph, from) -> {
            Integer otherFrom = paragraphs.get(paragraph);
            if (otherFrom != null) {
                match(from, otherFrom, paragraph.length(), matching, owners);
            }
        });
        return IntStream.range(0, matching.length)
                .map(at -> matching[at] != Diff.NONE && owners[matching[at]] == at ? text.source(matching[at])
                        : Diff.NONE)
                .toArray();
    }

    private static void match(int from, int otherFrom, int length, int[] matching, int[] owners) {
        for (int i = 0; i < length; i++) {
            matching[from + i] = otherFrom + i;
            owners[otherFrom + i] = from + i;
        }
    }

    private static List<String> lines(String text) {
        return List.of(text.split("(?<=\n)", -1));
    }

    private static Map<String, Integer> uniqueParagraphs(FlatText text) {
        Map<String, Integer> starts = new HashMap<>();
        for (int from = 0; from < text.length(); from = text.lineEnd(from) + 1) {
            starts.merge(text.substring(from, Math.min(text.length(), text.lineEnd(from) + 1)), from,
                    (one, other) -> Diff.NONE);
        }
        starts.entrySet().removeIf(each -> each.getValue() == Diff.NONE || each.getKey().length() < MIN_MOVED);
        return starts;
    }
}
