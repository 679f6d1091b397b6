package dev.thalweg.service.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.SqliteStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A document that release 6f37161b has stored for a client whose numbers begin at 41, with two summaries. */
@Tag("gate")
class ReleasedWatershedTest {
    @Test
    void servesTheLastSummaryAndTheLaterEdits(@TempDir Path folder) throws Exception {
        Files.copy(Path.of(System.getProperty("thalweg.root"), "e2e/released/data/6f37161b/watershed/documents.sqlite"),
                folder.resolve("documents.sqlite"));
        ServerSettings settings = Levee.addTo(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)))
                .withLeveeResponses();
        try (SqliteStore store = SqliteStore.open(folder);
                ThalwegServer server = ThalwegServer.start(settings, store, outcomes -> new MemoryJournal());
                WatershedClient client = new WatershedClient(server.address(), "weir")) {
            assertThat(client.load()).isEqualTo("high water");
            int summarized = (int) client.connected.object("summaryContext").number("sequenceNumber");
            client.socket.push("requestOps", "{\"from\":" + summarized + "}");
            assertThat(client.next("type", "op").number("clientSequenceNumber")).isEqualTo(44);
            client.edit(45);
            assertThat(client.stored()).isEqualTo(45);
        }
    }
}
