package dev.thalweg.service.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.Balancer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lease follows the users of whole services, which share a database without a cluster. */
@Tag("slow")
class LeaseHandoverTest {
    private static final Duration LIMIT = Duration.ofSeconds(120);
    private static final Duration IDLE = Duration.ofSeconds(10);
    /* Long enough for a holder to notice a standby that asks. */
    private static final Duration RENEWAL = Duration.ofSeconds(3);
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    /* The service of each open document, and the services in the order in which they have had some. Guarded by open. */
    private final List<String> open = new ArrayList<>();
    private final List<String> holders = new ArrayList<>();
    private PostgresSettings database;

    @BeforeEach
    void createDatabase() throws Exception {
        database = TestDatabase.create();
    }

    @AfterEach
    void stop() throws Exception {
        while (!parts.isEmpty()) {
            parts.pop().close();
        }
    }

    private <T extends AutoCloseable> T part(T part) {
        parts.push(part);
        return part;
    }

    private EmbeddedService start(String name) throws Exception {
        ServerMonitor monitor = new ServerMonitor() {
            @Override
            public void loaded(DocumentKey document, int sequenceNumber) {
                synchronized (open) {
                    open.add(name);
                    String holder = String.join(" and ", open.stream().distinct().toList());
                    if (holders.isEmpty() || !holders.getLast().equals(holder)) {
                        holders.add(holder);
                    }
                }
            }

            @Override
            public void unloaded(DocumentKey document) {
                synchronized (open) {
                    open.remove(name);
                }
            }
        };
        return part(EmbeddedService.builder().tenant("acme", KEY).port(0).settings(all -> all.withMonitor(monitor))
                .postgres(database.url(), database.user(), database.password()).start());
    }

    private void assertHolders(String... names) {
        synchronized (open) {
            assertThat(holders).containsExactly(names);
        }
    }

    private ThalwegClient client(String address, String user, List<String> scopes) {
        return part(ThalwegClient.at(ServiceEndpoint.at(address, "acme"),
                new TokenIssuer("acme", KEY).provider(JsonObject.of("id", JsonValue.of(user)), scopes)));
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    /* A user loads the page again until it works. */
    private static <T> T retry(Callable<CompletableFuture<T>> attempt) {
        return await().atMost(LIMIT).ignoreExceptions().until(() -> get(attempt.call()), opened -> true);
    }

    private static void save(SharedDocument<SharedMap> document, String key) throws Exception {
        document.edit(map -> map.set(key, JsonValue.of(true)));
        get(document.synced());
    }

    private static String health(EmbeddedService service) throws Exception {
        try (var body = URI.create(service.address() + "health").toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static boolean standsBy(EmbeddedService service) throws Exception {
        return health(service).equals("{\"status\":\"ok\",\"standby\":true}");
    }

    @Test
    void aWorkerYieldsToTheInstanceWithUsersButNotToProbesAndJobs() throws Exception {
        EmbeddedService worker = start("worker");
        EmbeddedService web = start("web");
        save(get(worker.client("job").open("plan")), "planned");
        SharedDocument<RichText> notes = get(worker.client("job").openText("notes"));
        notes.edit(text -> text.insert(0, "Weir"));
        get(notes.synced());
        var _ = web.client("job").open("plan");
        var _ = client(web.address(), "backend", List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE)).open("plan");
        var _ = part(ThalwegClient.at(ServiceEndpoint.at(web.address(), "acme"), new TokenIssuer("acme", "x".repeat(32))
                .provider(JsonObject.of("id", JsonValue.of("stranger")), Scopes.ALL))).open("plan");
        await().during(RENEWAL).atMost(LIMIT).until(() -> standsBy(web) && !standsBy(worker));
        assertHolders("worker");

        ThalwegClient ada = client(web.address(), "ada", Scopes.ALL);
        assertThat(retry(() -> ada.openText("notes")).<String>read(RichText::text)).isEqualTo("Weir");

        SharedDocument<SharedMap> plan = get(ada.open("plan"));
        save(plan, "built");
        assertThat(plan.<Boolean>read(map -> map.has("planned"))).isTrue();
        assertThat(health(web)).isEqualTo("{\"status\":\"ok\"}");
        assertThat(standsBy(worker)).isTrue();
        assertHolders("worker", "web");
    }

    @Test
    void behindARoundRobinProxyTheLeaseMovesOnlyWhenItsUsersHaveLeft() throws Exception {
        EmbeddedService blue = start("blue");
        EmbeddedService green = start("green");
        ThalwegClient ada = client(blue.address(), "ada", Scopes.ALL);
        save(get(ada.open("plan")), "ada");
        Balancer proxy = part(Balancer.roundRobin(List.of(blue.port(), green.port())));
        long end = System.nanoTime() + IDLE.plus(RENEWAL).toNanos();
        List<String> users = new ArrayList<>(List.of("ada"));
        ada.close();
        // Each leaves before the next comes, so the holder often has no connection.
        while (System.nanoTime() - end < 0) {
            users.add("user" + users.size());
            try (ThalwegClient user = client(proxy.address(), users.getLast(), Scopes.ALL)) {
                save(retry(() -> user.open("plan")), users.getLast());
            }
            assertThat(ServerAccess.connections(green.server()).idleTime()).isLessThan(IDLE);
            await().during(Duration.ofSeconds(1)).atMost(LIMIT).until(() -> standsBy(green));
        }
        assertHolders("blue");

        ThalwegClient last = client(blue.address(), "last", Scopes.ALL);
        get(last.open("plan"));
        long left = System.nanoTime();
        last.close();
        ThalwegClient bob = client(green.address(), "bob", Scopes.ALL);
        SharedDocument<SharedMap> plan = retry(() -> bob.open("plan"));
        save(plan, "bob");

        assertThat(Duration.ofNanos(System.nanoTime() - left)).isGreaterThanOrEqualTo(IDLE);
        assertThat(plan.<Boolean>read(map -> users.stream().allMatch(map::has))).isTrue();
        assertHolders("blue", "green");
    }

    @Test
    void aUserWhoIsConnectedAndSilentKeepsTheLease() throws Exception {
        EmbeddedService blue = start("blue");
        EmbeddedService green = start("green");
        SharedDocument<SharedMap> plan = get(client(blue.address(), "ada", Scopes.ALL).open("plan"));

        await().during(IDLE.plus(RENEWAL)).atMost(LIMIT).until(() -> {
            ServerAccess.connections(green.server()).used();
            return standsBy(green);
        });

        save(plan, "ada");
        assertHolders("blue");
    }
}
