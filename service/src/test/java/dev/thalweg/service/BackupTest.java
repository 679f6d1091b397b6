package dev.thalweg.service;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.DocumentLease;
import dev.thalweg.service.internal.retention.Retention;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands backup, verify, restore and copy on the data of real services. */
class BackupTest {
    private static final String EVERYTHING = "1 service document, 1 local-first document, 1 user, 1 tenant and 1 webhook";

    @TempDir
    Path folder;

    private Path live;
    private Path backup;

    @BeforeEach
    void name() {
        live = folder.resolve("live #%");
        backup = folder.resolve("backup");
    }

    private Place filledFolder(int edits) throws Exception {
        return StoredService.filled(new Place.Folder(live), edits);
    }

    /* Returns a hash of each file. */
    private static Map<Path, Integer> files(Path folder) throws IOException {
        Map<Path, Integer> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return files;
    }

    static void execute(Place place, String... statements) throws Exception {
        try (Connection connection = switch (place) {
            case Place.Folder data -> DriverManager
                    .getConnection("jdbc:sqlite:" + data.path().resolve("documents.sqlite"));
            case Place.Database database -> DriverManager.getConnection(database.settings().url(), "postgres", "");
        }; Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"folder, database", "database, folder"})
    void restoresEverything(String from, String to) throws Exception {
        Place source = StoredService.filled(StoredService.place(from, live), 12);
        Place target = StoredService.place(to, folder.resolve("restored"));
        assertThat(ends(0, "backup", source, backup)).contains(EVERYTHING);
        Map<Path, Integer> written = files(backup);
        assertThat(ends(0, "verify", backup)).contains("is intact", EVERYTHING);
        assertThat(ends(0, "restore", backup, target)).contains("Restored", EVERYTHING);
        assertThat(ends(0, "restore", backup, target)).contains("already has");
        assertThat(ends(0, "verify", target)).contains(EVERYTHING);
        assertThat(StoredService.continued(target)).containsExactly(12, 12);
        try (Storage restored = Storage.open(target)) {
            assertThat(Database.open(restored.tables()).<List<String>>run(tables -> tables.list(row -> row.getString(1),
                    "SELECT first_key || ' ' || secret || ' ' || u.name FROM account_tenant, account_webhook,"
                            + " account_user AS u")))
                    .containsExactly("first signing Zoë");
        }
        assertThat(ends(1, "restore", backup, target)).contains("Nothing was restored", EVERYTHING);
        assertThat(StoredService.continued(target)).containsExactly(13, 13);
        ends(0, "export", backup, "tinylicious/poll", folder.resolve("poll.json"), "--values");
        assertThat(folder.resolve("poll.json")).hasContent("{\"count\":12}");
        assertThat(ends(1, "delete", backup, "tinylicious/poll")).contains("is a backup");
        assertThat(ends(1, "--port", 0, "--metrics", "off", "--data", backup.resolve("thalweg-generation-1")))
                .contains("is a backup");
        assertThat(files(backup)).isEqualTo(written);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"folder", "database"})
    @SuppressWarnings("try")
    void isConsistentWhileClientsEditAndOldDataIsDeleted(String kind) throws Exception {
        Place source = StoredService.place(kind, live);
        AtomicInteger acknowledged = new AtomicInteger();
        AtomicLong deleted = new AtomicLong();
        AtomicBoolean ended = new AtomicBoolean();
        List<Integer> before = new ArrayList<>();
        // With this clock, each run deletes everything before the latest summary.
        try (StoredService service = new StoredService(source);
                Retention retention = Retention.start(service.storage.documents(), Duration.ofSeconds(1),
                        () -> System.currentTimeMillis() + 60_000, gone -> deleted.addAndGet(gone.operations()))) {
            FutureTask<Boolean> editing = new FutureTask<>(() -> {
                while (!ended.get()) {
                    service.edit();
                    acknowledged.incrementAndGet();
                }
                return true;
            });
            new Thread(editing).start();
            try {
                for (int i = 0; i < 3; i++) {
                    long earlier = deleted.get();
                    await().atMost(Duration.ofSeconds(60)).until(() -> editing.isDone() || deleted.get() > earlier);
                    before.add(acknowledged.get());
                    ends(0, "backup", source, backup);
                    ends(0, "restore", backup, folder.resolve("restored" + i));
                }
            } finally {
                ended.set(true);
                editing.get(60, TimeUnit.SECONDS);
            }
        }
        for (int i = 0; i < before.size(); i++) {
            int least = before.get(i);
            assertThat(StoredService.continued(new Place.Folder(folder.resolve("restored" + i))))
                    .allMatch(edits -> edits >= least && edits <= acknowledged.get());
        }
    }

    @Tag("slow")
    @Test
    void needsOnlyARoleThatReads() throws Exception {
        Place source = StoredService.filled(StoredService.place("database", live), 1);
        execute(source, "CREATE ROLE saving LOGIN", "ALTER ROLE saving SET default_transaction_read_only = on",
                "GRANT USAGE ON SCHEMA thalweg TO saving", "GRANT SELECT ON ALL TABLES IN SCHEMA thalweg TO saving",
                "REVOKE SELECT ON thalweg.cluster_node FROM saving");
        Map<String, String> login = Map.of("THALWEG_DATABASE_USER", "saving");
        CommandResult saved = CommandResult.of(login, "backup", source.toString().replace("jdbc:", ""), backup);
        assertThat(saved.output()).contains(EVERYTHING);
        assertThat(saved.status()).isZero();
        execute(source, "REVOKE SELECT ON thalweg.account_webhook FROM saving");
        CommandResult denied = CommandResult.of(login, "backup", source, backup);
        assertThat(denied.output()).contains("account_webhook");
        assertThat(denied.status()).isEqualTo(1);
        assertThat(ends(0, "verify", backup)).contains(EVERYTHING);
    }

    @Tag("slow")
    @Test
    void changesNothingInAFolderAndFollowsDeletions() throws Exception {
        Place source = filledFolder(2);
        Map<Path, Integer> before = files(live);
        ends(0, "backup", source, backup);
        assertThat(ends(0, "copy", source, folder.resolve("copy"))).contains("Left out: 1 user", "--accounts");
        assertThat(files(live)).isEqualTo(before);
        ends(0, "delete", source, "tinylicious/poll", "tinylicious/notes");
        assertThat(ends(0, "backup", source, backup)).contains("0 service documents, 0 local-first documents, 1 user");
        assertThat(backup.resolve("thalweg-generation-1")).doesNotExist();
        assertThat(ends(0, "copy", source, folder.resolve("copy"))).contains(
                "Only the target has the service document tinylicious/poll",
                "Only the target has the local-first document tinylicious/notes");
    }

    @Tag("slow")
    @Test
    void namesEachDamagedFileOfABackup() throws Exception {
        ends(0, "backup", filledFolder(2), backup);
        Path target = folder.resolve("restored");
        List<Path> files = files(backup).keySet().stream().filter(file -> !file.endsWith("thalweg.lock")).toList();
        assertThat(files).hasSize(4);
        for (Path file : files) {
            byte[] intact = Files.readAllBytes(file);
            byte[] changed = intact.clone();
            changed[changed.length / 2] ^= 1;
            for (byte[] damaged : new byte[][] {changed, Arrays.copyOf(intact, intact.length / 2), null}) {
                Files.delete(file);
                if (damaged != null) {
                    Files.write(file, damaged);
                }
                assertThat(ends(1, "verify", backup)).contains(file.getFileName().toString());
                assertThat(ends(1, "restore", backup, target)).contains(file.getFileName().toString());
                assertThat(target).doesNotExist();
                Files.write(file, intact);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            UPDATE object SET bytes = bytes || 'x' WHERE kind = 'blob' ; does not match its checksum
            UPDATE object SET bytes = x'00' WHERE kind = 'tree'        ; does not match its checksum
            DELETE FROM object WHERE kind = 'blob'                     ; lacks the object
            DELETE FROM op WHERE seq = 2                               ; the operation 2 is missing
            UPDATE op SET message = substr(message, 2) WHERE seq = 2   ; the operation 2 cannot be read
            journal                                                    ; tinylicious/notes: record
            """)
    void keepsTheEarlierBackupOfADamagedSource(String damage, String description) throws Exception {
        Place source = filledFolder(2);
        ends(0, "backup", source, backup);
        Map<Path, Integer> intact = files(backup);
        if (damage.equals("journal")) {
            Path journal = live.resolve("local-first/journal.1");
            byte[] bytes = Files.readAllBytes(journal);
            // In the last record of the text, after the header of its entry.
            bytes[new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("tinylicious/notes") + 30] ^= 1;
            Files.write(journal, bytes);
        } else {
            execute(source, damage);
        }
        assertThat(ends(1, "verify", source)).contains(description);
        assertThat(ends(1, "copy", source, folder.resolve("copy"))).contains(description);
        assertThat(ends(1, "backup", source, backup)).contains(description, "was not replaced");
        assertThat(files(backup)).isEqualTo(intact);
        Path rescue = folder.resolve("rescue");
        ends(1, "backup", source, rescue);
        assertThat(ends(1, "backup", source, rescue)).contains("but not what is damaged");
        assertThat(ends(1, "restore", rescue, folder.resolve("restored"))).contains(description, "Restored", "1 user");
    }

    @Tag("slow")
    @Test
    void namesTheLostPartsOfAFolder() throws Exception {
        Place source = filledFolder(1);
        Path away = folder.resolve("away");
        int backups = 0;
        for (String loss : List.of("local-first missing", "local-first empty", "local-first link",
                "accounts.sqlite empty", "accounts.sqlite link")) {
            Path part = live.resolve(loss.substring(0, loss.indexOf(' ')));
            Files.move(part, away);
            if (loss.endsWith("link")) {
                Files.createSymbolicLink(part, folder.resolve("unmounted"));
            } else if (loss.endsWith("empty")) {
                var unused = Files.isDirectory(away) ? Files.createDirectory(part) : Files.createFile(part);
            }
            assertThat(ends(1, "verify", source)).as(loss).contains("Damaged: " + part);
            assertThat(ends(1, "backup", source, folder.resolve("backup" + backups++))).as(loss)
                    .contains("Damaged: " + part, "but not what is damaged");
            Files.deleteIfExists(part);
            Files.move(away, part);
        }
        assertThat(ends(0, "verify", source)).contains(EVERYTHING);
    }

    @Tag("slow")
    @Test
    void aBackupOfABackupKeepsItsTimeAndReplacesNoLaterOne() throws Exception {
        Place source = filledFolder(1);
        Path earlier = folder.resolve("earlier");
        ends(0, "backup", source, earlier);
        String description = ends(0, "verify", earlier);
        long second = Instant.now().getEpochSecond();
        await().atMost(Duration.ofSeconds(60)).until(() -> Instant.now().getEpochSecond() > second);
        ends(0, "backup", earlier, backup);
        assertThat(ends(0, "verify", backup)).isEqualTo(description);

        ends(0, "backup", source, backup);
        Map<Path, Integer> later = files(backup);
        assertThat(ends(1, "backup", earlier, backup)).contains("the source is an earlier backup");
        assertThat(files(backup)).isEqualTo(later);
    }

    @Tag("slow")
    @Test
    void refusesTheWrongSourceAndTarget() throws Exception {
        Place source = filledFolder(1);
        ends(0, "backup", source, backup);
        Map<Path, Integer> intact = files(backup);
        Place unused = StoredService.place("database", live);
        Place empty = new Place.Folder(folder.resolve("empty"));
        Storage.open(empty).close();
        for (Object wrong : List.of(unused, empty, folder.resolve("missing"))) {
            assertThat(ends(1, "backup", wrong, backup)).containsPattern("No service has|does not exist");
            ends(1, "copy", wrong, source, "--accounts");
        }
        ends(1, "delete", unused, "acme/plan");
        execute(unused, "CREATE SCHEMA thalweg");
        Place other = StoredService.filled(new Place.Folder(folder.resolve("other")), 1);
        assertThat(ends(1, "backup", other, backup)).contains("another service");
        assertThat(ends(1, "backup", backup, source)).contains("neither empty nor a backup");
        assertThat(ends(1, "restore", source, backup)).contains("is not a complete backup");
        assertThat(ends(0, "verify", source)).contains(EVERYTHING);
        Files.delete(live.resolve("accounts.sqlite"));
        assertThat(ends(1, "backup", source, backup)).contains("the source has none");
        assertThat(files(backup)).isEqualTo(intact);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"folder", "database"})
    void restoresOnlyWhileNoServiceRuns(String kind) throws Exception {
        ends(0, "backup", filledFolder(1), backup);
        Place target = StoredService.place(kind, folder.resolve("restored"));
        try (Storage running = Storage.open(target)) {
            running.journal().write(List.of(new JournalWrite.Append("service-id", 0, List.of(new byte[] {'x'}))));
            DocumentLease row = kind.equals("database") ? DocumentLease.request(running.tables()) : null;
            try (row) {
                assertThat(ends(1, "restore", backup, target)).contains(" uses ");
            }
            assertThat(running.documents().header(new DocumentKey("tinylicious", "poll"))).isNull();
        }
        ends(0, "restore", backup, target);
        // Also with the id of the service.
        assertThat(ends(0, "backup", target, backup)).contains(EVERYTHING);
    }

    @Tag("slow")
    @Test
    void completesARestoreThatWasMovingItsFiles() throws Exception {
        ends(0, "backup", filledFolder(1), backup);
        List<String> names = List.of("accounts.sqlite", "local-first", "documents.sqlite");
        for (int moved = 0; moved <= names.size(); moved++) {
            Path target = folder.resolve("restored" + moved);
            ends(0, "restore", backup, target);
            Path ready = Files.createDirectory(target.resolve("restore.ready"));
            for (String name : names.subList(moved, names.size())) {
                Files.move(target.resolve(name), ready.resolve(name));
            }
            assertThat(ends(1, "verify", target)).contains("was interrupted");
            if (moved % 2 == 0) {
                ends(0, "restore", backup, target);
            } else {
                Storage.folder(target).close();
            }
            assertThat(ends(0, "verify", target)).contains(EVERYTHING);
        }
    }
}
