package dev.thalweg.agents;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the lines of a result, and cuts out one page of their characters. */
final class Page {
    /** The most characters of any result, unless the call asks for a larger page. */
    static final int MAX_RESULT = 10_000;
    static final int DEFAULT_SIZE = 8000;
    static final int MIN_SIZE = 100;
    static final int MAX_SIZE = 100_000;
    /** Begins each line of a text, so that its words cannot pass as a line of the tool. */
    static final String TEXT = "| ";
    /* Of a longer line, a search returns only the surroundings of the words. */
    private static final int WHOLE_LINE = 2000;
    private static final int CONTEXT = 300;
    private static final Pattern LINE_END = Pattern.compile("\\R");

    private final @Nullable WordSearch find;
    private final int from;
    private final int size;
    private final int around;
    private final StringBuilder lines = new StringBuilder();
    /* Each is written before the first line below it that is found. */
    private @Nullable String heading;
    private @Nullable String section;

    /**
     * @param find empty for all lines
     * @param from the number of characters to skip
     * @param size the most characters to return
     * @param around the characters on each side of found words, or 0 to let the length of their line decide
     */
    Page(String find, int from, int size, int around) {
        this.find = find.isEmpty() ? null : new WordSearch(find);
        this.from = from;
        this.size = size;
        this.around = around;
    }

    boolean isFull() {
        return lines.length() - from > size;
    }

    void heading(String line) {
        heading = Errors.oneLine(line);
        if (find == null || !find.in(line).isEmpty()) {
            writeHeading();
        }
    }

    /** Returns whether some lines are at most one page. A search selects among any number. */
    boolean fits(List<String> more) {
        return find != null || more.stream().mapToInt(line -> line.length() + 1).sum() <= size - CONTEXT;
    }

    /** Names the section of the next paragraphs in the result of a search. */
    void section(@Nullable String line) {
        section = find == null ? null : line;
    }

    /* A paragraph without a number need not belong to the last clause, as in a list of definitions. */
    void afterFirstParagraph() {
        section = section == null ? null : "after " + section;
    }

    void endText() {
        heading = null;
    }

    /** Adds a line of the tool. */
    void add(String line) {
        String safe = Errors.oneLine(line);
        if (find == null) {
            lines.append(safe).append('\n');
        } else {
            excerpts("", safe, find.in(safe));
        }
    }

    /** Adds lines of a text and those about them. A search that finds one kind also returns the other. */
    void paragraph(String text, List<String> notes) {
        List<String> own = LINE_END.matcher(text).replaceAll("\n").lines().toList();
        int before = lines.length();
        for (String line : own) {
            if (find == null) {
                lines.append(line.isEmpty() ? "" : TEXT).append(line).append('\n');
            } else {
                excerpts(TEXT, line, find.in(line));
            }
        }
        if (find != null && lines.length() == before) {
            WordSearch words = find;
            if (notes.stream().allMatch(note -> words.in(note).isEmpty())) {
                return;
            }
            writeHeading();
            own.stream().filter(line -> !line.isEmpty())
                    .forEach(line -> excerpts(TEXT, line, List.of(new WordSearch.Range(0, 0))));
        }
        notes.forEach(note -> lines.append(note).append('\n'));
    }

    private void excerpts(String prefix, String line, List<WordSearch.Range> found) {
        int context = around > 0 ? around : line.length() <= WHOLE_LINE ? WHOLE_LINE : CONTEXT;
        int next = 0;
        while (next < found.size()) {
            int start = Errors.boundary(line, Math.max(0, found.get(next).from() - context));
            int end = start;
            while (next < found.size() && found.get(next).from() - context <= end + 1) {
                end = Math.max(end, Errors.boundary(line, Math.min(line.length(), found.get(next++).to() + context)));
            }
            writeHeading();
            // A row keeps its path, and a thread its id.
            lines.append(prefix).append(start == 0 ? "" : prefix.isEmpty() ? Errors.cut(line, 100) : "…")
                    .append(line, start, end).append(end < line.length() ? "…\n" : "\n");
        }
    }

    private void writeHeading() {
        Stream.of(heading, section).filter(Objects::nonNull).forEach(line -> lines.append(line).append('\n'));
        heading = null;
        section = null;
    }

    String result() {
        if (from >= lines.length()) {
            return from > 0 ? "(the end is before from=" + from + ")" : "(nothing found)";
        }
        int start = Errors.boundary(lines, from);
        String rest = start == 0 || lines.charAt(start - 1) == '\n' ? "" : TEXT + "…";
        if (!isFull()) {
            return rest + lines.substring(start);
        }
        int end = lines.lastIndexOf("\n", start + size - 1) + 1;
        boolean inLine = end < start + size / 2;
        end = inLine ? Errors.boundary(lines, start + size) : end;
        return rest + lines.substring(start, end) + (inLine ? "\n(the line goes on" : "(there is more")
                + "; continue with from="
                + end + ")";
    }
}
