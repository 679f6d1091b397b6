package dev.thalweg.testkit.replication;

import dev.thalweg.crdt.CausalContext;
import dev.thalweg.crdt.Dot;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.log.Block;
import dev.thalweg.replication.log.BlockDocument;
import dev.thalweg.replication.log.BlockOperation;
import dev.thalweg.replication.log.LogEntry;
import dev.thalweg.replication.log.ReplicaLog;
import dev.thalweg.replication.log.ReplicaLogs;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Simulates replicas of one document that share a journal. Replicas commit, read each other's logs, acknowledge them,
 * truncate what nobody needs, and crash with only part of their writes in the journal, at random. At the end all ways
 * to load the document must yield the same bytes, and its content must follow from the logged changes.
 */
public final class ReplicaLogSimulation {
    private static final List<String> NAMES = List.of("a", "b~", "c:d", "🌊%3A", "e");
    private static final List<String> IDS = List.of("x", "y", "z", "", "__proto__", "ü:%");
    private static final List<String> FIELDS = List.of("text", "", "__proto__", "!");
    private final String document;
    private final Rng rng;
    private int openings;
    private final List<Member> members = new ArrayList<>();
    private final Archive journal;
    /* With an honest clock a later commit has a later time; otherwise times are equal or decrease. */
    private final boolean honest;
    private int now = 1;
    private final StringBuilder reports = new StringBuilder();
    /* Reads occasionally, sometimes only some logs, and falls behind the truncation. */
    private final ReplicaLogs reader;

    /** A journal that retains truncated records. */
    private static final class Archive implements Journal {
        private final Journal journal;
        private final Map<String, List<byte[]>> all = new TreeMap<>();

        Archive(Journal journal) {
            this.journal = journal;
        }

        @Override
        public void append(String stream, int expected, List<byte[]> records, Outcome<StreamExtent> outcome) {
            journal.append(stream, expected, records, Outcome.then(outcome, extent -> {
                all.computeIfAbsent(stream, name -> new ArrayList<>()).addAll(records);
                outcome.succeeded(extent);
            }));
        }

        @Override
        public void read(String stream, int after, int limit, Outcome<List<JournalEntry>> outcome) {
            journal.read(stream, after, Math.min(limit, 3), outcome);
        }

        @Override
        public void extent(String stream, Outcome<StreamExtent> outcome) {
            journal.extent(stream, outcome);
        }

        @Override
        public void truncate(String stream, int upTo, Outcome<StreamExtent> outcome) {
            journal.truncate(stream, upTo, outcome);
        }

        @Override
        public void save(String stream, int version, byte[] snapshot, Outcome<StreamExtent> outcome) {
            journal.save(stream, version, snapshot, outcome);
        }

        @Override
        public void snapshot(String stream, Outcome<@Nullable JournalEntry> outcome) {
            journal.snapshot(stream, outcome);
        }

        @Override
        public void delete(String stream, Outcome<StreamExtent> outcome) {
            journal.delete(stream, outcome);
        }

        @Override
        public void streams(String prefix, Outcome<List<String>> outcome) {
            journal.streams(prefix, outcome);
        }
    }

    /** A change with the context in which it was made, to compute the document independently. */
    private record Past(BlockOperation operation, CausalContext seen, String writer, int at) {}

    /** A replica, which can be restarted. */
    private final class Member {
        private final String name;
        private DelayedJournal way = new DelayedJournal(journal);
        private ReplicaLog log;
        /* Acknowledged commits, which may never be lost. */
        private int durable;
        private final Map<Integer, Past> pasts = new HashMap<>();

        Member(String name) {
            this.name = name;
            log = open();
        }

        private ReplicaLog open() {
            RecordedOutcome<ReplicaLog> opened = new RecordedOutcome<>();
            ReplicaLog.open(way, document, name, ReplicaLogSimulation.this::reported, ++openings / 65_536.0, opened);
            way.passAll();
            return opened.get();
        }

        void restart() {
            way.die(rng.below(way.waiting() + 1));
            way = new DelayedJournal(journal);
            log = open();
            require(log.version() >= durable, "an acknowledged change is lost");
        }

        void commit() {
            List<BlockOperation> operations = new ArrayList<>();
            for (int i = rng.between(1, 3); i > 0; i--) {
                operations.add(operation());
            }
            BlockDocument before = log.document();
            List<String> order = log.order();
            int version = log.version();
            int at = honest ? now++ : rng.below(5);
            try {
                log.commit(operations, at, new Outcome<>() {
                    @Override
                    public void succeeded(Integer committed) {
                        durable = Math.max(durable, committed);
                    }

                    @Override
                    public void failed(Failure failure) {
                        throw new IllegalStateException("a commit failed: " + failure.message());
                    }
                });
            } catch (IllegalArgumentException e) {
                require(log.document().equals(before) && log.order().equals(order) && log.version() == version,
                        "a rejected commit changed the state");
                return;
            }
            CausalContext seen = before.context();
            for (BlockOperation operation : operations) {
                version++;
                pasts.put(version, new Past(operation, seen, log.writer(), at));
                seen = after(operation, seen);
            }
            if (operations.get(operations.size() - 1) instanceof BlockOperation.Insert insert) {
                List<String> placed = log.order();
                int place = placed.indexOf(insert.id());
                require(place == (insert.after() == null ? 0 : placed.indexOf(insert.after()) + 1),
                        "a block is not at the position where it was inserted");
            }
        }

        /*
         * An insertion uses consecutive numbers for the block, its position and its fields; a move uses one for the
         * position, an update one per field.
         */
        private CausalContext after(BlockOperation operation, CausalContext seen) {
            CausalContext next = seen;
            for (int i = writes(operation); i > 0; i--) {
                next = next.with(next.next(log.writer()));
            }
            return next;
        }

        private BlockOperation operation() {
            List<String> order = log.order();
            String id = order.isEmpty() || rng.chance(40) ? rng.pick(IDS) : rng.pick(order);
            @Nullable
            String after = order.isEmpty() || rng.chance(30) ? null : rng.pick(order);
            return switch (log.document().has(id) ? rng.weighted(5, 45, 25, 25) : 0) {
                case 0 -> new BlockOperation.Insert(id, after, fields());
                case 1 -> new BlockOperation.Update(id, fields());
                case 2 -> new BlockOperation.Delete(id);
                default -> new BlockOperation.Move(id, after);
            };
        }

        private JsonObject fields() {
            JsonObject.Builder fields = JsonObject.builder();
            for (int i = rng.below(3); i > 0; i--) {
                fields.put(rng.pick(FIELDS), JsonValue.of(rng.below(100)));
            }
            return fields.build();
        }

        void converge(List<String> names) {
            RecordedOutcome<BlockDocument> converged = new RecordedOutcome<>();
            log.pull(names, converged);
            way.passAll();
            require(log.document().covers(converged.get()), "converge returned more than the document contains");
            log.check();
        }
    }

    private ReplicaLogSimulation(int seed, Journal kept) {
        document = "doc:" + seed;
        rng = new Rng(seed);
        journal = new Archive(kept);
        reader = new ReplicaLogs(journal, document, this::reported);
        honest = rng.chance(50);
        for (String name : NAMES.subList(0, rng.between(2, NAMES.size()))) {
            members.add(new Member(name));
        }
    }

    /**
     * Runs a simulation.
     *
     * @return the digest of the document
     * @throws IllegalStateException when a check fails
     */
    public static String run(int seed) {
        return run(seed, new MemoryJournal());
    }

    /** Runs the same simulation on a synchronous journal; the names of its streams contain the seed. */
    public static String run(int seed, Journal journal) {
        ReplicaLogSimulation world = new ReplicaLogSimulation(seed, journal);
        for (int i = world.rng.between(5, 60); i > 0; i--) {
            world.step();
        }
        return world.settle();
    }

    private void step() {
        Member member = rng.pick(members);
        List<String> some = new ArrayList<>();
        for (Member other : members) {
            if (rng.chance(60)) {
                some.add(other.name);
            }
        }
        switch (rng.weighted(36, 12, 20, 12, 10, 8, 6)) {
            case 0 -> member.commit();
            case 1 -> member.way.pass(rng.between(1, 4));
            case 2 -> member.converge(some);
            case 3 -> member.log.acknowledge(some, new RecordedOutcome<>());
            case 4 -> member.log.compact(names(), new RecordedOutcome<>());
            case 5 -> member.restart();
            default -> reader.converge(rng.chance(50) ? names() : some, new RecordedOutcome<>());
        }
    }

    private List<String> names() {
        List<String> names = new ArrayList<>();
        for (Member member : members) {
            names.add(member.name);
        }
        return names;
    }

    private String settle() {
        for (Member member : members) {
            member.way.passAll();
        }
        BlockDocument agreed = members.get(0).log.document();
        for (Member member : members) {
            member.converge(names());
            agreed = member.log.document();
        }
        for (Member member : members) {
            same(agreed, member.log.document(), "replica " + member.name);
            RecordedOutcome<BlockDocument> read = new RecordedOutcome<>();
            List<String> shuffled = shuffled(names());
            new ReplicaLogs(journal, document, this::reported).converge(shuffled, read);
            same(agreed, read.get(), "a reader that is new");
            member.restart();
            member.converge(shuffled);
            same(agreed, member.log.document(), "a replica that was opened again");
        }
        RecordedOutcome<BlockDocument> late = new RecordedOutcome<>();
        reader.converge(names(), late);
        same(agreed, late.get(), "a reader that lags behind");
        same(agreed, replayed(), "all changes ever made, twice and in any order");
        require(reports.isEmpty(), "records were set aside: " + reports);
        if (honest) {
            Map<String, Map<String, String>> expected = expected();
            Map<String, Map<String, String>> contents = contents(agreed);
            if (!expected.equals(contents)) {
                throw new IllegalStateException("expected " + expected + ", was " + contents);
            }
        }
        return agreed.digest();
    }

    private List<String> shuffled(List<String> names) {
        List<String> left = new ArrayList<>(names);
        List<String> shuffled = new ArrayList<>();
        while (!left.isEmpty()) {
            shuffled.add(left.remove(rng.below(left.size())));
        }
        return shuffled;
    }

    private List<LogEntry> history(String name) {
        MemoryJournal whole = new MemoryJournal();
        String stream = ReplicaLogs.stream(document, name);
        List<byte[]> records = journal.all.get(stream);
        if (records == null) {
            return List.of();
        }
        whole.append(stream, 0, records, new RecordedOutcome<>());
        RecordedOutcome<List<LogEntry>> entries = new RecordedOutcome<>();
        new ReplicaLogs(whole, document, this::reported).log(name, 0, records.size(), entries);
        return entries.get();
    }

    private BlockDocument replayed() {
        List<BlockDocument> deltas = new ArrayList<>();
        for (String name : names()) {
            for (LogEntry entry : history(name)) {
                if (entry instanceof LogEntry.Change change) {
                    deltas.add(change.delta());
                    deltas.add(change.delta());
                }
            }
        }
        BlockDocument joined = BlockDocument.EMPTY;
        while (!deltas.isEmpty()) {
            joined = joined.join(deltas.remove(rng.below(deltas.size())));
        }
        return joined;
    }

    /*
     * Computes the document by its rules: a write is visible unless a change that had observed it deleted or reinserted
     * the block or wrote the field again.
     */
    private Map<String, Map<String, String>> expected() {
        List<Past> changes = new ArrayList<>();
        for (Member member : members) {
            for (LogEntry entry : history(member.name)) {
                if (entry instanceof LogEntry.Change) {
                    changes.add(member.pasts.get(entry.version()));
                }
            }
        }
        Map<String, Map<String, String>> blocks = new TreeMap<>();
        for (Past change : changes) {
            if (change.operation instanceof BlockOperation.Insert && stands(change, 0, "!", changes)) {
                blocks.put(change.operation.id(), new TreeMap<>());
            }
        }
        for (Map.Entry<String, Map<String, String>> block : blocks.entrySet()) {
            Map<String, Integer> latest = new HashMap<>();
            for (Past change : changes) {
                JsonObject fields = fields(change.operation);
                int first = change.operation instanceof BlockOperation.Insert ? 2 : 0;
                for (int i = 0; change.operation.id().equals(block.getKey()) && i < fields.size(); i++) {
                    String field = fields.name(i);
                    Integer before = latest.get(field);
                    if (stands(change, first + i, "=" + field, changes) && (before == null || before < change.at)) {
                        latest.put(field, change.at);
                        block.getValue().put(field, fields.value(i).toJson());
                    }
                }
            }
        }
        return blocks;
    }

    private static boolean stands(Past write, int number, String key, List<Past> changes) {
        String writer = write.writer;
        Dot dot = new Dot(writer, write.seen.last(writer) + 1 + number);
        for (Past other : changes) {
            boolean resets = other.operation instanceof BlockOperation.Delete
                    || other.operation instanceof BlockOperation.Insert || fields(other.operation).has(key.substring(1))
                            && key.charAt(0) == '=';
            if (resets && other.operation.id().equals(write.operation.id()) && other.seen.contains(dot)) {
                return false;
            }
        }
        return true;
    }

    private static int writes(BlockOperation operation) {
        return switch (operation) {
            case BlockOperation.Insert insert -> 2 + insert.fields().size();
            case BlockOperation.Update update -> update.fields().size();
            case BlockOperation.Delete delete -> 0;
            case BlockOperation.Move move -> 1;
        };
    }

    private static JsonObject fields(BlockOperation operation) {
        return switch (operation) {
            case BlockOperation.Insert insert -> insert.fields();
            case BlockOperation.Update update -> update.fields();
            case BlockOperation.Delete delete -> JsonObject.EMPTY;
            case BlockOperation.Move move -> JsonObject.EMPTY;
        };
    }

    private static Map<String, Map<String, String>> contents(BlockDocument document) {
        Map<String, Map<String, String>> blocks = new TreeMap<>();
        for (Block block : document.blocks()) {
            Map<String, String> fields = new TreeMap<>();
            for (int i = 0; i < block.fields().size(); i++) {
                fields.put(block.fields().name(i), block.fields().value(i).toJson());
            }
            blocks.put(block.id(), fields);
        }
        return blocks;
    }

    private void reported(String replica, int from, int to, String reason) {
        reports.append(replica).append(' ').append(from).append('-').append(to).append(": ").append(reason);
    }

    private static void same(BlockDocument expected, BlockDocument actual, String route) {
        if (!expected.digest().equals(actual.digest())) {
            throw new IllegalStateException(route + " has " + actual.value() + ", not " + expected.value());
        }
        require(expected.order().equals(actual.order()), route + " has another order");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
