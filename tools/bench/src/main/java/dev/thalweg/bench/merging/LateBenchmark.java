package dev.thalweg.bench.merging;

import picocli.CommandLine.Command;

/** {@code ./dev bench late}: simulates three users who edit nested data apart from each other. */
@Command(name = "late", mixinStandardHelpOptions = true, description = {
    "How many values the late edits of three simulated users destroy, with Thalweg, Yjs and Loro.",
    "",
    "  --sessions N      sessions of each product (100)",
    "  --seed N          seed of the first session (1)",
    "  --products NAMES  thalweg, yjs, loro, or several with commas",
    "  --trace           print each step", ""})
public final class LateBenchmark extends Simulation {
    public LateBenchmark() {
        super("late");
    }
}
