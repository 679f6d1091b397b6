package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.internal.Storage;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.BlockingJournal;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.cluster.ClusterSettings;
import dev.thalweg.service.internal.cluster.ServiceCluster;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Clients of three nodes, and programs in the process of a fourth one, use the same documents. */
@Tag("processes")
class ClusterClientsTest {
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final DocumentType<Container> TYPE = DocumentType
            .of(ContainerSchema.builder().object("root", SharedMap.TYPE).build());

    private static TestCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        // A document that moves loses signals and fails requests.
        cluster = TestCluster.withoutRebalancing(3);
    }

    @AfterAll
    static void stop() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** A user with a document. */
    private static final class User implements AutoCloseable {
        final String name;
        final ThalwegClient client;
        final SharedDocument<Container> document;
        final SharedDocument<RichText> text;
        final PresenceValue<String> cursor;
        final PresenceValue<String> caret;
        final List<String> signals = new CopyOnWriteArrayList<>();

        User(String name, String address, String id) throws Exception {
            this.name = name;
            client = ThalwegClient.at(address, new InsecureTokenProvider("12345", name));
            document = client.open(id, TYPE).get(60, TimeUnit.SECONDS);
            text = client.openText(id).get(60, TimeUnit.SECONDS);
            cursor = document.presence("cursor", Codecs.STRING);
            caret = text.presence("caret", Codecs.STRING);
            document.edit(container -> container.subscribe(event -> {
                if (event instanceof ContainerEvent.SignalReceived signal && signal.type().equals("greeting")
                        && signal.content() instanceof JsonString content) {
                    signals.add(content.value());
                }
            }));
        }

        /* The ids of the connections are part of the audience. */
        List<String> audience() {
            return document.<List<String>>read(container -> container.audience().members().entrySet().stream()
                    .map(entry -> entry.getKey() + " " + entry.getValue().user().toJson()).sorted().toList());
        }

        String clientId() {
            return document.<String>read(container -> String.valueOf(container.clientId()));
        }

        void greet(String greeting) {
            document.edit(container -> container.signal("greeting", JsonValue.of(greeting)));
        }

        static List<String> names(PresenceValue<String> value) {
            return value.others().stream().map(other -> other.name() + ": " + other.value()).sorted().toList();
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /* One on each node. */
    private static List<User> users(String document) throws Exception {
        List<User> users = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            users.add(new User("user" + i, cluster.nodes.get(i).address(), document));
        }
        return users;
    }

    private static void awaitPresent(List<User> users) {
        users.forEach(user -> {
            user.cursor.set("at " + user.name);
            user.caret.set("in " + user.name);
        });
        await().atMost(LIMIT).untilAsserted(() -> {
            List<String> audience = users.getFirst().audience();
            assertThat(audience).hasSize(users.size());
            for (User user : users) {
                assertThat(user.audience()).isEqualTo(audience);
                List<User> others = users.stream().filter(other -> other != user).toList();
                assertThat(User.names(user.cursor))
                        .isEqualTo(others.stream().map(other -> other.name + ": at " + other.name).toList());
                assertThat(User.names(user.caret))
                        .isEqualTo(others.stream().map(other -> other.name + ": in " + other.name).toList());
            }
        });
    }

    @Test
    void clientsOfAllNodesSeeTheSameUsersAndSignals() throws Exception {
        // Each has another owner.
        for (String document : List.of("plan", "budget", "minutes")) {
            List<User> users = users(document);
            awaitPresent(users);
            users.get(0).greet("hello");
            String last = users.get(2).clientId();
            users.get(0).document
                    .edit(container -> container.signal("greeting", JsonValue.of("only to you"), last));
            users.get(0).greet("goodbye");
            for (User user : users) {
                await().atMost(LIMIT).until(() -> user.signals.contains("goodbye"));
            }
            assertThat(users).extracting(user -> user.signals).containsExactly(List.of("hello", "goodbye"),
                    List.of("hello", "goodbye"), List.of("hello", "only to you", "goodbye"));
            users.getLast().close();
            awaitPresent(users.subList(0, 2));
            users.forEach(User::close);
        }
    }

    @Test
    void usersOfAKilledNodeDisappear() throws Exception {
        List<List<User>> documents = new ArrayList<>();
        for (String document : List.of("roof", "walls", "floor")) {
            documents.add(users(document));
        }
        documents.forEach(ClusterClientsTest::awaitPresent);
        cluster.nodes.get(2).process().kill();
        await().atMost(LIMIT).untilAsserted(() -> {
            for (List<User> users : documents) {
                assertThat(users.get(0).audience()).hasSize(2).isEqualTo(users.get(1).audience());
                assertThat(User.names(users.get(0).cursor)).containsExactly("user1: at user1");
                assertThat(User.names(users.get(1).cursor)).containsExactly("user0: at user0");
                assertThat(User.names(users.get(0).caret)).containsExactly("user1: in user1");
                assertThat(User.names(users.get(1).caret)).containsExactly("user0: in user0");
            }
        });
        documents.forEach(users -> users.forEach(User::close));
        cluster.nodes.get(2).launch();
        cluster.nodes.get(2).awaitReady();
    }

    @Test
    void programsInTheProcessOfANodeUseDocumentsOfTheOthers() throws Exception {
        List<String> ids = IntStream.range(0, 6).mapToObj(i -> "stock" + i).toList();
        try (ThalwegClient remote = ThalwegClient.at(cluster.nodes.getFirst().address(),
                new InsecureTokenProvider("12345", "Ada"))) {
            List<SharedDocument<SharedMap>> outside = new ArrayList<>();
            for (String id : ids) {
                outside.add(remote.open(id).get(60, TimeUnit.SECONDS));
            }
            EventLoops loops = new EventLoops(1);
            ServiceCluster node = ServiceCluster.start(
                    new ClusterSettings("127.0.0.1", ChildProcess.freePort(), List.of()), TestCluster.PATIENT,
                    loops.next());
            ServerSettings settings = ServerExtensions.inCluster(ServerSettings.of(
                    ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)), loops, node::host, node::localFirst);
            try (loops;
                    Storage storage = Storage.database(cluster.database);
                    BlockingJournal journal = storage.journal();
                    node;
                    ThalwegServer server = ThalwegServer.start(settings, storage.documents(),
                            outcomes -> new QueuedJournal(journal, outcomes))) {
                node.join(storage.tables()).toCompletableFuture().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                try (ThalwegClient importer = ThalwegClient
                        .at(server.access(DocumentAccess.writer("tinylicious", "Importer")))) {
                    List<SharedDocument<SharedMap>> inside = new ArrayList<>();
                    for (String id : ids) {
                        inside.add(importer.open(id).get(60, TimeUnit.SECONDS));
                    }
                    // The others have another owner.
                    assertThat(node.owned()).isLessThan(ids.size());
                    for (int i = 0; i < ids.size(); i++) {
                        inside.get(i).edit(map -> map.set("ropes", JsonValue.of(12)));
                        outside.get(i).edit(map -> map.set("pumps", JsonValue.of(4)));
                    }
                    for (int i = 0; i < ids.size(); i++) {
                        SharedDocument<SharedMap> here = inside.get(i);
                        SharedDocument<SharedMap> there = outside.get(i);
                        await().atMost(LIMIT).untilAsserted(() -> {
                            assertThat(value(there, "ropes")).isEqualTo("12");
                            assertThat(value(here, "pumps")).isEqualTo("4");
                        });
                    }
                }
                for (String id : ids) {
                    SharedDocument<RichText> text = write(remote, id, "Ropes");
                    assertThat(server.deleteLocalFirst(new DocumentKey("tinylicious", id)).get(60, TimeUnit.SECONDS))
                            .isTrue();
                    awaitDeleted(text);
                }
            }
        }
    }

    private static ThalwegClient client(int node) {
        return ThalwegClient.at(cluster.nodes.get(node).address(), new InsecureTokenProvider("12345", "Ada"));
    }

    private static SharedDocument<RichText> write(ThalwegClient client, String id, String words) throws Exception {
        SharedDocument<RichText> text = client.openText(id).get(60, TimeUnit.SECONDS);
        text.edit(edited -> edited.insert(edited.length(), words));
        text.synced().get(60, TimeUnit.SECONDS);
        return text;
    }

    /* The client sends nothing meanwhile. */
    private static void awaitDeleted(SharedDocument<RichText> text) {
        await().atMost(LIMIT).until(() -> text.connectionState() == ConnectionState.CLOSED);
    }

    private static JsonObject pull(int node, String id, String known) throws Exception {
        HttpRequest pull = HttpRequest.newBuilder(URI.create(cluster.nodes.get(node).address() + "/api/pull"))
                .header("Authorization", "Bearer " + new InsecureTokenProvider("12345", "Ada").sign("tinylicious", id))
                .POST(HttpRequest.BodyPublishers.ofString("{\"kind\":\"text\",\"known_peers\":" + known + "}")).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return (JsonObject) JsonValue.parse(http.send(pull, HttpResponse.BodyHandlers.ofString()).body());
        }
    }

    /* One of the nodes owns the text, and the others relay. */
    @Test
    void clientsWithAndWithoutBinaryMessagesEditOneText() throws Exception {
        List<Typist> typists = new ArrayList<>();
        try {
            for (int i = 0; i < 6; i++) {
                typists.add(new Typist(i + "-typist", cluster.nodes.get(i / 2).address(), "mixed", i % 2 == 0));
            }
            Typist.typeTogether(typists);
        } finally {
            typists.forEach(Typist::close);
        }
    }

    @Test
    void aTextThatTheCommandDeletesIsGoneOnAllNodes() throws Exception {
        try (ThalwegClient first = client(0); ThalwegClient second = client(1); ThalwegClient third = client(2)) {
            List<SharedDocument<RichText>> texts = List.of(write(first, "diary", "Dear "),
                    write(second, "diary", "diary"));
            JsonObject before = pull(0, "diary", "{}");
            assertThat(new CommandLine(new Main()).execute("delete",
                    cluster.database.url() + (cluster.database.url().contains("?") ? "&" : "?") + "user="
                            + cluster.database.user(),
                    "tinylicious/diary")).isZero();
            texts.forEach(ClusterClientsTest::awaitDeleted);
            assertThat(write(third, "diary", "New").<String>read(RichText::text)).isEqualTo("New");
            for (int node = 0; node < 3; node++) {
                assertThat(pull(node, "diary", before.object("versions").toJson()).integer("code", 0, 999))
                        .isEqualTo(410);
                // The owners of these documents differ.
                assertThat(pull(node, "other" + node, "{}").string("service")).isEqualTo(before.string("service"));
            }
        }
    }

    @Test
    void anIdleClientSendsAgainWhatTheDatabaseHasLost() throws Exception {
        try (ThalwegClient client = client(1); Storage storage = Storage.database(cluster.database)) {
            String stream = "tinylicious/log";
            SharedDocument<RichText> text = write(client, "log", "Monday");
            BlockingJournal journal = storage.journal();
            byte[] first = ((JournalEntry.Intact) journal.read(stream, 0, 1).getFirst()).bytes();
            text.edit(edited -> edited.insert(0, "Sunday, "));
            text.synced().get(60, TimeUnit.SECONDS);
            // The state of a standby that lacks the last transaction.
            journal.write(List.of(new JournalWrite.Delete(stream), new JournalWrite.Append(stream, 0, List.of(first))));
            await().atMost(LIMIT).until(() -> journal.extent(stream).version() == 2);
            assertThat(pull(2, "log", "{}").toJson()).contains("Sunday, ", "Monday");
        }
    }

    private static String value(SharedDocument<SharedMap> document, String key) {
        return document.<String>read(map -> String.valueOf(map.get(key)));
    }
}
