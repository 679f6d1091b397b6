package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.fluid.MixedRun.Result;
import dev.thalweg.e2e.fluid.MixedRun.Verdict;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Plays many {@link MixedRun}s through one service. {@code -Dthalweg.NAME=N} sets the number of documents, and
 * {@code -Dthalweg.NAME.seeds=A,B} selects some. Each run that does not end equal leaves a report in
 * {@code e2e/target/NAME}. The runs that were in progress when Fluid's process ended are played again one at a time.
 */
final class MixedRuns {
    /**
     * Whether clients send noops, which {@code -Dthalweg.noops=true} turns on. Timers then decide when the minimum
     * sequence number advances, so a seed can end differently each time.
     */
    static final boolean NOOPS = Boolean.getBoolean("thalweg.noops");

    private static final int AT_A_TIME = 6;

    private MixedRuns() {}

    /**
     * Fails unless all runs end equal, apart from those with a defect of Fluid, which must be at most half.
     *
     * @param usual the seeds if no property selects others
     */
    static <E> void assertAllEndEqual(String name, IntStream usual, MixedRun.Subjects<E> subjects) throws Exception {
        Path reports = Files.createDirectories(TestBrowser.output().resolve(name));
        MemoryStore store = new MemoryStore();
        List<Result> results = new ArrayList<>();
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store);
                StockProcess stock = new StockProcess(server.port(), name);
                JvmPlatform machine = new JvmPlatform();
                ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME)) {
            var setting = new MixedRun.Setting("http://127.0.0.1:" + server.port(), store, server, machine, stock);
            Map<Integer, Future<Optional<Result>>> runs = new LinkedHashMap<>();
            seeds(name, usual).forEach(seed -> runs.put(seed,
                    threads.submit(() -> new MixedRun<>(setting, subjects, seed).playWithOthers())));
            List<Integer> interrupted = new ArrayList<>();
            for (var run : runs.entrySet()) {
                Optional<Result> result = run.getValue().get();
                if (result.isPresent()) {
                    record(result.get(), results, interrupted, reports);
                } else {
                    interrupted.add(run.getKey());
                }
            }
            for (int seed : interrupted) {
                record(new MixedRun<>(setting, subjects, seed).play(), results, interrupted, reports);
            }
        }
        assertThat(ending(results, Verdict.DIVERGED)).as("see %s", reports).isEmpty();
        assertThat(ending(results, Verdict.EQUAL)).as("runs in which all clients agree")
                .hasSizeGreaterThanOrEqualTo(results.size() / 2);
    }

    private static void record(Result result, List<Result> results, List<Integer> interrupted, Path reports)
            throws IOException {
        results.add(result);
        Files.writeString(reports.resolve("outcomes.txt"),
                outcomes(results) + "interrupted by the end of Fluid's process: " + interrupted + "\n");
        if (result.verdict() != Verdict.EQUAL) {
            Files.write(reports.resolve("seed-" + result.seed() + ".txt"),
                    result.report().getBytes(StandardCharsets.UTF_8));
        }
    }

    private static IntStream seeds(String name, IntStream usual) {
        String selected = System.getProperty("thalweg." + name + ".seeds");
        if (selected != null) {
            return Arrays.stream(selected.split(",")).mapToInt(Integer::parseInt);
        }
        Integer documents = Integer.getInteger("thalweg." + name);
        return documents == null ? usual : IntStream.rangeClosed(1, documents);
    }

    private static String outcomes(List<Result> results) {
        StringBuilder text = new StringBuilder(results.size() + " documents, " + sum(results, Result::edits)
                + " edits, " + sum(results, Result::reconnects) + " reconnects, " + sum(results, Result::summaries)
                + " summaries\n");
        for (Verdict verdict : Verdict.values()) {
            List<String> runs = ending(results, verdict);
            text.append(verdict).append(": ").append(runs.size()).append('\n');
            if (verdict != Verdict.EQUAL) {
                runs.forEach(run -> text.append("  ").append(run).append('\n'));
            }
        }
        return text.toString();
    }

    private static int sum(List<Result> results, ToIntFunction<Result> count) {
        return results.stream().mapToInt(count).sum();
    }

    private static List<String> ending(List<Result> results, Verdict verdict) {
        return results.stream().filter(result -> result.verdict() == verdict)
                .map(result -> "seed " + result.seed() + ": " + result.reason()).toList();
    }
}
