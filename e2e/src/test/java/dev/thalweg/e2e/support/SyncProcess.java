package dev.thalweg.e2e.support;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A process that serves the sync API with the development tenant, and stores its documents in a folder. */
public final class SyncProcess implements AutoCloseable {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    private final ProcessCommand command;
    private final int port;
    private ChildProcess process;

    private SyncProcess(ProcessCommand command, int port) throws IOException {
        this.command = command.limit(Duration.ofMinutes(3))
                .log(TestBrowser.output().resolve("servers").resolve("port-" + port + ".log"));
        this.port = port;
        process = start();
    }

    /** Starts the service of the demo. */
    public static SyncProcess jvm(Path folder) throws IOException {
        int port = ChildProcess.freePort();
        return new SyncProcess(ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-jar",
                ROOT.resolve("server-stub/target/thalweg-server-stub.jar").toString(), "--host", "127.0.0.1", "--port",
                Integer.toString(port), "--data", folder.toString())), port);
    }

    /**
     * Starts the sample {@code cloudflare} or {@code deno}.
     *
     * @param main another main module than the sample's, relative to its folder
     */
    public static SyncProcess sample(String name, Path folder, String... main) throws IOException {
        Samples.install("samples/editor");
        Samples.install("samples/" + name);
        int port = ChildProcess.freePort();
        List<String> command = new ArrayList<>(List.of(ROOT.resolve("samples/" + name + "/run").toString(),
                Integer.toString(port), folder.toString()));
        command.addAll(List.of(main));
        return new SyncProcess(ProcessCommand.of(command).environment(Map.of("THALWEG_BUILT", "yes")), port);
    }

    /** Starts the game on the host {@code jvm} or {@code cloudflare}. */
    public static SyncProcess game(String host, Path folder) throws IOException {
        Samples.install("samples/game");
        Samples.install("samples/cloudflare");
        int port = ChildProcess.freePort();
        return new SyncProcess(ProcessCommand.of(ROOT.resolve("samples/game/run").toString(), "--host", host, "--port",
                Integer.toString(port), "--data", folder.toString()).environment(Map.of("THALWEG_BUILT", "yes")), port);
    }

    private ChildProcess start() throws IOException {
        ChildProcess started = command.start();
        started.awaitPort(port);
        return started;
    }

    /** Returns the URL without a slash at the end. */
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    /** Kills the process with SIGKILL. */
    public void kill() {
        process.kill();
    }

    /** Kills the process if it runs, and starts it again with the same port and folder. */
    public void restart() throws IOException {
        kill();
        process = start();
    }

    @Override
    public void close() {
        kill();
    }
}
