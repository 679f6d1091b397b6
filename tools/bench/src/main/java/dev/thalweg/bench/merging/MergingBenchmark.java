package dev.thalweg.bench.merging;

import picocli.CommandLine.Command;

/** {@code ./dev bench merging}: simulates three writers in Node.js. */
@Command(name = "merging", mixinStandardHelpOptions = true, description = {
    "How many words three simulated writers lose, double or move, with Thalweg and with Yjs.",
    "",
    "  --sessions N      sessions of each product (12)",
    "  --minutes N       simulated length of a session (6)",
    "  --seed N          seed of the first session (1)",
    "  --products NAMES  thalweg, yjs, or both with a comma", ""})
public final class MergingBenchmark extends Simulation {
    public MergingBenchmark() {
        super("merging");
    }
}
