package dev.thalweg.bench.breadth;

import java.util.OptionalDouble;

/**
 * The times of one step.
 *
 * @param api {@code npm}, {@code Java} or {@code HTTP}, or the name of a peer
 * @param size the usual one
 */
record Row(String api, String feature, String step, int size, Outcome outcome) {
    sealed interface Outcome {}

    /**
     * Milliseconds of processor time.
     *
     * @param usual the warm time at the usual size
     * @param large the warm time at ten times that size
     * @param first the time of a process's first run, which has the larger size; only JavaScript has one
     */
    record Timed(double usual, double large, OptionalDouble first) implements Outcome {
        double growth() {
            return large / usual;
        }
    }

    /** A peer needed more than some milliseconds at the larger size. */
    record Stopped(double limit) implements Outcome {}

    /** A peer was stopped in an earlier step. */
    record Unreached() implements Outcome {}

    /** Reads a line of {@code main.ts}. */
    static Row parse(String line) {
        String[] fields = line.split("\t", -1);
        Outcome outcome = switch (fields[4]) {
            case "timed" -> new Timed(Double.parseDouble(fields[5]), Double.parseDouble(fields[6]),
                    OptionalDouble.of(Double.parseDouble(fields[7])));
            case "stopped" -> new Stopped(Double.parseDouble(fields[5]));
            case "unreached" -> new Unreached();
            default -> throw new IllegalArgumentException("unknown outcome in " + line);
        };
        return new Row(fields[0].equals("Thalweg") ? "npm" : fields[0], fields[1], fields[2],
                Integer.parseInt(fields[3]), outcome);
    }

    boolean isPeer() {
        return api.equals("Fluid") || api.equals("Yjs") || api.equals("Loro");
    }

    /** Returns the text that a filter is matched with. */
    static String title(String api, String feature, String step) {
        return api + ": " + feature + ": " + step;
    }

    String title() {
        return title(api, feature, step);
    }

    /** Returns the times of a row of Thalweg, which is never stopped. */
    Timed times() {
        return (Timed) outcome;
    }
}
