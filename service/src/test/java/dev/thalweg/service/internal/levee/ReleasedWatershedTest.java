package dev.thalweg.service.internal.levee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.SqliteStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Documents that releases have stored for watershed's client. */
@Tag("gate")
class ReleasedWatershedTest {
    private static final Path DATA = Path.of(System.getProperty("thalweg.root"), "e2e/released/data");
    private static final ServerSettings SETTINGS = Levee
            .addTo(ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))).withLeveeResponses();

    /* The client's numbers begin at 41, and it has written two summaries. */
    @Test
    void servesTheLastSummaryAndTheLaterEdits(@TempDir Path folder) throws Exception {
        Files.copy(DATA.resolve("6f37161b/watershed/documents.sqlite"), folder.resolve("documents.sqlite"));
        try (SqliteStore store = SqliteStore.open(folder);
                ThalwegServer server = ThalwegServer.start(SETTINGS, store, outcomes -> new MemoryJournal());
                WatershedClient client = new WatershedClient(server.address(), "weir")) {
            assertThat(client.load()).isEqualTo("high water");
            int summarized = (int) client.connected.object("summaryContext").number("sequenceNumber");
            client.socket.push("requestOps", "{\"from\":" + summarized + "}");
            assertThat(client.next("type", "op").number("clientSequenceNumber")).isEqualTo(44);
            client.edit(45);
            assertThat(client.stored()).isEqualTo(45);
        }
    }

    @Test
    void listsTheVersionsOfAClientThatWaitsForAcknowledgements(@TempDir Path folder) throws Exception {
        Files.copy(DATA.resolve("36d8e4bc/watershed/documents.sqlite"), folder.resolve("documents.sqlite"));
        try (SqliteStore store = SqliteStore.open(folder);
                ThalwegServer server = ThalwegServer.start(SETTINGS, store, outcomes -> new MemoryJournal());
                WatershedClient client = new WatershedClient(server.address(), "weir")) {
            assertThat(client.load()).isEqualTo("high water");
            List<JsonObject> versions = client.versions(10);
            assertThat(versions).hasSize(2);
            assertThat(client.load(versions.getLast().string("sha"))).isEqualTo("low water");
            client.socket.push("requestOps", "{\"from\":0}");
            for (JsonObject version : versions.reversed()) {
                assertThat(client.next("type", "summaryAck").object("contents").string("handle"))
                        .isEqualTo(version.string("sha"));
            }
            assertThat(client.next("type", "op").number("clientSequenceNumber")).isEqualTo(5);
        }
    }

    @Test
    void oneRequestBringsMoreThanAPageOfEdits(@TempDir Path folder) throws Exception {
        try (FileSystem zip = FileSystems.newFileSystem(DATA.resolve("44f21930/watershed.zip"))) {
            Files.copy(zip.getPath("documents.sqlite"), folder.resolve("documents.sqlite"));
        }
        try (SqliteStore store = SqliteStore.open(folder);
                ThalwegServer server = ThalwegServer.start(SETTINGS, store, outcomes -> new MemoryJournal());
                WatershedClient client = new WatershedClient(server.address(), "weir")) {
            client.socket.push("requestOps", "{\"from\":0}");
            for (int edit = 1; edit <= 2100; edit++) {
                assertThat(client.next("type", "op").number("clientSequenceNumber")).isEqualTo(edit);
            }
        }
    }
}
