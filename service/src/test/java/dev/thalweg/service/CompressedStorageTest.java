package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.CompressingStore;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compression changes the size of the tables, and nothing that a store returns. */
class CompressedStorageTest {
    private static final DocumentKey KEY = new DocumentKey("tinylicious", "plan");

    @TempDir
    Path folder;
    private PostgresDatabase database;
    private ManagedStore store;

    private void open(String kind) throws Exception {
        database = kind.equals("postgres") ? PostgresDatabase.open(TestDatabase.create()) : null;
        store = database == null ? SqliteStore.open(folder) : new PostgresStore(database);
    }

    @AfterEach
    void close() throws Exception {
        store.close();
        if (database != null) {
            database.close();
        }
    }

    private long sql(String sql) throws Exception {
        try (Connection connection = database != null ? database.pool().getConnection()
                : DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"));
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return statement.getUpdateCount();
            }
            try (ResultSet row = statement.getResultSet()) {
                row.next();
                return row.getLong(1);
            }
        }
    }

    private boolean compress() throws StoreException {
        // SQLite compresses what it has committed, which a read causes.
        var unused = store.header(KEY);
        return ((CompressingStore) store).compressor().compress(KEY);
    }

    private static List<LoggedMessage> messages(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(number -> new LoggedMessage(number, number % 370 == 0,
                "{\"n\":" + number + ",\n\"text\":\"ü😀" + "word ".repeat(number % 40) + "\"}")).toList();
    }

    private static StoreWrite append(int first, int count) {
        return new StoreWrite.Append(KEY, messages(first, count), null, null);
    }

    private void create(int count) throws StoreException {
        store.write(List.of(new StoreWrite.Create(KEY, List.of(), "0", 0), append(1, count)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres"})
    void returnsWhatAStoreInMemoryReturns(String kind) throws Exception {
        open(kind);
        MemoryStore model = new MemoryStore();
        model.write(List.of(new StoreWrite.Create(KEY, List.of(), "0", 0), append(1, 1)));
        create(1);
        Random random = new Random(7);
        int head = 1;
        int segments = 0;
        for (int step = 0; step < 150; step++) {
            int after = random.nextInt(head + 1);
            int before = after + random.nextInt(1500);
            int limit = 1 + random.nextInt(600);
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    model.write(List.of(append(head + 1, limit)));
                    store.write(List.of(append(head + 1, limit)));
                    head += limit;
                }
                case 3 -> assertThat(store.deleteMessages(KEY, after, limit))
                        .isEqualTo(model.deleteMessages(KEY, after, limit));
                case 4 -> {
                    if (limit < 100) {
                        model.replaceLog(KEY, messages(head + 5, limit));
                        store.replaceLog(KEY, messages(head + 5, limit));
                        head += 4 + limit;
                    }
                }
                default -> segments += compress() ? 1 : 0;
            }
            int characters = random.nextInt(40_000);
            assertThat(store.messages(KEY, after, before, limit)).isEqualTo(model.messages(KEY, after, before, limit));
            assertThat(store.page(KEY, after, before, limit, characters))
                    .isEqualTo(model.page(KEY, after, before, limit, characters));
            assertThat(store.quorumMessages(KEY, after, before)).isEqualTo(model.quorumMessages(KEY, after, before));
            assertThat(store.header(KEY).headSequenceNumber()).isEqualTo(head);
        }
        assertThat(segments).isGreaterThan(10);
        assertThat(store.delete(KEY)).isTrue();
        assertThat(sql("SELECT count(*) FROM op_segment")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres"})
    void readersMissNothingWhileMessagesAreCompressed(String kind) throws Exception {
        open(kind);
        create(150);
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
            try {
                for (int first = 151; first < 3000; first += 150) {
                    assertThat(compress()).isTrue();
                    store.write(List.of(append(first, 150)));
                }
            } catch (StoreException e) {
                throw new AssertionError(e);
            }
        });
        while (!writing.isDone()) {
            int head = store.header(KEY).headSequenceNumber();
            assertThat(store.messages(KEY, head - 150, head + 1, 150)).isEqualTo(messages(head - 149, 150));
        }
        writing.join();
        assertThat(sql("SELECT sum(octet_length(bytes)) FROM op_segment") * 5)
                .isLessThan(sql("SELECT sum(length) FROM op_segment"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgres"})
    void objectsKeepTheirContentAndCountWithTheirOriginalSize(String kind) throws Exception {
        open(kind);
        GitBlob text = GitBlob.of("Roof and walls. ".repeat(5000));
        byte[] noise = new byte[50_000];
        new Random(1).nextBytes(noise);
        GitBlob image = new GitBlob(noise);
        store.write(List.of(new StoreWrite.Create(KEY, List.of(text, image), "0", 0)));
        assertThat(sql("SELECT sum(octet_length(bytes)) FROM object")).isBetween(50_000L, 51_000L);
        for (GitBlob blob : List.of(text, image)) {
            assertThat(store.object(KEY, blob.id()).body()).isEqualTo(blob.body());
            assertThat(store.objectInfo(KEY, blob.id()).kind()).isEqualTo("blob");
            assertThat(store.objectInfo(KEY, blob.id()).size()).isEqualTo(blob.body().length);
        }
        assertThat(store.usage(KEY.tenantId()).bytes()).isEqualTo(130_000);
        store.write(List.of(append(1, 500)));
        long used = store.usage(KEY.tenantId()).bytes();
        assertThat(compress()).isTrue();
        // SQLite counts the bytes of rows, of which each has three more than code units.
        assertThat(store.usage(KEY.tenantId()).bytes()).isBetween(used - 3 * 500, used);

        sql("UPDATE object SET bytes = substr(bytes, 1, 30)");
        assertThatThrownBy(() -> store.object(KEY, text.id())).isInstanceOf(StoreException.class)
                .hasMessageContaining(text.id()).hasMessageContaining("is damaged");
        sql("UPDATE op_segment SET bytes = substr(bytes, 1, 30)");
        assertThatThrownBy(() -> store.messages(KEY, 0, 9, 9)).isInstanceOf(StoreException.class)
                .hasMessageContaining("operations 1 to 499").hasMessageContaining("is damaged");
    }

    @Test
    void readingOneMessageAllocatesLessThanItsSegmentHas() throws Exception {
        open("sqlite");
        create(1001);
        assertThat(compress()).isTrue();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(store.messages(KEY, 9, 11, 1)).isEqualTo(messages(10, 1));
        long before = threads.getCurrentThreadAllocatedBytes();
        List<LoggedMessage> found = store.messages(KEY, 499, 501, 1);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(found).isEqualTo(messages(500, 1));
        assertThat(allocated).isLessThan(sql("SELECT sum(length) FROM op_segment"));
    }

    @Test
    void aDeletedDocumentLeavesNoRowsInFreePages() throws Exception {
        open("sqlite");
        create(1000);
        assertThat(compress()).isTrue();
        assertThat(store.delete(KEY)).isTrue();
        store.close();
        assertThat(Files.readString(folder.resolve("documents.sqlite"), StandardCharsets.ISO_8859_1).contains("word"))
                .isFalse();
    }

    @Test
    void aServiceCompressesWhatClientsEdit() throws Exception {
        open("sqlite");
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store);
                ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<SharedMap> document = client.open(KEY.documentId()).get();
            for (int i = 0; i < 120; i++) {
                JsonValue value = JsonValue.of(i);
                document.edit(map -> map.set("count", value));
                document.synced().get();
            }
            await().until(() -> sql("SELECT count(*) FROM op_segment") > 0);
            try (ThalwegClient other = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Bob"))) {
                SharedDocument<SharedMap> copy = other.open(KEY.documentId()).get();
                await().until(() -> JsonValue.of(119).equals(copy.read(map -> map.get("count"))));
            }
        }
    }
}
