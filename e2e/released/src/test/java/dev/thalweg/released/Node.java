package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Programs for Node.js, run in the project's directory. */
final class Node {
    static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    /** A project whose packages include TypeScript. */
    static final String PROJECT = "samples/module";
    /* How tools/scripts/npm-install reports that packages cannot be fetched. */
    private static final int UNAVAILABLE = 69;

    private Node() {}

    /** Installs the packages of {@link #PROJECT}, once; the test is skipped where that cannot be done. */
    static void install() throws IOException, InterruptedException {
        script("tools/scripts/npm-install", PROJECT);
    }

    /** Runs a script that installs packages; the test is skipped where that cannot be done. */
    static void script(String... command) throws IOException, InterruptedException {
        Process script = withoutInput(command);
        String output = output(script);
        Assumptions.assumeFalse(script.waitFor() == UNAVAILABLE, () -> "no packages from npm: " + output);
        assertThat(script.exitValue()).as(output).isZero();
    }

    /**
     * Runs a program and expects it to succeed.
     *
     * @return the lines that it printed
     */
    static List<String> run(String... arguments) throws IOException, InterruptedException {
        Process node = withoutInput(Stream.concat(Stream.of("node"), Stream.of(arguments)).toArray(String[]::new));
        String output = output(node);
        assertThat(node.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    /** Starts a command whose output includes its errors. */
    static Process start(String... command) throws IOException {
        return new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true).start();
    }

    private static Process withoutInput(String... command) throws IOException {
        Process process = start(command);
        process.getOutputStream().close();
        return process;
    }

    private static String output(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
