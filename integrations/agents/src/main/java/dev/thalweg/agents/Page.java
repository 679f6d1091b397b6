package dev.thalweg.agents;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Selects the lines of a result, and cuts out one page of their characters. */
final class Page {
    /** The most characters of any result, unless the call asks for a larger page. */
    static final int MAX_RESULT = 10_000;
    private static final int SIZE = 8000;
    /* Of a longer line, a search returns only the surroundings of the words. */
    private static final int WHOLE_LINE = 2000;
    private static final int CONTEXT = 300;

    private final @Nullable Words find;
    private final int from;
    private final StringBuilder lines = new StringBuilder();
    /* It is written before the first line of its section that is found. */
    private @Nullable String heading;

    /**
     * @param find empty for all lines
     * @param from the number of characters to skip
     */
    Page(String find, int from) {
        this.find = find.isEmpty() ? null : new Words(find);
        this.from = from;
    }

    boolean isFull() {
        return lines.length() - from > SIZE;
    }

    void heading(String line) {
        heading = line;
        if (find == null || !find.in(line).isEmpty()) {
            writeHeading();
        }
    }

    void endSection() {
        heading = null;
    }

    void add(String line) {
        if (find == null) {
            lines.append(line).append('\n');
            return;
        }
        List<Words.Range> found = find.in(line);
        int context = line.length() <= WHOLE_LINE ? WHOLE_LINE : CONTEXT;
        int next = 0;
        while (next < found.size()) {
            int start = Errors.boundary(line, Math.max(0, found.get(next).from() - context));
            int end = start;
            while (next < found.size() && found.get(next).from() - context <= end + 1) {
                end = Math.max(end, Errors.boundary(line, Math.min(line.length(), found.get(next++).to() + context)));
            }
            writeHeading();
            // A row keeps its path.
            lines.append(start == 0 ? "" : line.startsWith("/") ? Errors.cut(line, 100) : "…")
                    .append(line, start, end).append(end < line.length() ? "…\n" : "\n");
        }
    }

    private void writeHeading() {
        if (heading != null) {
            lines.append(heading).append('\n');
            heading = null;
        }
    }

    String result() {
        if (from >= lines.length()) {
            return from > 0 ? "(the end is before from=" + from + ")" : "(nothing found)";
        }
        int start = Errors.boundary(lines, from);
        if (!isFull()) {
            return lines.substring(start);
        }
        int end = lines.lastIndexOf("\n", start + SIZE - 1) + 1;
        boolean inLine = end < start + SIZE / 2;
        end = inLine ? Errors.boundary(lines, start + SIZE) : end;
        return lines.substring(start, end) + (inLine ? "\n(the line goes on" : "(there is more")
                + "; continue with from="
                + end + ")";
    }
}
