package dev.thalweg.e2e.support;

import dev.thalweg.testkit.peers.NotInstalledException;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Runs the samples of this repository with their {@code run} scripts, which find everything built already. */
public final class Samples {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    private Samples() {}

    /**
     * Installs the packages of an npm project. The test is skipped when npm is missing or cannot fetch them.
     *
     * @param project its folder, relative to the repository's root
     * @return the folder
     */
    public static Path install(String project) throws IOException {
        try {
            return NpmProject.install(project);
        } catch (NotInstalledException e) {
            return Assumptions.abort(e.getMessage());
        }
    }

    /** Deletes what a sample of this repository has stored. */
    public static void deleteData(String sample) throws IOException {
        Path data = ROOT.resolve("samples/target/data").resolve(sample);
        if (Files.exists(data)) {
            try (Stream<Path> files = Files.walk(data)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Starts a sample of this repository. */
    public static ChildProcess run(String sample, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(ROOT.resolve("samples").resolve(sample).resolve("run").toString()));
        command.addAll(arguments);
        // Samples in TypeScript are compiled first.
        return ProcessCommand.of(command).environment(Map.of("THALWEG_BUILT", "yes")).limit(Duration.ofMinutes(2))
                .start();
    }

    /** Sends a signal such as {@code STOP} or {@code CONT} to samples. */
    public static void signal(String name, ChildProcess... samples) throws IOException {
        for (ChildProcess sample : samples) {
            ProcessCommand.of("kill", "-" + name, Long.toString(sample.pid())).run();
        }
    }
}
