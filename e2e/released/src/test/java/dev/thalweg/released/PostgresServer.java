package dev.thalweg.released;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/** Starts PostgreSQL servers for tests. */
final class PostgresServer {
    /*
     * The port that the library would choose can be taken while it creates the files of the server. Neither the system
     * nor the tests of other modules assign these.
     */
    private static final int MIN_PORT = 10_100;
    private static final int MAX_PORT = 11_000;

    private PostgresServer() {}

    /** Starts a server, which the caller has to close. */
    static EmbeddedPostgres start() throws IOException {
        return EmbeddedPostgres.builder().setPort(freePort()).setPGStartupWait(Duration.ofMinutes(1)).start();
    }

    private static int freePort() throws IOException {
        while (true) {
            int port = ThreadLocalRandom.current().nextInt(MIN_PORT, MAX_PORT);
            try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return socket.getLocalPort();
            } catch (BindException e) {
                // Another process listens there.
            }
        }
    }
}
