package dev.thalweg.bench.text;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.testkit.trace.History;
import dev.thalweg.testkit.trace.HistoryFiles;
import dev.thalweg.testkit.trace.TracePlayer;
import dev.thalweg.testkit.workload.DocumentWork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./dev bench text}: merges, loads and types recorded histories. */
@Command(name = "text", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Merges, loads and types recorded histories of texts, and checks the resulting texts."})
public final class TextBenchmark implements Callable<Integer> {
    /** Longer histories are not applied message by message. */
    private static final int LIVE_EVENTS = 100_000;

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Histories in the formats of ./dev trace.")
    private List<Path> files = List.of();

    @Option(names = "--rounds", defaultValue = "21", description = "Rounds (${DEFAULT-VALUE}); the table has medians and minimums.")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException {
        Rounds.check(rounds, page);
        StringBuilder table = new StringBuilder(
                "| history | events | runs | merge, ms | with its text, ms | typed, ms | typed with an update each, ms "
                        + "| live, µs a message | file, bytes | with the text |\n|---|--:|--:|--:|--:|--:|--:|--:|--:|--:|\n");
        for (Path file : files) {
            HistoryFiles.read(file, (name, history) -> {
                String row = row(Path.of(name).getFileName().toString().replace(".json.gz", ""), history);
                System.out.print(row);
                table.append(row);
            });
        }
        System.out.print("\n" + table);
        if (page != null) {
            Page.replace(page, "text", "./dev bench text " + files.stream().map(file -> file.getFileName().toString())
                    .collect(Collectors.joining(" ")), table.toString());
        }
        return 0;
    }

    private String row(String name, History history) {
        TextDocument document = TracePlayer.play(history);
        DocumentWork work = DocumentWork.of(history);
        boolean typed = document.graph().runs() == 1;
        boolean live = !typed && history.events() < LIVE_EVENTS;
        return String.format(Locale.ROOT, "| %s | %,d | %,d | %s | %s | %s | %s | %s | %,d | %,d |%n", name,
                history.events(), document.graph().runs(), measure(history, 1, work.prepare("merge")),
                measure(history, 1, work.prepare("load with text")),
                typed ? measure(history, 1, work.prepare("type")) : "–",
                typed ? measure(history, 1, work.prepare("type with updates")) : "–",
                live ? measure(history, history.events() / 1000.0, work.prepare("listen")) : "–",
                document.encode(false).length, document.encode(true).length);
    }

    /* Returns median and minimum in milliseconds, divided by by. */
    private String measure(History history, double by, DocumentWork.Round round) {
        double[] times = new double[rounds];
        for (int i = -rounds / 3; i < rounds; i++) {
            long start = System.nanoTime();
            round.play();
            double time = (System.nanoTime() - start) / 1e6 / by;
            if (!round.end().equals(history.end().length() + " " + history.end().hashCode())) {
                throw new IllegalStateException("the resulting text differs from the recorded one");
            }
            if (i >= 0) {
                times[i] = time;
            }
        }
        Arrays.sort(times);
        return String.format(Locale.ROOT, "%.2f / %.2f", Rounds.median(times), times[0]);
    }
}
