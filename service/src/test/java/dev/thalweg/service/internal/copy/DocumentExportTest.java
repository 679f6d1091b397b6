package dev.thalweg.service.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.embedded.internal.export.ExportReader;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.io.BufferedReader;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DocumentExportTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));
    private static final DocumentKey POLL = new DocumentKey("tinylicious", "poll");

    private static String export(ManagedStore store, int sequenceNumber) throws Exception {
        StringWriter output = new StringWriter();
        ExportWriter.write(store, POLL, sequenceNumber, output);
        return output.toString();
    }

    private static DocumentKey read(ManagedStore store, String file, String id) throws Exception {
        return ExportReader.read(store, new BufferedReader(new StringReader(file)),
                new DocumentKey("tinylicious", id));
    }

    private static SharedDocument<SharedCounter> open(ThalwegClient client, String id) throws Exception {
        return client.open(id, TYPE).get(60, TimeUnit.SECONDS);
    }

    @Test
    void clientsContinueFromAnEarlierState() throws Exception {
        MemoryStore store = new MemoryStore();
        try (ThalwegServer service = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store);
                ThalwegClient client = ThalwegClient.at(service.address(),
                        new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<SharedCounter> poll = open(client, "poll");
            poll.edit(counter -> counter.increment(3));
            poll.synced().get(60, TimeUnit.SECONDS);
            int three = store.header(POLL).headSequenceNumber();
            poll.edit(counter -> counter.increment(4));
            poll.synced().get(60, TimeUnit.SECONDS);

            String file = export(store, three);
            JsonObject json = (JsonObject) JsonValue.parse(file);
            assertThat(json.array("messages").values()).hasSize(three);
            read(store, file, "earlier");
            read(store, export(store, -1), "latest");
            SharedDocument<SharedCounter> earlier = open(client, "earlier");
            SharedDocument<SharedCounter> latest = open(client, "latest");
            earlier.edit(counter -> counter.increment(10));
            await().until(() -> earlier.<Long>read(SharedCounter::value) == 13);
            await().until(() -> latest.<Long>read(SharedCounter::value) == 7);
            assertThat(poll.<Long>read(SharedCounter::value)).isEqualTo(7);
            assertThat(DocumentValues.read(store, POLL, three).toJson()).isEqualTo("{\"count\":3}");
            assertThat(DocumentValues.read(store, POLL, -1).toJson()).isEqualTo("{\"count\":7}");

            assertThatThrownBy(() -> read(store, file, "latest")).hasMessage(
                    "There is a document tinylicious/latest already");
            assertThatThrownBy(() -> export(store, 999)).hasMessageContaining("was 999");
            for (String damaged : List.of("", "{}", file.substring(0, file.length() / 2),
                    file.replaceFirst("\n.*?\n", "\n"))) {
                assertThatThrownBy(() -> read(store, damaged, "damaged")).isInstanceOf(ProtocolException.class);
                assertThat(store.header(new DocumentKey("tinylicious", "damaged"))).isNull();
            }
        }
    }
}
