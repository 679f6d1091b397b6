package dev.thalweg.bench.load;

import static dev.thalweg.bench.Rounds.median;

import java.util.List;

/**
 * The results of one run.
 *
 * @param operations      operations per second that were sequenced and returned to their sender
 * @param deliveries      operations per second that clients received, counted once for each client
 * @param p50             the median latency from sending an operation to receiving it, in milliseconds
 * @param p90             the 90th percentile
 * @param p99             the 99th percentile
 * @param max             the maximum
 * @param serverCpu       processor time of the service for each delivery, in microseconds
 * @param serverCores     the average number of processors that the service used
 * @param generatorCores  the average number of processors that this program used
 * @param faults          lost, rejected and reordered operations; a run with any is invalid
 */
record Figures(
        double operations,
        double deliveries,
        double p50,
        double p90,
        double p99,
        double max,
        double serverCpu,
        double serverCores,
        double generatorCores,
        List<String> faults) {
    Figures {
        faults = List.copyOf(faults);
    }

    /** Returns the median of each figure and the faults of all runs. */
    static Figures medians(List<Figures> runs) {
        return new Figures(median(runs, Figures::operations), median(runs, Figures::deliveries),
                median(runs, Figures::p50), median(runs, Figures::p90), median(runs, Figures::p99),
                median(runs, Figures::max), median(runs, Figures::serverCpu), median(runs, Figures::serverCores),
                median(runs, Figures::generatorCores),
                runs.stream().flatMap(run -> run.faults().stream())
                        // Each round has another port.
                        .map(fault -> fault.replaceAll("http://127\\.0\\.0\\.1:\\d+", "")).distinct().toList());
    }
}
