package dev.thalweg.bench.typists;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code ./dev bench throughput}: puts the production service and Hocuspocus under the same load. */
@Command(name = "throughput", mixinStandardHelpOptions = true, description = {
    "Edits per second of eight writers of one map, on Hocuspocus and on the production service. Needs Linux; takes about two minutes.",
    "",
    "  --warm-up S         seconds before the first round",
    "  --rounds N          number of rounds",
    "  --seconds S         seconds of each round",
    "  --jvm='-Xmx1g …'    options of the service's JVM instead of the recommended ones",
    "", "The defaults are in tools/bench/peers/typists/settings.ts.", ""})
public final class ThroughputBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return TypistsBenchmark.run("throughput.ts", "throughput", options, page, "throughput");
    }
}
