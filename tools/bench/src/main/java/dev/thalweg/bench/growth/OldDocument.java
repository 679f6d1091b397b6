package dev.thalweg.bench.growth;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaProblem;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.sequencing.internal.SequencerCheckpoint;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Stores a document with many summaries, much faster than clients could. It records one real session, which sets a value
 * of a map, and repeats its messages with other numbers. A replica applies them and writes a summary after each session.
 */
final class OldDocument {
    static final DocumentKey KEY = new DocumentKey("tinylicious", "plan");
    static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> {
        var _ = Comments.in(parts, "comments");
        return parts.object("root", SharedMap.TYPE);
    });
    static final int SUMMARIES_PER_DAY = 32;
    static final Duration INTERVAL = Duration.ofDays(1).dividedBy(SUMMARIES_PER_DAY);
    private static final List<MessageType> SESSION = List.of(MessageType.JOIN, MessageType.OP, MessageType.LEAVE);

    private final MemoryStore recorded = new MemoryStore();
    private final Map<MessageType, LoggedMessage> templates = new EnumMap<>(MessageType.class);
    private final Instant created;

    private OldDocument(Instant created) {
        this.created = created;
    }

    /** Returns the point after a session. The first one has the number 1. */
    static int point(int session) {
        return SESSION.size() * session;
    }

    /** Returns the value that a session sets. */
    static JsonValue value(int session) {
        return JsonValue.of("step-" + session);
    }

    /** Stores the document, and returns the time of its creation. */
    static Instant store(PostgresSettings settings, int summaries) throws Exception {
        OldDocument document = new OldDocument(Instant.now().minus(INTERVAL.multipliedBy(summaries + 1L)));
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                document.recorded);
                PostgresDatabase database = PostgresDatabase.open(settings);
                PostgresStore store = new PostgresStore(database);
                Connection connection = database.pool().getConnection();
                Statement statement = connection.createStatement()) {
            document.repeat(document.recordSession(server), summaries, store, connection);
            statement.execute("ANALYZE");
        }
        return document.created;
    }

    /* Returns the summary before the session. */
    private SummaryNode.Tree recordSession(ThalwegServer server) throws Exception {
        String tree;
        try (ThalwegClient ada = ThalwegClient.at(server.access(DocumentAccess.writer(KEY.tenantId(), "ada")));
                SharedDocument<SharedMap> plan = ada.open(KEY.documentId(), TYPE).join()) {
            tree = Objects.requireNonNull(Version.latest(recorded, KEY)).commit().tree();
            plan.edit(map -> map.set("step", value(0)));
            plan.synced().join();
        }
        while (!templates.keySet().containsAll(SESSION)) {
            Thread.sleep(10);
            for (LoggedMessage message : recorded.messages(KEY, 0, Integer.MAX_VALUE, 100)) {
                templates.putIfAbsent(message.read().type(), message);
            }
        }
        return new SummaryStore(new StagedObjects(recorded, KEY)).read(tree);
    }

    private void repeat(SummaryNode.Tree first, int summaries, PostgresStore store, Connection connection)
            throws Exception {
        StagedObjects staged = new StagedObjects(recorded, KEY);
        String latest = commit(staged, first, List.of(), 0);
        store.write(List.of(new StoreWrite.Create(KEY, staged.objects(), latest, time(0))));
        ContainerReplica replica = ContainerReplica.load(Replicas.TYPES, KEY.documentId(),
                new StoredSummary(latest, first));
        for (int session = 0; session < summaries;) {
            staged = new StagedObjects(recorded, KEY);
            List<LoggedMessage> log = new ArrayList<>();
            for (int end = Math.min(summaries, session + SUMMARIES_PER_DAY); session < end;) {
                session++;
                for (MessageType type : SESSION) {
                    log.add(message(type, session));
                    ReplicaProblem problem = replica.apply(log.getLast().read());
                    if (problem != null) {
                        throw new IllegalStateException(problem.reason());
                    }
                }
                Map<String, SummaryNode> parts = new LinkedHashMap<>(replica.past().write(Set.of()).entries());
                parts.put(ProtocolState.FOLDER, replica.past().protocol().toSummary());
                latest = commit(staged, new SummaryNode.Tree(parts), List.of(latest), session);
            }
            insert(connection, staged.objects(), time(session));
            int last = point(session);
            store.write(List.of(new StoreWrite.Append(KEY, log,
                    new SequencerCheckpoint(last, last, last, List.of()).toJson().toJson(), latest)));
        }
        boolean more = true;
        while (more) {
            more = store.compressor().compress(KEY);
        }
    }

    private LoggedMessage message(MessageType type, int session) throws ProtocolException {
        String client = String.valueOf(Objects.requireNonNull(templates.get(MessageType.OP)).read().clientId());
        LoggedMessage template = Objects.requireNonNull(templates.get(type));
        int joined = point(session - 1) + 1;
        int number = joined + SESSION.indexOf(type);
        String json = template.json().replace(client, new UUID(0, session).toString()).replace("step-0",
                "step-" + session);
        return new LoggedMessage(number, template.shapesQuorum(), JsonCasts.object(JsonValue.parse(json), "message")
                .with("sequenceNumber", JsonValue.of(number))
                .with("minimumSequenceNumber", JsonValue.of(type == MessageType.LEAVE ? number : number - 1))
                .with("referenceSequenceNumber", JsonValue.of(type == MessageType.OP ? joined : -1))
                .with("timestamp", JsonValue.of(time(session))).toJson());
    }

    private String commit(StagedObjects staged, SummaryNode.Tree tree, List<String> parents, int session)
            throws ProtocolException {
        String message = session > 0 ? "Summary @" + point(session)
                : new Creator(JsonObject.of("id", JsonValue.of("ada"), "name", JsonValue.of("ada"))).message();
        GitCommit commit = new GitCommit(new SummaryStore(staged).write(tree, staged.ref(KEY.documentId())), parents,
                "Thalweg", "thalweg@localhost", Math.floor(time(session) / 1000), message + "\n");
        staged.put(commit);
        return commit.id();
    }

    private double time(int session) {
        return (double) created.plus(INTERVAL.multipliedBy(session)).toEpochMilli();
    }

    /* The store would record the present as the time of the upload, and the retention would keep everything. */
    private static void insert(Connection connection, List<GitObject> objects, double time) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("""
                WITH added AS (INSERT INTO object SELECT key, part.*
                    FROM document, unnest(?::text[], ?::text[], ?::bytea[]) AS part
                    ON CONFLICT DO NOTHING RETURNING document, id)
                INSERT INTO upload SELECT document, id, ? FROM added""")) {
            insert.setObject(1, objects.stream().map(GitObject::id).toArray(String[]::new));
            insert.setObject(2, objects.stream().map(GitObject::kind).toArray(String[]::new));
            insert.setObject(3, objects.stream().map(GitObject::body).toArray(byte[][]::new));
            insert.setDouble(4, time);
            insert.executeUpdate();
        }
    }
}
