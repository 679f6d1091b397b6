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

/** {@code ./dev bench client}: measures the JavaScript clients of Thalweg and Yjs with a board of cards. */
@Command(name = "client", mixinStandardHelpOptions = true, description = {
    "What the JavaScript clients of Yjs and Thalweg need to open a board, and to return to one from offline. Needs Linux; takes about seven minutes.",
    "",
    "  --cards A,B         numbers of cards of the boards that are opened; empty for none",
    "  --edits A,B         numbers of offline edits, and of remote ones; empty for none",
    "  --fluid             only a return, by default from 100 edits, also with Fluid's own client",
    "  --rounds N          measurements of each figure",
    "  --jvm='-Xmx1g …'    options of the service's JVM instead of the recommended ones",
    "", "The defaults are in tools/bench/peers/typists/settings.ts.", ""})
public final class ClientBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return TypistsBenchmark.run("board-client.ts", "client", options, page,
                options.contains("--fluid") ? "client-fluid" : "client");
    }
}
