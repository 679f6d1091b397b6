package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Finds the restored characters that correspond to the copies in a {@link DoubledRange}, line by line. The copy has a line
 * as it was when it was removed, and the restore as it was at its point, so they can differ.
 */
final class TextPairs {
    static final char MARKER = '\ufffc';
    /* The number of restored lines with which a line is compared if none is equal. */
    private static final int CANDIDATES = 16;
    /* Fewer equal characters in a row can be chance. */
    private static final int SIGNIFICANT = 6;

    /** A line with its delimiters, or the part of one. Its text lies between {@code start} and {@code end}. */
    private record Line(int from, int start, int end, int to) {}

    private final DoubledRange range;
    private final DoubledRange.Span span;
    private final String own;
    private final String restored;
    private final int[] targets;
    /* The restored offsets that have a copy, or no unit. */
    private final boolean[] taken;
    /* The restored offsets that have a copy, or lie in a block that has one. */
    private final boolean[] covered;
    /* The gaps of the copies in which something was inserted, or behind a unit that was changed. */
    private final boolean[] edited;
    private int cursor;

    /** @param span the units of the restore */
    TextPairs(DoubledRange range, DoubledRange.Span span) {
        this.range = range;
        this.span = span;
        own = text(range.own);
        restored = text(span);
        covered = new boolean[restored.length()];
        targets = new int[own.length()];
        Arrays.fill(targets, DoubledRange.SINGLE);
        taken = new boolean[restored.length()];
        Arrays.fill(taken, true);
        span.runs.forEach((offset, run) -> Arrays.fill(taken, offset, offset + run.length, false));
        edited = new boolean[own.length() + 1];
        range.before.forEach((offset, runs) -> edited[offset] |= !runs.isEmpty());
        range.behind.forEach((offset, runs) -> edited[offset] |= !runs.isEmpty());
        range.own.runs
                .forEach((offset, run) -> edited[offset + 1] |= run.shown == 0 || range.annotated(run).size() > 0);
    }

    static String text(Run run) {
        return run.content instanceof String text ? text.substring(run.start, run.start + run.length) : "" + MARKER;
    }

    static String text(DoubledRange.Span span) {
        StringBuilder text = new StringBuilder();
        span.runs.forEach((offset, run) -> {
            while (text.length() < offset) {
                text.append(' ');
            }
            text.append(text(run));
        });
        return text.toString();
    }

    /** Returns the targets for {@link DoubledRange#merge}. */
    int[] find() {
        List<Line> lines = new ArrayList<>();
        List<Line> delimiters = new ArrayList<>();
        for (int from = 0; from < own.length();) {
            Line line = line(own, from, own.length());
            (line.start == line.end && line.to - line.from == 1 ? delimiters : lines).add(line);
            from = line.to;
        }
        // Edits must not reach another block that only looks the same, but an unedited copy is just removed.
        // An empty block resembles all others, so it gets what is left.
        for (int pass = 0; pass < 5; pass++) {
            cursor = 0;
            List<Line> unpaired = new ArrayList<>();
            for (Line line : lines) {
                boolean strict = pass < 2 || pass == 4 || isEdited(line);
                if (!(pass == 0 || pass == 2 ? pairEqual(line, strict)
                        : !range.uncertain && pairSimilar(line, strict, pass == 4))) {
                    unpaired.add(line);
                }
            }
            lines = unpaired;
        }
        if (lines.isEmpty() || !range.shifted && !range.uncertain) {
            cursor = 0;
            delimiters.forEach(line -> pairEqual(line, false));
        }
        return targets;
    }

    /** Supersedes the restored units that have a copy. */
    void supersede() {
        find();
        for (int from = 0, to = 1; to <= covered.length; to++) {
            if (to == covered.length || covered[to] != covered[from]) {
                span.supersede(from, covered[from] ? to - from : 0);
                from = to;
            }
        }
    }

    /* A line begins with a marker or behind a line feed. */
    private static Line line(String text, int from, int limit) {
        int start = text.charAt(from) == MARKER ? from + 1 : from;
        int end = start;
        while (end < limit && text.charAt(end) != '\n' && text.charAt(end) != MARKER) {
            end++;
        }
        return new Line(from, start, end, end < limit && text.charAt(end) == '\n' ? end + 1 : end);
    }

    private boolean isEdited(Line line) {
        for (int i = line.start; i <= line.end; i++) {
            if (edited[i]) {
                return true;
            }
        }
        return false;
    }

    private boolean pairEqual(Line line, boolean strict) {
        String text = own.substring(line.from, line.to);
        for (int from : new int[] {cursor, 0}) {
            for (int at = restored.indexOf(text, from); at >= 0; at = restored.indexOf(text, at + 1)) {
                if (freeUntil(at, at + text.length()) == at + text.length() && (!strict || agree(line, at))) {
                    for (int i = 0; i < text.length(); i++) {
                        pair(line.from + i, at + i);
                    }
                    cursor = at + text.length();
                    return true;
                }
            }
        }
        return false;
    }

    private int freeUntil(int from, int limit) {
        int end = from;
        while (end < limit && !taken[end]) {
            end++;
        }
        return end;
    }

    /* Returns whether no property has different values in the markers with which two lines begin, if both do. */
    private boolean agree(Line line, int at) {
        if (line.start == line.from || restored.charAt(at) != MARKER) {
            return true;
        }
        JsonObject one = Objects.requireNonNull(range.doubled.own().tagOf(range.own.run(line.from))).before();
        JsonObject other = Objects.requireNonNull(range.doubled.restored().tagOf(span.run(at))).before();
        for (int i = 0; i < one.size(); i++) {
            if (other.has(one.name(i)) && !one.value(i).equals(other.get(one.name(i)))) {
                return false;
            }
        }
        return true;
    }

    private boolean pairSimilar(Line line, boolean strict, boolean empty) {
        Line best = null;
        int most = -1;
        for (int at = cursor, count = 0; at < taken.length && count < CANDIDATES; at++) {
            if (!taken[at]) {
                Line other = line(restored, at, freeUntil(at, line(restored, at, taken.length).to));
                int common = !strict || agree(line, at) ? compare(line, other, false) : -1;
                if (common > most && isSimilar(line, other, common, empty)) {
                    best = other;
                    most = common;
                }
                count++;
                at = other.to - 1;
            }
        }
        if (best == null) {
            return false;
        }
        // If the line was empty, none of its text has returned.
        Arrays.fill(targets, line.from, line.to, most == 0 ? DoubledRange.SINGLE : DoubledRange.REVERTED);
        compare(line, best, true);
        if (line.start > line.from && best.start > best.from) {
            pair(line.from, best.from);
            Arrays.fill(covered, best.from, best.to, true);
        }
        if (line.to > line.end && best.to > best.end) {
            pair(line.end, best.end);
        }
        cursor = best.to;
        return true;
    }

    private static boolean isSimilar(Line line, Line other, int common, boolean empty) {
        if (other.start == other.end || empty && line.start == line.end) {
            return line.start - line.from == other.start - other.from && line.to - line.end == other.to - other.end;
        }
        return common > 0
                && (2 * common >= line.end - line.start
                        || 2 * common >= other.end - other.start && common >= SIGNIFICANT
                        || common == other.end - other.start);
    }

    /* Counts the common characters of two lines: at the start, at the end, and in longer pieces between. */
    private int compare(Line line, Line other, boolean pairs) {
        int shorter = Math.min(line.end - line.start, other.end - other.start);
        int suffix = 0;
        while (suffix < shorter && own.charAt(line.end - suffix - 1) == restored.charAt(other.end - suffix - 1)) {
            suffix++;
            if (pairs) {
                pair(line.end - suffix, other.end - suffix);
            }
        }
        String text = restored.substring(other.start, other.end - suffix);
        int end = line.end - suffix;
        int common = suffix;
        boolean adjacent = true;
        for (int i = line.start, next = 0; i < end && next < text.length(); i++) {
            int at = adjacent && own.charAt(i) == text.charAt(next) ? next
                    : i + SIGNIFICANT > end ? -1 : text.indexOf(own.substring(i, i + SIGNIFICANT), next);
            adjacent = at >= 0;
            if (adjacent) {
                common++;
                next = at + 1;
                if (pairs) {
                    pair(i, other.start + at);
                }
            }
        }
        return common;
    }

    private void pair(int offset, int target) {
        targets[offset] = target;
        taken[target] = true;
        covered[target] = true;
    }
}
