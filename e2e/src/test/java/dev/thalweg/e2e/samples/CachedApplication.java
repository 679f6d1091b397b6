package dev.thalweg.e2e.samples;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A Spring Boot application that tests start many times. The JVM's cache of its classes halves the time of a start, and
 * takes that of three starts to make.
 *
 * @param training the main class and the arguments with which the cache is made
 */
record CachedApplication(Path jar, List<String> training) {
    private static final List<String> OPTIONS = List.of("--enable-native-access=ALL-UNNAMED", "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC");
    private static final Duration LIMIT = Duration.ofMinutes(20);

    /** Returns the command for a main class with its arguments. */
    ProcessCommand command(List<String> arguments) throws IOException {
        Path folder = jar.resolveSibling("extracted");
        Path cache = jar.resolveSibling("extracted.aot");
        List<String> classPath = List.of("-cp", folder.resolve(jar.getFileName()).toString());
        // Several JVMs run tests.
        try (FileChannel file = FileChannel.open(jar.resolveSibling("extracted.lock"), CREATE, WRITE);
                FileLock _ = file.lock()) {
            if (!Files.exists(cache)
                    || Files.getLastModifiedTime(cache).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                java(List.of("-Djarmode=tools", "-jar", jar.toString()), List.of("extract", "--force"),
                        List.of("--destination", folder.toString())).run();
                java(List.of("-XX:AOTCacheOutput=" + cache, "-Dspring.context.exit=onRefresh"), classPath, training)
                        .run();
            }
        }
        return java(List.of("-XX:AOTCache=" + cache), classPath, arguments);
    }

    private static ProcessCommand java(List<String> options, List<String> program, List<String> arguments) {
        return ProcessCommand.java(Stream.of(OPTIONS, options, program, arguments).flatMap(List::stream).toList())
                .limit(LIMIT);
    }
}
