package dev.thalweg.e2e.support;

import dev.thalweg.testkit.peers.NotInstalledException;
import dev.thalweg.testkit.peers.TinyliciousPackage;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/** Tinylicious, Fluid's development service, on a free port. */
public record Tinylicious(ChildProcess process, int port) implements AutoCloseable {
    /** Starts the service and waits until it answers. The test is skipped when npm is missing or cannot fetch it. */
    public static Tinylicious start() throws IOException {
        TinyliciousPackage installed;
        try {
            installed = TinyliciousPackage.install();
        } catch (NotInstalledException e) {
            return Assumptions.abort(e.getMessage());
        }
        int port = ChildProcess.freePort();
        Path folder = Files.createDirectories(TestBrowser.output().resolve("tinylicious"));
        ChildProcess process = ProcessCommand.of(installed.command()).folder(folder)
                .environment(installed.environment(port, folder.resolve("storage-" + port)))
                .log(folder.resolve("port-" + port + ".log")).start();
        // It opens and closes its port several times before it serves, to see whether the port is free.
        process.awaitHttp(port);
        return new Tinylicious(process, port);
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    @Override
    public void close() {
        process.close();
    }
}
