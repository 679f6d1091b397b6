package dev.thalweg.e2e.samples;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Starts a Spring Boot sample with the data that a release of it has stored. */
final class ReleasedSample {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    static final Path DATA = ROOT.resolve("e2e/released/data");

    private ReleasedSample() {}

    /** Starts the sample on a free port, with a copy of the data in a folder. */
    static ChildProcess start(String name, String release, Path folder, String password) throws IOException {
        Path data = folder.resolve("data");
        copy(DATA.resolve(release).resolve(name), data);
        return ProcessCommand.of(ROOT.resolve("samples").resolve(name).resolve("run").toString(),
                "--" + name + ".data=" + data, "--" + name + ".password=" + password, "--server.port=0")
                .environment(Map.of("THALWEG_BUILT", "yes", "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"))
                .limit(Duration.ofMinutes(5)).start();
    }

    static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
