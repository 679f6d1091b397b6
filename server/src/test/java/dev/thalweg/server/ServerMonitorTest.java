package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.protocol.Client;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A monitor receives the events of a service document. */
class ServerMonitorTest {
    private static final class Recorder implements ServerMonitor {
        final List<String> calls = new CopyOnWriteArrayList<>();

        @Override
        public void created(DocumentKey document) {
            calls.add("created");
        }

        @Override
        public void joined(DocumentKey document, String clientId, Client client) {
            calls.add("joined " + clientId);
        }

        @Override
        public void left(DocumentKey document, String clientId) {
            calls.add("left " + clientId);
        }

        @Override
        public void sequenced(DocumentKey document, int sequenceNumber) {
            calls.add("sequenced " + sequenceNumber);
        }
    }

    @Test
    void reportsClientsAndMessages() throws Exception {
        Recorder first = new Recorder();
        Recorder second = new Recorder();
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT)
                .withMonitor(ServerMonitor.of(List.of(first, second)));
        String clientId;
        try (TestServer server = TestServer.start(new MemoryStore(), settings)) {
            String id = server.create();
            assertThat(first.calls).containsExactly("created");
            try (RawClient client = RawClient.write(server, id)) {
                clientId = client.clientId();
                client.submit(1, "a");
                client.ops(2);
            }
            await().until(() -> first.calls.contains("left " + clientId));
        }
        assertThat(first.calls).startsWith("created", "joined " + clientId, "sequenced 1", "sequenced 2",
                "left " + clientId);
        assertThat(second.calls).isEqualTo(first.calls);
    }
}
