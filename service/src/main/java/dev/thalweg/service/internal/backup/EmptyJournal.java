package dev.thalweg.service.internal.backup;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The journal of a database that has no tables for one, because documents were only imported. */
final class EmptyJournal implements BlockingJournal {
    @Override
    public List<Written> write(List<JournalWrite> group) throws IOException {
        throw new IOException("this journal is only read");
    }

    @Override
    public List<JournalEntry> read(String stream, int after, int limit) {
        return List.of();
    }

    @Override
    public StreamExtent extent(String stream) {
        return StreamExtent.EMPTY;
    }

    @Override
    public @Nullable JournalEntry snapshot(String stream) {
        return null;
    }

    @Override
    public List<String> streams(String prefix) {
        return List.of();
    }

    @Override
    public void close() {}
}
