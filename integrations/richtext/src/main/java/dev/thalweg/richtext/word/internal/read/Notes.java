package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.richtext.internal.Block;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Where the text of a file has footnotes and endnotes, and their labels. */
public final class Notes {
    private static final int MAX_NUMBER = 4_000;

    /** @param format that of its number */
    record Note(String id, String format) {}

    private record Range(Note note, int to) {}

    private final NavigableMap<Integer, Range> labels = new TreeMap<>();
    private final NavigableMap<Integer, Range> contents = new TreeMap<>();

    /** Notes a reference, or the label at the start of a note. */
    void addLabel(Note note, int from, int to) {
        if (from < to) {
            labels.put(from, new Range(note, to));
        }
    }

    void addContent(Note note, int from, int to) {
        contents.put(from, new Range(note, to));
    }

    /** Returns the id of the note that a character belongs or refers to, or the empty string. */
    public String idAt(int at) {
        Note note = find(contents, at);
        note = note == null ? find(labels, at) : note;
        return note == null ? "" : note.id;
    }

    private static @Nullable Note find(NavigableMap<Integer, Range> ranges, int at) {
        Map.Entry<Integer, Range> last = ranges.floorEntry(at);
        return last != null && at < last.getValue().to ? last.getValue().note : null;
    }

    /**
     * Returns what to insert for each character of the file. An export has its notes as text, so a reviewer's first one has
     * the number 1. It gets the number after those that the present text uses.
     */
    public IntFunction<String> withFreeLabels(FlatText file, FlatText present) {
        Set<String> used = labels.isEmpty() ? Set.of() : raisedStarts(present);
        Map<String, Integer> last = new HashMap<>();
        Map<Note, String> given = new HashMap<>();
        return relabel(file, note -> {
            last.computeIfAbsent(note.format, format -> IntStream.range(1, MAX_NUMBER)
                    .filter(number -> used.contains(Numbering.format(number, format))).max().orElse(0));
            return given.computeIfAbsent(note,
                    absent -> Numbering.format(last.merge(note.format, 1, Integer::sum), note.format));
        });
    }

    /** Returns each character of the file as if every note were the first, since a note added before it renumbers it. */
    public IntFunction<String> withFirstLabels(FlatText file) {
        return relabel(file, note -> Numbering.format(1, note.format));
    }

    private IntFunction<String> relabel(FlatText file, Function<Note, String> label) {
        return at -> {
            Note note = find(labels, at);
            return note == null ? file.substring(at, at + 1) : labels.containsKey(at) ? label.apply(note) : "";
        };
    }

    private static Set<String> raisedStarts(FlatText text) {
        Set<String> starts = new HashSet<>();
        for (int start = 0; start < text.length(); start = text.lineEnd(start) + 1) {
            int from = text.startsBlock(start) ? start + 1 : start;
            while (from < text.length() && Block.isSpace(text.charAt(from)) && text.charAt(from) != '\n') {
                from++;
            }
            int to = from;
            while (text.attributes(to).has("superscript") && Character.isLetterOrDigit(text.charAt(to))) {
                to++;
            }
            starts.add(text.substring(from, to));
        }
        return starts;
    }
}
