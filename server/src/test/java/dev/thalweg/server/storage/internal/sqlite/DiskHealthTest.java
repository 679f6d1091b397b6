package dev.thalweg.server.storage.internal.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskHealthTest {
    @TempDir
    Path folder;

    @Test
    void noticesThatAnotherProgramHasLockedTheDatabase() throws Exception {
        try (SqliteDocuments store = SqliteDocuments.open(folder);
                Connection other = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"));
                Statement statement = other.createStatement()) {
            statement.execute("BEGIN IMMEDIATE");
            assertThatThrownBy(
                    () -> store.write(List.of(new StoreWrite.Put(new DocumentKey("acme", "plan"), List.of()))))
                    .isInstanceOf(StoreException.class);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> "The service's database cannot be written".equals(store.writeHealth().problem()));
            statement.execute("ROLLBACK");
            await().atMost(Duration.ofMinutes(1)).until(() -> store.writeHealth().problem() == null);
        }
    }

    /** A missing folder has 0 usable bytes, like a full disk and one whose size is unknown. */
    @Test
    void triesToWriteIfNoBytesAreFree() throws Exception {
        Path data = folder.resolve("data");
        DiskHealth disk = new DiskHealth(data, () -> null);
        try {
            await().until(() -> "The service's disk cannot be written".equals(disk.problem()));
            Files.createDirectory(data);
            await().until(() -> disk.problem() == null);
            await().untilAsserted(() -> assertThat(data).isEmptyDirectory());
        } finally {
            disk.writes().close();
        }
    }
}
