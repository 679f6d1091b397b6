package dev.thalweg.service;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs of the operating system. */
public final class InstalledProgram {
    private InstalledProgram() {}

    /** Returns the path of a program. Without it, the test is skipped, or fails in CI. */
    public static String find(String name) {
        Optional<Path> found = Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin")
                .split(File.pathSeparator)).map(each -> Path.of(each, name)).filter(Files::isExecutable).findFirst();
        String missing = name + " is not installed (apt-get install " + name + ")";
        assumeTrue(found.isPresent() || System.getenv("REQUIRE_PROGRAMS") != null, missing);
        return found.orElseThrow(() -> new AssertionError(missing)).toString();
    }
}
