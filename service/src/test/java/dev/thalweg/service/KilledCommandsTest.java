package dev.thalweg.service;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kills backup, restore and import at random times. {@code -Dthalweg.kills=N} sets how often. */
@Tag("processes")
@Tag("deep")
class KilledCommandsTest {
    private static final int KILLS = Integer.getInteger("thalweg.kills", 1);
    private static final long SEED = Long.getLong("thalweg.fuzz.seed", 1);
    private static final DocumentKey POLL = new DocumentKey("tinylicious", "poll");
    private static final DocumentKey NEW = new DocumentKey("tinylicious", "new");

    @TempDir
    Path folder;

    private final Random random = new Random(SEED);

    /* Data that takes several groups of writes. */
    private Place source(String kind) throws Exception {
        Place source = StoredService.filled(StoredService.place(kind, folder.resolve("live")), 3);
        try (Storage storage = Storage.open(source)) {
            ManagedStore store = storage.documents();
            int head = store.header(POLL).headSequenceNumber();
            for (int i = 1; i <= 3; i++) {
                GitBlob blob = GitBlob.of(("attachment " + i).repeat(250_000));
                store.write(List.of(new StoreWrite.Put(POLL, List.of(blob)), new StoreWrite.Append(POLL,
                        List.of(AdminCommandsTest.noop(head + i, blob.id())), null, null)));
            }
        }
        return source;
    }

    private static ChildProcess launch(Object... arguments) throws Exception {
        return ServiceProcess.launch(CommandResult.LOGIN, CommandResult.texts(arguments));
    }

    /* Returns the nanoseconds that a command takes. */
    private static long duration(Object... arguments) throws Exception {
        long start = System.nanoTime();
        try (ChildProcess command = launch(arguments)) {
            assertThat(command.awaitExit()).as(command.log()).isZero();
        }
        return System.nanoTime() - start;
    }

    /* The first half of the time is mostly the start of the JVM. Every moment must give a valid result. */
    private void kill(long duration, Object... arguments) throws Exception {
        try (ChildProcess command = launch(arguments)) {
            TimeUnit.NANOSECONDS.sleep((long) (duration * random.nextDouble(0.5, 1.05)));
            command.kill();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder", "database"})
    void backupLeavesTheEarlierOrTheLaterOne(String kind) throws Exception {
        Place source = source(kind);
        Path backup = folder.resolve("backup");
        long duration = duration("backup", source, backup);
        Path file = folder.resolve("poll.json");
        ends(0, "export", source, POLL, file, "--at", 1);
        for (int i = 1; i <= KILLS; i++) {
            ends(0, "import", source, file, "--as", "acme/" + i);
            kill(duration, "backup", source, backup);
            assertThat(ends(0, "verify", backup)).as("seed %d", SEED)
                    .containsPattern("It has (" + i + "|" + (i + 1) + ") service");
            assertThat(ends(0, "backup", source, backup)).contains("has " + (i + 1) + " service");
            assertThat(backup.toFile().list()).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder", "database"})
    void restoreLeavesEverythingOrNothing(String kind) throws Exception {
        Path backup = folder.resolve("backup");
        String contents = "1 service document, 1 local-first document, 1 user";
        assertThat(ends(0, "backup", source("folder"), backup)).contains(contents);
        long duration = duration("restore", backup, StoredService.place(kind, folder.resolve("timed")));
        for (int i = 0; i < KILLS; i++) {
            Place target = StoredService.place(kind, folder.resolve("restored" + i));
            kill(duration, "restore", backup, target);
            Storage.open(target).close();
            assertThat(CommandResult.of(CommandResult.LOGIN, "verify", target).output()).as("seed %d", SEED)
                    .containsAnyOf("is intact. It has " + contents, "No service has stored anything");
            ends(0, "restore", backup, target);
            assertThat(ends(0, "verify", target)).contains(contents);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder", "database"})
    void importLeavesTheWholeDocumentOrNone(String kind) throws Exception {
        Place target = source(kind);
        Path file = folder.resolve("poll.json");
        ends(0, "export", target, POLL, file);
        String expected = Files.readString(file).replace("\"id\":\"poll\",\"created\"", "\"id\":\"new\",\"created\"");
        long duration = duration("import", target, file, "--as", NEW);
        for (int i = 0; i < KILLS; i++) {
            ends(0, "delete", target, NEW);
            kill(duration, "import", target, file, "--as", NEW);
            Path again = folder.resolve("new" + i + ".json");
            CommandResult exported = CommandResult.of(CommandResult.LOGIN, "export", target, NEW, again);
            assertThat(exported.status() == 0 ? Files.readString(again).equals(expected)
                    : exported.output().contains("There is no document")).as("seed %d: %s", SEED, exported).isTrue();
            ends(0, "import", target, file, "--as", NEW);
            ends(0, "export", target, NEW, again);
            assertThat(Files.readString(again).equals(expected)).isTrue();
        }
    }
}
