package dev.thalweg.service.internal.copy;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.server.storage.internal.PrivateFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The journal of a folder as it was at one moment, while a service may be writing to it. Only for reading. */
/*
 * The journal is one file that only grows until it is replaced, so a copy of it is complete up to its end.
 */
public final class JournalSnapshot implements BlockingJournal {
    private static final int ATTEMPTS = 10;

    private final Path copy;
    private final FileJournal journal;

    private JournalSnapshot(Path copy, FileJournal journal) {
        this.copy = copy;
        this.journal = journal;
    }

    /** Copies the files of a journal to a temporary folder, which is deleted when the snapshot is closed. */
    public static JournalSnapshot open(Path folder) throws IOException {
        return open(folder, Path.of(System.getProperty("java.io.tmpdir")), (description, incomplete) -> {
            // Damaged records are returned as such when they are read.
        });
    }

    /**
     * Does the same, and reports damage.
     *
     * @param temporary the folder in which the temporary one is created
     */
    public static JournalSnapshot open(Path folder, Path temporary, JournalDamage damage) throws IOException {
        Path copy = Files.createTempDirectory(temporary, "thalweg-journal");
        try {
            copyFiles(folder, copy);
            return new JournalSnapshot(copy, FileJournal.open(copy, (file, from, length, reason) -> damage.found(
                    folder.resolve(file.getFileName().toString()) + ", byte " + from + ": " + reason,
                    reason.contains("incomplete"))));
        } catch (IOException | RuntimeException e) {
            delete(copy);
            throw e;
        }
    }

    private static void copyFiles(Path folder, Path copy) throws IOException {
        for (int attempt = 1; Files.isDirectory(folder); attempt++) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "journal.*")) {
                boolean found = false;
                for (Path file : files) {
                    // Without its permissions, because a journal is always opened for writing.
                    try (InputStream bytes = Files.newInputStream(file)) {
                        Files.copy(bytes, copy.resolve(file.getFileName().toString()));
                    }
                    found = true;
                }
                if (!found && Files.exists(folder.resolve("lock"))) {
                    throw new NoSuchFileException(folder.resolve("journal.*").toString());
                }
                return;
            } catch (NoSuchFileException e) {
                // The service has just replaced the file.
                if (attempt == ATTEMPTS) {
                    throw e;
                }
                delete(copy);
                PrivateFolder.prepare(copy);
            }
        }
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    @Override
    public List<Written> write(List<JournalWrite> group) throws IOException {
        throw new IOException("a snapshot of a journal cannot be changed");
    }

    @Override
    public List<JournalEntry> read(String stream, int after, int limit) throws IOException {
        return journal.read(stream, after, limit);
    }

    @Override
    public StreamExtent extent(String stream) throws IOException {
        return journal.extent(stream);
    }

    @Override
    public @Nullable JournalEntry snapshot(String stream) throws IOException {
        return journal.snapshot(stream);
    }

    @Override
    public List<String> streams(String prefix) throws IOException {
        return journal.streams(prefix);
    }

    @Override
    public void close() throws IOException {
        journal.close();
        delete(copy);
    }
}
