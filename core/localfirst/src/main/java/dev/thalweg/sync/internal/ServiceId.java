package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The id by which devices recognize a service under any address. It is a record in the journal, so all nodes of a
 * cluster and all copies of the data have the same one. Thread-safe.
 */
public final class ServiceId {
    /* The streams of documents have a slash in their names. */
    private static final String STREAM = "service-id";

    private final Journal journal;
    private final Consumer<Runnable> calls;
    private final Supplier<String> random;
    private volatile @Nullable String id;

    /**
     * @param calls runs a task that calls the journal, for example with its lock
     * @param random returns a new UUID
     */
    public ServiceId(Journal journal, Consumer<Runnable> calls, Supplier<String> random) {
        this.journal = journal;
        this.calls = calls;
        this.random = random;
    }

    /**
     * Reads the id, and creates it if there is none.
     *
     * @param outcome receives the id on any thread, or an empty string if there is none and none can be stored
     */
    public void get(Outcome<String> outcome) {
        String known = id;
        if (known != null) {
            outcome.succeeded(known);
            return;
        }
        calls.accept(() -> read(0, outcome));
    }

    private void read(int after, Outcome<String> outcome) {
        journal.read(STREAM, after, 1, new Outcome<>() {
            @Override
            public void succeeded(List<JournalEntry> entries) {
                if (entries.isEmpty()) {
                    create(after, outcome);
                } else if (entries.get(0) instanceof JournalEntry.Intact intact) {
                    found(Utf8.decode(intact.bytes()), outcome);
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
        String created = random.get();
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
