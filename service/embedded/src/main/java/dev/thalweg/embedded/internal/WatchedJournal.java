package dev.thalweg.embedded.internal;

import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.server.storage.internal.WriteHealth;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A journal whose failures and delays count for the health of its service. Reads do, too: they precede each write. */
record WatchedJournal(BlockingJournal journal, WriteHealth health) implements BlockingJournal {
    @FunctionalInterface
    private interface Call<T extends @Nullable Object> {
        T make() throws IOException;
    }

    private <T extends @Nullable Object> T doubting(Call<T> call) throws IOException {
        try {
            return call.make();
        } catch (IOException e) {
            health.doubt();
            throw e;
        }
    }

    @Override
    public List<Written> write(List<JournalWrite> group) throws IOException {
        WriteHealth.Write write = health.begin();
        try (write) {
            return doubting(() -> journal.write(group));
        }
    }

    @Override
    public boolean start(String stream, int version, byte[] snapshot) throws IOException {
        return doubting(() -> journal.start(stream, version, snapshot));
    }

    @Override
    public int readers() {
        return journal.readers();
    }

    @Override
    public List<JournalEntry> read(String stream, int after, int limit) throws IOException {
        return doubting(() -> journal.read(stream, after, limit));
    }

    @Override
    public StreamExtent extent(String stream) throws IOException {
        return doubting(() -> journal.extent(stream));
    }

    @Override
    public @Nullable JournalEntry snapshot(String stream) throws IOException {
        return this.<@Nullable JournalEntry>doubting(() -> journal.snapshot(stream));
    }

    @Override
    public List<String> streams(String prefix) throws IOException {
        return journal.streams(prefix);
    }

    @Override
    public List<String> streams(String prefix, String after, int limit) throws IOException {
        return journal.streams(prefix, after, limit);
    }

    @Override
    public long bytes(List<String> streams) throws IOException {
        return journal.bytes(streams);
    }

    @Override
    public void close() throws IOException {
        journal.close();
    }
}
