package dev.thalweg.released;

import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.crdt.ORSet;
import dev.thalweg.journals.SqlJournal;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.ReplicaNode;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.jvm.messenger.TcpMessenger;
import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.Membership;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.replication.data.DataType;
import dev.thalweg.replication.data.Key;
import dev.thalweg.replication.eventsourcing.EntityOptions;
import dev.thalweg.replication.eventsourcing.EventSourced;
import dev.thalweg.replication.eventsourcing.ReplicatedEntity;
import dev.thalweg.replication.log.BlockDocument;
import dev.thalweg.replication.log.ReplicaLogs;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;

/** A copy of a journal that a release wrote: a folder, a file of SQLite, or a dump of PostgreSQL. */
final class StoredJournal implements AutoCloseable {
    private final BlockingJournal journal;

    private StoredJournal(BlockingJournal journal) {
        this.journal = journal;
    }

    /**
     * Copies a journal and opens the copy.
     *
     * @param directory for the copy
     * @param server    for the copy of a dump, whose database has nothing else afterwards
     */
    static StoredJournal open(Path file, Path directory, EmbeddedPostgres server) throws Exception {
        if (file.toString().endsWith(".sql")) {
            DataSource database = server.getPostgresDatabase();
            try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
                statement.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public;" + Files.readString(file));
            }
            return new StoredJournal(SqlJournal.postgresql(database));
        }
        Path copy = Release.copy(file, directory);
        return new StoredJournal(Files.isDirectory(copy) ? Release.files(copy) : SqlJournal.sqlite(copy));
    }

    @Override
    public void close() throws Exception {
        journal.close();
    }

    /** @param entry of a manifest: what to read */
    JsonValue read(JsonObject entry) throws Exception {
        String kind = entry.string("kind");
        if (kind.equals("journal")) {
            return streams();
        }
        try (JvmPlatform platform = new JvmPlatform();
                QueuedJournal queued = new QueuedJournal(journal, platform.executor())) {
            return kind.equals("blocks") ? blocks(platform, queued, entry.string("id"))
                    : entity(platform, queued, entry);
        }
    }

    /** Returns the set and the entity that the folder of a {@link ReplicaNode} has under the entry's id. */
    static JsonValue node(Path folder, JsonObject entry) throws Exception {
        String name = entry.string("node");
        Key<ORSet> key = DataType.of("set", ORSet.EMPTY).key(entry.string("id"));
        Map<String, InetSocketAddress> alone = Map.of(name, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        try (ReplicaNode node = ReplicaNode.open(name, alone, new TcpMessenger.Secret(new byte[32]), folder).join()) {
            JsonValue set = node.store(key.type()).join().read(data -> data.get(key).value());
            int sum = node.entity(entry.string("id"), new Sum()).join().read(ReplicatedEntity::state);
            return JsonObject.of("set", set, "sum", JsonValue.of(sum));
        }
    }

    private JsonValue streams() throws IOException {
        Map<String, JsonValue> streams = new TreeMap<>();
        for (String name : journal.streams("")) {
            StreamExtent extent = journal.extent(name);
            JournalEntry snapshot = journal.snapshot(name);
            Map<String, JsonValue> records = new TreeMap<>();
            for (JournalEntry record : journal.read(name, extent.truncated(), Integer.MAX_VALUE)) {
                records.put(Integer.toString(record.version()), JsonValue.of(text(record)));
            }
            streams.put(name, JsonObject.builder().put("truncated", extent.truncated()).put("version", extent.version())
                    .put("snapshotOf", snapshot == null ? -1 : snapshot.version())
                    .put("snapshot", snapshot == null ? JsonNull.NULL : JsonValue.of(text(snapshot)))
                    .put("records", JsonObject.of(records)).build());
        }
        return JsonObject.of("streams", JsonObject.of(streams));
    }

    private static String text(JournalEntry entry) {
        byte[] bytes = ((JournalEntry.Intact) entry).bytes();
        return bytes.length + " bytes " + Hex.encode(Sha256.digest(bytes), 0, 8);
    }

    private static JsonValue blocks(JvmPlatform platform, QueuedJournal journal, String document) {
        ReplicaLogs logs = platform.call(() -> new ReplicaLogs(journal, document, (replica, first, last, reason) -> {
            throw new AssertionError(replica + ": " + reason);
        })).join();
        List<String> replicas = platform.<List<String>>ask(logs::replicas).join();
        BlockDocument blocks = platform.<BlockDocument>ask(read -> logs.converge(replicas, read)).join();
        return JsonObject.of("replicas", JsonArray.ofStrings(replicas), "blocks",
                new JsonArray(blocks.blocks().stream()
                        .map(block -> (JsonValue) JsonObject.of("id", JsonValue.of(block.id()), "fields",
                                block.fields()))
                        .toList()));
    }

    private static JsonValue entity(JvmPlatform platform, QueuedJournal journal, JsonObject entry) throws Exception {
        Messenger alone = new Messenger() {
            private final String node = entry.string("node");

            @Override
            public String self() {
                return node;
            }

            @Override
            public void send(String member, byte[] message) {}

            @Override
            public Subscription listen(Listener listener) {
                return () -> {};
            }
        };
        ReplicatedEntity.Parameters parameters = new ReplicatedEntity.Parameters(entry.string("id"), alone,
                Membership.of(entry.array("nodes").strings()), platform.platform().timers(), platform.platform().ids(),
                journal, EntityOptions.DEFAULT, (source, what) -> {
                    throw new AssertionError(source + ": " + what);
                });
        ReplicatedEntity<Integer, Integer, Integer> entity = platform
                .<ReplicatedEntity<Integer, Integer, Integer>>ask(opened -> ReplicatedEntity.open(new Sum(), parameters,
                        opened))
                .join();
        return platform.<JsonValue>call(() -> {
            JsonValue read = JsonObject.of("state", JsonValue.of(entity.state()), "seen", entity.seen().value());
            entity.close();
            return read;
        }).join();
    }

    /** An entity whose events are numbers. */
    static final class Sum implements EventSourced<Integer, Integer, Integer> {
        @Override
        public Integer initial() {
            return 0;
        }

        @Override
        public List<Integer> handle(Integer sum, Integer command) {
            return List.of(command);
        }

        @Override
        public Integer apply(Integer sum, Integer event) {
            return sum + event;
        }

        @Override
        public JsonValue writeEvent(Integer event) {
            return new JsonNumber(event);
        }

        @Override
        public Integer readEvent(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "event", Integer.MIN_VALUE, Integer.MAX_VALUE);
        }

        @Override
        public JsonValue writeState(Integer state) {
            return new JsonNumber(state);
        }

        @Override
        public Integer readState(JsonValue json) throws ProtocolException {
            return JsonCasts.integer(json, "state", Integer.MIN_VALUE, Integer.MAX_VALUE);
        }
    }
}
