package dev.thalweg.bench.breadth;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * Some steps that work on the same data, one after the other.
 *
 * @param <S> the type of the data
 */
final class Feature<S> {
    interface Setup<S> {
        S prepare(Run run) throws Exception;
    }

    interface Action<S> {
        void run(S subject, int size) throws Exception;
    }

    /* A step with an empty name is not timed. */
    private record Step<S>(String name, Action<S> action) {}

    private final String api;
    private final String name;
    private final int size;
    private final Setup<S> setup;
    private final List<Step<S>> steps = new ArrayList<>();

    /** @param size the usual one */
    Feature(String api, String name, int size, Setup<S> setup) {
        this.api = api;
        this.name = name;
        this.size = size;
        this.setup = setup;
    }

    Feature<S> timed(String step, Action<S> action) {
        steps.add(new Step<>(step, action));
        return this;
    }

    Feature<S> untimed(Action<S> action) {
        return timed("", action);
    }

    /** Ends the benchmark if a step has not done its work. */
    static void expect(Object actual, Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new IllegalStateException("expected " + expected + ", but found " + actual);
        }
    }

    /** Runs the steps up to the last wanted one, and returns their rows. */
    List<Row> measure(Pattern wanted, int rounds, Services services) throws Exception {
        int count = steps.size();
        while (count > 0 && !isWanted(steps.get(count - 1), wanted)) {
            count--;
        }
        if (count == 0) {
            return new ArrayList<>();
        }
        double[] usual = new double[count];
        Arrays.fill(usual, Double.POSITIVE_INFINITY);
        double[] large = usual.clone();
        for (int round = 0; round < rounds; round++) {
            // The large run warms up for the other one.
            run(10 * size, large, services);
            run(size, usual, services);
        }
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            if (!steps.get(i).name().isEmpty()) {
                rows.add(new Row(api, name, steps.get(i).name(), size,
                        new Row.Timed(usual[i], large[i], OptionalDouble.empty())));
            }
        }
        return rows;
    }

    private boolean isWanted(Step<S> step, Pattern wanted) {
        return !step.name().isEmpty() && wanted.matcher(Row.title(api, name, step.name())).find();
    }

    /* Lowers the least time of each step. */
    private void run(int n, double[] least, Services services) throws Exception {
        try (Run run = new Run(n, services)) {
            S subject = setup.prepare(run);
            for (int i = 0; i < least.length; i++) {
                CpuTime start = CpuTime.start(run.processes());
                steps.get(i).action().run(subject, n);
                least[i] = Math.min(least[i], start.millisSince());
            }
        }
    }
}
