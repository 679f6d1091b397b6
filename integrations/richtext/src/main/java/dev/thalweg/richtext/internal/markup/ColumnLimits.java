package dev.thalweg.richtext.internal.markup;

import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jspecify.annotations.Nullable;

/**
 * Tells from the maximum heap which columns are too large, without parsing them.
 *
 * <p>The estimates must not be raised. They are what earlier releases needed at least, so every column that these could
 * edit with a given heap stays editable.
 */
public final class ColumnLimits {
    private static final long HEAP = Runtime.getRuntime().maxMemory();
    /* Bytes for one parsed version. Most elements of a column can be ones that the reader skips. */
    private static final int PER_CHARACTER = 240;
    private static final int PER_COLUMN_ELEMENT = 550;
    private static final int PER_EXPORT_ELEMENT = 1_100;
    private static final int PER_IMPORTED_CHARACTER = 10;
    private static final int PER_IMPORTED_CELL = 3_000;
    private static final Pattern CELL = Pattern.compile("(?i)<t[dh][\\s>]");
    /* To move elements, an edit holds this many times the versions of a check. */
    private static final int MOVE_FACTOR = 4;
    private static final int MEGABYTE = 1 << 20;

    private ColumnLimits() {}

    /** Returns why a column is too large to be read at all, or null. */
    public static @Nullable String ofImport(String column) {
        return exceeded(PER_IMPORTED_CHARACTER * (long) column.length() + PER_COLUMN_ELEMENT * elements(column)
                + PER_IMPORTED_CELL * CELL.matcher(column).results().count());
    }

    /** Returns why the markup of a column is too large to be kept, or null. */
    public static @Nullable String ofKeptMarkup(String column, String export) {
        return exceeded(columnBytes(column, export) + exportBytes(export));
    }

    /** Returns whether {@link #ofKeptMarkup} is worth asking before the export is known. */
    public static boolean mayBeTooLargeToKeep(String column) {
        // An export can have a paragraph in each element.
        return 2L * PER_CHARACTER * column.length()
                + (PER_COLUMN_ELEMENT + 2L * PER_EXPORT_ELEMENT) * elements(column) > HEAP;
    }

    private static @Nullable String exceeded(long bytes) {
        return bytes <= HEAP ? null : "it is too large: it needs about " + Math.ceilDiv(bytes, MEGABYTE)
                + " MB of memory, and the limit is " + HEAP / MEGABYTE + " MB";
    }

    /** Returns the words of a column as one paragraph, however deeply it is nested. */
    public static String flattened(String column) {
        return "<p>" + Token.escape(Jsoup.parse(column).body().text()) + "</p>";
    }

    static boolean canEdit(String column, String before, String after) {
        return columnBytes(column, before) + exportBytes(after) + PER_CHARACTER * characters(after) <= HEAP;
    }

    static boolean canMove(String column, String export) {
        return MOVE_FACTOR * (columnBytes(column, export) + exportBytes(export)) <= HEAP;
    }

    private static long columnBytes(String column, String export) {
        return PER_CHARACTER * characters(export) + PER_COLUMN_ELEMENT * elements(column);
    }

    private static long exportBytes(String export) {
        return PER_CHARACTER * characters(export) + PER_EXPORT_ELEMENT * elements(export);
    }

    private static long elements(String html) {
        long count = 0;
        for (int at = html.indexOf('<'); at >= 0 && at + 1 < html.length(); at = html.indexOf('<', at + 1)) {
            count += Character.isLetter(html.charAt(at + 1)) ? 1 : 0;
        }
        return count;
    }

    /* Counts the code points of an export's text, which has "<" and "&" only at the start of a tag or an entity. */
    private static long characters(String export) {
        long count = 0;
        for (int at = 0; at < export.length(); at++) {
            char character = export.charAt(at);
            count += character == '<' || Character.isLowSurrogate(character) ? 0 : 1;
            if (character == '<' || character == '&') {
                at = Math.max(at, export.indexOf(character == '<' ? '>' : ';', at));
            }
        }
        return count;
    }
}
