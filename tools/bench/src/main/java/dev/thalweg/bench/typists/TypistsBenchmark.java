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
    "The same typists on Hocuspocus and on Thalweg, each with its own JavaScript client. Needs Linux; takes four to five minutes.",
    "",
    "  --columns A,B       names in columns.ts, such as hocuspocus,text,map,cloudflare,deno",
    "  --documents N       documents of the usual load, with three typists each",
    "  --warm-up S         seconds before the measurement",
    "  --seconds S         seconds of the measurement",
    "  --step-seconds S    seconds of each load in the search for the most typists; 0 for no search",
    "  --jvm='-Xmx1g …'    options of the service's JVM instead of the recommended ones",
    "", "The defaults are in tools/bench/peers/typists/settings.ts.", ""})
public final class TypistsBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example docs/performance.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path place = NpmProject.install("tools/bench/peers/typists");
        List<String> command = new ArrayList<>(List.of(NpmProject.node(place), place.resolve("main.ts").toString(),
                "--java", Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String table = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        System.out.print(table);
        if (status == 0 && page != null) {
            Page.replace(page, "typists", ("./dev bench typists " + String.join(" ", options)).strip(), table);
        }
        return status;
    }
}
