package dev.thalweg.service.internal.settings;

import dev.thalweg.server.Limit;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads numbers with the units and separators that the manual prints, such as {@code 30s} or {@code 64 MiB}. */
public final class Quantities {
    /* Three digits after a point are rejected, because a point separates thousands in many languages. */
    private static final Pattern NUMBER = Pattern
            .compile("((?:[1-9]\\d{0,2}(?:,\\d{3}){1,5}|\\d{1,18})(?:\\.\\d{1,2})?)\\h*([a-z%]*)");
    private static final Pattern HEAP = Pattern.compile("(?:half|([1-9]\\d?)/([1-9]\\d?)) of the heap");
    private static final Map<String, Long> TIMES = times();
    private static final Map<String, Long> SIZES = Map.ofEntries(Map.entry("b", 1L), Map.entry("byte", 1L),
            Map.entry("bytes", 1L), Map.entry("kib", 1L << 10), Map.entry("mib", 1L << 20), Map.entry("gib", 1L << 30),
            Map.entry("tib", 1L << 40), Map.entry("kb", 1000L), Map.entry("mb", 1_000_000L),
            Map.entry("gb", 1_000_000_000L), Map.entry("tb", 1_000_000_000_000L));

    private Quantities() {}

    private static Map<String, Long> times() {
        Map<String, Long> times = new HashMap<>();
        Map.of("ms millisecond milliseconds", 1L, "s sec second seconds", 1000L, "m min minute minutes", 60_000L,
                "h hour hours", 3_600_000L, "d day days", 86_400_000L).forEach((names, millis) -> {
                    for (String name : names.split(" ", -1)) {
                        times.put(name, millis);
                    }
                });
        return Map.copyOf(times);
    }

    /**
     * Returns the value of a limit in its unit.
     *
     * @param name of the setting, for the message
     * @throws IllegalArgumentException if the text is invalid
     */
    public static long limit(String name, Limit limit, String text) {
        Matcher heap = HEAP.matcher(text);
        if (limit.unit() == Limit.Unit.BYTES && heap.matches()) {
            long all = Runtime.getRuntime().maxMemory();
            return heap.group(1) == null ? all / 2
                    : all / Long.parseLong(heap.group(2)) * Long.parseLong(heap.group(1));
        }
        if (limit.isQuota() && text.equalsIgnoreCase("none")) {
            return Limit.NONE;
        }
        return switch (limit.unit()) {
            case COUNT -> read(name, text, Map.of(), 1, "a number");
            case BYTES -> read(name, text, SIZES, 1, "a number of bytes, or a size such as 64MiB or 500kB");
            case CHARACTERS -> read(name, text, Map.of("characters", 1L), 1, "a number of characters");
            case MILLISECONDS -> time(name, text, "milliseconds");
            case PERCENT -> read(name, text, Map.of("%", 1L), 1, "a whole percentage such as 50%");
        };
    }

    /** Returns whether a word is a unit of time, such as {@code seconds}. */
    public static boolean isTimeUnit(String word) {
        return TIMES.containsKey(word);
    }

    /**
     * Returns a time as a whole number of a {@linkplain #isTimeUnit unit}, which is also that of a text without one.
     *
     * @throws IllegalArgumentException if the text is invalid
     */
    public static long time(String name, String text, String unit) {
        return read(name, text, TIMES, TIMES.getOrDefault(unit, 1L),
                "a whole number of " + unit + ", which can have a unit such as 30s, 5min or 12h");
    }

    /** Returns the milliseconds of a time that has a unit, or null if the text is none. */
    public static @Nullable Long millis(String text) {
        return text.matches(".*\\d") ? null : parse(text, TIMES, 1);
    }

    private static long read(String name, String text, Map<String, Long> units, long base, String expected) {
        Long value = parse(text, units, base);
        if (value == null) {
            throw new IllegalArgumentException("--" + name + " must be " + expected + ", was '" + text + "'");
        }
        return value;
    }

    private static @Nullable Long parse(String text, Map<String, Long> units, long base) {
        Matcher number = NUMBER.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!number.matches()) {
            return null;
        }
        Long factor = number.group(2).isEmpty() ? Long.valueOf(base) : units.get(number.group(2));
        try {
            return factor == null ? null
                    : new BigDecimal(number.group(1).replace(",", "")).multiply(BigDecimal.valueOf(factor))
                            .divide(BigDecimal.valueOf(base)).longValueExact();
        } catch (ArithmeticException e) {
            // A fraction, or too large.
            return null;
        }
    }
}
