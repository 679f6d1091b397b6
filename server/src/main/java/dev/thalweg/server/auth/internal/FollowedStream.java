package dev.thalweg.server.auth.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A stream of JSON objects in the journal, to which all nodes append and which each of them reads. Thread-safe. */
public final class FollowedStream implements AutoCloseable {
    /** How often a node looks for the records of the others. */
    public static final int POLL_MILLIS = 250;

    private static final System.Logger LOG = SafeLog.of(FollowedStream.class);
    private static final int PAGE = 1000;

    /** Receives the records, one call at a time. */
    @FunctionalInterface
    public interface Reader {
        /** @param all whether these are all records of the stream, and not only new ones */
        void accept(List<JournalEntry> records, boolean all);
    }

    private final SharedJournal journal;
    private final String name;
    private final Reader reader;
    private final CountDownLatch closed = new CountDownLatch(1);
    /* The last record that was read or written. Guarded by this. */
    private @Nullable JournalEntry last;

    /** @param name has no slash, unlike the streams of documents */
    public FollowedStream(SharedJournal journal, String name, Reader reader) {
        this.journal = journal;
        this.name = name;
        this.reader = reader;
    }

    /** Returns the object in a record. */
    public static JsonObject decode(JournalEntry record) throws ProtocolException {
        if (!(record instanceof JournalEntry.Intact intact)) {
            throw new ProtocolException("it is damaged");
        }
        return JsonCasts.object(JsonValue.parse(Utf8.decode(intact.bytes())), "record");
    }

    /** Reads the new records. Returns whether the stream has changed. */
    public synchronized boolean read() throws IOException {
        JournalEntry known = last;
        List<JournalEntry> page = known == null ? List.of() : page(known.version() - 1);
        // Otherwise it was compacted, or a failover has lost records, whose versions are given out again.
        boolean continues = known != null && !page.isEmpty() && page.getFirst().equals(known);
        if (continues && page.size() == 1) {
            return false;
        }
        List<JournalEntry> records = records(continues ? page.getFirst().version() : 0);
        last = records.isEmpty() ? null : records.getLast();
        reader.accept(records, !continues);
        return known != null || !records.isEmpty();
    }

    private List<JournalEntry> page(int after) throws IOException {
        return journal.ask((open, outcome) -> open.read(name, after, PAGE, outcome));
    }

    private List<JournalEntry> records(int after) throws IOException {
        List<JournalEntry> records = new ArrayList<>();
        for (List<JournalEntry> page = page(after); !page.isEmpty(); page = page(page.getLast().version())) {
            records.addAll(page);
        }
        return records;
    }

    /**
     * Appends a record that can depend on all earlier ones, and passes it to the reader.
     *
     * @param next returns the record, or null for none. It is called again if another node was faster
     * @return whether a record was appended
     * @throws IOException if the record may not have been stored
     */
    public synchronized boolean append(Supplier<@Nullable JsonObject> next) throws IOException {
        // The version alone would not show that the last record has been replaced.
        read();
        for (JsonObject json = next.get(); json != null; json = next.get()) {
            int expected = last == null ? 0 : last.version();
            try {
                write(expected, List.of(json));
                JournalEntry written = new JournalEntry.Intact(expected + 1, Utf8.encode(json.toJson()));
                last = written;
                reader.accept(List.of(written), false);
                return true;
            } catch (IOException e) {
                if (!read()) {
                    throw e;
                }
            }
        }
        return false;
    }

    private void write(int expected, List<JsonObject> objects) throws IOException {
        List<byte[]> records = objects.stream().map(json -> Utf8.encode(json.toJson())).toList();
        journal.<StreamExtent>ask((open, outcome) -> open.append(name, expected, records, outcome));
    }

    /**
     * Appends replacements for all records, and then deletes these. The order of the records must not matter to readers.
     *
     * @param replace returns the replacements, or none to leave the stream as it is
     */
    synchronized void compact(Function<List<JournalEntry>, List<JsonObject>> replace) throws IOException {
        while (true) {
            read();
            List<JournalEntry> old = records(0);
            List<JsonObject> kept = replace.apply(old);
            if (kept.isEmpty()) {
                return;
            }
            int end = old.getLast().version();
            try {
                for (int from = 0; from < kept.size(); from += PAGE) {
                    write(from == 0 ? end : Journal.ANY, kept.subList(from, Math.min(kept.size(), from + PAGE)));
                }
            } catch (IOException e) {
                if (read()) {
                    continue;
                }
                throw e;
            }
            // Backups report a truncated stream without a snapshot as damaged.
            journal.<StreamExtent>ask((open, outcome) -> open.save(name, end, Utf8.encode("{}"), outcome));
            journal.<StreamExtent>ask((open, outcome) -> open.truncate(name, end, outcome));
            // A journal in a folder keeps truncated records in its file until such a stream is deleted.
            String scratch = name + FileJournal.COMPACTION;
            journal.<StreamExtent>ask(
                    (open, outcome) -> open.append(scratch, Journal.ANY, List.of(new byte[1]), outcome));
            journal.<StreamExtent>ask((open, outcome) -> open.delete(scratch, outcome));
            return;
        }
    }

    /** Reads the records of other nodes until this is closed. */
    public void follow(ThreadFactory threads) {
        threads.newThread(() -> {
            boolean failing = false;
            try {
                while (!closed.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                    try {
                        read();
                        failing = false;
                    } catch (IOException e) {
                        if (!failing && closed.getCount() > 0) {
                            LOG.log(System.Logger.Level.WARNING, "The {0} cannot be read: {1}", name, e.getMessage());
                        }
                        failing = true;
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }).start();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
