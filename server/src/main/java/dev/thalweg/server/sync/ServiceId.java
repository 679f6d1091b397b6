package dev.thalweg.server.sync;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The id by which devices recognize a service under any address. It is a record in the journal, so all nodes of a
 * cluster and all copies of the data have the same one. Thread-safe.
 */
final class ServiceId {
    /* The streams of documents have a slash in their names. */
    private static final String STREAM = "service-id";

    private final Journal journal;
    private final Object lock;
    private volatile @Nullable String id;

    /** @param lock of the journal, held during each call and each outcome */
    ServiceId(Journal journal, Object lock) {
        this.journal = journal;
        this.lock = lock;
    }

    /**
     * Reads the id, and creates it if there is none.
     *
     * @param outcome receives the id on any thread, or an empty string if there is none and none can be stored
     */
    void get(Outcome<String> outcome) {
        String known = id;
        if (known != null) {
            outcome.succeeded(known);
            return;
        }
        synchronized (lock) {
            read(0, outcome);
        }
    }

    private void read(int after, Outcome<String> outcome) {
        journal.read(STREAM, after, 1, new Outcome<>() {
            @Override
            public void succeeded(List<JournalEntry> entries) {
                if (entries.isEmpty()) {
                    create(after, outcome);
                } else if (entries.get(0) instanceof JournalEntry.Intact intact) {
                    found(new String(intact.bytes(), StandardCharsets.UTF_8), outcome);
                } else {
                    read(entries.get(0).version(), outcome);
                }
            }

            @Override
            public void failed(Failure failure) {
                outcome.failed(Failure.temporary(503, "the id of the service cannot be read: " + failure.message()));
            }
        });
    }

    private void create(int version, Outcome<String> outcome) {
        String created = UUID.randomUUID().toString();
        journal.append(STREAM, version, List.of(Utf8.encode(created)), new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                found(created, outcome);
            }

            @Override
            public void failed(Failure failure) {
                // Another node may have been faster. Otherwise the journal is full, and documents stay readable.
                journal.extent(STREAM, new Outcome<>() {
                    @Override
                    public void succeeded(StreamExtent extent) {
                        if (extent.version() > version && extent.truncated() <= version) {
                            read(version, outcome);
                        } else {
                            outcome.succeeded("");
                        }
                    }

                    @Override
                    public void failed(Failure unknown) {
                        outcome.succeeded("");
                    }
                });
            }
        });
    }

    private void found(String stored, Outcome<String> outcome) {
        id = stored;
        outcome.succeeded(stored);
    }
}
