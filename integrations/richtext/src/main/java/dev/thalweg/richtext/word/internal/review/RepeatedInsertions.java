package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Finds the new tracked insertions of an answer whose words the sent file has at the same place without tracking. They
 * change nothing. A comparison with an older version makes them, and so does LibreOffice 7.4 after a field in a note.
 */
final class RepeatedInsertions {
    /** Their returned characters. */
    final BitSet characters = new BitSet();
    /** The struck characters beside them that were not sent: the words of the older version. */
    final BitSet replaced = new BitSet();

    private final FlatText sent;
    private final BitSet added;
    /* The untracked sent characters that the answer lacks outside of its insertions. */
    private final BitSet missing = new BitSet();

    /** @param sentToReturned an alignment that has left out the added characters */
    RepeatedInsertions(FlatText sent, FlatText returned, BitSet added, int[] sentToReturned) {
        this.sent = sent;
        this.added = added;
        IntStream.range(0, sent.length()).filter(at -> sentToReturned[at] == Diff.NONE && isUntracked(at))
                .forEach(missing::set);
        if (!missing.isEmpty() && !added.isEmpty()) {
            // Struck characters are one word with the inserted ones, whether or not they were sent.
            search(returned.filter(at -> true));
            search(returned.filter(
                    at -> returned.isBoundary(at) || added.get(at) || Tags.deletion(returned.attributes(at)) == null));
        }
    }

    private void search(FlatText part) {
        int[] partToSent = new Alignment(part, sent).matching;
        for (int from = 0, to; from < part.length(); from = to) {
            int start = part.source(from);
            int length = added.nextClearBit(start) - start;
            to = from + Math.max(1, length);
            if (length > 0 && wasSent(partToSent, from, to)) {
                characters.set(start, start + length);
                IntStream.of(from, to).filter(at -> continues(partToSent, at))
                        .forEach(at -> replaced.set(part.source(at - 1) + 1, part.source(at)));
            }
        }
    }

    /* If none of the sent characters is missing, the insertion is a second copy of them. */
    private boolean wasSent(int[] partToSent, int from, int to) {
        return partToSent[from] != Diff.NONE && IntStream.range(from + 1, to).allMatch(at -> continues(partToSent, at))
                && Arrays.stream(partToSent, from, to).allMatch(this::isUntracked)
                && Arrays.stream(partToSent, from, to).anyMatch(missing::get);
    }

    private static boolean continues(int[] matching, int at) {
        return at > 0 && at < matching.length && matching[at - 1] != Diff.NONE && matching[at] == matching[at - 1] + 1;
    }

    private boolean isUntracked(int sentAt) {
        return !Tags.insertsOrDeletes(sent.attributes(sentAt));
    }
}
