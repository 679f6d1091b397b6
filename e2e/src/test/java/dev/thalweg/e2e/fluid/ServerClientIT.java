package dev.thalweg.e2e.fluid;

import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Clients on the JVM with Thalweg's service. */
class ServerClientIT extends ClientContract {
    private static ThalwegServer server;

    @BeforeAll
    static void start() throws ServerException {
        server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new MemoryStore());
    }

    @AfterAll
    static void stop() throws ServerException {
        server.close();
    }

    @Override
    int port() {
        return server.port();
    }
}
