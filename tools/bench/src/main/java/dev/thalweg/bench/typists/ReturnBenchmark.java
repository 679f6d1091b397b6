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

/** {@code ./dev bench return}: measures the return of a writer from offline. */
@Command(name = "return", mixinStandardHelpOptions = true, description = {
    "A writer in Tiptap reloads offline and then reconnects, with Yjs and with Thalweg. Needs Linux and Chromium; takes a few minutes.",
    "",
    "  --keys A+B,C+D      numbers of offline keys and of missed ones (default 100+3000,5000+5000)",
    "  --rounds N          measurements of each figure (default 3)", ""})
public final class ReturnBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return TypistsBenchmark.run("text-return.ts", "return", options, page, "return");
    }
}
