package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The service reports fatal errors once. */
class FatalErrorTest {
    @Test
    void theFirstErrorIsReportedAndItsRequestAnswered() throws Exception {
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withEndpoint("/memory", request -> {
            throw new OutOfMemoryError("for a test");
        }).withEndpoint("/bug", request -> {
            throw new IllegalStateException("for a test");
        })).withFatalErrors(reported::add);
        try (TestServer server = TestServer.start(new MemoryStore(), settings)) {
            assertThat(server.post("/bug", "", "{}").statusCode()).isEqualTo(500);
            assertThat(reported).isEmpty();
            for (int i = 0; i < 2; i++) {
                assertThat(server.post("/memory", "", "{}").statusCode()).isEqualTo(500);
            }
            // The response is sent first.
            await().until(() -> !reported.isEmpty());
            assertThat(reported).singleElement().isInstanceOf(OutOfMemoryError.class);
        }
    }

    @Test
    void errorsOnThreadsAndNestedOnesAreReported() throws Exception {
        List<Throwable> reported = new CopyOnWriteArrayList<>();
        FatalErrors errors = new FatalErrors(reported::add);
        Thread thread = errors.threads("test").newThread(() -> {
            throw new IllegalStateException(new OutOfMemoryError("for a test"));
        });
        thread.start();
        thread.join();
        assertThat(reported).singleElement().isInstanceOf(OutOfMemoryError.class);
        assertThat(errors.check(new StackOverflowError())).isFalse();
    }
}
