package dev.thalweg.server.storage.internal.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitBlob;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriterConnectionTest {
    private static final DocumentKey KEY = new DocumentKey("t", "d");

    @Test
    void writesAgainWhenAFullDiskHasSpace(@TempDir Path directory) throws Exception {
        boolean[] full = {true};
        Path file = directory.resolve("documents.sqlite");
        WriterConnection writer = new WriterConnection(() -> {
            Connection connection = SqliteSchema.openForWriting(file);
            if (full[0]) {
                // SQLite handles a file of this size like a full disk, and rolls back the transaction itself.
                connection.setAutoCommit(true);
                try (Statement statement = connection.createStatement()) {
                    statement.execute("PRAGMA max_page_count = 60");
                }
                connection.setAutoCommit(false);
            }
            return connection;
        }, () -> SqliteSchema.openForCheckpoints(file), AppendLog.open(directory.resolve(AppendLog.NAME)));
        writer.write(List.of(new StoreWrite.Create(KEY, List.of(), "0".repeat(40), 0)));
        byte[] incompressible = new byte[1_000_000];
        new Random(1).nextBytes(incompressible);
        StoreWrite large = new StoreWrite.Put(KEY, List.of(new GitBlob(incompressible)));
        for (int i = 0; i < 3; i++) {
            assertThatThrownBy(() -> writer.write(List.of(large))).isInstanceOf(StoreException.class)
                    .hasMessageContaining("full");
        }
        writer.write(List.of(new StoreWrite.Put(KEY, List.of(new GitBlob(new byte[10])))));
        full[0] = false;
        assertThatThrownBy(() -> writer.write(List.of(large))).hasMessageContaining("full");
        writer.write(List.of(large));
        writer.close();
        try (SqliteDocuments store = SqliteDocuments.open(directory)) {
            assertThat(store.object(KEY, new GitBlob(incompressible).id())).isNotNull();
        }
    }

    @Test
    void appendsAfterAnOperationThatTheDiskHadNoSpaceFor(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("documents.sqlite");
        WriterConnection writer = new WriterConnection(() -> {
            Connection connection = SqliteSchema.openForWriting(file);
            connection.setAutoCommit(true);
            try (Statement statement = connection.createStatement()) {
                statement.execute("PRAGMA max_page_count = 60");
            }
            connection.setAutoCommit(false);
            return connection;
        }, () -> SqliteSchema.openForCheckpoints(file), AppendLog.open(directory.resolve(AppendLog.NAME)));
        writer.write(List.of(new StoreWrite.Create(KEY, List.of(), "0".repeat(40), 0)));
        for (int number = 1; number <= 3; number++) {
            StoreWrite large = append(number, "x".repeat(1_000_000));
            assertThatThrownBy(() -> writer.write(List.of(large))).isInstanceOf(StoreException.class)
                    .hasMessageContaining("full");
            writer.write(List.of(append(number, "y")));
        }
        writer.close();
        try (SqliteDocuments store = SqliteDocuments.open(directory)) {
            assertThat(store.messages(KEY, 0, 10, 10)).extracting(LoggedMessage::json).containsExactly("y", "y", "y");
        }
    }

    private static StoreWrite append(int number, String text) {
        return new StoreWrite.Append(KEY, List.of(new LoggedMessage(number, false, text)), null, null);
    }
}
