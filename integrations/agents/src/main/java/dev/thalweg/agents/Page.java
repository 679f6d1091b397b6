package dev.thalweg.agents;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Selects the lines of a result, and cuts out one page of their characters. */
final class Page {
    private static final int SIZE = 8000;
    /* The characters on each side of found words in a long line. */
    private static final int CONTEXT = 1000;

    private final @Nullable Pattern find;
    private final int from;
    private final StringBuilder lines = new StringBuilder();
    /* It is written before the first line of its section that is found. */
    private @Nullable String heading;

    /**
     * @param find empty for all lines
     * @param from the number of characters to skip
     */
    Page(String find, int from) {
        this.find = find.isEmpty() ? null
                : Pattern.compile(find, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        this.from = from;
    }

    boolean isFull() {
        return lines.length() - from > SIZE;
    }

    void heading(String line) {
        heading = line;
        if (find == null || find.matcher(line).find()) {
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
        Matcher found = find.matcher(line);
        int end = 0;
        while (end < line.length() && found.find(end)) {
            writeHeading();
            // A row keeps its path.
            int start = found.start() < 2 * CONTEXT ? 0 : Errors.boundary(line, found.start() - CONTEXT);
            end = Errors.boundary(line, Math.min(line.length(), found.end() + CONTEXT));
            lines.append(start == 0 ? "" : line.startsWith("/") ? Errors.cut(line, CONTEXT / 10) : "…")
                    .append(line, start, end).append(end < line.length() ? "…\n" : "\n");
            end = end < line.length() ? Math.max(found.end(), end - found.group().length()) : end;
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
        return lines.substring(start, end) + (inLine ? "\n(the line goes on" : "(there is more") + "; continue with from="
                + end + ")";
    }
}
