package dev.thalweg.service.internal.console;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenDocumentsTest {
    @Test
    void showsNothingOfAnEarlierDocumentWithTheSameName() throws Exception {
        DocumentKey key = new DocumentKey("tinylicious", "plan");
        MemoryStore store = new MemoryStore();
        try (OpenDocuments documents = new OpenDocuments(store)) {
            for (String name : List.of("earlier", "later")) {
                try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                        store);
                        ThalwegClient client = ThalwegClient.at(server.address(),
                                new InsecureTokenProvider("12345", "Ada"))) {
                    SharedDocument<SharedMap> plan = join(client.open("plan"));
                    plan.edit(map -> map.set(name, JsonValue.of(1)));
                    join(plan.synced());
                }
                assertThat(documents.<String>read(key, document -> document.values().toJson()))
                        .isEqualTo("{\"root\":{\"" + name + "\":1}}");
                store.delete(key);
            }
        }
    }
}
