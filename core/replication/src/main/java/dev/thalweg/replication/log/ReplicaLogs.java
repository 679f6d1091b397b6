package dev.thalweg.replication.log;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.JournalStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the logs of a document's replicas and merges them. The result depends only on which logs were read, not on
 * their order or on repetitions. Each call reads only new entries.
 *
 * <p>Entries that cannot be decoded are reported and skipped.
 */
public final class ReplicaLogs {
    /** The maximum length of a replica id in UTF-16 code units. */
    public static final int MAX_REPLICA = 200;

    private final Journal journal;
    private final String document;
    private final Reports reports;
    private final Map<String, ReplicaState> sources = new TreeMap<>();
    /* The replicas of the last converge() and their merged document, which is updated as their logs grow. */
    private Set<String> together = Set.of();
    private BlockDocument converged = BlockDocument.EMPTY;

    /** Receives reports about damaged entries. */
    @FunctionalInterface
    public interface Reports {
        /**
         * Called when records of a replica are missing from the document.
         *
         * @param from   the first missing version
         * @param to     the last missing version
         * @param reason what is wrong, for humans
         */
        void setAside(String replica, int from, int to, String reason);
    }

    /** Receives new changes. */
    @FunctionalInterface
    interface Listener {
        void joined(BlockDocument delta);
    }

    private Listener listener = delta -> {
    };

    /**
     * Creates a reader without reading anything.
     *
     * @param document the id of the document, not empty
     */
    public ReplicaLogs(Journal journal, String document, Reports reports) {
        this.journal = journal;
        this.document = document;
        this.reports = reports;
        JournalLimits.name(prefix(document));
    }

    /**
     * Returns the name of a replica's stream: {@code crdt:<document>:<replica>}, with colons and percent signs
     * percent-encoded.
     */
    public static String stream(String document, String replica) {
        if (replica.isEmpty() || replica.length() > MAX_REPLICA) {
            throw new IllegalArgumentException(
                    "a replica id must have 1 to " + MAX_REPLICA + " characters, this one has " + replica.length());
        }
        return JournalLimits.name(prefix(document) + plain(replica));
    }

    private static String prefix(String document) {
        if (document.isEmpty()) {
            throw new IllegalArgumentException("a document id must not be empty");
        }
        return "crdt:" + plain(document) + ":";
    }

    private static String plain(String id) {
        return id.replace("%", "%25").replace(":", "%3A");
    }

    /** Lists the replicas that have a log, sorted by the UTF-16 code units of their stream names. */
    public void replicas(Outcome<List<String>> outcome) {
        String prefix = prefix(document);
        journal.streams(prefix, Outcome.then(outcome, names -> {
            List<String> replicas = new ArrayList<>(names.size());
            for (String name : names) {
                String replica = Percent.decode(name.substring(prefix.length()));
                if (replica != null && !replica.isEmpty() && replica.length() <= MAX_REPLICA) {
                    replicas.add(replica);
                }
            }
            outcome.succeeded(replicas);
        }));
    }

    /** Reads the version of a replica's log. */
    public void version(String replica, Outcome<Integer> outcome) {
        journal.extent(stream(document, replica), Outcome.then(outcome, extent -> outcome.succeeded(extent.version())));
    }

    /** Reads entries of a replica's log, see {@link Journal#read}. */
    public void log(String replica, int after, int limit, Outcome<List<LogEntry>> outcome) {
        journal.read(stream(document, replica), after, limit, Outcome.then(outcome, entries -> {
            List<LogEntry> log = new ArrayList<>(entries.size());
            for (JournalEntry entry : entries) {
                log.add(LogRecords.read(entry));
            }
            outcome.succeeded(log);
        }));
    }

    /**
     * Reads one replica's log. The result contains changes of other replicas only as far as its snapshot includes them.
     */
    public void replay(String replica, Outcome<BlockDocument> outcome) {
        advance(replica, Outcome.then(outcome, source -> outcome.succeeded(source.state)));
    }

    /** Reads the logs of some replicas and merges them. */
    public void converge(Collection<String> replicas, Outcome<BlockDocument> outcome) {
        Set<String> wanted = new TreeSet<>(replicas);
        if (wanted.isEmpty()) {
            outcome.succeeded(BlockDocument.EMPTY);
            return;
        }
        /* All logs are read concurrently. The last success or the first failure completes the call. */
        int[] left = {wanted.size()};
        for (String replica : wanted) {
            advance(replica, new Outcome<>() {
                @Override
                public void succeeded(ReplicaState source) {
                    left[0]--;
                    if (left[0] == 0) {
                        outcome.succeeded(joined(wanted));
                    }
                }

                @Override
                public void failed(Failure failure) {
                    if (left[0] > 0) {
                        left[0] = -1;
                        outcome.failed(failure);
                    }
                }
            });
        }
    }

    private BlockDocument joined(Set<String> wanted) {
        if (!together.equals(wanted)) {
            together = wanted;
            converged = BlockDocument.EMPTY;
            for (String replica : wanted) {
                converged = converged.join(source(replica).state);
            }
        }
        return converged;
    }

    /**
     * Returns the version of each log that all of some replicas are known to have read. None of them needs these
     * records any more. Based on the entries read so far.
     */
    public VersionVector stable(Collection<String> replicas) {
        @Nullable
        VersionVector stable = null;
        for (String replica : replicas) {
            VersionVector known = source(replica).known();
            stable = stable == null ? known : stable.meet(known);
        }
        return stable == null ? VersionVector.EMPTY : stable;
    }

    /** Returns the version up to which each log was read, without empty logs. */
    public VersionVector versions(Collection<String> replicas) {
        VersionVector versions = VersionVector.EMPTY;
        for (String replica : replicas) {
            int version = source(replica).version;
            versions = version == 0 ? versions : versions.with(new Dot(replica, version));
        }
        return versions;
    }

    void listen(Listener added) {
        listener = added;
    }

    ReplicaState source(String replica) {
        ReplicaState source = sources.get(replica);
        if (source == null) {
            source = new ReplicaState(document, replica);
            sources.put(replica, source);
        }
        return source;
    }

    /** Applies the entries that follow those already read and ignores others. */
    void take(ReplicaState source, List<LogEntry> entries) {
        for (LogEntry entry : entries) {
            if (entry.version() == source.version + 1) {
                BlockDocument delta = source.take(entry);
                if (entry instanceof LogEntry.SetAside lost) {
                    reports.setAside(source.replica, lost.version(), lost.version(), lost.reason());
                }
                join(source, delta);
            }
        }
    }

    private void join(ReplicaState source, BlockDocument delta) {
        if (together.contains(source.replica)) {
            converged = converged.join(delta);
        }
        listener.joined(delta);
    }

    /** Reads new entries of a log. */
    void advance(String replica, Outcome<ReplicaState> outcome) {
        new Advance(source(replica), outcome).start();
    }

    private final class Advance {
        private final ReplicaState source;
        private final Outcome<ReplicaState> outcome;

        Advance(ReplicaState source, Outcome<ReplicaState> outcome) {
            this.source = source;
            this.outcome = outcome;
        }

        void start() {
            journal.extent(source.stream, Outcome.then(outcome, extent -> {
                int end = extent.version();
                JournalEntry last = source.lastRecord;
                if (end < source.version) {
                    reports.setAside(source.replica, end + 1, source.version, "the log has become shorter");
                    startOver(extent);
                } else if (!(last instanceof JournalEntry.Intact) || last.version() != source.version) {
                    proceed(extent);
                } else if (last.version() <= extent.truncated()) {
                    source.lastRecord = null;
                    snapshot(extent.truncated(), end);
                } else {
                    compare(last, extent);
                }
            }));
        }

        /* A log that was restored from a backup can grow back to its length. */
        private void compare(JournalEntry last, StreamExtent extent) {
            journal.read(source.stream, last.version() - 1, 1, Outcome.then(outcome, found -> {
                if (found.isEmpty() || found.get(0).equals(last) || found.get(0) instanceof JournalEntry.Damaged) {
                    proceed(extent);
                } else {
                    startOver(extent);
                }
            }));
        }

        private void startOver(StreamExtent extent) {
            source.epoch = Math.max(source.epoch, source.version);
            source.version = 0;
            source.lastChange = 0;
            source.lastRecord = null;
            proceed(extent);
        }

        /* A new reader starts from the snapshot, and so does one whose next record was truncated. */
        private void proceed(StreamExtent extent) {
            if (source.version < extent.truncated() || source.version == 0) {
                snapshot(extent.truncated(), extent.version());
            } else {
                read(extent.version());
            }
        }

        private void snapshot(int truncated, int end) {
            journal.snapshot(source.stream, Outcome.then(outcome, entry -> {
                resume(entry, truncated);
                read(end);
            }));
        }

        private void resume(@Nullable JournalEntry entry, int truncated) {
            String reason = "they were truncated, and there is no snapshot";
            if (entry instanceof JournalEntry.Damaged damaged) {
                reason = "the snapshot in their place is damaged: " + damaged.reason();
            } else if (entry instanceof JournalEntry.Intact intact) {
                try {
                    LogRecords.Snapshot snapshot = LogRecords.readSnapshot(intact.bytes());
                    source.take(snapshot, intact.version());
                    join(source, snapshot.state());
                    reason = "they were truncated, and the snapshot is older";
                } catch (ProtocolException e) {
                    reason = "the snapshot in their place cannot be read: " + e.getMessage();
                }
            }
            if (source.version < truncated) {
                reports.setAside(source.replica, source.version + 1, truncated, reason);
                source.version = truncated;
                source.epoch = Math.max(source.epoch, truncated);
            }
        }

        private void read(int end) {
            JournalStream stream = new JournalStream(journal, source.stream);
            stream.read(source.version, end, (entry, snapshot) -> {
                take(source, List.of(LogRecords.read(entry)));
                source.lastRecord = entry.version() == source.version ? entry : source.lastRecord;
                return null;
            }, Outcome.then(outcome, nothing -> {
                if (source.version < end) {
                    // Records were truncated after the extent was read.
                    start();
                } else {
                    outcome.succeeded(source);
                }
            }));
        }
    }
}
