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

/** {@code ./dev bench contract}: measures keys in long contracts. */
@Command(name = "contract", mixinStandardHelpOptions = true, description = {
    "Keys in a long contract in Tiptap, with and without the ready-made elements. Needs Linux and Chromium; takes about two minutes.",
    "",
    "  --pages N           pages of the long contract; 0 for none (default 300)",
    "  --threads N         comments of the other contract; 0 for none (default 500)",
    "  --rounds N          measurements of each figure (default 3)", ""})
public final class ContractBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/word.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return TypistsBenchmark.run("contract.ts", "contract", options, page, "contract");
    }
}
