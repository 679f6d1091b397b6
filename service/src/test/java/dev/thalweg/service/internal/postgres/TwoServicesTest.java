package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Two services share a database, and clients of both write to the same document. */
class TwoServicesTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));

    @Test
    void noOperationIsLostOrRepeated() throws Exception {
        try (PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                ThalwegServer first = service(database);
                ThalwegServer second = service(database);
                ThalwegClient one = client(first);
                ThalwegClient other = client(second)) {
            SharedDocument<SharedCounter> hers = open(one);
            SharedDocument<SharedCounter> his = open(other);
            for (int i = 0; i < 5; i++) {
                increment(hers, 10);
                increment(his, 10);
            }
            // The last writer has received the operations of both services.
            assertThat(his.<Long>read(SharedCounter::value)).isEqualTo(100);
            try (PostgresStore store = new PostgresStore(database)) {
                DocumentKey key = new DocumentKey("tinylicious", "shared");
                List<LoggedMessage> messages = store.messages(key, 0, Integer.MAX_VALUE, Integer.MAX_VALUE);
                assertThat(messages).hasSize(store.header(key).headSequenceNumber());
                assertThat(messages.get(messages.size() - 1).sequenceNumber()).isEqualTo(messages.size());
            }
        }
    }

    private static void increment(SharedDocument<SharedCounter> document, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            document.edit(counter -> counter.increment(1));
        }
        document.synced().get(60, TimeUnit.SECONDS);
    }

    private static ThalwegServer service(PostgresDatabase database) throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), new PostgresStore(database),
                outcomes -> new MemoryJournal());
    }

    private static ThalwegClient client(ThalwegServer service) {
        return ThalwegClient.at(service.address(), new InsecureTokenProvider("12345", "Ada"));
    }

    private static SharedDocument<SharedCounter> open(ThalwegClient client) throws Exception {
        return client.open("shared", TYPE).get(60, TimeUnit.SECONDS);
    }
}
