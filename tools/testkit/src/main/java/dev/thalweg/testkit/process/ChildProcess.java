package dev.thalweg.testkit.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A running child process, started by {@link ProcessCommand#start()} or {@link ProcessCommand#startPiped()}.
 *
 * <p>A method that waits throws an {@link IllegalStateException} with the process's log when the process ends first or
 * when the command's time limit is exceeded. A process that still runs when this JVM exits is terminated.
 */
public final class ChildProcess implements AutoCloseable {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
    private static final int POLL_MILLIS = 20;
    private static final int RESPONSE_MILLIS = 2000;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroy), "stop-children"));
    }

    private final ProcessCommand command;
    private final Path log;
    private final long logStart;
    private final Process process;
    private final Writer input;
    private final BufferedReader output;

    ChildProcess(ProcessCommand command, Path log, long logStart, Process process) {
        this.command = command;
        this.log = log;
        this.logStart = logStart;
        this.process = process;
        input = process.outputWriter(StandardCharsets.UTF_8);
        output = process.inputReader(StandardCharsets.UTF_8);
        RUNNING.removeIf(other -> !other.isAlive());
        RUNNING.add(process);
    }

    /** Returns a TCP port of the loopback interface on which nothing listens, and which no other test receives. */
    public static int freePort() throws IOException {
        return Ports.reserve();
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns what this process has written to its log so far. */
    public String log() {
        try {
            byte[] bytes = Files.readAllBytes(log);
            int start = (int) Math.min(logStart, bytes.length);
            return new String(bytes, start, bytes.length - start, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Waits until the log has a line that starts with a prefix.
     *
     * @return the rest of the first such line
     */
    public String awaitLine(String prefix) {
        @Nullable
        String[] found = new @Nullable String[1];
        await("print a line that starts with \"" + prefix + "\"", () -> {
            String text = log();
            // The last line may be incomplete.
            found[0] = text.substring(0, text.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith(prefix))
                    .map(line -> line.substring(prefix.length())).findFirst().orElse(null);
            return found[0] != null;
        });
        return String.valueOf(found[0]);
    }

    /** Waits until something accepts connections on a port of the loopback interface. */
    public void awaitPort(int port) {
        await("listen on port " + port, () -> {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return true;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Waits until an HTTP request to a port of the loopback interface gets a response, with any status. */
    public void awaitHttp(int port) {
        await("answer on port " + port, () -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.setSoTimeout(RESPONSE_MILLIS);
                socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                return socket.getInputStream().readAllBytes().length > 0;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    /** Writes a line to the standard input of the process. */
    public synchronized void writeLine(String line) throws IOException {
        input.write(line + "\n");
        input.flush();
    }

    /**
     * Closes the standard input and waits until the process ends.
     *
     * @return its exit status
     */
    public int finish() throws IOException {
        synchronized (this) {
            input.close();
        }
        return awaitExit();
    }

    /**
     * Reads a line from the standard output of a piped process.
     *
     * @return null after the last line, or when the process was killed
     */
    public @Nullable String readLine() {
        try {
            return output.readLine();
        } catch (IOException killed) {
            return null;
        }
    }

    /**
     * Waits until the process ends by itself.
     *
     * @return its exit status
     */
    public int awaitExit() {
        return awaitExit(command.limit());
    }

    /**
     * Asks the process to stop (SIGTERM) and waits up to 30 seconds.
     *
     * @return its exit status
     */
    public int terminate() {
        process.destroy();
        return awaitExit(STOP_LIMIT);
    }

    /** Kills the process (SIGKILL) and waits until it is gone. */
    public void kill() {
        process.destroyForcibly();
        awaitExit(STOP_LIMIT);
    }

    /** Stops the process and its descendants; kills the process when it has not ended after ten seconds. */
    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
        if (!endsWithin(Duration.ofSeconds(10))) {
            kill();
        }
        command.discard(log);
    }

    IllegalStateException failure(String problem) {
        return new IllegalStateException(command + " " + problem + "; its log:\n" + log());
    }

    private int awaitExit(Duration limit) {
        if (!endsWithin(limit)) {
            throw failure("did not end within " + limit.toSeconds() + " s");
        }
        return process.exitValue();
    }

    private boolean endsWithin(Duration limit) {
        try {
            return process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            process.destroyForcibly();
            throw interrupted(e);
        }
    }

    private void await(String event, BooleanSupplier happened) {
        long deadline = System.nanoTime() + command.limit().toNanos();
        while (true) {
            // Asked first: a process may print the line and end.
            boolean ended = !process.isAlive();
            if (happened.getAsBoolean()) {
                return;
            }
            if (ended) {
                throw failure("ended with status " + process.exitValue() + " and did not " + event);
            }
            if (System.nanoTime() > deadline) {
                throw failure("did not " + event + " within " + command.limit().toSeconds() + " s");
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }
    }

    private static IllegalStateException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted while waiting for a child process", e);
    }
}
