package dev.thalweg.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The packaged service in a process of its own. It can be killed and restarted with the same port and documents. */
public final class ServiceProcess implements AutoCloseable {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final Path JAR = ROOT.resolve("server-stub/target/thalweg-server-stub.jar");

    private final int port;
    private final ProcessCommand command;
    private ChildProcess process;

    private ServiceProcess(int port, ProcessCommand command) throws IOException {
        this.port = port;
        this.command = command;
        process = command.start();
    }

    /**
     * Starts the service and waits until it is ready.
     *
     * @param data the folder of its documents
     */
    public static ServiceProcess start(Path data) throws IOException {
        assertThat(JAR).as("the packaged service (mvn -pl server-stub -am package)").isRegularFile();
        int port = ChildProcess.freePort();
        // It runs for seconds only, so C2 compilation would cost more than it gains.
        ServiceProcess stub = new ServiceProcess(port,
                ProcessCommand.java(List.of("-XX:TieredStopAtLevel=1", "-jar", JAR.toString(), "--port",
                        Integer.toString(port), "--data", data.toString()))
                        .log(TestBrowser.output().resolve("servers").resolve("port-" + port + ".log")));
        stub.process.awaitLine("http://");
        return stub;
    }

    public int port() {
        return port;
    }

    /** Returns the URL of a page or route, whose path starts with a slash. */
    public String address(String path) {
        return "http://127.0.0.1:" + port + path;
    }

    /** Kills the service without a chance to clean up, as a power failure would. */
    public void kill() {
        process.kill();
    }

    /** Starts the stopped service again with the same documents on the same port. */
    public void restart() throws IOException {
        assertThat(process.isAlive()).as("still running").isFalse();
        process = command.start();
        process.awaitLine("http://");
    }

    /** Stops the service in order (SIGTERM); does nothing when it is not running. */
    @Override
    public void close() {
        process.terminate();
    }
}
