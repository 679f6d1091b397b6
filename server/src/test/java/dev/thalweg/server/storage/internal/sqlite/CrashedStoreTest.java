package dev.thalweg.server.storage.internal.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite.Append;
import dev.thalweg.server.storage.StoreWrite.Create;
import dev.thalweg.server.storage.internal.ReadOnlySqlite;
import dev.thalweg.server.storage.internal.TransactionalStore;
import dev.thalweg.storage.GitBlob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens copies of a folder that were made while a store used it, like after a crash. */
class CrashedStoreTest {
    private static final DocumentKey KEY = new DocumentKey("tenant", "a");
    private static final List<String> FILES = List.of(AppendLog.NAME, "documents.sqlite", "documents.sqlite-wal",
            "thalweg.lock");

    @TempDir
    Path directory;

    private Path data;
    private SqliteDocuments store;
    private int copies;

    @BeforeEach
    void setUp() throws StoreException {
        data = directory.resolve("data");
        store = SqliteDocuments.open(data);
    }

    @AfterEach
    void tearDown() throws StoreException {
        store.close();
    }

    private Path crash() throws IOException {
        Path copy = Files.createDirectory(directory.resolve("copy" + copies++));
        // A crash leaves all files as they were at one moment, but the store moves data between them in the background.
        do {
            for (String name : FILES) {
                Files.copy(data.resolve(name), copy.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        } while (hasChangedSince(copy));
        return copy;
    }

    private boolean hasChangedSince(Path copy) throws IOException {
        for (String name : FILES) {
            if (Files.mismatch(data.resolve(name), copy.resolve(name)) != -1) {
                return true;
            }
        }
        return false;
    }

    private static Append append(DocumentKey key, int number, String text) {
        return new Append(key, List.of(new LoggedMessage(number, false, text)), null, null);
    }

    private static int version(Path folder) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("documents.sqlite"));
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("PRAGMA user_version")) {
            return row.getInt(1);
        }
    }

    @Test
    void hasMessagesThatWereNotInTheDatabase() throws Exception {
        store.write(List.of(new Create(KEY, List.of(), "0", 0)));
        store.write(List.of(append(KEY, 1, "first")));
        store.write(List.of(append(KEY, 2, "second")));
        Path crashed = crash();
        Path other = crash();
        try (SqliteDocuments restarted = SqliteDocuments.open(crashed)) {
            assertThat(restarted.header(KEY).headSequenceNumber()).isEqualTo(2);
            restarted.write(List.of(append(KEY, 3, "third")));
            assertThat(restarted.messages(KEY, 0, 9, 9)).extracting(LoggedMessage::json)
                    .containsExactly("first", "second", "third");
        }
        try (SqliteDocuments reader = SqliteDocuments.openForReading(other)) {
            assertThat(reader.messages(KEY, 0, 9, 9)).hasSize(2);
        }
    }

    @Test
    void cannotBeOpenedByReleasesThatWouldMissMessages() throws Exception {
        assertThat(version(crash())).isEqualTo(4);
        store.close();
        assertThat(version(data)).isEqualTo(3);
        assertThat(data.resolve(AppendLog.NAME)).doesNotExist();
        store = SqliteDocuments.open(data);
    }

    /* Returns a folder whose messages are only in the log, however soon the store commits them. */
    private Path crashWithMessages(String... texts) throws Exception {
        store.write(List.of(new Create(KEY, List.of(), "0", 0)));
        Path crashed = crash();
        try (AppendLog log = AppendLog.open(crashed.resolve(AppendLog.NAME))) {
            for (int i = 0; i < texts.length; i++) {
                log.add(List.of(append(KEY, i + 1, texts[i])));
            }
        }
        return crashed;
    }

    private static SqliteDocuments snapshot(Path folder) throws Exception {
        ReadOnlySqlite database = ReadOnlySqlite.open(folder.resolve("documents.sqlite"));
        try {
            return SqliteDocuments.snapshot(database);
        } catch (StoreException e) {
            database.close();
            throw e;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "truncated", "damaged"})
    void needsTheLogUnlessItsLossIsAccepted(String problem) throws Exception {
        Path crashed = crashWithMessages("first", "second", "third");
        Path log = crashed.resolve(AppendLog.NAME);
        String bytes = Files.readString(log, StandardCharsets.ISO_8859_1);
        switch (problem) {
            case "missing" -> Files.delete(log);
            case "truncated" -> Files.writeString(log, "");
            default -> Files.writeString(log, bytes.replace("second", "sekond"), StandardCharsets.ISO_8859_1);
        }
        // Twice, because the first attempt must not create an empty file that the second one accepts.
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> SqliteDocuments.open(crashed)).hasMessageStartingWith(log + " is ")
                    .hasMessageContaining(problem);
        }
        assertThatThrownBy(() -> SqliteDocuments.openForReading(crashed)).hasMessageContaining(problem);
        assertThatThrownBy(() -> snapshot(crashed)).hasMessageContaining(problem);
        Path accepted = Files.createFile(crashed.resolve("accept-lost-edits"));
        try (SqliteDocuments restarted = SqliteDocuments.open(crashed)) {
            assertThat(restarted.header(KEY).headSequenceNumber()).isEqualTo(problem.equals("damaged") ? 1 : 0);
        }
        assertThat(accepted).doesNotExist();
    }

    @Test
    void isReadWithoutBeingChanged() throws Exception {
        Path crashed = crashWithMessages("first", "second", "third");
        Map<Path, byte[]> before = new HashMap<>();
        for (String name : List.of("documents.sqlite", "documents.sqlite-wal", AppendLog.NAME)) {
            before.put(crashed.resolve(name), Files.readAllBytes(crashed.resolve(name)));
        }
        try (SqliteDocuments reader = snapshot(crashed)) {
            assertThat(reader.header(KEY).headSequenceNumber()).isEqualTo(3);
            assertThat(reader.messages(KEY, 1, 9, 1)).extracting(LoggedMessage::json).containsExactly("second");
            assertThat(reader.page(KEY, 0, 9, 9, 11)).hasSize(2);
        }
        for (Map.Entry<Path, byte[]> file : before.entrySet()) {
            assertThat(Files.mismatch(file.getKey(), Files.write(directory.resolve("before"), file.getValue())))
                    .as("%s", file.getKey()).isEqualTo(-1);
        }
    }

    @Test
    void snapshotsDoNotChange() throws Exception {
        store.write(List.of(new Create(KEY, List.of(), "0", 0)));
        store.write(List.of(append(KEY, 1, "first")));
        try (SqliteDocuments reader = snapshot(data)) {
            store.write(List.of(append(KEY, 2, "second")));
            store.delete(KEY);
            assertThat(reader.messages(KEY, 0, 9, 9)).extracting(LoggedMessage::json).containsExactly("first");
        }
    }

    @Test
    void hasAllOfATransactionOrNothing() throws Exception {
        store.write(List.of(new Create(KEY, List.of(), "0", 0)));
        store.write(List.of(append(KEY, 1, "first")));
        TransactionalStore.Work changes = changed -> {
            changed.replaceLog(KEY, List.of(new LoggedMessage(7, false, "seventh")));
            changed.write(List.of(append(KEY, 8, "eighth")));
        };
        assertThatThrownBy(() -> store.atomically(changed -> {
            changes.run(changed);
            assertThat(changed.header(KEY)).isNotNull();
            throw new IllegalStateException("interrupted");
        })).hasMessage("interrupted");
        try (SqliteDocuments restarted = SqliteDocuments.open(crash())) {
            assertThat(restarted.messages(KEY, 0, 9, 9)).extracting(LoggedMessage::json).containsExactly("first");
        }
        store.atomically(changes);
        try (SqliteDocuments restarted = SqliteDocuments.open(crash())) {
            assertThat(restarted.messages(KEY, 0, 9, 9)).extracting(LoggedMessage::json)
                    .containsExactly("seventh", "eighth");
        }
    }

    @Test
    void losesAndRepeatsNothingAtRandomTimes() throws Exception {
        Random random = new Random(7);
        Map<DocumentKey, List<String>> expected = new HashMap<>();
        for (int step = 0; step < 400; step++) {
            DocumentKey key = new DocumentKey("tenant", "d" + random.nextInt(3));
            List<String> texts = expected.get(key);
            if (texts == null) {
                store.write(List.of(new Create(key, List.of(GitBlob.of("x")), "0", 0)));
                expected.put(key, new ArrayList<>());
            } else if (random.nextInt(25) == 0) {
                // A document with the same name starts again from the first sequence number.
                store.delete(key);
                expected.remove(key);
            } else {
                String text = step + "-".repeat(random.nextInt(10) == 0 ? 30_000 : random.nextInt(3000));
                store.write(List.of(append(key, texts.size() + 1, text)));
                texts.add(text);
            }
            if (random.nextInt(20) == 0) {
                try (SqliteDocuments restarted = SqliteDocuments.open(crash())) {
                    Map<DocumentKey, List<String>> found = new HashMap<>();
                    for (DocumentKey each : restarted.documents(null, 99)) {
                        found.put(each,
                                restarted.messages(each, 0, 999, 999).stream().map(LoggedMessage::json).toList());
                    }
                    assertThat(found).isEqualTo(expected);
                }
            }
        }
    }
}
