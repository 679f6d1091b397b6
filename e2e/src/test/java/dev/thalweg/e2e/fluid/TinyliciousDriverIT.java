package dev.thalweg.e2e.fluid;

import dev.thalweg.e2e.support.Tinylicious;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The driver with Fluid's development service. */
@Tag("interop")
class TinyliciousDriverIT extends DriverContract {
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
    String url() {
        return service.url();
    }

    @Override
    int missingDocument() {
        return 0;
    }
}
