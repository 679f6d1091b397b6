package dev.thalweg.bench.typists;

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

/** {@code ./dev bench typists}: runs the load program, which uses the JavaScript clients of all products. */
@Command(name = "typists", mixinStandardHelpOptions = true, description = {
    "Rich text with cursors on Hocuspocus and on Thalweg, each with its own JavaScript client. Needs Linux; takes about seven minutes.",
    "",
    "  --columns A,B       hocuspocus,compressed,thalweg; with --plain, names in columns.ts",
    "  --sizes A,B         characters of the texts",
    "  --users A,B         numbers of users in one document, of whom three type; empty for none",
    "  --documents N       documents of the usual load, with three typists each",
    "  --rate N            keystrokes of each typist per second",
    "  --warm-up S         seconds before the measurement",
    "  --seconds S         seconds of the measurement",
    "  --jvm='-Xmx1g …'    options of the service's JVM instead of the recommended ones",
    "  --no-training       does not make the JVM's cache, which is otherwise made once for each jar",
    "  --plain             plain local-first text instead, also on workerd and Deno",
    "  --step-seconds S    with --plain, seconds of each load in the search for the most typists; 0 for no search",
    "", "The defaults are in tools/bench/peers/typists/settings.ts.", ""})
public final class TypistsBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Option(names = "--section", paramLabel = "NAME", description = "The section of that page, if it is not the usual one.")
    private @Nullable String section;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return run("main.ts", "typists", options, page,
                section != null ? section : options.contains("--plain") ? "typists-plain" : "typists");
    }

    /** Runs the program of a benchmark, prints its tables, writes them into a section of a page, and returns its status. */
    static int run(String program, String benchmark, List<String> options, @Nullable Path page, String section)
            throws IOException, InterruptedException {
        Path place = NpmProject.install("tools/bench/peers/typists");
        List<String> command = new ArrayList<>(List.of("node", place.resolve(program).toString(),
                "--java", Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String table = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        System.out.print(table);
        if (status == 0 && page != null) {
            Page.replace(page, section, ("./dev bench " + benchmark + " " + String.join(" ", options)).strip(), table);
        }
        return status;
    }
}
