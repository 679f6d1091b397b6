package dev.thalweg.e2e.fluid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.e2e.support.StockClient;
import dev.thalweg.e2e.support.StockDocument;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.DocumentVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fluid's unmodified client for its production service, in its mode {@code remote}, together with a Java client. It finds
 * documents by session discovery, and reads and writes each summary in one request.
 */
@Tag("interop")
class AzureClientIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofMillis(20);
    private static final String TENANT = "acme";
    private static final Map<String, String> OBJECTS = Map.of("map", "map", "counter", "counter", "string", "string",
            "tree", "tree");

    @TempDir
    Path folder;

    private record Parts(SharedMap map, SharedCounter counter) {}

    private static StockClient login(AccountsService service, String name, String log) throws Exception {
        return StockClient.start(service.port(), log, TENANT, AccountsService.email(name), AccountsService.PASSWORD);
    }

    private static int latest(ThalwegClient client, String id) {
        List<DocumentVersion> versions = client.versions(id).join();
        Integer latest = versions.get(0).sequenceNumber();
        return versions.size() == 1 || latest == null ? 0 : latest;
    }

    @Test
    void clientsShareADocumentAndLoadItsSummary() throws Exception {
        DocumentType<Parts> type = DocumentType.of(parts -> new Parts(parts.object("map", SharedMap.TYPE),
                parts.object("counter", SharedCounter.TYPE)));
        try (AccountsService service = AccountsService.start(folder, TENANT,
                Map.of("Ada", "member", "Ben", "member", "Cleo", "member"));
                StockClient ada = login(service, "Ada", "azure-ada");
                StockClient ben = login(service, "Ben", "azure-ben");
                ThalwegClient cleo = service.client("Cleo")) {
            StockDocument hers = ada.create(OBJECTS, "2");
            hers.call("map", "set", "title", "before attaching");
            String id = hers.attach();
            // The first client that connects is elected to write the summaries.
            hers.connected();
            StockDocument his = ben.open(id, OBJECTS, "2");
            SharedDocument<Parts> java = cleo.openExisting(id, type).join();
            java.edit(parts -> {
                parts.map().set("java", JsonValue.of("edits, too"));
                parts.counter().increment(2);
            });
            his.call("counter", "increment", 3);
            his.call("string", "insertText", 0, "Hello");
            hers.upload("a picture", "map", "attachment");
            await().atMost(PATIENCE).pollInterval(LOOK).untilAsserted(() -> {
                assertThat(hers.state()).isEqualTo(his.state());
                assertThat(hers.state("counter")).isEqualTo(JsonValue.of(5));
                assertThat(hers.state("map").toJson()).contains("before attaching", "edits, too", "attachment");
            });

            // The elected client writes a summary after a hundred edits, and another one after more.
            int first = summarized(cleo, id, hers, 0);
            int second = summarized(cleo, id, hers, first);
            java.edit(parts -> parts.map().set("after", JsonValue.of("the summary")));
            java.synced().join();
            try (StockClient late = login(service, "Ada", "azure-late")) {
                StockDocument loaded = late.open(id, OBJECTS, "2");
                await().atMost(PATIENCE).pollInterval(LOOK).untilAsserted(() -> {
                    assertThat(loaded.state()).isEqualTo(hers.state());
                    assertThat(loaded.state("map").toJson()).contains("the summary");
                });
                assertThat(loaded.download("map", "attachment")).isEqualTo("a picture");
                assertThat(late.requests()).anyMatch(url -> url.contains("/documents/acme/session/" + id))
                        .anyMatch(url -> url.contains("/repos/acme/git/summaries/latest"))
                        .noneMatch(url -> url.contains("/git/trees"));
                assertThat(late.openFirst(id, OBJECTS, "2").state("map").toJson())
                        .isEqualTo("{\"title\":\"before attaching\"}");
                assertThat(late.fetched(id)).isNotEmpty().allMatch(from -> from >= second);
            }
            assertThat(hers.connection().toJson()).contains("\"closed\":false");
        }
    }

    /* Edits until there is a later summary, and returns its sequence number. */
    private static int summarized(ThalwegClient client, String id, StockDocument document, int before) {
        for (int i = 0; i < 120; i++) {
            document.call("map", "set", "k" + i % 10, i);
        }
        document.saved();
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(100)).until(() -> latest(client, id) > before);
        return latest(client, id);
    }
}
