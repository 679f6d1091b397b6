package dev.thalweg.service.internal.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.journals.SqlJournal;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies data that earlier releases stored, and compares every document. */
class CopyTest {
    private static final Path RELEASED = Path.of(System.getProperty("thalweg.root"), "e2e/released/data/5aa6ca1");

    @TempDir
    Path directory;

    /** Records what was copied, and can interrupt the copy. */
    private static final class Recorder implements Progress {
        final List<String> copied = new ArrayList<>();
        final List<String> skipped = new ArrayList<>();
        int total;
        int left = Integer.MAX_VALUE;

        @Override
        public void total(int documents) {
            total = documents;
        }

        @Override
        public void copied(String name, int count) {
            copied.add(name + " " + count);
            if (--left == 0) {
                throw new IllegalStateException("interrupted");
            }
        }

        @Override
        public void skipped(String name, String reason) {
            skipped.add(name + ": " + reason);
        }
    }

    private Path copyOf(Path folder) throws IOException {
        Path copy = directory.resolve("copy");
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(folder.relativize(file).toString()));
            }
        }
        return copy;
    }

    private static FileJournal files(Path folder) throws IOException {
        return FileJournal.open(folder, (file, from, length, reason) -> {
            throw new AssertionError(file + ": " + reason);
        });
    }

    private static List<String> contents(BlockingJournal journal) throws IOException {
        List<String> contents = new ArrayList<>();
        for (String stream : journal.streams("").stream().sorted().toList()) {
            int version = 0;
            contents.add(stream + " " + journal.extent(stream) + " "
                    + Objects.hashCode(journal.snapshot(stream)));
            for (var page = journal.read(stream, 0, 100); !page.isEmpty(); page = journal.read(stream, version, 100)) {
                version = page.get(page.size() - 1).version();
                page.forEach(entry -> contents.add(stream + " " + entry.hashCode()));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "killed"})
    void releasedFoldersAreEqualInPostgresql(String name) throws Exception {
        Path folder = copyOf(RELEASED.resolve(name));
        try (SqliteStore source = SqliteStore.open(folder);
                FileJournal streams = files(folder.resolve("local-first"));
                PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                PostgresStore target = new PostgresStore(database);
                SqlJournal tables = SqlJournal.postgresql(database.pool())) {
            Recorder interrupted = new Recorder();
            interrupted.left = 1;
            assertThatThrownBy(() -> new DocumentCopy(source, target, interrupted).run()).hasMessage("interrupted");
            assertThat(new DocumentComparison(source, target).differences()).hasSize(interrupted.total - 1);

            Recorder documents = new Recorder();
            new DocumentCopy(source, target, documents).run();
            assertThat(documents.total).isPositive().isEqualTo(documents.copied.size());
            assertThat(documents.copied.get(0)).endsWith(" 0");
            assertThat(new DocumentComparison(source, target).differences()).isEmpty();

            Recorder journal = new Recorder();
            new JournalCopy(streams, tables, journal).run();
            assertThat(journal.copied).isNotEmpty();
            assertThat(contents(tables)).isEqualTo(contents(streams));
            new JournalCopy(streams, tables, journal).run();
            assertThat(contents(tables)).isEqualTo(contents(streams));
            assertThat(documents.skipped).isEmpty();
            assertThat(journal.skipped).isEmpty();
        }
    }

    @Test
    void neverOverwritesOtherOrNewerDocuments() throws Exception {
        DocumentKey other = new DocumentKey("t", "other");
        DocumentKey newer = new DocumentKey("t", "newer");
        try (SqliteStore source = SqliteStore.open(directory.resolve("a"));
                SqliteStore target = SqliteStore.open(directory.resolve("b"))) {
            source.write(List.of(new StoreWrite.Create(other, List.of(), "ref", 1),
                    new StoreWrite.Create(newer, List.of(), "ref", 1), append(newer, 1)));
            target.write(List.of(new StoreWrite.Create(other, List.of(), "ref", 2),
                    new StoreWrite.Create(newer, List.of(), "ref", 1), append(newer, 1), append(newer, 2)));
            Recorder recorder = new Recorder();
            new DocumentCopy(source, target, recorder).run();
            assertThat(recorder.copied).isEmpty();
            assertThat(recorder.skipped).containsExactly("t/newer: the target has 1 newer operations",
                    "t/other: the target has another document with this name");
            assertThat(target.header(newer).headSequenceNumber()).isEqualTo(2);
        }
    }

    private static StoreWrite append(DocumentKey key, int number) {
        return new StoreWrite.Append(key, List.of(new LoggedMessage(number, false, "{}")), null, null);
    }

    @Test
    void writesNothingForTruncatedRecords() throws Exception {
        List<String> expected;
        try (FileJournal source = files(directory.resolve("a"));
                SqlJournal tables = SqlJournal.sqlite(directory.resolve("b"));
                FileJournal target = files(directory.resolve("c"))) {
            assertThat(source.start("t/s", 1_000_000, new byte[] {9})).isTrue();
            source.write(List.of(new JournalWrite.Append("t/s", 1_000_000, List.of(new byte[] {1}))));
            new JournalCopy(source, tables, new Recorder()).run();
            new JournalCopy(tables, target, new Recorder()).run();
            assertThat(tables.start("t/s", 5, new byte[] {8})).isFalse();
            assertThat(target.start("t/s", 5, new byte[] {8})).isFalse();
            expected = contents(source);
        }
        assertThat(Files.size(directory.resolve("b"))).isLessThan(100_000);
        assertThat(Files.size(directory.resolve("c/journal.1"))).isLessThan(1000);
        try (FileJournal reopened = files(directory.resolve("c"))) {
            assertThat(contents(reopened)).isEqualTo(expected).hasSize(2);
        }
    }

    @Test
    void neverOverwritesALocalFirstDocumentOfAnotherService() throws Exception {
        try (FileJournal source = files(directory.resolve("a")); FileJournal target = files(directory.resolve("b"))) {
            source.write(List.of(new JournalWrite.Append("service-id", 0, List.of(new byte[] {'a'}))));
            source.start("t/s", 1000, new byte[] {9});
            target.write(List.of(new JournalWrite.Append("service-id", 0, List.of(new byte[] {'b'})),
                    new JournalWrite.Append("t/s", 0, List.of(new byte[] {1}))));
            List<String> before = contents(target);
            Recorder recorder = new Recorder();
            new JournalCopy(source, target, recorder).run();
            assertThat(recorder.skipped).containsExactly("t/s: the target has another document with this name");
            assertThat(contents(target)).isEqualTo(before);
        }
    }

    @Test
    void readsAWriteProtectedJournal() throws Exception {
        files(directory.resolve("a")).close();
        assertThat(directory.resolve("a/journal.1").toFile().setReadOnly()).isTrue();
        Path temporary = Files.createDirectory(directory.resolve("temporary"));
        try (JournalSnapshot snapshot = JournalSnapshot.open(directory.resolve("a"), temporary, (damage, torn) -> {
        }); Stream<Path> copies = Files.walk(temporary)) {
            assertThat(snapshot.streams("")).isEmpty();
            // Root could open a copy without this permission, too.
            Path copy = copies.filter(file -> file.endsWith("journal.1")).findFirst().orElseThrow();
            assertThat(Files.getPosixFilePermissions(copy)).contains(PosixFilePermission.OWNER_WRITE);
        }
    }

    @Test
    void streamsKeepTheirVersions() throws Exception {
        try (FileJournal source = files(directory.resolve("a")); FileJournal target = files(directory.resolve("b"))) {
            source.write(
                    List.of(new JournalWrite.Append("s", 0, List.of(new byte[] {1}, new byte[] {2}, new byte[] {3})),
                            new JournalWrite.Save("s", 2, new byte[] {9}), new JournalWrite.Truncate("s", 2)));
            new JournalCopy(source, target, new Recorder()).run();
            assertThat(contents(target)).isEqualTo(contents(source)).hasSize(2);
            source.write(List.of(new JournalWrite.Append("s", 3, List.of(new byte[] {4}, new byte[] {5})),
                    new JournalWrite.Save("s", 4, new byte[] {8}), new JournalWrite.Truncate("s", 4)));
            new JournalCopy(source, target, new Recorder()).run();
            assertThat(contents(target)).isEqualTo(contents(source));
            target.write(List.of(new JournalWrite.Append("s", 5, List.of(new byte[] {7}))));
            Recorder recorder = new Recorder();
            new JournalCopy(source, target, recorder).run();
            assertThat(recorder.skipped).containsExactly("s: the target has 1 newer records");
        }
    }
}
