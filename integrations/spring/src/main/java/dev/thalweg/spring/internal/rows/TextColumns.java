package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.internal.SafeLog;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tells whether the texts of one document stand for the values of their columns. Thread-safe. */
/*
 * A column can differ from the export of its text: it has another spelling of HTML, or a hook has trimmed it. Copying
 * that back at once would remove the space that a user has just typed. So this class remembers pairs of an export and a
 * value, by their hashes. A pair is true whenever both occur, so it does no harm if the commit or the refresh fails.
 * Polls and refreshes run beside the writes, and may still see the pairs before the latest.
 */
final class TextColumns {
    /** Other code has changed the column of an edited text. The edit is deferred until the document has that change. */
    static final class Outdated extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Outdated() {
            super(null, null, false, false);
        }
    }

    private static final int MAX_PAIRS = 8;
    private static final int MAX_NAMED_LOSSES = 5;
    private static final int MAX_LOSS_LENGTH = 100;

    /** For each pair, what a write of the export would lose of the value. */
    private static final class Pairs extends LinkedHashMap<String, List<String>> {
        private static final long serialVersionUID = 1L;

        Pairs() {
            super(2 * MAX_PAIRS, 1, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, List<String>> eldest) {
            return size() > MAX_PAIRS;
        }
    }

    private final Map<Table.Text, Map<String, List<String>>> pairs = new ConcurrentHashMap<>();

    /** Returns whether an export is known to stand for a value. That parses nothing. */
    boolean knows(Table.Text text, String export, String value) {
        return losses(text, export, value) != null;
    }

    /** Returns whether a text needs no refresh. */
    boolean agree(Table.Text text, String export, String value) {
        if (knows(text, export, value)) {
            return true;
        }
        boolean same = text.format().normalize(value).equals(export);
        if (same) {
            imported(text, export, value);
        }
        return same;
    }

    /** Notes the export of a text that was set to a value. */
    void imported(Table.Text text, String export, String value) {
        if (!export.equals(value)) {
            pairs(text).put(key(export, value), text.simplifies() ? List.of() : text.format().losses(value).stream()
                    .limit(MAX_NAMED_LOSSES).map(loss -> SafeLog.shorten(loss, MAX_LOSS_LENGTH)).toList());
        }
    }

    /** Notes what a write has made of the texts that it has changed. The next write does the same, and loses nothing. */
    void written(Merge merge, Row readBack) {
        for (Difference.Cell cell : merge.updates) {
            Table.Text text = cell.column().text;
            if (text != null && !cell.row().text(text).equals(readBack.text(text))) {
                pairs(text).put(key(cell.row().text(text), readBack.text(text)), List.of());
            }
        }
    }

    /**
     * Returns whether an edited text must be written. The column already has an edit that a client repeats.
     *
     * @throws Rejected if that would damage the column
     * @throws Outdated if it would revert a change of other code
     */
    boolean needsWrite(Table.Text text, String before, String after, String value) {
        if (!agree(text, before, value)) {
            if (agree(text, after, value)) {
                return false;
            }
            throw new Outdated();
        }
        List<String> lost = losses(text, before, value);
        if (lost != null && !lost.isEmpty()) {
            throw new Rejected(text.name(), Rejected.READ_ONLY,
                    "This text cannot be edited here, because it would lose " + String.join(", ", lost));
        } else if (text.format().hasAttachments(after)) {
            throw new Rejected(text.name(), Rejected.INVALID, "This text cannot have attached images");
        }
        return true;
    }

    /** Returns the names of the texts that an edit is known to damage. */
    Set<String> uneditable(Row shown, Row stored) {
        return shown.table.texts.keySet().stream().filter(text -> {
            List<String> lost = losses(text, shown.text(text), stored.text(text));
            return lost != null && !lost.isEmpty();
        }).map(Table.Text::name).collect(Collectors.toUnmodifiableSet());
    }

    /* Returns null for an unknown pair. */
    private @Nullable List<String> losses(Table.Text text, String export, String value) {
        return export.equals(value) ? List.of() : pairs(text).get(key(export, value));
    }

    private Map<String, List<String>> pairs(Table.Text text) {
        return pairs.computeIfAbsent(text, absent -> Collections.synchronizedMap(new Pairs()));
    }

    private static String key(String export, String value) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256")
                    .digest((export.length() + ":" + export + value).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
