package dev.thalweg.server.storage.internal.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.StoreWrite.Put;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteStoreTest {
    private static final DocumentKey KEY = new DocumentKey("tenant", "a");
    private static final GitObject BLOB = GitBlob.of("a secret text");

    @TempDir
    Path directory;

    private SqliteDocuments store;

    private SqliteDocuments open() throws StoreException {
        return SqliteDocuments.open(directory.resolve("data"));
    }

    @BeforeEach
    void setUp() throws StoreException {
        store = open();
    }

    @AfterEach
    void tearDown() throws StoreException {
        store.close();
    }

    private static LoggedMessage message(int number) {
        return new LoggedMessage(number, false, "{\"sequenceNumber\":" + number + "}");
    }

    @Test
    void isSyncedAtEveryCommit() throws Exception {
        assertThat(store.settings()).containsEntry("journal_mode", "wal").containsEntry("synchronous", "2");
    }

    @Test
    void persistsAllDataAcrossRestarts() throws Exception {
        store.write(List.of(new Create(KEY, List.of(BLOB), BLOB.id(), 1000.5),
                new Append(KEY, List.of(message(1), message(2)), "{}", null)));
        store.close();
        store = open();
        assertThat(store.header(KEY)).isEqualTo(new DocumentStore.Header(1000.5, 2, "{}"));
        assertThat(store.messages(KEY, 0, 99, 99)).containsExactly(message(1), message(2));
        assertThat(store.object(KEY, BLOB.id())).isEqualTo(BLOB);
        store.write(List.of(new Append(KEY, List.of(message(3)), null, null)));
        assertThat(store.header(KEY).headSequenceNumber()).isEqualTo(3);
    }

    @Test
    void overwritesDeletedData() throws Exception {
        store.write(List.of(new Create(KEY, List.of(BLOB), BLOB.id(), 0)));
        store.close();
        Path file = directory.resolve("data/documents.sqlite");
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).contains("a secret text");
        store = open();
        assertThat(store.delete(KEY)).isTrue();
        store.close();
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain("a secret text");
    }

    @Test
    void canBeReadWhileAServiceUsesIt() throws Exception {
        store.write(List.of(new Create(KEY, List.of(BLOB), BLOB.id(), 0)));
        try (SqliteDocuments reader = SqliteDocuments.openForReading(directory.resolve("data"))) {
            store.write(List.of(new Append(KEY, List.of(message(1)), null, null)));
            await().untilAsserted(() -> assertThat(reader.messages(KEY, 0, 9, 9)).containsExactly(message(1)));
            assertThatThrownBy(() -> reader.delete(KEY)).hasMessageContaining("was opened for reading");
        }
        assertThatThrownBy(() -> SqliteDocuments.openForReading(directory)).hasMessageContaining("no documents.sqlite");
    }

    @Test
    void copiesPagesFromTheWriteAheadLogWhileItIsOpen() throws Exception {
        Path file = directory.resolve("data/documents.sqlite");
        store.write(List.of(new Create(KEY, List.of(BLOB), BLOB.id(), 0)));
        long empty = Files.size(file);
        byte[] incompressible = new byte[1_000_000];
        new Random(1).nextBytes(incompressible);
        store.write(List.of(new Put(KEY, List.of(new GitBlob(incompressible)))));
        await().untilAsserted(() -> assertThat(Files.size(file)).isGreaterThan(empty + 1_000_000));
        assertThat(store.object(KEY, BLOB.id())).isEqualTo(BLOB);
    }

    @Test
    void onlyOneProcessCanUseAFolder() {
        assertThatThrownBy(this::open).isInstanceOf(StoreException.class).hasMessageContaining("another process");
    }
}
