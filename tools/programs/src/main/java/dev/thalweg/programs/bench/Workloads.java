package dev.thalweg.programs.bench;

import dev.thalweg.testkit.workload.Workload;
import dev.thalweg.testkit.workload.WorkloadRounds;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;

/** The workloads of {@code ./dev bench structures}. The caller measures the time. */
public final class Workloads {
    private static final WorkloadRounds ROUNDS = new WorkloadRounds();

    private static Workload.@Nullable Round round;

    private Workloads() {}

    /** Does nothing: the caller starts the work. */
    public static void main(String[] arguments) {}

    /** Sets the history that is typed; see {@link WorkloadRounds#history}. */
    @JSExport
    public static void history(String json) {
        ROUNDS.history(json);
    }

    /** Releases the channels of all rounds so far. */
    @JSExport
    public static void release() {
        round = null;
        ROUNDS.release();
    }

    /**
     * Prepares a workload.
     *
     * @param name the name of the workload, which is the same for all libraries
     */
    @JSExport
    public static void prepare(String name, int operations) {
        round = ROUNDS.prepare(name, operations);
    }

    /** Runs the prepared workload. Only this is measured. */
    @JSExport
    public static void play() {
        prepared().play();
    }

    /** Returns the result of the workload. */
    @JSExport
    public static String end() {
        return prepared().end();
    }

    private static Workload.Round prepared() {
        Workload.Round prepared = round;
        if (prepared == null) {
            throw new IllegalStateException("no round is prepared");
        }
        return prepared;
    }
}
