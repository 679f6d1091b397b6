package dev.thalweg.bench.structures;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.CorpusFiles;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.workload.Workload;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ./dev bench structures}: performs the same edits with Thalweg's structures on two targets and with Fluid's.
 */
@Command(name = "structures", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Performs the same edits with Thalweg's structures, on the JVM and in JavaScript on Node.js, and with Fluid's",
    "packages, which npm installs. They take turns, and the final states must be equal."})
public final class StructuresBenchmark implements Callable<Integer> {
    private static final int WARM_UP = 5;
    private static final Duration TIMED_WARM_UP = Duration.ofSeconds(2);
    private static final Duration TREE_WARM_UP = Duration.ofSeconds(4);
    /* More matrices of a million cells would fill the heap. */
    private static final int KEPT_ROUNDS = 20;
    private static final Path TYPED = Path.of("tools/bench/target/structures/history.json");

    private enum Part {
        all, string, tree, matrix, others
    }

    private record Task(String name, String title, int clients) {}

    @Option(names = "--only", defaultValue = "all", description = "Which structures: ${COMPLETION-CANDIDATES} (${DEFAULT-VALUE}).")
    private Part part = Part.all;

    @Option(names = "--history", paramLabel = "FILE", description = "A sequential editing history, whose first edits are typed (${DEFAULT-VALUE}).")
    private Path recorded = CorpusFiles.folder().resolve("editing-traces/automerge-paper-sequential.json.gz");

    @Option(names = "--operations", defaultValue = "30000", description = "Operations per round (${DEFAULT-VALUE}).")
    private int operations;

    @Option(names = "--rounds", defaultValue = "15", description = "Rounds (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException, ProtocolException {
        Rounds.check(rounds, page);
        boolean strings = part == Part.string || (part == Part.all && Files.exists(recorded));
        if (part == Part.all && !strings) {
            System.err.println("SharedString is left out, because there is no history " + recorded + " (--history).");
        }
        JsonArray history = strings ? history() : JsonArray.EMPTY;
        Files.createDirectories(TYPED.getParent());
        String typed = Files.writeString(TYPED, history.toJson()).toAbsolutePath().toString();
        Path place = NpmProject.install("tools/bench/peers/fluid");
        String count = String.valueOf(operations);
        try (Side jvm = Side.here(operations, history.toJson());
                Side javaScript = Side.node("ours in JavaScript", "tools/bench/peers/ours/bench.mjs",
                        Path.of("tools/programs/target/bench/workloads.mjs").toAbsolutePath().toString(), count, typed);
                Side fluid = Side.node("Fluid's", place.resolve("bench.mjs").toString(), count, typed)) {
            List<Side> sides = List.of(jvm, javaScript, fluid);
            if (part == Part.all || part == Part.others) {
                publish("structures", Part.others, others(sides));
            }
            if (strings) {
                publish("string", Part.string, strings(sides, history.size()));
            }
            if (part == Part.all || part == Part.tree) {
                publish("tree", Part.tree, trees(sides));
            }
            if (part == Part.all || part == Part.matrix) {
                publish("matrix", Part.matrix, matrices(sides));
            }
        }
        return 0;
    }

    private String others(List<Side> sides) throws IOException {
        StringBuilder table = new StringBuilder(heading("edits", "µs each", "times as fast"));
        for (Workload workload : Workload.values()) {
            table.append(row(workload.title, measure(workload.peerName, sides, WARM_UP), 1000.0 / operations));
            release(sides);
        }
        return table.toString();
    }

    private String strings(List<Side> sides, int typed) throws IOException {
        return compare(sides, WARM_UP, List.of(
                new Task("typing", String.format(Locale.ROOT, "typing %,d edits of a recorded history", typed), 2),
                new Task("writers", counted("edits by four concurrent writers"), 4),
                new Task("loading", "loading 1,000,000 characters in 20,000 segments", 1)));
    }

    private String trees(List<Side> sides) throws IOException {
        String compared = compare(sides, 1, List.of(new Task("tree-loading", "loading 10,000 cards", 1),
                new Task("tree-editing", counted("edits"), 2), new Task("tree-moving", counted("moves"), 2),
                new Task("tree-writers", counted("edits and moves by four concurrent writers"), 4)));
        List<Side> ours = sides.subList(0, 2);
        warmUp("tree-small", ours);
        double[] small = measure("tree-small", ours, 1);
        double[] large = measure("tree-large", ours, 1);
        release(ours);
        StringBuilder growth = new StringBuilder(
                "| an edit or a move | in 1,000 cards, µs | in 100,000 cards, µs | ratio |\n|---|--:|--:|--:|\n");
        for (int i = 0; i < ours.size(); i++) {
            growth.append(String.format(Locale.ROOT, "| %s | %.1f | %.1f | %.1f |\n", ours.get(i).name(),
                    small[i] * 1000 / operations, large[i] * 1000 / operations, large[i] / small[i]));
        }
        return compared + "\n" + growth;
    }

    private String matrices(List<Side> sides) throws IOException {
        return compare(sides, 1, List.of(new Task("matrix-filling", "filling 1,000,000 cells", 1),
                new Task("matrix-loading", "loading 1,000,000 cells", 1),
                new Task("matrix-rows", counted("insertions of a row"), 2),
                new Task("matrix-cells", counted("writes to a cell"), 2),
                new Task("matrix-sparse", "filling 1,000 of 100,000,000 cells", 1)));
    }

    private String counted(String what) {
        return String.format(Locale.ROOT, "%,d %s", operations, what);
    }

    /** Returns the tables of times and of memory. */
    private String compare(List<Side> sides, int unmeasured, List<Task> tasks) throws IOException {
        StringBuilder times = new StringBuilder(heading("task", "ms", "times as fast"));
        StringBuilder memory = new StringBuilder(heading("memory of a client after", "kB", "times as small"));
        for (Task task : tasks) {
            warmUp(task.name(), sides);
            times.append(row(task.title(), measure(task.name(), sides, unmeasured), 1));
            memory.append(row(task.title(), release(sides), 1e-3 / (unmeasured + rounds) / task.clients()));
        }
        return times + "\n" + memory;
    }

    private static String heading(String label, String unit, String ratio) {
        return "| " + label + " | ours on the JVM, " + unit + " | ours in JavaScript on Node, " + unit
                + " | Fluid's on Node, " + unit + " | JVM, " + ratio + " | JavaScript, " + ratio
                + " |\n|---|--:|--:|--:|--:|--:|\n";
    }

    private static String row(String label, double[] values, double scale) {
        return String.format(Locale.ROOT, "| %s | %,.2f | %,.2f | %,.2f | %.1f | %.1f |\n", label, values[0] * scale,
                values[1] * scale, values[2] * scale, values[2] / values[0], values[2] / values[1]);
    }

    private void publish(String section, Part measured, String tables) throws IOException {
        System.out.println(tables);
        if (page != null) {
            Page.replace(page, section, "./dev bench structures --only " + measured + " --operations " + operations
                    + " --rounds " + rounds, tables);
        }
    }

    /** Returns the first edits of the recorded history. */
    private JsonArray history() throws IOException, ProtocolException {
        String text;
        try (BufferedReader reader = CorpusFiles.open(recorded)) {
            text = reader.lines().collect(Collectors.joining("\n"));
        }
        List<JsonValue> patches = new ArrayList<>();
        JsonValue file = JsonValue.parse(text, new JsonLimits(16, Math.max(text.length(), 1)));
        for (JsonValue transaction : JsonCasts.object(file, "history").array("txns").values()) {
            patches.addAll(JsonCasts.object(transaction, "transaction").array("patches").values());
        }
        return new JsonArray(List.copyOf(patches.subList(0, Math.min(operations, patches.size()))));
    }

    /**
     * Lets each side repeat a workload for the same time. Rounds that suit Fluid's structures are so short for the others
     * that a fixed number of them ends before the code has been compiled.
     */
    private static void warmUp(String workload, List<Side> sides) throws IOException {
        Duration duration = workload.startsWith("tree") ? TREE_WARM_UP : TIMED_WARM_UP;
        for (Side side : sides) {
            // The first round does not count, because it may have to write the summary that all rounds load.
            side.play(workload);
            long start = System.nanoTime();
            int played = 0;
            while (System.nanoTime() - start < duration.toNanos()) {
                side.play(workload);
                if (++played % KEPT_ROUNDS == 0) {
                    side.release();
                }
            }
            side.release();
        }
    }

    /** Returns the median time of a round of each side in ms. The sides take turns in each round. */
    private double[] measure(String workload, List<Side> sides, int unmeasured) throws IOException {
        double[][] millis = new double[sides.size()][rounds];
        for (int i = -unmeasured; i < rounds; i++) {
            String end = "";
            for (int side = 0; side < sides.size(); side++) {
                Side.Round round = sides.get(side).play(workload);
                if (side > 0 && !round.end().equals(end)) {
                    throw new IllegalStateException(workload + " yields " + end + ", but " + round.end() + " with "
                            + sides.get(side).name());
                }
                end = round.end();
                millis[side][Math.max(i, 0)] = round.millis();
            }
        }
        return Arrays.stream(millis).mapToDouble(Rounds::median).toArray();
    }

    /** Returns the bytes that the rounds of each side have taken. */
    private static double[] release(List<Side> sides) throws IOException {
        double[] bytes = new double[sides.size()];
        for (int side = 0; side < bytes.length; side++) {
            bytes[side] = sides.get(side).release();
        }
        return bytes;
    }
}
