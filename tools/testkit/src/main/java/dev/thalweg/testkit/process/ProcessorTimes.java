package dev.thalweg.testkit.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends the processor time of each test class, with that of its browsers and other child processes, to a file that
 * {@code tools/scripts/test-report} reads. The elapsed time of a class depends on what runs beside it. JUnit loads this
 * class as a service.
 */
public final class ProcessorTimes implements TestExecutionListener {
    private static final Path FILE = Path.of("target", "processor-times.txt");
    private static final double TICKS_PER_SECOND = 100;

    private long started;

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource source && isOutermost(source)) {
            started = ticks();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.getSource().orElse(null) instanceof ClassSource source && isOutermost(source)) {
            try {
                Files.writeString(FILE, (ticks() - started) / TICKS_PER_SECOND + " " + source.getClassName() + "\n",
                        CREATE, APPEND);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static boolean isOutermost(ClassSource source) {
        return !source.getClassName().contains("$");
    }

    private static long ticks() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants()).mapToLong(ProcessorTimes::ticks).sum();
    }

    /* Unlike ProcessHandle, Linux also tells the time of a process's children that have ended. */
    private static long ticks(ProcessHandle process) {
        try {
            String status = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            // The fields utime, stime, cutime and cstime. The name before them can contain spaces.
            return Stream.of(status.substring(status.lastIndexOf(')') + 2).split(" ", -1)).skip(11).limit(4)
                    .mapToLong(Long::parseLong).sum();
        } catch (IOException _) {
            return 0;
        }
    }
}
