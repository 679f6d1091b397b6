package dev.thalweg.e2e.fluid;

import dev.thalweg.e2e.support.Tinylicious;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** Clients on the JVM with Fluid's development service. */
@Tag("interop")
@Tag("deep")
class TinyliciousClientIT extends ClientContract {
    private static Tinylicious service;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        service = Tinylicious.start();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (service != null) {
            service.close();
        }
    }

    @Override
    int port() {
        return service.port();
    }
}
