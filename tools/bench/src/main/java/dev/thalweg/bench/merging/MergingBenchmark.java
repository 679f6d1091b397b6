package dev.thalweg.bench.merging;

import dev.thalweg.bench.Page;
import dev.thalweg.testkit.peers.NpmProject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code ./dev bench merging}: simulates three writers in Node.js. */
@Command(name = "merging", mixinStandardHelpOptions = true, description = {
    "How many words three simulated writers lose, double or move, with Thalweg and with Yjs.",
    "",
    "  --sessions N      sessions of each product (12)",
    "  --minutes N       simulated length of a session (6)",
    "  --seed N          seed of the first session (1)",
    "  --products NAMES  thalweg, yjs, or both with a comma", ""})
public final class MergingBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path place = NpmProject.install("tools/bench/peers/merging");
        List<String> command = new ArrayList<>(List.of(place.resolve("run").toString()));
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String table = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        System.out.print(table);
        if (status == 0 && page != null) {
            Page.replace(page, "merging", ("./dev bench merging " + String.join(" ", options)).strip(), table);
        }
        return status;
    }
}
