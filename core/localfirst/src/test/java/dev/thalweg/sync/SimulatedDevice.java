package dev.thalweg.sync;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.internal.DocumentUrl;
import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.ServiceLink;
import dev.thalweg.sync.internal.StoredDocument;
import dev.thalweg.sync.internal.TextReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A device with one store, which several tabs use at the same time, in the simulated time of a service. */
final class SimulatedDevice implements Ids {
    static final String ADDRESS = "http://service";
    private static final String TOKEN = "e30."
            + Base64.encodeForUrl(Utf8.encode("{\"scopes\":[\"doc:read\",\"doc:write\"]}")) + ".key";

    Journal disk = new MemoryJournal();
    boolean full;
    /** The bytes of all records and snapshots that were ever written. */
    long written;
    final List<Tab> tabs = new ArrayList<>();
    private final Random random;
    private final Platform platform;

    SimulatedDevice(SimulatedService service, long seed) {
        random = new Random(seed);
        platform = service.machine(0);
    }

    @Override
    public String uuid() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    @Override
    public double fraction() {
        return random.nextDouble();
    }

    static List<String> streams(Journal journal) {
        RecordedOutcome<List<String>> streams = new RecordedOutcome<>();
        journal.streams("", streams);
        return streams.get();
    }

    /** Returns the snapshot of a stream, if there is one, and its records. */
    static List<byte[]> records(Journal journal, String stream) {
        List<byte[]> all = new ArrayList<>();
        Consumer<@Nullable JournalEntry> add = entry -> {
            if (entry instanceof JournalEntry.Intact intact) {
                all.add(intact.bytes());
            }
        };
        journal.snapshot(stream, Outcome.then(Outcome.ignored(), add));
        journal.read(stream, 0, Integer.MAX_VALUE, Outcome.then(Outcome.ignored(), page -> page.forEach(add)));
        return all;
    }

    static Journal copy(Journal journal) {
        return copy(journal, (stream, version) -> false);
    }

    /** Copies a journal, except for the records that a predicate selects, which become unreadable. */
    static Journal copy(Journal journal, BiPredicate<String, Integer> damaged) {
        Journal copy = new MemoryJournal();
        for (String stream : streams(journal)) {
            journal.extent(stream, Outcome.then(Outcome.ignored(), extent -> {
                for (int i = 0; i < extent.truncated(); i++) {
                    copy.append(stream, Journal.ANY, List.of(new byte[0]), Outcome.ignored());
                }
                copy.truncate(stream, extent.truncated(), Outcome.ignored());
            }));
            journal.read(stream, 0, Integer.MAX_VALUE, Outcome.then(Outcome.ignored(), page -> page.forEach(
                    entry -> copy.append(stream, Journal.ANY, List.of(damaged.test(stream, entry.version())
                            ? new byte[] {1} : ((JournalEntry.Intact) entry).bytes()), Outcome.ignored()))));
            journal.snapshot(stream, Outcome.<@Nullable JournalEntry>then(Outcome.ignored(), snapshot -> {
                if (snapshot instanceof JournalEntry.Intact intact) {
                    copy.save(stream, intact.version(), damaged.test(stream, 0) ? new byte[] {1} : intact.bytes(),
                            Outcome.ignored());
                }
            }));
        }
        return copy;
    }

    /** Starts to open the text {@code minutes}. */
    Tab open(String address, String tenant, boolean adopt, boolean online) {
        Tab tab = new Tab();
        tabs.add(tab);
        StoredDocument.open(tab.store, new DocumentUrl(ServiceEndpoint.at(address, tenant), "minutes"), adopt,
                tab.replica, platform.timers(), Outcome.then(Outcome.ignored(), stored -> tab.start(stored, online)));
        return tab;
    }

    Tab open(boolean online) {
        return open(ADDRESS, "acme", false, online);
    }

    /** One opening of the text, with its own connection to the store. Its fields are set when it has been read. */
    @SuppressWarnings("NullAway.Init")
    final class Tab implements SyncSession.Listener<RichChange>, StoredDocument.Listener<RichChange> {
        final DeviceStore store = new DeviceStore(new Connection(this), "the disk", SimulatedDevice.this,
                new ArrayList<>()) {
            @Override
            public void written(Open writer) {
                for (Tab other : tabs) {
                    if (other != Tab.this && other.started) {
                        platform.timers().schedule(3, () -> other.stored.whenStored(Outcome.ignored()));
                    }
                }
            }
        };
        final List<String> reports = new ArrayList<>();
        final TextReplica replica = new TextReplica(Replica.newName(SimulatedDevice.this));
        StoredDocument<RichChange> stored;
        RichText text;
        SyncSession<RichChange> session;
        boolean started;
        @Nullable
        Failure closedBy;
        private boolean killed;

        private void start(StoredDocument<RichChange> opened, boolean online) {
            stored = opened;
            text = replica.text();
            session = new SyncSession<>(platform, ADDRESS, () -> TOKEN, text, new EphemeralStore(text.agent()),
                    SyncLimits.DEFAULT, this);
            started = true;
            opened.attach(new ServiceLink(session), this);
            if (online) {
                session.start();
            }
        }

        void insert(int position, String inserted) {
            text.insert(position, inserted);
            stored.changed();
            session.send();
        }

        void append(String inserted) {
            insert(text.length(), inserted);
        }

        RecordedOutcome<SyncClient.SyncReport> whenSynced() {
            RecordedOutcome<SyncClient.SyncReport> outcome = new RecordedOutcome<>();
            stored.whenSynced(new ServiceLink(session), outcome);
            return outcome;
        }

        /** Closes the text without waiting for the service. */
        void close() {
            session.dispose(Failure.permanent(0, "closed"));
            stored.close(() -> tabs.remove(this));
        }

        /** Ends the tab at once. */
        void kill() {
            killed = true;
            tabs.remove(this);
            if (started) {
                session.dispose(Failure.permanent(0, "killed"));
            }
        }

        @Override
        public void changed(RichChange changes) {
            stored.changed();
        }

        @Override
        public void present(List<EphemeralChange> changes) {}

        @Override
        public void synced() {
            stored.exchanged();
        }

        @Override
        public void failed(Failure failure) {
            stored.failed(failure);
            closedBy = failure.retryable() ? closedBy : failure;
        }

        @Override
        public void storeFailed(Failure failure) {
            reports.add(failure.message());
        }

        @Override
        public void ended(Failure failure) {
            closedBy = failure;
            close();
        }
    }

    /** Runs the calls of a tab in order, each after a short random time. */
    private final class Connection implements Journal {
        private final Tab tab;
        private double last;

        Connection(Tab tab) {
            this.tab = tab;
        }

        private void later(Runnable call) {
            double now = platform.timers().now();
            last = Math.max(last, now + 1 + random.nextInt(3));
            platform.timers().schedule(last - now, () -> {
                if (!tab.killed) {
                    call.run();
                }
            });
        }

        private void write(int bytes, Outcome<?> outcome, Runnable call) {
            later(() -> {
                if (full) {
                    outcome.failed(Failure.temporary(0, "no space"));
                } else {
                    written += bytes;
                    call.run();
                }
            });
        }

        @Override
        public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            write(records.get(0).length, outcome, () -> disk.append(stream, expected, records, outcome));
        }

        @Override
        public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
            write(snapshot.length, outcome, () -> disk.save(stream, version, snapshot, outcome));
        }

        @Override
        public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
            later(() -> disk.read(stream, after, limit, outcome));
        }

        @Override
        public void extent(String stream, Outcome<StreamExtent> outcome) {
            later(() -> disk.extent(stream, outcome));
        }

        @Override
        public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
            later(() -> disk.truncate(stream, upTo, outcome));
        }

        @Override
        public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
            later(() -> disk.snapshot(stream, outcome));
        }

        @Override
        public void delete(String stream, Outcome<StreamExtent> outcome) {
            later(() -> disk.delete(stream, outcome));
        }

        @Override
        public void streams(String prefix, Outcome<List<String>> outcome) {
            later(() -> disk.streams(prefix, outcome));
        }
    }
}
