package dev.thalweg.bench.growth;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code ./dev bench growth}: the cost of one operation, from its call until the other client has applied it, in small
 * and in large documents. Each round measures all sizes, so that other load on the machine affects them equally.
 */
@Command(name = "growth", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Measures one operation in documents of different sizes: by keys, by channels, and by earlier operations."})
public final class GrowthBenchmark implements Callable<Integer> {
    @Option(names = "--operations", defaultValue = "10000", description = "Operations per round (${DEFAULT-VALUE}).")
    private int operations;

    @Option(names = "--rounds", defaultValue = "15", description = "Rounds (${DEFAULT-VALUE}); the table has medians.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException {
        Rounds.check(rounds, page);
        StringBuilder table = new StringBuilder("""
                | operation | grows in | small | middle | large | µs: small | middle | large | large, times small |
                |---|---|--:|--:|--:|--:|--:|--:|--:|
                """);
        for (Keys.Kind kind : Keys.ALL) {
            row(table, kind.name(), "keys", kind.ofSize(), 10, 1_000, 100_000);
        }
        row(table, "edit at a random position of a SharedString", "characters", Text::new, 10_000, 300_000, 10_000_000);
        row(table, "set in one of the maps of a container", "channels", maps -> new Document(maps, 0), 1, 30, 1_000);
        row(table, "set in a map of a container", "past operations", past -> new Document(1, past), 0, 10_000,
                1_000_000);
        row(table, "set in a map offline, and send it later", "pending edits", Backlog::new, 1_000, 10_000, 100_000);
        row(table, "write a formatted line; delete all and undo", "lines", FormattedLines::new, 100, 1_000, 10_000);
        row(table, "type in a local-first text and synchronize", "openings", Openings::new, 1, 100, 10_000);
        row(table, "append a chunk of Markdown to a rich text", "characters", AppendedMarkdown::new, 2_000, 20_000,
                200_000);
        if (page != null) {
            Page.replace(page, "growth", "./dev bench growth", table.toString());
        }
        return 0;
    }

    private void row(StringBuilder table, String what, String grows, IntFunction<Grown> ofSize, int... sizes) {
        Grown[] grown = Arrays.stream(sizes).mapToObj(ofSize).toArray(Grown[]::new);
        int[] done = sizes.clone();
        double[][] micros = new double[sizes.length][rounds];
        for (int round = -3; round < rounds; round++) {
            for (int k = 0; k < sizes.length; k++) {
                int count = grown[k].perRound(operations);
                long start = System.nanoTime();
                for (int i = 0; i < count; i++) {
                    grown[k].once(done[k]++);
                }
                if (round >= 0) {
                    micros[k][round] = (System.nanoTime() - start) / 1e3 / count;
                }
            }
        }
        for (int k = 0; k < sizes.length; k++) {
            grown[k].check(done[k] - 1);
        }
        double[] medians = Arrays.stream(micros).mapToDouble(Rounds::median).toArray();
        String line = String.format(Locale.ROOT, "| %s | %s | %,d | %,d | %,d | %.2f | %.2f | %.2f | %.2f |%n", what,
                grows,
                sizes[0], sizes[1], sizes[2], medians[0], medians[1], medians[2],
                medians[2] / medians[0]);
        System.out.print(line);
        table.append(line);
    }
}
