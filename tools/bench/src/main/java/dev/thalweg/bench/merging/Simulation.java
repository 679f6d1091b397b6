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
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** A command that passes its options to a program in {@code tools/bench/peers}, and prints the table of that. */
abstract class Simulation implements Callable<Integer> {
    private final String name;

    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    /** @param name that of the command, the program's folder and the page's section */
    Simulation(String name) {
        this.name = name;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path place = NpmProject.install("tools/bench/peers/" + name);
        List<String> command = new ArrayList<>(List.of(place.resolve("run").toString()));
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String table = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        System.out.print(table);
        if (status == 0 && page != null) {
            Page.replace(page, name, ("./dev bench " + name + " " + String.join(" ", options)).strip(), table);
        }
        return status;
    }
}
