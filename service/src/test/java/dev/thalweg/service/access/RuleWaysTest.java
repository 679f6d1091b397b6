package dev.thalweg.service.access;

import static dev.thalweg.testkit.async.Futures.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.driver.ConnectionRequest;
import dev.thalweg.driver.DeltaConnection;
import dev.thalweg.driver.DeltaListener;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.driver.PhoenixServiceFactory;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.driver.SocketIoServiceFactory;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.RawJson;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.levee.Levee;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Lists the ways in which a document can get content, and checks that none leads around a rule. Other nodes of a cluster
 * are in {@link RulesInClusterTest}, and Fluid's client is in {@code RejectedEditsIT}.
 */
@Tag("smoke")
class RuleWaysTest {
    private static final String TENANT = ServiceEndpoint.DEVELOPMENT_TENANT;
    private static final String WORD = "forbidden";
    private static final String SEEN = "ada wrote " + WORD;
    private static final JsonObject ADA = JsonObject.of("id", JsonValue.of("ada"));
    private static final TokenIssuer ISSUER = new TokenIssuer(TENANT, "12345");
    private static final TokenProvider TOKENS = ISSUER.provider(ADA, Scopes.ALL);
    /* The parts `open` and `guarded` are the channels _C and _E of the data store A. */
    private static final DocumentType<Form> TYPE = DocumentType.of(parts -> new Form(
            parts.object("open", SharedMap.TYPE), parts.object("guarded", SharedMap.TYPE),
            parts.object("tree", SharedTree.TYPE), parts.objects()));
    private static final String MAP = "https://graph.microsoft.com/types/map";
    private static final String SET = set("A", "_C", '"' + WORD + '"');

    private static final Map<String, String> REJECTIONS = new ConcurrentHashMap<>();
    private static final AtomicInteger DOCUMENTS = new AtomicInteger();
    private static ThalwegServer server;
    private static ServiceEndpoint endpoint;
    private static JvmPlatform platform;
    private static ThalwegClient client;

    private record Form(SharedMap open, SharedMap guarded, SharedTree tree, DocumentObjects objects) {}

    /** Tries to change the document with an id. */
    private interface Attempt {
        void make(String id) throws Exception;
    }

    /* In `open`, anything but one word is permitted. The other parts are as the document was created. */
    private static void check(Edit<Form> edit) {
        for (Change change : edit.changes()) {
            if (String.valueOf(change.after()).contains(WORD)) {
                edit.reject(edit.userId() + " wrote " + WORD);
            } else if (!edit.creates() && !change.part().equals("open")) {
                edit.reject(change.kind() + " in " + change.part());
            } else if (change.kind() == Change.Kind.REMOVE && change.path().equals(List.of("permanent"))) {
                edit.reject("permanent");
            }
        }
    }

    @BeforeAll
    static void start() throws Exception {
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(1))
                .withRule(EditRule.of(TYPE, id -> id.startsWith("form-"), RuleWaysTest::check))
                .withRule(EditRule.of(TYPE, "failing"::equals, edit -> {
                    throw new IllegalStateException("a bug");
                }))
                .withMonitor(new ServerMonitor() {
                    @Override
                    public void rejected(DocumentKey document, String reason) {
                        REJECTIONS.putIfAbsent(document.documentId(), reason);
                    }
                });
        server = ThalwegServer.start(Levee.addTo(settings), new MemoryStore(), outcomes -> new MemoryJournal());
        endpoint = ServiceEndpoint.at("http://127.0.0.1:" + server.port(), TENANT);
        platform = new JvmPlatform();
        client = ThalwegClient.at(endpoint, TOKENS);
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        platform.close();
        server.close();
    }

    @TestFactory
    Stream<DynamicTest> noWayLeadsAroundARule() {
        return Stream.of(
                way("Socket.IO", SEEN, id -> send(id, SET)),
                way("Levee", SEEN,
                        id -> send(new PhoenixServiceFactory(platform.platform(), endpoint, TOKENS), id, SET)),
                way("a client in the same process", SEEN,
                        id -> send(server.access(DocumentAccess.writer(TENANT, "ada")).apply(platform.platform()), id,
                                SET)),
                way("long polling", SEEN, RuleWaysTest::poll),
                way("a batch that is not grouped", SEEN, id -> send(id, set("A", "_C", "1"), SET, set("A", "_C", "2"))),
                way("a compressed batch", SEEN, edit(form -> form.open().set("k", JsonValue.of(WORD.repeat(100_000))))),
                way("a batch in chunks", SEEN, edit(form -> form.open().set("k", JsonValue.of(noise() + WORD)))),
                way("a value that the same batch replaces", SEEN, id -> send(id, SET, set("A", "_C", "1"))),
                way("an edit without a connection", SEEN, document(document -> {
                    document.disconnect();
                    document.edit(form -> form.open().set("k", JsonValue.of(WORD)));
                    document.connect();
                })),
                way("undo", "permanent", document(document -> {
                    document.edit(form -> form.open().set("permanent", JsonValue.of(1)));
                    join(document.synced());
                    document.undo();
                })),
                way("a schema change", "SCHEMA in tree", edit(form -> form.tree().upgradeSchema(schema(true)))),
                way("an added part", "SCHEMA in added", id -> send(id, store("B", "part", MAP), alias("part:added"))),
                way("an edit behind a handle", "INSERT in guarded", edit(form -> text(form).insertText(0, "x"))),
                way("a handle that is copied to another part", "OTHER in guarded",
                        edit(form -> form.open().set("mine", form.objects().handle(text(form)).toJson()))),
                way("the handle of a data store", "OTHER in guarded", id -> send(id, set("A", "_C", handle("/A")))),
                way("a structure that is filled before its handle is stored", SEEN, document(document -> {
                    List<SharedString> made = new ArrayList<>();
                    document.edit(form -> made.add(form.objects().create(SharedString.TYPE)));
                    document.edit(form -> made.get(0).insertText(0, "forbid"));
                    document.edit(form -> made.get(0).insertText(6, "den"));
                    join(document.synced());
                    document.edit(form -> form.open().set("k", form.objects().handle(made.get(0)).toJson()));
                })),
                way("a new data store", SEEN, id -> send(id, store("B", "map", MAP), set("B", "map", '"' + WORD + '"'),
                        set("A", "_C", handle("/B")))),
                way("an alias that hides a data store", "the alias A does not add a part",
                        id -> send(id, store("B", "_E", MAP), alias("A"))),
                way("the directory that lists the parts", "the list of the document's parts",
                        id -> send(id, operation("A", "root", """
                                {"type":"set","path":"/initial-objects-key","key":"guarded",\
                                "value":{"type":"Plain","value":%s}}""".formatted(handle("/A/_C"))))),
                way("a handle whose target is added later", "refers to nothing",
                        id -> send(id, set("A", "_C", handle("/A/later")))),
                way("a structure of an unknown type", "cannot be read here", id -> send(id, store("B", "x", "ink"))),
                way("a format that Fluid has not released", "cannot be checked",
                        id -> send(id, operation("A", "_G", "{\"version\":\"next\",\"note\":\"" + WORD + "\"}"))),
                way("an unknown operation", "cannot be checked", id -> send(id, "{\"type\":\"new\",\"contents\":{}}")),
                way("Fluid's garbage collection", "cannot be checked", id -> send(id, """
                        {"type":"GC","contents":{"type":"Sweep","deletedNodeIds":["/A"]}}""")));
    }

    @Test
    void aNewDocument() {
        assertThatThrownBy(() -> join(client.open("form-new", TYPE, form -> form.open().set("k", JsonValue.of(WORD)))))
                .hasMessageContaining(SEEN);
        assertThatThrownBy(() -> join(client.openExisting("form-new", TYPE))).hasMessageContaining("no document");
    }

    @Test
    void aCopy() {
        join(client.open("unruled", TYPE, form -> form.open().set("k", JsonValue.of(WORD)))).close();
        String version = join(client.versions("unruled")).get(0).id();
        assertThatThrownBy(() -> join(client.copy("unruled", version, "form-copy"))).hasMessageContaining(SEEN);
        assertThat(join(client.copy("unruled", version, "also-unruled"))).isEqualTo("also-unruled");
    }

    @Test
    void aNewDocumentThatCannotBeRead() {
        assertThatThrownBy(() -> join(platform.<String>ask(outcome -> sockets().create("form-unreadable",
                new SummaryBuilder().text("note", WORD).build(), outcome))))
                .hasMessageContaining("the document cannot be checked");
    }

    @Test
    void aNewDocumentWhoseRuleThrows() {
        assertThatThrownBy(() -> join(platform.<String>ask(outcome -> Container.create(new ContainerServices(sockets(),
                platform.platform().timers(), platform.platform().ids(), ChannelTypes.of(),
                ContainerOptions.DEFAULT, ContainerServices.WRITER), TYPE.schema())
                .attach("failing", outcome)))).hasMessageContaining("could not be checked");
    }

    @Test
    void aSummaryOfAClient() throws Exception {
        String id = create();
        assertThat(proposeSummary(id, ContainerServices.SUMMARIZER)).contains("summaryAck");
        assertThat(join(platform.<StoredSummary>ask(sockets().open(id)::latestSummary)).tree().toString())
                .contains("_C").doesNotContain(WORD);
    }

    @Test
    void aSummaryOfAnotherProgram() throws Exception {
        Client other = new Client(ConnectionMode.WRITE, false, "summarizer", "another program", ADA, List.of());
        assertThat(proposeSummary(create(), other)).contains("summaryNack", "service");
    }

    private static String proposeSummary(String id, Client as) {
        Raw raw = new Raw(sockets(), id, as);
        String parent = join(client.versions(id)).get(0).id();
        String handle = join(platform.<String>ask(outcome -> sockets().open(id)
                .uploadSummary(new SummaryBuilder().text("note", WORD).build(), parent, outcome)));
        raw.submit(List.of(new DocumentMessage(1, -1, MessageType.SUMMARIZE, RawJson.of(JsonObject.builder()
                .put("handle", handle).put("head", parent).put("message", "")
                .put("parents", JsonArray.ofStrings(List.of(parent))).build()), null, null)));
        return raw.answer();
    }

    /* Makes an attempt on a new document. It must be rejected with a reason, and leave no trace. */
    private static DynamicTest way(String name, String reason, Attempt attempt) {
        return DynamicTest.dynamicTest(name, () -> {
            String id = create();
            String before = guarded(id);
            attempt.make(id);
            assertThat(rejection(id)).contains(reason);
            assertThat(guarded(id)).isEqualTo(before);
            assertThat(join(platform.<List<SequencedMessage>>ask(
                    outcome -> sockets().open(id).deltas(0, 1000, outcome))))
                    .noneMatch(message -> String.valueOf(message.contents()).contains(WORD)
                            || String.valueOf(message.contents()).contains("chunkedOp")
                            || message.compression() != null);
        });
    }

    private static String create() {
        String id = "form-" + DOCUMENTS.incrementAndGet();
        join(client.open(id, TYPE, form -> {
            form.tree().initialize(schema(false), TreeContent.of("root"));
            form.guarded().set("text", form.objects().handle(form.objects().create(SharedString.TYPE)).toJson());
        })).close();
        return id;
    }

    private static String rejection(String id) {
        return await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1))
                .until(() -> REJECTIONS.get(id), Objects::nonNull);
    }

    private static String guarded(String id) {
        return join(client.read(id, TYPE, form -> form.guarded().snapshot() + " " + text(form).getText() + " "
                + form.tree().schema() + " " + form.open().get("k")));
    }

    private static TreeSchema schema(boolean optional) {
        return new TreeSchema(new FieldSchema(optional ? FieldSchema.Kind.OPTIONAL : FieldSchema.Kind.REQUIRED,
                List.of(TreeSchema.STRING)), Map.of());
    }

    private static SharedString text(Form form) {
        return form.objects().find(Objects.requireNonNull(Handle.read(form.guarded().get("text"))),
                SharedString.TYPE).orElseThrow();
    }

    /* Compression does not make it fit into one message. */
    private static String noise() {
        return new Random(1).ints(1_000_000, 'A', 'Z').collect(StringBuilder::new, StringBuilder::appendCodePoint,
                StringBuilder::append).toString();
    }

    private static Attempt edit(Consumer<Form> edits) {
        return document(document -> document.edit(edits));
    }

    private static Attempt document(Consumer<SharedDocument<Form>> use) {
        return id -> {
            try (SharedDocument<Form> document = join(client.openExisting(id, TYPE))) {
                // Without a listener, closing would report the rejection.
                document.onRejectedEdit(rejected -> {});
                use.accept(document);
                rejection(id);
            }
        };
    }

    private static ServiceFactory sockets() {
        return new SocketIoServiceFactory(platform.platform(), endpoint, TOKENS);
    }

    private static void send(String id, String... operations) {
        send(sockets(), id, operations);
    }

    /* Sends operations as one batch that is not grouped, as Fluid's older clients do. */
    private static void send(ServiceFactory service, String id, String... operations) {
        List<DocumentMessage> batch = new ArrayList<>();
        for (int i = 0; i < operations.length; i++) {
            boolean marked = operations.length > 1 && (i == 0 || i == operations.length - 1);
            batch.add(new DocumentMessage(i + 1, -1, MessageType.OP, RawJson.of(JsonValue.of(operations[i])),
                    marked ? new RawJson("{\"batch\":" + (i == 0) + "}") : null, null));
        }
        Raw raw = new Raw(service, id, ContainerServices.WRITER);
        raw.submit(batch);
        assertThat(raw.answer()).startsWith("403 Edit rejected: ");
    }

    private static void poll(String id) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            String url = "http://127.0.0.1:" + server.port() + "/socket.io/?EIO=4&transport=polling";
            String opened = http.send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString()).body();
            URI session = URI.create(url + "&sid=" + ((JsonObject) JsonValue.parse(opened.substring(1))).string("sid"));
            exchange(http, session, "40", "40{");
            String accepted = exchange(http, session, """
                    42["connect_document",{"id":"%s","tenantId":"%s","token":"%s","mode":"write","versions":["%s"],\
                    "client":%s}]""".formatted(id, TENANT, ISSUER.sign(id, ADA, Scopes.ALL),
                    ConnectRequest.VERSIONS.get(0), ContainerServices.WRITER.toJson().toJson()),
                    "42[\"connect_document_success\"");
            String clientId = ((JsonObject) ((JsonArray) JsonValue.parse(accepted.substring(2))).get(1))
                    .string("clientId");
            assertThat(exchange(http, session, """
                    42["submitOp","%s",[[{"type":"op","clientSequenceNumber":1,"referenceSequenceNumber":-1,\
                    "contents":%s}]]]""".formatted(clientId, JsonValue.of(SET).toJson()), "42[\"nack\""))
                    .contains(SEEN);
        }
    }

    /* Sends a packet, and returns the next one with a prefix. */
    private static String exchange(HttpClient http, URI session, String packet, String prefix) throws Exception {
        http.send(HttpRequest.newBuilder(session).POST(HttpRequest.BodyPublishers.ofString(packet)).build(),
                BodyHandlers.ofString());
        for (int i = 0; i < 10; i++) {
            for (String answer : http.send(HttpRequest.newBuilder(session).build(), BodyHandlers.ofString()).body()
                    .split("\u001e", -1)) {
                if (answer.startsWith(prefix)) {
                    return answer;
                }
            }
        }
        throw new AssertionError("no packet " + prefix);
    }

    private static String operation(String store, String channel, String contents) {
        return """
                {"type":"component","contents":{"address":"%s","contents":{"type":"op","content":\
                {"address":"%s","contents":%s}}}}""".formatted(store, channel, contents);
    }

    private static String set(String store, String channel, String json) {
        return operation(store, channel,
                "{\"type\":\"set\",\"key\":\"k\",\"value\":{\"type\":\"Plain\",\"value\":" + json + "}}");
    }

    private static String handle(String path) {
        return "{\"type\":\"__fluid_handle__\",\"url\":\"" + path + "\"}";
    }

    private static String alias(String name) {
        return "{\"type\":\"alias\",\"contents\":{\"internalId\":\"B\",\"alias\":\"" + name + "\"}}";
    }

    /* Returns the operation that adds a data store with one empty channel. */
    private static String store(String id, String channel, String type) {
        String files = blob(".attributes", "{\"type\":\"" + type + "\",\"snapshotFormatVersion\":\"0.2\"}") + ","
                + blob("header", "{\"blobs\":[],\"content\":{}}");
        return "{\"type\":\"attach\",\"contents\":{\"id\":\"" + id
                + "\",\"type\":\"rootDO\",\"snapshot\":{\"entries\":["
                + blob(".component", "{\"pkg\":\"[\\\"rootDO\\\"]\"}") + ","
                + folder(".channels", folder(channel, files))
                + "]}}}";
    }

    private static String blob(String name, String text) {
        return "{\"path\":\"" + name + "\",\"type\":\"Blob\",\"value\":{\"encoding\":\"utf-8\",\"contents\":"
                + JsonValue.of(text).toJson() + "}}";
    }

    private static String folder(String name, String entries) {
        return "{\"path\":\"" + name + "\",\"type\":\"Tree\",\"value\":{\"entries\":[" + entries + "]}}";
    }

    /** A connection without a container. */
    private static final class Raw implements DeltaListener {
        private final CompletableFuture<Connected> connected = new CompletableFuture<>();
        private final CompletableFuture<String> answer = new CompletableFuture<>();
        private final DeltaConnection connection;

        Raw(ServiceFactory service, String id, Client as) {
            connection = join(platform
                    .call(() -> service.open(id).connect(new ConnectionRequest(as, ConnectionMode.WRITE, false),
                            this)));
            join(connected);
        }

        void submit(List<DocumentMessage> batch) {
            join(platform.run(() -> connection.submit(batch)));
        }

        /** Returns the first nack, operation or response to a summary, and disconnects. */
        String answer() {
            String text = join(answer);
            join(platform.run(connection::close));
            return text;
        }

        @Override
        public void connected(Connected details) {
            connected.complete(details);
        }

        @Override
        public void operations(List<SequencedMessage> messages) {
            for (SequencedMessage message : messages) {
                if (List.of(MessageType.OP, MessageType.SUMMARY_ACK, MessageType.SUMMARY_NACK)
                        .contains(message.type())) {
                    answer.complete(message.type().wireName() + " " + message.contents());
                }
            }
        }

        @Override
        public void nacked(List<Nack> nacks) {
            answer.complete(nacks.get(0).code() + " " + nacks.get(0).message());
        }

        @Override
        public void signalled(Signal signal) {}

        @Override
        public void disconnected(Failure failure) {
            connected.completeExceptionally(new AssertionError(failure.message()));
            answer.complete("disconnected: " + failure.message());
        }
    }
}
