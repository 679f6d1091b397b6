package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.PresenceValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two instances on PostgreSQL serve two tenants whose documents and users have the same ids. */
@Tag("slow")
class TenantsInClusterTest {
    private static final DocumentType<SharedMap> TYPE = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /* One id begins with the other, so that a careless search by prefix would find both. */
    private static final String LEAVING = "acme";
    private static final String STAYING = "acme-2";
    private static final String SECRET = "confidential";

    private final Map<String, List<String>> projected = new ConcurrentHashMap<>();
    private final Set<String> events = ConcurrentHashMap.newKeySet();
    private final List<ThalwegClient> clients = new ArrayList<>();

    /** The second instance. Arguments: the URL of the database, and a port. It deletes the tenant that it reads. */
    static final class Instance {
        public static void main(String[] arguments) throws Exception {
            try (var service = node(arguments[0]).port(Integer.parseInt(arguments[1]))
                    .onEdit(edit -> System.out.println(describe(edit))).start()) {
                System.out.println("started");
                String id = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
                service.tenants().get(id).delete();
            }
        }
    }

    private static EmbeddedService.Builder node(String database) throws IOException {
        return EmbeddedService.builder().tenant("vendor", "k".repeat(32)).multiTenant().port(0)
                .postgres(database, "postgres", null).cluster("127.0.0.1", ChildProcess.freePort());
    }

    private static String describe(DocumentEdited edit) {
        return "edited " + edit.tenantId() + "/" + edit.documentId() + ".";
    }

    private void project(Projection.State<SharedMap> state) {
        if (state.deleted()) {
            projected.remove(state.tenantId());
        } else {
            projected.put(state.tenantId(), state.read(map -> List.copyOf(map.keys())));
        }
    }

    @AfterEach
    void closeClients() {
        clients.forEach(ThalwegClient::close);
    }

    @Test
    void nothingCrossesAndADeletionSurvivesAKilledInstance(@TempDir Path folder) throws Exception {
        PostgresSettings settings = TestDatabase.create();
        DataSource database = TestDatabase.plain(settings);
        int port = ChildProcess.freePort();
        try (var first = node(settings.url()).onEdit(edit -> events.add(describe(edit)))
                .projection(Projection.of("keys", TYPE, "plan"::equals, this::project)).start();
                ChildProcess second = ProcessCommand.java(List.of("--enable-native-access=ALL-UNNAMED", "-Xmx384m",
                        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                        Instance.class.getName(), settings.url(), "" + port)).log(folder.resolve("second.log"))
                        .limit(PATIENCE).start()) {
            second.awaitLine("started");
            Customer leaving = new Customer(first, port, LEAVING, SECRET);
            Customer staying = new Customer(first, port, STAYING, "harmless");
            leaving.seesOnlyItsOwn(staying);
            staying.seesOnlyItsOwn(leaving);
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(events + second.log())
                    .contains("acme/plan.", "acme-2/plan.", "acme/confidential.", "acme-2/harmless.")
                    .doesNotContain("acme/harmless.", "acme-2/confidential.", "edited vendor"));
            locksAndRevocationsStayInside(leaving, staying);

            get(leaving.tenant.client().open("z-" + SECRET)).close();
            ByteArrayOutputStream zip = new ByteArrayOutputStream();
            leaving.tenant.suspend();
            leaving.tenant.exportTo(zip);
            TokenIssuer oldKey = leaving.tenant.tokenIssuer();
            assertThat(dump(database)).contains(SECRET, hex(SECRET), "acme/", ",acme,");

            killDuringDeletion(second, database);
            await().atMost(PATIENCE).until(() -> first.tenants().find(LEAVING).isEmpty());

            assertThat(dump(database)).doesNotContain(SECRET, hex(SECRET), "acme/", ",acme,", "(acme,")
                    .contains(hex("harmless"));
            // Compression could hide content from the search above.
            for (String table : List.of("op", "object")) {
                assertThat(TestDatabase.query(database, "SELECT count(*) FROM thalweg." + table
                        + " WHERE document NOT IN (SELECT key FROM thalweg.document)")).isEqualTo("0");
            }
            assertThat(projected).containsOnlyKeys(STAYING);
            assertThat(get(staying.tenant.client().read("plan", SharedMap::keys))).containsExactly("harmless", "more");

            Tenant successor = first.tenants().create(LEAVING);
            assertThat(get(successor.client().documents()).documents()).isEmpty();
            assertThatThrownBy(() -> get(user(first.port(), LEAVING, oldKey, "eve").open("plan")))
                    .hasMessageContaining("Invalid token signature");
            leaving.opensIn(successor, zip.toByteArray());
            await().atMost(PATIENCE).until(() -> List.of(SECRET).equals(projected.get(LEAVING)));
            try (var elsewhere = EmbeddedService.builder().folder(folder.resolve("elsewhere")).port(0)
                    .tenant("other", "o".repeat(32)).multiTenant().start()) {
                leaving.opensIn(elsewhere.tenants().create("moved"), zip.toByteArray());
            }
        }
    }

    private static void locksAndRevocationsStayInside(Customer leaving, Customer staying) {
        get(leaving.tenant.client().lock("plan"));
        await().atMost(PATIENCE).until(leaving.bobsPlan::isLocked);
        leaving.tenant.revoke(SECRET + "@example.org");
        leaving.tenant.revoke("bob");
        await().atMost(PATIENCE).until(() -> leaving.bobsPlan.connectionState() == ConnectionState.CLOSED);
        staying.bobsPlan.edit(map -> map.set("more", JsonValue.of(1)));
        get(staying.bobsPlan.synced());
    }

    /* A lock on the last document holds the deletion up after the first one. */
    private static void killDuringDeletion(ChildProcess instance, DataSource database) throws Exception {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("SELECT 1 FROM thalweg.document WHERE id LIKE 'z-%' FOR KEY SHARE");
            instance.writeLine(LEAVING);
            await().atMost(PATIENCE).until(() -> "1".equals(
                    TestDatabase.query(database, "SELECT count(*) FROM thalweg.document WHERE tenant = 'acme'")));
            assertThat(instance.isAlive()).isTrue();
            instance.kill();
            connection.rollback();
        }
    }

    /* Ada uses the first instance, and Bob the second one. Their tokens permit everything. */
    private final class Customer {
        final Tenant tenant;
        final String word;
        final ThalwegClient bob;
        final SharedDocument<SharedMap> bobsPlan;
        final Handle attachment;
        final int emptyAt;
        private final int port;

        Customer(EmbeddedService first, int port, String id, String word) {
            this.word = word;
            this.port = port;
            tenant = first.tenants().create(id);
            ThalwegClient ada = user(first.port(), id, tenant.tokenIssuer(), "ada");
            var plan = get(ada.open("plan"));
            emptyAt = plan.sequenceNumber();
            Handle uploaded = get(plan.uploadBlob(word.getBytes(StandardCharsets.UTF_8)));
            attachment = uploaded;
            plan.edit(map -> map.set(word, uploaded.toJson()));
            plan.presence("mood", Codecs.STRING).set(word);
            get(plan.synced());
            get(ada.saveVersion("plan", word));
            for (String name : List.of("notes", word)) {
                var notes = get(ada.openText(name));
                notes.edit(text -> text.insert(0, word));
                get(notes.synced());
            }
            // His tokens are all from now, so that he cannot renew them after a revocation.
            bob = user(port, id, tenant.tokenIssuer().withClock(InstantSource.fixed(Instant.now())), "bob");
            bobsPlan = get(bob.open("plan"));
        }

        void seesOnlyItsOwn(Customer other) {
            hasItsContent(bob);
            var moods = bobsPlan.presence("mood", Codecs.STRING);
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(moods.others()).extracting(PresenceValue.Other::value).containsExactly(word);
                assertThat(projected).containsEntry(tenant.id(), List.of(word));
            });
            assertThatThrownBy(() -> get(bobsPlan.readBlob(other.attachment)))
                    .hasCauseInstanceOf(ServiceException.class);
            assertThatThrownBy(() -> get(user(port, other.tenant.id(), tenant.tokenIssuer(), "bob").open("plan")))
                    .hasMessageContaining("do not match");
        }

        void opensIn(Tenant target, byte[] zip) throws IOException {
            target.importFrom(new ByteArrayInputStream(zip));
            hasItsContent(target.client());
            await().atMost(PATIENCE).until(get(target.client().open("plan"))::isLocked);
        }

        private void hasItsContent(ThalwegClient client) {
            assertThat(get(client.read("plan", SharedMap::keys))).containsExactly(word);
            assertThat(get(client.namedVersions("plan"))).extracting(NamedVersion::name).containsExactly(word);
            try (var plan = get(client.open("plan"));
                    var earlier = get(client.openAt("plan", emptyAt, TYPE));
                    var notes = get(client.openText("notes"))) {
                assertThat(get(plan.readBlob(attachment))).asString(StandardCharsets.UTF_8).isEqualTo(word);
                assertThat(earlier.<Integer>read(SharedMap::size)).isZero();
                assertThat(notes.<String>read(RichText::text)).isEqualTo(word);
            }
        }
    }

    private ThalwegClient user(int port, String tenant, TokenIssuer tokens, String id) {
        clients.add(ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, tenant),
                tokens.provider(JsonObject.of("id", JsonValue.of(id)), Scopes.ALL)));
        return clients.getLast();
    }

    /* Returns all rows of all tables. Binary columns are in hexadecimal. */
    private static String dump(DataSource database) throws SQLException {
        StringBuilder rows = new StringBuilder();
        for (String table : TestDatabase.query(database,
                "SELECT string_agg(tablename, ' ') FROM pg_tables WHERE schemaname = 'thalweg'").split(" ", -1)) {
            rows.append(table).append(": ").append(TestDatabase.query(database,
                    "SELECT coalesce(string_agg(t::text, ' '), '') FROM thalweg." + table + " t")).append('\n');
        }
        return rows.toString();
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.copy().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }
}
