package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.process.ContainerClient;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class EarlyCloseTest {
    @Test
    void aClientThatClosesWhileTheDocumentIsLoadedDoesNotStayInTheQuorum() throws Exception {
        CompletableFuture<Void> loading = new CompletableFuture<>();
        CompletableFuture<Void> closed = new CompletableFuture<>();
        CompletableFuture<Void> left = new CompletableFuture<>();
        ServerMonitor monitor = new ServerMonitor() {
            @Override
            public void loaded(DocumentKey document, int sequenceNumber) {
                loading.complete(null);
                join(closed);
            }

            @Override
            public void left(DocumentKey document, String clientId) {
                left.complete(null);
            }
        };
        try (TestServer server = TestServer.start(new MemoryStore(),
                ServerSettings.of(ServerOptions.DEFAULT).withMonitor(monitor));
                ContainerClient client = ReplicaService.containers(server, "ada")) {
            Container container = join(client.createContainer(ReplicaService.SCHEMA));
            DocumentKey key = new DocumentKey(TestServer.TENANT, join(client.attach(container)));
            join(loading);
            join(client.run(container::dispose));
            closed.complete(null);
            join(left);

            assertThat(join(server.started().<Boolean>run(key, OpenDocument::hasWriters))).isFalse();
        }
    }
}
