package dev.thalweg.shrink;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.teavm.jso.JSExport;

/** A program with the constructs that the passes rewrite, for {@link ProgramsTest}. */
public final class Tides {
    sealed interface Reading {}

    record Ebb(int depth) implements Reading {
        @Override
        public String toString() {
            return "ebb of " + depth;
        }
    }

    record Flood(int depth, String gauge) implements Reading {}

    record Slack() implements Reading {}

    private static class Gauge {
        final int zero;

        Gauge(int zero) {
            this.zero = zero;
        }

        int level(int depth) {
            return depth - zero;
        }
    }

    private static final class ScaledGauge extends Gauge {
        private final int scale;

        ScaledGauge(int zero, int scale) {
            super(zero);
            this.scale = scale;
        }

        @Override
        int level(int depth) {
            return super.level(depth) * scale - 5;
        }
    }

    /** Its value shows when it was initialized. */
    private static final class FirstUse {
        static final int CALLS = calls;
    }

    private static final int[] MARKS = {4, 9, 16};
    private static int calls;

    private Tides() {}

    @JSExport
    public static String report(String kind, int depth) {
        calls++;
        try {
            Gauge gauge = depth % 2 == 0 ? new Gauge(MARKS[depth & 2]) : new ScaledGauge(3, depth >>> 3);
            IntUnaryOperator level = depth < 8 ? gauge::level : value -> gauge.level(value) + calls;
            return switch (read(kind, depth)) {
                case Ebb ebb -> "down " + level.applyAsInt(ebb.depth()) + '/' + depth * 3_000_000_000L;
                case Flood flood when flood.depth() > 40 -> flood.gauge().replace('o', '0') + kind.indexOf('d');
                case Flood flood -> bar(flood.depth());
                case Slack slack -> "still";
            };
        } catch (IllegalArgumentException e) {
            return e.getMessage();
        }
    }

    @JSExport
    public static String describe(String kind) {
        return String.valueOf(read(kind, 1));
    }

    @JSExport
    public static String search(String text, String part, int from) {
        // TeaVM inlines a method that has only one caller.
        return text.indexOf(part, from) + " " + text.indexOf(part) + " " + text.lastIndexOf(part, from) + " "
                + text.lastIndexOf(part) + " " + text.hashCode() + " " + (text.hashCode() ^ part.hashCode());
    }

    @JSExport
    public static int depth(String kind) {
        return switch (read(kind, 5)) {
            case Ebb ebb -> -ebb.depth();
            case Flood flood -> flood.depth();
            case Slack _ -> 0;
        };
    }

    @JSExport
    public static String boxed(int depth) {
        Integer count = depth;
        Long large = depth * 3_000_000_000L;
        Double level = depth / 2.0;
        Boolean wet = depth > 0;
        Character mark = (char) ('a' + depth);
        Integer none = depth > 0 ? null : count;
        return "n=" + count + " " + large + " " + level + " " + wet + " " + mark + " " + none
                + new StringBuilder().append(' ').append(new Ebb(depth)).toString();
    }

    @JSExport
    public static String lambdas(int number, String text) {
        return Currents.lambdas(number, text);
    }

    @JSExport
    public static String records(int depth) {
        return Currents.records(depth);
    }

    @JSExport
    public static Object reading(String kind) {
        return read(kind, 1);
    }

    @JSExport
    public static int callsBeforeFirstUse() {
        return FirstUse.CALLS;
    }

    @JSExport
    public static void check(String kind) {
        read(kind, 1);
    }

    private static Reading read(String kind, int depth) {
        if (depth < 0) {
            throw new IllegalArgumentException("negative: " + depth);
        }
        if (depth == 0) {
            throw new IllegalArgumentException("dry");
        }
        return switch (kind) {
            case "ebb" -> new Ebb(depth);
            case "flood" -> new Flood(depth, kind);
            case "slack" -> new Slack();
            default -> throw new IllegalArgumentException("unknown: " + kind);
        };
    }

    private static String bar(int depth) {
        StringBuilder bar = new StringBuilder();
        for (int i = 0; i < depth; i++) {
            bar.append(i).append('~');
            if (bar.length() > 12) {
                bar.setLength(3);
            }
        }
        return bar.toString();
    }

    /** Looks up each key of a map through its views, and returns the number of found keys and of comparisons. */
    @JSExport
    public static String lookUp(int count) {
        int[] comparisons = {0};
        record Gauge(int number, int[] comparisons) {
            @Override
            public boolean equals(Object other) {
                comparisons[0]++;
                return other instanceof Gauge gauge && gauge.number == number;
            }

            @Override
            public int hashCode() {
                return number;
            }
        }
        Map<Gauge, String> levels = new HashMap<>();
        for (int i = 0; i < count; i++) {
            levels.put(new Gauge(i, comparisons), "low");
        }
        Map<Gauge, String> view = Collections.unmodifiableMap(levels);
        Set<Gauge> keys = Collections.unmodifiableSet(levels.keySet());
        int found = 0;
        for (int i = 0; i <= count; i++) {
            Gauge gauge = new Gauge(i, comparisons);
            if (view.containsKey(gauge) && "low".equals(view.get(gauge)) && view.keySet().contains(gauge)
                    && keys.contains(gauge)) {
                found++;
            }
        }
        return found + " " + comparisons[0];
    }
}
