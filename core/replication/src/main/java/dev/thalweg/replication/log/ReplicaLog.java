package dev.thalweg.replication.log;

import dev.thalweg.crdt.Dot;
import dev.thalweg.crdt.VersionVector;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.internal.JournalStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A replica of a {@link BlockDocument}: commits operations to its own log and reads the logs of other replicas. It
 * works offline. Replicas that have read the same logs have the same document.
 *
 * <p>Only one instance may be open for each replica. If there are two, the second one to commit is rejected and closed.
 *
 * <p>A commit shows immediately, and is durable when its {@code Outcome} succeeds. If it fails, open the replica again.
 * Each instance that commits adds an id of its own to the document.
 */
/*
 * A commit is visible immediately and is durable when its outcome succeeds. If it fails, it is unknown whether the log
 * contains it, and later commits build on it. So the replica is closed, and the next instance reads the log again.
 *
 * A snapshot contains the whole document. The changes of one replica would only grow, because the removals of others
 * could not reduce them. Merging more than the log had is harmless.
 *
 * No other replica can be asked which numbers an earlier instance has used, so each instance has a random id. Unlike
 * those of an entity, these ids are in the document once, and not in every change.
 */
public final class ReplicaLog {
    private final Journal journal;
    private final ReplicaLogs logs;
    private final ReplicaState own;
    private final BlockOrder order = new BlockOrder();
    /*
     * The id that numbers the changes of this instance. The log may be a backup or have damaged records, so the numbers that
     * earlier instances have used are unknown. An instance that commits nothing leaves no id in the document.
     */
    private final String writer;
    private BlockDocument document = BlockDocument.EMPTY;
    /* Includes records that are being written. */
    private int version;
    private VersionVector acknowledged;
    private @Nullable Failure failure;

    private ReplicaLog(Journal journal, ReplicaLogs logs, ReplicaState own, double random) {
        this.journal = journal;
        this.logs = logs;
        this.own = own;
        // The 48 bits are written as two numbers, because browsers have no fast long.
        double high = random * (1 << 24);
        writer = own.replica + '~' + Integer.toString((int) high, 36) + '.'
                + Integer.toString((int) (high % 1 * (1 << 24)), 36);
        version = own.version;
        acknowledged = own.seen;
        join(own.state);
        logs.listen(this::join);
    }

    /**
     * Opens a replica and reads its log.
     *
     * @param document the id of the document, not empty
     * @param replica  its id, 1 to {@value ReplicaLogs#MAX_REPLICA} characters, which no other replica of the document
     *                 may ever use
     */
    public static void open(Journal journal, String document, String replica, ReplicaLogs.Reports reports,
            Outcome<ReplicaLog> outcome) {
        open(journal, document, replica, reports, Math.random(), outcome);
    }

    /**
     * Opens a replica with a given random number, for simulations.
     *
     * @param random from 0 to below 1, and another one for each opening
     */
    public static void open(Journal journal, String document, String replica, ReplicaLogs.Reports reports,
            double random, Outcome<ReplicaLog> outcome) {
        ReplicaLogs logs = new ReplicaLogs(journal, document, reports);
        logs.advance(replica,
                Outcome.then(outcome, own -> outcome.succeeded(new ReplicaLog(journal, logs, own, random))));
    }

    /** Returns the document, which includes all local commits, durable or not, and everything read from other logs. */
    public BlockDocument document() {
        return document;
    }

    /** Returns the ids of the blocks in order. */
    public List<String> order() {
        return order.ids();
    }

    /** Returns the version of this replica's log, including records that are being written. */
    public int version() {
        return version;
    }

    /** Returns the id with which this instance numbers its changes. */
    public String writer() {
        return writer;
    }

    /** Returns the reader of all logs. */
    public ReplicaLogs logs() {
        return logs;
    }

    /** Returns the reason why the replica is closed, or null if it is open. */
    public @Nullable Failure failure() {
        return failure;
    }

    /**
     * Commits operations atomically, with one record for each.
     *
     * @param at      the local time as an integer from 0 to 2^53 - 1, usually in milliseconds; it may decrease
     * @param outcome receives the version of the log when the records are durable
     * @throws IllegalArgumentException if an operation is not valid after those before it: it inserts an existing block
     *         or refers to one that does not exist. Nothing is committed then
     * @throws IllegalStateException if the replica is closed
     */
    public void commit(List<BlockOperation> operations, double at, Outcome<Integer> outcome) {
        requireOpen();
        if (operations.isEmpty()) {
            outcome.succeeded(version);
            return;
        }
        BlockDocument before = document;
        Set<String> changed = new TreeSet<>();
        List<LogEntry> entries = new ArrayList<>(operations.size());
        List<byte[]> records = new ArrayList<>(operations.size());
        try {
            for (BlockOperation operation : operations) {
                changed.add(operation.id());
                BlockDocument delta = document.apply(writer, operation, order, at);
                LogEntry.Verb verb = verb(operation);
                entries.add(new LogEntry.Change(version + entries.size() + 1, verb, operation.id(), at, delta));
                records.add(LogRecords.change(verb, operation.id(), at, delta));
                join(delta);
            }
        } catch (RuntimeException e) {
            document = before;
            for (String id : changed) {
                order.put(id, before.position(id));
            }
            throw e;
        }
        append(records, entries, outcome);
    }

    /** Commits one operation, see {@link #commit(List, double, Outcome)}. */
    public void commit(BlockOperation operation, double at, Outcome<Integer> outcome) {
        commit(List.of(operation), at, outcome);
    }

    /**
     * Reads new entries of this log and the logs of some replicas, and merges them into the document.
     *
     * @param outcome receives {@link #document}
     */
    public void pull(Collection<String> replicas, Outcome<BlockDocument> outcome) {
        logs.converge(replicas, Outcome.then(outcome, merged -> outcome.succeeded(document)));
    }

    /**
     * Records up to which version this replica has read other logs, so that those replicas can compact them. Writes
     * nothing if nothing has changed.
     *
     * @param replicas the replicas whose logs are acknowledged
     * @param outcome  receives the version of the log
     */
    public void acknowledge(Collection<String> replicas, Outcome<Integer> outcome) {
        requireOpen();
        VersionVector now = acknowledged;
        for (String replica : replicas) {
            ReplicaState source = logs.source(replica);
            if (!replica.equals(own.replica) && source.lastChange > now.get(replica)) {
                now = now.with(new Dot(replica, source.version));
            }
        }
        if (acknowledged.covers(now)) {
            outcome.succeeded(version);
            return;
        }
        acknowledged = now;
        append(List.of(LogRecords.seen(now)), List.of(new LogEntry.Seen(version + 1, now)), outcome);
    }

    /**
     * Replaces the records that all replicas have read by a snapshot. A replica that is not listed, or that returns
     * later, detects the truncation and starts from the snapshot.
     *
     * @param replicas all replicas of the document
     * @param outcome  receives the new extent of the log
     */
    public void compact(Collection<String> replicas, Outcome<StreamExtent> outcome) {
        requireOpen();
        Set<String> all = new TreeSet<>(replicas);
        all.add(own.replica);
        logs.converge(all, Outcome.then(outcome, converged -> {
            int cut = Math.min(own.version, logs.stable(all).get(own.replica));
            if (cut == 0) {
                journal.extent(own.stream, outcome);
                return;
            }
            byte[] snapshot = LogRecords
                    .snapshot(new LogRecords.Snapshot(own.epoch, logs.versions(all), converged));
            new JournalStream(journal, own.stream).compact(cut, snapshot, outcome);
        }));
    }

    private static LogEntry.Verb verb(BlockOperation operation) {
        return switch (operation) {
            case BlockOperation.Insert insert -> LogEntry.Verb.INSERT;
            case BlockOperation.Update update -> LogEntry.Verb.UPDATE;
            case BlockOperation.Delete delete -> LogEntry.Verb.DELETE;
            case BlockOperation.Move move -> LogEntry.Verb.MOVE;
        };
    }

    private void append(List<byte[]> records, List<LogEntry> entries, Outcome<Integer> outcome) {
        int before = version;
        version += records.size();
        int after = version;
        journal.append(own.stream, before, records, new Outcome<>() {
            @Override
            public void succeeded(StreamExtent extent) {
                logs.take(own, entries);
                own.lastRecord = new JournalEntry.Intact(after, records.get(records.size() - 1));
                outcome.succeeded(after);
            }

            @Override
            public void failed(Failure why) {
                if (failure == null) {
                    failure = why;
                }
                outcome.failed(why);
            }
        });
    }

    private void requireOpen() {
        if (failure != null) {
            throw new IllegalStateException("the replica is closed: " + failure.message());
        }
    }

    private void join(BlockDocument delta) {
        Set<String> affected = document.affectedBlocks(delta);
        document = document.join(delta);
        for (String id : affected) {
            order.put(id, document.position(id));
        }
    }

    /**
     * Checks all invariants, for tests.
     *
     * @throws IllegalStateException if one is violated
     */
    public void check() {
        document.check();
        if (!order.ids().equals(document.order())) {
            throw new IllegalStateException(
                    "the maintained order of " + order.ids().size() + " blocks differs from that of the document");
        }
    }
}
