package dev.thalweg.e2e.fluid;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.platform.Platform;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.internal.MemoryStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The driver for programs in the process of the service. */
class EmbeddedDriverIT extends DriverContract {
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
    ServiceFactory factory(Platform platform) {
        return server.access(DocumentAccess.writer(ServiceEndpoint.DEVELOPMENT_TENANT, "Ada")).apply(platform);
    }

    @Override
    String url() {
        return "http://127.0.0.1:" + server.port();
    }

    @Override
    int missingDocument() {
        return 404;
    }
}
