package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.internal.session.SummaryControl;
import dev.thalweg.server.internal.session.SummaryResult;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.storage.GitBlob;
import java.io.ByteArrayInputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the service does for a large document follows the edits, and not the size of the document. */
class LargeDocumentsTest {
    private static final long HOUR = 3_600_000;
    private static final String ID = "board";
    private static final DocumentKey KEY = new DocumentKey(TestServer.TENANT, ID);
    private static final int CARDS = 120;
    private static final DocumentType<Container> BOARD = DocumentType
            .of(ContainerSchema.builder().object("cards", SharedMap.TYPE).object("notes", SharedString.TYPE).build());

    private final MemoryStore store = new MemoryStore();
    private final AtomicInteger objectsRead = new AtomicInteger();
    private volatile Consumer<String> beforeCall = method -> {};
    private ThalwegServer server;
    private ThalwegClient client;

    @BeforeEach
    void start() throws Exception {
        DocumentStore watched = (DocumentStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                MemoryStore.class.getInterfaces(), (proxy, method, arguments) -> {
                    objectsRead.addAndGet(method.getName().startsWith("object") ? 1 : 0);
                    beforeCall.accept(method.getName());
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        server = ThalwegServer.start(
                ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(1))
                        .withLimits(ResourceLimits.DEFAULT.with(Limit.DOCUMENT_IDLE_TIME, 20)),
                watched, outcomes -> new MemoryJournal());
        summariesAfter(HOUR, 1000);
        client = ThalwegClient.at(server.access(new DocumentAccess(TestServer.TENANT,
                JsonObject.of("id", JsonValue.of("ada")), List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE))));
        create("first");
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    @Test
    void aReadAppliesOnlyTheNewMessagesAlsoAcrossSummaries() throws Exception {
        int first = stored();
        for (String text : List.of("a", "b")) {
            visit(board -> notes(board).insertText(0, text));
            summarize();
            assertThat(stored()).isEqualTo(first);
        }
        assertThat(storedNotes()).startsWith("bafirst");
    }

    @Test
    void aStructureThatAReadReturnsNeverChanges() {
        record Result(List<SharedString> texts) {}
        Result result = join(client.read(ID, BOARD, board -> new Result(List.of(notes(board)))));
        visit(board -> notes(board).insertText(0, "then "));

        assertThat(storedNotes()).startsWith("then first");
        assertThat(result.texts().getFirst().getText()).startsWith("first");
    }

    @Test
    void aRecordOfValuesLetsTheClientKeepTheDocument() {
        record Result(int container, List<String> keys, Optional<JsonValue> card) {}
        Result result = join(client.read(ID, BOARD, board -> new Result(System.identityHashCode(board),
                List.copyOf(cards(board).keys()), Optional.ofNullable(cards(board).get("card 7")))));

        assertThat(stored()).isEqualTo(result.container());
    }

    @Test
    void readsAtTheSameTimeSeeWhatWasStoredBeforeEachOfThem() {
        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            List<CompletableFuture<Integer>> lengths = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                board.edit(container -> cards(container).set("new " + cards(container).size(), JsonValue.of(1)));
                join(board.synced());
                lengths.add(client.read(ID, BOARD, container -> cards(container).size()));
                lengths.add(client.read(ID, BOARD, container -> cards(container).size()));
            }
            for (int i = 0; i < lengths.size(); i++) {
                assertThat(join(lengths.get(i))).isGreaterThan(CARDS + i / 2);
            }
        }
    }

    @Test
    void aReadNoticesThatTheDocumentWasDeletedOrReplaced() {
        var unused = stored();
        store.delete(KEY);
        join(server.disconnect(KEY, "deleted"));
        create("second");
        assertThat(storedNotes()).startsWith("second");

        store.delete(KEY);
        assertThatThrownBy(this::stored).hasMessageContaining("no document board");
    }

    @Test
    void aReadNoticesThatAUserWasReplacedOrTheHistoryWasErased() throws Exception {
        for (boolean summarized : new boolean[] {false, true}) {
            visit(board -> cards(board).set("resolved",
                    JsonObject.builder().put("author", "ben").put("name", "Ben").put("time", 1).build()));
            var unused = stored();
            if (summarized) {
                summarize();
            }
            join(client.replaceUser("ben", new Author("gone", "Former user")));
            String resolution = join(client.read(ID, BOARD, board -> cards(board).get("resolved").toJson()));
            assertThat(resolution).contains("Former user");
        }
        int before = stored();
        join(client.eraseHistory(ID));
        assertThat(stored()).isNotEqualTo(before);
    }

    @Test
    void theStateOfAProjectionIsKeptAndDoesNotChangeDuringACall() throws Exception {
        BlockingQueue<Integer> states = new LinkedBlockingQueue<>();
        List<String> seen = new CopyOnWriteArrayList<>();
        var unused = client.project(Projection.of("notes", BOARD, id -> true, state -> {
            if (seen.isEmpty()) {
                visit(board -> notes(board).insertText(0, "then "));
                seen.add(storedNotes().substring(0, 5));
            }
            seen.add(state.read(board -> notes(board).getText().substring(0, 5)));
            states.add(state.read(System::identityHashCode));
        }).withPause(Duration.ZERO));

        assertThat(states.poll(1, TimeUnit.MINUTES)).isNotNull().isEqualTo(states.poll(1, TimeUnit.MINUTES));
        assertThat(seen).startsWith("then ", "first", "then ");
    }

    @Test
    void aReplicaIsLoadedAgainWithoutReadingTheWholeSummary() throws Exception {
        visit(board -> notes(board).insertText(0, "x"));
        summarize();
        objectsRead.set(0);
        String text = join(server.run(KEY, document -> {
            document.discardReplica();
            return notes(document.replica().container()).getText();
        }));
        assertThat(text).startsWith("xfirst");
        assertThat(objectsRead.get()).isLessThan(CARDS / 2);
    }

    @Test
    void furtherOpeningsCostOnlyTheMessagesAndResponsesOfAnySizeAreCompressed() throws Exception {
        String opening = "repos/tinylicious/commits?contents=1";
        var unused = get(opening, "gzip");
        visit(board -> notes(board).insertText(0, "after the summary"));
        objectsRead.set(0);
        String response = compressed(opening);
        assertThat(objectsRead.get()).isLessThan(CARDS / 2);
        assertThat(JsonValue.parse(response).toJson()).contains("card 7", "after the summary", "\"complete\":true");

        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            var unusedHandle = join(board.uploadBlob(new byte[4 << 20]));
        }
        assertThat(compressed("repos/tinylicious/git/blobs/" + new GitBlob(new byte[4 << 20]).id()))
                .hasSizeGreaterThan(4 << 20);
    }

    @Test
    void editsContinueWhileASummaryIsStored() throws Exception {
        summariesAfter(HOUR, 1);
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            holdSummary(board, release);
            board.edit(container -> notes(container).insertText(0, "meanwhile "));
            join(board.synced());
            assertThat(latest().sequenceNumber()).isZero();

            release.complete(null);
            until(() -> latest().sequenceNumber() > 0);
            until(() -> board.read(container -> container.quorum().members().size()) == 1);
        } finally {
            release.complete(null);
        }
        assertThat(storedNotes()).startsWith("meanwhile first");
        summarize();
        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            assertThat(board.<String>read(container -> notes(container).getText())).startsWith("meanwhile first");
        }
    }

    @Test
    void aSummaryThatIsOvertakenOrFailsLeavesNoMemberInTheQuorum() throws Exception {
        summariesAfter(HOUR, 1);
        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            CompletableFuture<Void> overtaken = new CompletableFuture<>();
            holdSummary(board, overtaken);
            summarize();
            String other = latest().id();
            overtaken.complete(null);
            until(() -> board.read(container -> container.quorum().members().size()) == 1);
            assertThat(latest().id()).isEqualTo(other);

            CompletableFuture<Void> failed = new CompletableFuture<>();
            holdSummary(board, failed);
            String before = latest().id();
            failed.completeExceptionally(new IllegalStateException("the store is damaged"));
            until(() -> board.read(container -> container.quorum().members().size()) == 1);
            assertThat(latest().id()).isEqualTo(before);
        }
    }

    /* Otherwise an erasure could miss its objects. */
    @Test
    void aDocumentIsClosedOnlyWhenItsSummaryIsStored() throws Exception {
        summariesAfter(HOUR, 1);
        CompletableFuture<Void> release = new CompletableFuture<>();
        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            holdSummary(board, release);
            CompletableFuture<Integer> atTheEnd = server.disconnect(KEY, "for a test")
                    .thenApply(closed -> release.isDone() ? 1 : 0);
            until(() -> board.read(container -> container.quorum().members().size()) == 1);
            release.complete(null);
            assertThat(join(atTheEnd)).isOne();
            assertThat(latest().sequenceNumber()).isPositive();
        } finally {
            release.complete(null);
        }
    }

    @Test
    void visitsThatInsertLittleStoreASummaryOnlyWhenTheyAddUp() throws Exception {
        summariesAfter(1, 1000);
        int visits = 0;
        for (; latest().sequenceNumber() == 0; visits++) {
            assertThat(visits).isLessThan(40);
            visitAndUnload(board -> notes(board).insertText(0, "x"));
        }
        assertThat(visits).isGreaterThan(4);
        assertThat(storedNotes()).startsWith("x".repeat(visits) + "first");
    }

    @Test
    void aVisitStoresASummaryIfItDeletesOrIfOldOperationsAreDeleted() throws Exception {
        summariesAfter(1, 1000);
        visitAndUnload(board -> notes(board).removeText(0, 1));
        int first = latest().sequenceNumber();
        assertThat(first).isPositive();

        visitAndUnload(board -> notes(board).insertText(0, "x"));
        assertThat(latest().sequenceNumber()).isEqualTo(first);

        server.replicas().summaries().deleteHistory();
        visitAndUnload(board -> notes(board).insertText(0, "x"));
        assertThat(latest().sequenceNumber()).isGreaterThan(first);
    }

    private void summariesAfter(long idleMillis, int operations) {
        server.replicas().summaries().start(new SummaryControl.Times(idleMillis, operations, HOUR));
    }

    /* Deletes letters until the service has begun to store a summary, which then waits. */
    private void holdSummary(SharedDocument<Container> board, CompletableFuture<Void> release) {
        AtomicBoolean held = new AtomicBoolean();
        until(() -> board.connectionState() == ConnectionState.CONNECTED);
        beforeCall = method -> {
            if (method.equals("quorumMessages") && held.compareAndSet(false, true)) {
                release.join();
            }
        };
        until(() -> {
            board.edit(container -> notes(container).removeText(1000, 1001));
            join(board.synced());
            return held.get();
        });
        until(() -> board.read(container -> container.quorum().members().size()) == 2);
    }

    private void create(String text) {
        join(client.open(ID, BOARD, board -> {
            notes(board).insertText(0, text + " words of the notes".repeat(4000));
            for (int i = 0; i < CARDS; i++) {
                SharedString card = board.create(SharedString.TYPE);
                card.insertText(0, "card " + i);
                cards(board).set("card " + i, board.handle(card).toJson());
            }
        })).close();
    }

    private void visit(Consumer<Container> edit) {
        try (SharedDocument<Container> board = join(client.open(ID, BOARD))) {
            board.edit(edit);
            join(board.synced());
        }
    }

    private void visitAndUnload(Consumer<Container> edit) {
        visit(edit);
        until(() -> server.documents() == 0);
    }

    private void summarize() throws Exception {
        String before = latest().id();
        assertThat(join(server.run(KEY, OpenDocument::summarize))).isInstanceOf(SummaryResult.Written.class);
        until(() -> !latest().id().equals(before));
    }

    /* Identifies the container from which a read is answered. */
    private int stored() {
        return join(client.read(ID, BOARD, System::identityHashCode));
    }

    private String storedNotes() {
        return join(client.read(ID, BOARD, board -> notes(board).getText()));
    }

    private Version latest() throws Exception {
        return Version.latest(store, KEY);
    }

    /* Returns a response that is the same with and without compression. */
    private String compressed(String path) throws Exception {
        HttpResponse<byte[]> response = get(path, "gzip");
        assertThat(response.headers().allValues("content-encoding")).containsExactly("gzip");
        assertThat(response.headers().allValues("vary")).contains("accept-encoding");
        String text = new String(new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes(),
                StandardCharsets.UTF_8);
        // The leave of the last visitor may be stored between the two requests.
        assertThat(new String(get(path, "identity").body(), StandardCharsets.UTF_8)
                .startsWith(text.substring(0, text.length() - 20))).isTrue();
        return text;
    }

    private HttpResponse<byte[]> get(String path, String encoding) throws Exception {
        return TestServer.HTTP.send(HttpRequest.newBuilder(URI.create(server.address() + path))
                .header("accept-encoding", encoding).header("authorization", "Basic " + TestTokens.of(ID, Scopes.ALL))
                .build(), BodyHandlers.ofByteArray());
    }

    private static SharedMap cards(Container board) {
        return board.object("cards", SharedMap.TYPE);
    }

    private static SharedString notes(Container board) {
        return board.object("notes", SharedString.TYPE);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2)).until(condition);
    }
}
