package dev.thalweg.fakes;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Finds the programs of the operating system that tests need. */
public final class InstalledProgram {
    private InstalledProgram() {}

    /**
     * Returns the path of a program that CI installs. Without it, the test is skipped, or fails if the environment
     * variable {@code REQUIRE_PROGRAMS} is set.
     */
    public static String find(String name) {
        Optional<String> found = search(name);
        require(found.isPresent(), name);
        return found.orElseThrow();
    }

    /** Returns the path of a program that CI cannot install on every machine. Without it, the test is skipped. */
    public static String findOptional(String name) {
        return search(name).orElseThrow(() -> new TestAbortedException(name + " is not installed"));
    }

    /** Returns the path of a Python that can control LibreOffice Writer, or ends the test like {@link #find}. */
    public static String pythonForLibreOffice() {
        find("lowriter");
        require(Files.exists(Path.of("/usr/lib/python3/dist-packages/uno.py")), "python3-uno");
        return "/usr/bin/python3";
    }

    private static void require(boolean installed, String name) {
        if (installed) {
            return;
        }
        if (System.getenv("REQUIRE_PROGRAMS") == null) {
            throw new TestAbortedException(name + " is not installed");
        }
        throw new AssertionError(name + " is not installed, and REQUIRE_PROGRAMS is set");
    }

    private static Optional<String> search(String name) {
        // Debian puts servers into a folder that is only on the path of root.
        return Stream.of((System.getenv("PATH") + File.pathSeparator + "/usr/sbin").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, name)).filter(Files::isExecutable).map(Path::toString).findFirst();
    }
}
