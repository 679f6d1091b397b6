package dev.thalweg.bench.growth;

import dev.thalweg.bench.Page;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench old-documents}: all operations on documents with years of summaries, in a distant database. */
@Command(name = "old-documents", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Measures documents with many summaries, with PostgreSQL a millisecond away."})
public final class OldDocumentsBenchmark implements Callable<Integer> {
    private static final int MIN_SUMMARIES = 100;

    @Option(names = "--summaries", split = ",", defaultValue = "8000,80000", description = "Of each document (${DEFAULT-VALUE}).")
    private List<Integer> sizes = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/old-documents.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws Exception {
        if (Collections.min(sizes) < MIN_SUMMARIES) {
            throw new IllegalArgumentException("--summaries must be at least " + MIN_SUMMARIES + ", was " + sizes);
        }
        StringBuilder table = new StringBuilder("| operation |");
        Map<String, String> rows = new LinkedHashMap<>();
        for (int summaries : sizes) {
            table.append(String.format(Locale.ROOT, " %,d summaries: round trips | ms | processor ms |", summaries));
            OldDocumentRun.measure(summaries, (name, cost) -> {
                System.err.println(summaries + " summaries, " + name + ": " + cost);
                rows.merge(name, String.format(Locale.ROOT, " %,d | %,d | %,d |", cost.trips(), cost.millis(),
                        cost.processorMillis()), String::concat);
            });
        }
        table.append("\n|---|").append("--:|--:|--:|".repeat(sizes.size())).append('\n');
        rows.forEach((name, cells) -> table.append("| ").append(name).append(" |").append(cells).append('\n'));
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "old-documents", "./dev bench old-documents", table.toString());
        }
        return 0;
    }
}
