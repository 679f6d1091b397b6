package dev.thalweg.bench.growth;

import static dev.thalweg.bench.growth.OldDocument.KEY;
import static dev.thalweg.bench.growth.OldDocument.TYPE;
import static dev.thalweg.bench.growth.OldDocument.point;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.internal.export.ExportWriter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.ReviewEvents;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.retention.Deleted;
import dev.thalweg.service.internal.retention.Retention;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Performs each operation once on an {@link OldDocument}, with a service that has just started, and checks the results. */
final class OldDocumentRun {
    private static final String ID = KEY.documentId();

    /** @param processorMillis of this process, so without the database */
    record Cost(long trips, long millis, long processorMillis) {}

    @FunctionalInterface
    private interface Operation {
        void run() throws Exception;
    }

    private final int summaries;
    private final Instant created;
    private final DistantPort port;
    private final BiConsumer<String, Cost> results;

    private OldDocumentRun(int summaries, Instant created, DistantPort port, BiConsumer<String, Cost> results) {
        this.summaries = summaries;
        this.created = created;
        this.port = port;
        this.results = results;
    }

    /** @param results receives the name and the cost of each operation */
    static void measure(int summaries, BiConsumer<String, Cost> results) throws Exception {
        try (EmbeddedPostgres postgres = EmbeddedPostgres.builder().setPGStartupWait(Duration.ofMinutes(1)).start();
                DistantPort port = new DistantPort(postgres.getPort())) {
            OldDocumentRun run = new OldDocumentRun(summaries, OldDocument.store(at(postgres.getPort()), summaries),
                    port, results);
            try (PostgresDatabase database = PostgresDatabase.open(at(port.port()));
                    PostgresStore store = new PostgresStore(database);
                    ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                            store,
                            outcomes -> new MemoryJournal());
                    ThalwegClient client = ThalwegClient
                            .at(server.access(DocumentAccess.manager(KEY.tenantId(), "backend")))) {
                run.use(server, client);
                run.deliverEvents(client);
                run.administer(store, client);
            }
        }
    }

    private static PostgresSettings at(int port) {
        return new PostgresSettings("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "postgres", null);
    }

    private void use(ThalwegServer server, ThalwegClient client) throws Exception {
        time("open the document", () -> require(client.openExisting(ID, TYPE), summaries));
        time("history, first request", () -> require(client.history(ID).join().oldest(), 0));
        time("history, again", () -> require(client.history(ID).join().oldest(), 0));
        int old = summaries / 3;
        time("find the point of a time", () -> require(client.pointAt(ID, after(old)).join(), point(old)));
        time("open an old point", () -> require(client.openAt(ID, point(old) + 1, TYPE), old));
        time("changes of an old session",
                () -> require(client.changes(ID, point(2 * old), point(2 * old + 1)).join().size(), 1));
        try (ThalwegClient guest = ThalwegClient.at(server.access(new DocumentAccess(KEY.tenantId(),
                JsonObject.of("id", JsonValue.of("guest")),
                List.of(Scopes.READ, HistoryRequest.SINCE + after(old).getEpochSecond()))))) {
            time("history with a limited token", () -> require(guest.history(ID).join().oldest(), point(old)));
        }
        time("open and merge a draft", () -> {
            try (Draft<SharedMap> draft = client.draft(ID, TYPE).join()) {
                draft.edit(map -> map.set("note", JsonValue.of("checked")));
                draft.merge().join();
            }
        });
        time("restore an old point", () -> client.restore(ID, point(old / 2)).join());
        require(client.openExisting(ID, TYPE), old / 2);
        time("save a named version", () -> client.saveVersion(ID, "Old", point(old) + 2).join());
    }

    private void deliverEvents(ThalwegClient client) throws Exception {
        Semaphore events = new Semaphore(0);
        List<RunningProjection> running = new ArrayList<>();
        try (SharedDocument<Comments> plan = client
                .openExisting(ID, DocumentType.of(parts -> Comments.in(parts, "comments"))).join()) {
            Operation comment = () -> {
                plan.edit(comments -> comments.add(Target.of("root", "", "step"), "Step", new Author("backend", "B"),
                        "Why?"));
                require(events.tryAcquire(5, TimeUnit.MINUTES), true);
            };
            time("first event of a new projection", () -> {
                running.add(client.project(ReviewEvents.of("inbox", "comments", ID::equals).since(Instant.EPOCH)
                        .onComment(event -> events.release()).projection().withPause(Duration.ZERO)));
                comment.run();
            });
            time("its second event", comment);
        } finally {
            running.forEach(RunningProjection::close);
        }
    }

    private void administer(PostgresStore store, ThalwegClient client) throws Exception {
        String version = client.namedVersions(ID).join().getFirst().id();
        time("delete a named version", () -> client.deleteVersion(ID, version).join());
        time("export", () -> ExportWriter.write(store, KEY, -1, Writer.nullWriter()));
        time("read as a backup does", () -> require(new DocumentReader(store, KEY).verify(), List.of()));
        int day = OldDocument.SUMMARIES_PER_DAY;
        time("retention deletes the oldest day", () -> {
            CompletableFuture<Deleted> deleted = new CompletableFuture<>();
            Retention retention = Retention.start(store, Duration.between(after(day), Instant.now()),
                    System::currentTimeMillis, deleted::complete);
            try (retention) {
                require(deleted.get(1, TimeUnit.HOURS).summaries(), (long) day);
            }
        });
        require(client.history(ID).join().oldest(), point(day));
        time("replace the user of all sessions", () -> repeat(() -> client.replaceUser("ada", new Author("x", "X"))));
        int half = summaries / 2;
        time("erase the older half",
                () -> require(repeat(() -> client.eraseHistory(ID, point(half))).oldest(), point(half)));
        require(client.openAt(ID, point(summaries - 1), TYPE), summaries - 1);
        time("erase the rest", () -> repeat(() -> client.eraseHistory(ID)));
        require(store.commits(KEY).size() < 5, true);
        require(new DocumentReader(store, KEY).verify(), List.of());
    }

    /* The service continues with a request that takes too long, and asks the caller to repeat it. */
    private static <T> T repeat(Supplier<CompletableFuture<T>> request) {
        while (true) {
            try {
                return request.get().join();
            } catch (CompletionException e) {
                if (!String.valueOf(e.getMessage()).contains("may still take effect")) {
                    throw e;
                }
            }
        }
    }

    private Instant after(int session) {
        return created.plus(OldDocument.INTERVAL.multipliedBy(session)).plusSeconds(1);
    }

    private void time(String name, Operation operation) throws Exception {
        long trips = port.trips();
        long processor = processorMillis();
        long start = System.nanoTime();
        operation.run();
        results.accept(name, new Cost(port.trips() - trips, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start),
                processorMillis() - processor));
    }

    private static long processorMillis() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static void require(CompletableFuture<SharedDocument<SharedMap>> opening, int session) {
        try (SharedDocument<SharedMap> document = opening.join()) {
            require(document.<JsonValue>read(map -> Objects.requireNonNull(map.get("step"))),
                    OldDocument.value(session));
        }
    }

    private static void require(Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new IllegalStateException("expected " + expected + ", was " + actual);
        }
    }
}
