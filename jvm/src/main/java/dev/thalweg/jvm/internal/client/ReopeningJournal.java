package dev.thalweg.jvm.internal.client;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A {@link FileJournal} that is opened again after a failed write, so that it works once the disk has space again. */
final class ReopeningJournal implements BlockingJournal {
    private final Path folder;
    private final FileJournal.Reports reports;
    private FileJournal journal;
    private boolean failed;

    ReopeningJournal(Path folder, FileJournal.Reports reports) throws IOException {
        this.folder = folder;
        this.reports = reports;
        journal = FileJournal.open(folder, reports);
    }

    private FileJournal journal() throws IOException {
        if (failed) {
            journal.close();
            journal = FileJournal.open(folder, reports);
            failed = false;
        }
        return journal;
    }

    @Override
    public List<Written> write(List<JournalWrite> group) throws IOException {
        try {
            return journal().write(group);
        } catch (IOException e) {
            failed = true;
            throw e;
        }
    }

    @Override
    public List<JournalEntry> read(String stream, int after, int limit) throws IOException {
        return journal().read(stream, after, limit);
    }

    @Override
    public StreamExtent extent(String stream) throws IOException {
        return journal().extent(stream);
    }

    @Override
    public @Nullable JournalEntry snapshot(String stream) throws IOException {
        return journal().snapshot(stream);
    }

    @Override
    public List<String> streams(String prefix) throws IOException {
        return journal().streams(prefix);
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
