package dev.thalweg.service.internal.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.copy.DocumentValues;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The service reads strings: for its summaries, and for the values that the console and the export show. */
class StringSummariesTest {
    private static final DocumentType<SharedString> TYPE = DocumentType
            .of(parts -> parts.object("note", SharedString.TYPE));
    private static final DocumentKey KEY = new DocumentKey("tinylicious", "minutes");

    @Test
    void theServiceSummarizesAndExportsAString() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(10, 1000, 60_000));
                ThalwegServer server = ThalwegServer.start(ServerSettings
                        .of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)).withMonitor(summaries), store,
                        outcomes -> new MemoryJournal(1_000_000));
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            summaries.start(server, store);
            try (SharedDocument<SharedString> minutes = client.open("minutes", TYPE).get(60, TimeUnit.SECONDS)) {
                for (int i = 0; i < 100; i++) {
                    minutes.edit(note -> note.insertText(0, "x"));
                }
                minutes.edit(note -> note.replaceText(1, 100, "yz", JsonObject.of("bold", JsonValue.of(true))));
                minutes.synced().get(60, TimeUnit.SECONDS);
            }
            await().atMost(Duration.ofSeconds(60)).until(() -> Version.latest(store, KEY).sequenceNumber() > 0);
            assertThat(DocumentValues.read(store, KEY, -1)).isEqualTo(JsonValue.parse("""
                    {"note":{"segments":["x",{"text":"yz","props":{"bold":true}}],"intervals":{}}}"""));
            SharedDocument<SharedString> again = client.open("minutes", TYPE).get(60, TimeUnit.SECONDS);
            assertThat(again.<String>read(SharedString::getText)).isEqualTo("xyz");
        }
    }
}
