package dev.thalweg.journals.nodes;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs a {@link Node} in a separate process with a persistent directory. */
final class NodeProcess implements AutoCloseable {
    private static final long LIMIT_SECONDS = 60;

    final String name;
    private final Path folder;
    private final String journal;
    private final int seed;
    private final Map<Integer, Consumer<String>> waiting = new ConcurrentHashMap<>();
    private ChildProcess process;
    private CompletableFuture<String> port;
    private CompletableFuture<String> ready;
    private CompletableFuture<Void> outputEnded;
    private int asked;
    private boolean stopped;

    NodeProcess(String name, Path folder, String journal, int seed) throws IOException {
        this.name = name;
        this.folder = Files.createDirectories(folder);
        this.journal = journal;
        this.seed = seed;
    }

    /** Starts the process with its existing journal. It waits for the addresses of the other nodes. */
    void start() throws IOException {
        process = ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData",
                "-Xmx128m", "--enable-native-access=ALL-UNNAMED", "-Dorg.sqlite.tmpdir=" + folder, "-cp",
                System.getProperty("java.class.path"), Node.class.getName(), name, folder.toString(), journal,
                Integer.toString(seed))).log(folder.resolve("errors.txt")).startPiped();
        port = new CompletableFuture<>();
        ready = new CompletableFuture<>();
        waiting.clear();
        stopped = false;
        ChildProcess started = process;
        outputEnded = CompletableFuture.runAsync(() -> read(started, port, ready),
                Thread.ofPlatform().name("node-" + name).daemon()::start);
    }

    private void read(ChildProcess output, CompletableFuture<String> opened, CompletableFuture<String> began) {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            String[] words = line.split(" ", 3);
            switch (words[0]) {
                case "port" -> opened.complete(words[1]);
                case "ready" -> began.complete("");
                default -> answered(Integer.parseInt(words[0]), line.substring(words[0].length() + 1));
            }
        }
        IOException over = new IOException(name + " ended, see " + folder);
        opened.completeExceptionally(over);
        began.completeExceptionally(over);
    }

    private void answered(int number, String answer) {
        Consumer<String> onResult = waiting.get(number);
        if (onResult != null) {
            onResult.accept(answer);
        }
    }

    /** Returns the port on which it listens. */
    String port() throws Exception {
        return port.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends the addresses of all nodes for the first time. */
    void peers(String addresses) throws IOException {
        process.writeLine(addresses);
    }

    /** Waits until it accepts commands. */
    void ready() throws Exception {
        ready.get(LIMIT_SECONDS, TimeUnit.SECONDS);
    }

    boolean isReady() {
        return ready.isDone() && !ready.isCompletedExceptionally();
    }

    /**
     * Sends a command.
     *
     * @param onResult receives its results on another thread
     */
    void tell(String command, Consumer<String> onResult) throws IOException {
        asked++;
        waiting.put(asked, onResult);
        process.writeLine(asked + " " + command);
    }

    /** Sends a command and waits for its result. */
    String ask(String command) throws Exception {
        CompletableFuture<String> answer = new CompletableFuture<>();
        tell(command, answer::complete);
        String text = answer.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        if (!text.startsWith("ok ")) {
            throw new IllegalStateException(name + " answered " + command + " with " + text);
        }
        return text.substring(3);
    }

    boolean runs() {
        return process.isAlive() && !stopped;
    }

    boolean isStopped() {
        return stopped;
    }

    boolean isDead() {
        return !process.isAlive();
    }

    /** Kills the process, like a power failure. */
    void kill() {
        if (process.isAlive()) {
            // ChildProcess.kill would discard the unread output, which may name an element that was removed.
            ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
            outputEnded.join();
        }
        process.kill();
    }

    /** Suspends (SIGSTOP) or resumes (SIGCONT) the process. */
    void pause(boolean pause) throws IOException {
        ProcessCommand.of("kill", pause ? "-STOP" : "-CONT", Long.toString(process.pid())).run();
        stopped = pause;
    }

    @Override
    public void close() {
        if (process != null) {
            kill();
        }
    }
}
