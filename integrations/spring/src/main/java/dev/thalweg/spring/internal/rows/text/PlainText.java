package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.json.JsonObject;
import dev.thalweg.restore.internal.TextMatch;
import dev.thalweg.spring.internal.rows.LinkMarks;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The characters of a string, without its markers and properties. */
public final class PlainText implements TextFormat {
    private static final Pattern BLOCK_TAG = Pattern.compile("(?i)<(?:p|div|h[1-6]|li|td|pre|blockquote)[\\s>]");

    @Override
    public String export(SharedString text) {
        StringBuilder characters = new StringBuilder();
        text.getSegments(0, text.getLength()).forEach(segment -> characters.append(exported(segment)));
        return characters.toString();
    }

    private static String exported(Segment segment) {
        return segment instanceof Segment.Text run && !SuggestionKeys.isInserted(run.properties()) ? run.text() : "";
    }

    @Override
    public void set(SharedString text, String value) {
        String wanted = normalize(value);
        int[] matches = TextMatch.of(export(text), wanted);
        int[] positions = positions(text);
        List<StringEdit> edits = new ArrayList<>();
        // From the end, so that no edit moves the next. The wanted characters from `end` on are in place.
        int end = wanted.length();
        for (int i = matches.length - 1; i >= 0; i--) {
            int after = positions[i] + 1;
            if (matches[i] >= 0) {
                insert(after, wanted.substring(matches[i] + 1, end), edits);
                end = matches[i];
            } else {
                while (i > 0 && matches[i - 1] < 0 && positions[i - 1] + 1 == positions[i]) {
                    i--;
                }
                edits.add(new StringEdit.Remove(positions[i], after));
            }
        }
        insert(0, wanted.substring(0, end), edits);
        text.groupOperation(edits);
    }

    /**
     * Removes the blocks of a text that was linked as HTML.
     *
     * @param former the format in its {@link LinkMarks}, or null if these do not tell
     */
    void leaveHtml(SharedString text, String value, @Nullable String former) {
        if (former == null ? guessHtml(text, value) : former.equals(LinkMarks.HTML)) {
            removeMarkers(text);
        }
    }

    /* A rich text editor on a plain column leaves blocks, too, but no tags. */
    private boolean guessHtml(SharedString text, String value) {
        return text.getSegments(0, text.getLength()).stream()
                .anyMatch(segment -> segment instanceof Segment.Marker && segment.properties().has("$block"))
                && !standsFor(export(text), value)
                && (BLOCK_TAG.matcher(value).find() && !BLOCK_TAG.matcher(export(text)).find()
                        || HtmlText.isAvailable() && new HtmlText().standsFor(new HtmlText().export(text), value));
    }

    /* The words stay, with their comments. */
    private static void removeMarkers(SharedString text) {
        List<StringEdit> removals = new ArrayList<>();
        int end = text.getLength();
        for (Segment segment : text.getSegments(0, end).reversed()) {
            if (segment instanceof Segment.Marker) {
                removals.add(new StringEdit.Remove(end - 1, end));
            }
            end -= segment.length();
        }
        text.groupOperation(removals);
    }

    /* Returns the position of each exported character in the string. */
    private static int[] positions(SharedString text) {
        IntStream.Builder positions = IntStream.builder();
        int start = 0;
        for (Segment segment : text.getSegments(0, text.getLength())) {
            IntStream.range(start, start + exported(segment).length()).forEach(positions);
            start += segment.length();
        }
        return positions.build().toArray();
    }

    private static void insert(int position, String characters, List<StringEdit> edits) {
        if (!characters.isEmpty()) {
            edits.add(new StringEdit.Insert(position, new Segment.Text(characters, JsonObject.EMPTY)));
        }
    }

    @Override
    public @Nullable String withHookChanges(String export, String value) {
        return HookChanges.apply(export, normalize(value), false);
    }

    /* A textarea does the same. */
    @Override
    public String normalize(String value) {
        return value.replace("\r\n", "\n").replace('\r', '\n');
    }
}
