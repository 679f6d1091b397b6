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

/** {@code ./dev bench first-edit}: measures how soon pages with Thalweg and Yjs accept edits. */
@Command(name = "first-edit", mixinStandardHelpOptions = true, description = {
    "The times until Tiptap and a form are visible, accept an edit and have stored it, with Yjs and Thalweg. Needs Linux and Chromium; takes about ten minutes.",
    "", "  --rounds N          measurements of each figure (default 3); 0 leaves only the table of warm views",
    "  --view-rounds N     the same for that table (default 7); 0 leaves it out",
    "  --views N           the views before its second half (default 1000)",
    "  --only REGEX        only the pages whose titles match; a rendered page also needs the plain one", ""})
public final class FirstEditBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return TypistsBenchmark.run("first-edit.ts", "first-edit", options, page, "first-edit");
    }
}
