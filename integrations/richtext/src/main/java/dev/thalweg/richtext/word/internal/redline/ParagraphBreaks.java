package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the breaks between paragraphs of which only one half is struck, as after typing in a struck paragraph. A text
 * keeps a break while its end or the next start remains, whereas a file has only the end.
 */
final class ParagraphBreaks {
    /** The struck ends that a file needs, because the next start remains. */
    final BitSet keptEnds = new BitSet();
    /** The struck starts of the paragraphs that remain without any start, and so without a format. */
    final BitSet lostStarts = new BitSet();

    ParagraphBreaks(FlatText text, Omissions omissions) {
        IntPredicate struck = at -> Tags.deletion(text.attributes(at)) != null;
        boolean continues = false;
        for (int start = 0; start < text.length(); start = text.lineEnd(start) + 1) {
            int end = text.lineEnd(start);
            if (IntStream.range(start, Math.min(end + 1, text.length())).allMatch(struck)) {
                continue;
            }
            lostStarts.set(start, !continues && text.startsBlock(start) && struck.test(start));
            int next = end;
            while (struck.test(next)) {
                next++;
            }
            continues = next > end && !text.startsBlock(next);
            if (next > end && !continues) {
                keep(text, start, next, omissions);
            }
        }
    }

    private void keep(FlatText text, int start, int next, Omissions omissions) {
        int end = text.lineEnd(start);
        List<?> own = story(text.attributes(start));
        IntPredicate inSameStory = at -> story(text.attributes(at)).equals(own);
        if (IntStream.rangeClosed(end, next).filter(text::startsBlock).allMatch(inSameStory)) {
            keptEnds.set(end);
        } else if (inSameStory.test(next)) {
            // An import gives this for a join across a table, so a new mark would be a change that we have not made.
            omissions.add("change", "a pending deletion removes the end of a paragraph only in the file: "
                    + Xml.cut(text.words(start, end), 60).strip());
        }
    }

    /* Returns the cell and the note of a block. */
    private static List<?> story(JsonObject marker) {
        List<JsonObject> path = Entries.of(marker);
        return List.of(path.subList(0, Entries.cellDepth(path)), Attributes.string(marker, ComputedLabels.NOTE_ID, ""));
    }
}
