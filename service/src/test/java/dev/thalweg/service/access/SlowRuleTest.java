package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SlowRuleTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("map", SharedMap.TYPE));

    @Test
    void aNewDocumentWhoseRuleIsTooSlowIsNotCreated() throws Exception {
        CompletableFuture<Void> release = new CompletableFuture<>();
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))
                .withLimits(ResourceLimits.DEFAULT.with(Limit.CHECK_TIME, 100))
                .withRule(EditRule.of(TYPE, "slow"::equals, edit -> release.join()));
        try (ThalwegServer server = ThalwegServer.start(settings, new MemoryStore(), outcomes -> new MemoryJournal());
                ThalwegClient client = ThalwegClient.at("http://127.0.0.1:" + server.port(),
                        new InsecureTokenProvider("12345", "Ada"))) {
            assertThatThrownBy(() -> client.open("slow", TYPE).join())
                    .hasMessageContaining("503: The document could not be checked within 500 ms");
            client.open("other", TYPE).join().close();
            release.complete(null);
            assertThatThrownBy(() -> client.openExisting("slow", TYPE).join()).hasMessageContaining("no document");
        } finally {
            release.complete(null);
        }
    }
}
