package dev.thalweg.service.internal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.InsecureTokenProvider;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.FileJournal;
import dev.thalweg.jvm.journal.QueuedJournal;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.accounts.AccountOptions;
import dev.thalweg.service.internal.accounts.Accounts;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.internal.SummaryBuilder;
import dev.thalweg.storage.internal.SummaryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** The routes and pages of the console, without a browser. */
class ConsoleTest {
    private static final String KEY = "administrator-key-with-32-letters";
    private static final GitBlob SUMMARY = GitBlob.of("summary");
    /* Has the format of a counter, but a type that only its own program knows. */
    private static final ChannelType<SharedCounter> FOREIGN = ChannelType.of("https://example.org/types/own", "0.1",
            SharedCounter.TYPE::create, SharedCounter.TYPE::load);

    @TempDir
    Path folder;

    private final MemoryStore store = new MemoryStore();
    private volatile Runnable beforeDeletion = () -> {};
    private Accounts accounts;
    private Console console;
    private QueuedJournal journal;
    private ThalwegServer server;

    @BeforeEach
    void start() throws Exception {
        SQLiteDataSource database = new SQLiteDataSource();
        database.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        accounts = Accounts.open(database, AccountOptions.DEFAULT.withAdministratorKey(KEY));
        FileJournal files = FileJournal.open(folder.resolve("local-first"), (file, from, length, reason) -> {
        });
        ManagedStore observed = (ManagedStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("delete")) {
                        beforeDeletion.run();
                    }
                    try {
                        return method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        console = new Console(accounts, observed, Set.of("tinylicious"));
        server = ThalwegServer.start(console.addTo(accounts.addTo(ServerSettings.of(ServerOptions.DEFAULT.withAddress(
                "127.0.0.1", 0)))), store, outcomes -> {
                    journal = new QueuedJournal(files, outcomes);
                    console.read(journal);
                    return journal;
                });
        console.observe(server);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
        journal.close();
        console.close();
        accounts.close();
    }

    private HttpResponse<String> send(String method, String path, String token, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server.address() + path)).method(method,
                BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }

    private JsonObject get(String path, String token) throws Exception {
        HttpResponse<String> response = send("GET", "api/console/" + path, token, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return (JsonObject) JsonValue.parse(response.body());
    }

    private static List<String> ids(JsonObject found) throws Exception {
        List<String> ids = new ArrayList<>();
        for (JsonValue document : found.array("documents").values()) {
            ids.add(((JsonObject) document).string("tenant") + "/" + ((JsonObject) document).string("id"));
        }
        return ids;
    }

    /** Logs in a new user with a role in a tenant. */
    private String session(String tenant, String role) throws Exception {
        send("POST", "api/accounts/tenants", KEY, "{'id':'" + tenant + "'}");
        String login = "{'email':'" + role + "@example.org','password':'correct horse'}";
        JsonObject user = (JsonObject) JsonValue.parse(send("POST", "api/accounts/users", KEY, login).body());
        send("POST", "api/accounts/tenants/" + tenant + "/members", KEY, "{'user':'" + user.string("id")
                + "','role':'" + role + "'}");
        return ((JsonObject) JsonValue.parse(send("POST", "api/accounts/login", "", login).body())).string("session");
    }

    @Test
    void theActivityHasRoundedSamples() throws Exception {
        await().until(() -> get("activity", KEY).array("samples").size() > 0);
        assertThat(get("activity", KEY).array("samples").get(0).toJson()).matches(
                """
                \\{"time":\\d{13},"clients":0,"documents":0,"operations":0,"p50":0,"p99":0,"write":0,"memory":\\d+(\\.\\d\\d?)?}""");
        assertThat(get("activity?after=1e13", KEY).toJson()).isEqualTo("{\"samples\":[]}");
    }

    @Test
    void findsDocumentsOfManagedTenantsInPages() throws Exception {
        for (String tenant : List.of("acme", "beta", "gamma")) {
            for (int i = 0; i < 60; i++) {
                store.write(List.of(new StoreWrite.Create(new DocumentKey(tenant, "plan-" + (100 + i)),
                        List.of(SUMMARY), SUMMARY.id(), 5)));
            }
        }
        JsonObject first = get("documents", KEY);
        assertThat(ids(first)).hasSize(50).startsWith("acme/plan-100").endsWith("acme/plan-149");
        JsonObject next = first.object("next");
        assertThat(ids(get("documents?in=" + next.string("in") + "&after=" + next.string("after"), KEY)))
                .startsWith("acme/plan-150").contains("beta/plan-100");
        assertThat(ids(get("documents?text=N-159", KEY))).containsExactly("acme/plan-159", "beta/plan-159",
                "gamma/plan-159");

        String admin = session("beta", "admin");
        assertThat(ids(get("documents?text=159", admin))).containsExactly("beta/plan-159");
        assertThat(ids(get("documents?text=159&tenant=acme", admin))).isEmpty();
        assertThat(get("tenants", admin).toJson()).isEqualTo("""
                {"tenants":[{"id":"beta","name":"beta","configured":false,"clients":0}],"developmentKey":true}""");
        assertThat(get("tenants/beta/usage", admin).toJson()).matches("\\{\"documents\":60,\"bytes\":\\d+}");
        assertThat(send("GET", "api/console/documents/acme/plan-100", admin, "").statusCode()).isEqualTo(404);
        assertThat(send("DELETE", "api/console/documents/acme/plan-100", admin, "").statusCode()).isEqualTo(404);
        assertThat(send("GET", "api/console/activity", admin, "").statusCode()).isEqualTo(403);
        assertThat(send("DELETE", "api/console/documents/beta/plan-100", admin, "").statusCode()).isEqualTo(200);
        assertThat(store.header(new DocumentKey("beta", "plan-100"))).isNull();
        for (String outsider : List.of(session("beta", "member"), "", "invalid")) {
            assertThat(send("GET", "api/console/documents", outsider, "").statusCode()).isIn(401, 403);
        }
    }

    @Test
    void showsDataTypesThatItDoesNotKnow() throws Exception {
        DocumentType<SharedCounter> type = DocumentType.of(parts -> {
            parts.object("votes", SharedCounter.TYPE);
            return parts.object("own", FOREIGN);
        });
        try (ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at(server.address(), "tinylicious"),
                new InsecureTokenProvider("12345", "Ada"), ChannelTypes.of(SharedCounter.TYPE, FOREIGN),
                ContainerServices.WRITER)) {
            SharedDocument<SharedCounter> document = client.open("poll", type, own -> own.increment(7)).get(60,
                    TimeUnit.SECONDS);
            document.synced().get(60, TimeUnit.SECONDS);
            JsonArray objects = get("documents/tinylicious/poll/contents", KEY).array("objects");
            JsonObject own = objects.values().stream().map(JsonObject.class::cast)
                    .filter(object -> object.get("known").equals(JsonValue.of(false))).findFirst().orElseThrow();
            assertThat(objects.values()).hasSize(2);
            assertThat(own.string("name")).isEqualTo("own");
            assertThat(own.string("type")).isEqualTo("https://example.org/types/own");
            assertThat(own.object("value").object("header").toJson()).contains("7");
            assertThat(get("clients", KEY).array("clients").toJson()).contains("\"user\":\"Ada\"");
        }
    }

    @Test
    void showsAndDeletesLocalFirstDocuments() throws Exception {
        try (ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<RichText> text = client.openText("minutes").get(60, TimeUnit.SECONDS);
            text.edit(now -> now.insert(0, "Agenda"));
            text.synced().get(60, TimeUnit.SECONDS);
            assertThat(ids(get("local-first?text=MIN", KEY))).containsExactly("tinylicious/minutes");
            JsonObject first = get("local-first/tinylicious/minutes", KEY);
            assertThat(first.array("objects").toJson()).contains("\"type\":\"text\"", "\"value\":\"Agenda\"");
            int known = first.integer("sequenceNumber", 1, 100);
            assertThat(get("local-first/tinylicious/minutes?known=" + known, KEY).has("objects")).isFalse();
            text.edit(now -> now.insert(6, ": budget"));
            text.synced().get(60, TimeUnit.SECONDS);
            assertThat(get("local-first/tinylicious/minutes?known=" + known, KEY).toJson()).contains("Agenda: budget");
            String admin = session("beta", "admin");
            assertThat(ids(get("local-first", admin))).isEmpty();
            String route = "api/console/local-first/tinylicious/minutes";
            assertThat(send("GET", route, admin, "").statusCode()).isEqualTo(404);
            assertThat(send("DELETE", route, admin, "").statusCode()).isEqualTo(404);
            assertThat(send("DELETE", route, KEY, "").statusCode()).isEqualTo(200);
            assertThat(send("DELETE", route, KEY, "").statusCode()).isEqualTo(404);
            assertThat(send("GET", route, KEY, "").statusCode()).isEqualTo(404);
            assertThat(ids(get("local-first", KEY))).isEmpty();
        }
    }

    @Test
    void showsTheFilesOfADocumentThatItCannotRead() throws Exception {
        DocumentKey document = new DocumentKey("tinylicious", "other");
        StagedObjects objects = new StagedObjects(store, document);
        String tree = new SummaryStore(objects).write(new SummaryBuilder().text("notes", "[1,2]").build(), null);
        GitCommit commit = new GitCommit(tree, List.of(), "Ada", "ada@example.org", 5, "first");
        objects.put(commit);
        store.write(List.of(new StoreWrite.Create(document, objects.objects(), commit.id(), 5)));
        JsonObject contents = get("documents/tinylicious/other/contents", KEY);
        assertThat(contents.string("problem")).contains("cannot be read", ".protocol");
        assertThat(contents.array("objects").toJson()).contains("\"value\":{\"notes\":[1,2]}");
    }

    @Test
    void deletesADocumentThatClientsHaveOpen() throws Exception {
        DocumentType<SharedCounter> type = DocumentType.of(parts -> parts.object("votes", SharedCounter.TYPE));
        try (ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"))) {
            SharedDocument<SharedCounter> deleted = client.open("poll", type, votes -> votes.increment(3)).get(60,
                    TimeUnit.SECONDS);
            deleted.synced().get(60, TimeUnit.SECONDS);
            assertThat(send("DELETE", "api/console/documents/tinylicious/poll", KEY, "").statusCode()).isEqualTo(200);
            await().until(() -> {
                try {
                    deleted.edit(votes -> votes.increment(1));
                    return false;
                } catch (IllegalStateException closed) {
                    return true;
                }
            });
            SharedDocument<SharedCounter> created = client.open("poll", type).get(60, TimeUnit.SECONDS);
            assertThat(created.<Long>read(SharedCounter::value)).isZero();
        }
    }

    @Test
    void disconnectsAReaderThatConnectsDuringTheDeletion() throws Exception {
        try (ThalwegClient client = ThalwegClient.at(server.address(), new InsecureTokenProvider("12345", "Ada"));
                ThalwegClient reader = ThalwegClient.at(server.access(DocumentAccess.reader("tinylicious", "Bo")))) {
            client.open("poll").get(60, TimeUnit.SECONDS).close();
            SharedDocument<SharedMap> deleted = reader.open("poll").get(60, TimeUnit.SECONDS);
            deleted.disconnect();
            beforeDeletion = () -> {
                deleted.connect();
                await().atMost(60, TimeUnit.SECONDS)
                        .until(() -> deleted.connectionState() == ConnectionState.CONNECTED);
            };
            assertThat(send("DELETE", "api/console/documents/tinylicious/poll", KEY, "").statusCode()).isEqualTo(200);
            assertThatThrownBy(() -> deleted.closed().get(60, TimeUnit.SECONDS)).cause().isInstanceOfSatisfying(
                    ServiceException.class, e -> assertThat(e.failure().code()).isEqualTo(404));
        }
    }

    @Test
    void pagesRunOnlyTheirOwnScripts() throws Exception {
        HttpResponse<String> page = send("GET", "console/", "", "");
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("content-security-policy").orElseThrow())
                .startsWith("default-src 'none'; script-src 'self';").contains("frame-ancestors 'none'");
        assertThat(page.headers().firstValue("content-type")).contains("text/html; charset=utf-8");
        assertThat(page.body()).doesNotContain("<script>").doesNotContain("http");
        for (String path : List.of("console/none.js", "console/Console.class", "console/%2e%2e/Main.class",
                "console/fonts/x.css")) {
            assertThat(send("GET", path, "", "").statusCode()).as(path).isEqualTo(404);
        }
        assertThat(send("POST", "console/", "", "{}").statusCode()).isEqualTo(404);
    }
}
