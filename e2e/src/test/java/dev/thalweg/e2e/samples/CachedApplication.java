package dev.thalweg.e2e.samples;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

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
        Path source = jar.resolveSibling("extracted.checksum");
        String checksum = checksum();
        List<String> classPath = List.of("-cp", folder.resolve(jar.getFileName()).toString());
        // Several JVMs run tests.
        try (FileChannel file = FileChannel.open(jar.resolveSibling("extracted.lock"), CREATE, WRITE);
                FileLock _ = file.lock()) {
            if (!Files.exists(cache) || !Files.exists(source) || !Files.readString(source).equals(checksum)) {
                Files.deleteIfExists(source);
                java(List.of("-Djarmode=tools", "-jar", jar.toString()), List.of("extract", "--force"),
                        List.of("--destination", folder.toString())).run();
                java(List.of("-XX:AOTCacheOutput=" + cache, "-Dspring.context.exit=onRefresh"), classPath, training)
                        .run();
                Files.writeString(source, checksum);
            }
        }
        return java(List.of("-XX:AOTCache=" + cache), classPath, arguments);
    }

    /* Spring Boot gives each jar the same date, so only its content shows a change. */
    private String checksum() throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(jar), new CRC32())) {
            return in.transferTo(OutputStream.nullOutputStream()) + " " + in.getChecksum().getValue();
        }
    }

    private static ProcessCommand java(List<String> options, List<String> program, List<String> arguments) {
        return ProcessCommand.java(Stream.of(OPTIONS, options, program, arguments).flatMap(List::stream).toList())
                .limit(LIMIT);
    }
}
