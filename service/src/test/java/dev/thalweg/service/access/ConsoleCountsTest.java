package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.journal.JournalWrite;
import dev.thalweg.replication.Journal;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What the console counts and lists, in both kinds of storage. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"SQLite", "PostgreSQL"})
class ConsoleCountsTest {
    private final String product;

    @TempDir
    Path folder;

    private Node node;
    private Tenant tenant;
    private Tenant.User owner;

    ConsoleCountsTest(String product) {
        this.product = product;
    }

    @BeforeEach
    void start() throws Exception {
        node = product.equals("SQLite") ? Node.inFolder(folder) : Node.inDatabase(TestDatabase.create());
        tenant = new Tenant(node);
        owner = tenant.member("owner");
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
    }

    private JsonObject get(String route, String session) throws Exception {
        return node.send("GET", "/api/console/" + route, session, "").is(200).json();
    }

    /* Returns the local-first documents on all pages. */
    private List<String> find(String query, String session) throws Exception {
        List<String> found = new ArrayList<>();
        for (String next = ""; next != null;) {
            JsonObject page = get("local-first?" + query + next, session);
            for (JsonValue value : page.array("documents").values()) {
                found.add(((JsonObject) value).string("tenant") + "/" + ((JsonObject) value).string("id"));
            }
            JsonObject last = page.optionalObject("next");
            next = last == null ? null : "&in=" + last.string("in") + "&after=" + last.string("after");
        }
        return found;
    }

    /* Stores documents with a record of 1,000 bytes and a snapshot of 2,000, before any client uses the journal. */
    private List<String> store(String tenantId, int count) throws Exception {
        List<String> streams = IntStream.range(1000, 1000 + count).mapToObj(i -> tenantId + "/note-" + i).toList();
        List<JournalWrite> writes = new ArrayList<>();
        for (String stream : streams) {
            writes.add(new JournalWrite.Append(stream, Journal.ANY, List.of(new byte[5000], new byte[1000])));
            writes.add(new JournalWrite.Save(stream, 1, new byte[2000]));
            writes.add(new JournalWrite.Truncate(stream, 1));
        }
        node.storage.journal().write(writes);
        return streams;
    }

    @Test
    void theUsageHasBothKindsButThatOfQuotasDoesNot() throws Exception {
        store(tenant.id, 300);
        store(tenant.id + "0", 1);
        tenant.create(owner.session(), "plan");

        JsonObject usage = get("tenants/" + tenant.id + "/usage", owner.session());

        assertThat(usage.get("documents")).isEqualTo(JsonValue.of(301));
        assertThat(usage.integer("bytes", 0, Integer.MAX_VALUE)).isBetween(900_000, 950_000);
        assertThat(ServerAccess.usage(node.server, tenant.id).documents()).isOne();
    }

    @Test
    void clientsAndDocumentsInMemoryHaveBothKinds() throws Exception {
        tenant.write(owner.session(), "minutes");
        try (ThalwegClient client = tenant.client(owner.session())) {
            client.open("plan").get(60, TimeUnit.SECONDS);
            client.openText("minutes").get(60, TimeUnit.SECONDS);
            await().atMost(Node.LIMIT).untilAsserted(() -> {
                assertThat(get("tenants", owner.session()).toJson()).contains("\"clients\":2");
                assertThat(get("local-first", owner.session()).toJson()).contains("\"id\":\"minutes\",\"clients\":1");
                assertThat(get("activity", Node.KEY).array("samples").values().getLast().toJson())
                        .contains("\"documents\":2");
            });
        }
    }

    @Test
    void administratorsFindAndEraseTheDocumentsOfTenantsThatAreGone() throws Exception {
        List<String> unconfigured = store("left", 70);
        tenant.write(owner.session(), "minutes");
        String minutes = tenant.id + "/minutes";
        Tenant.User stranger = new Tenant(node).member("owner");
        node.send("DELETE", tenant.path, owner.session(), "").is(200);

        assertThat(find("", Node.KEY)).hasSize(71).containsAll(unconfigured).contains(minutes);
        assertThat(find("tenant=" + tenant.id, Node.KEY)).containsExactly(minutes);
        assertThat(find("text=MINU", Node.KEY)).containsExactly(minutes);
        assertThat(get("tenants", Node.KEY).array("deleted").toJson()).contains(tenant.id);
        assertThat(find("", stranger.session())).isEmpty();
        assertThat(find("tenant=" + tenant.id, stranger.session())).isEmpty();
        assertThat(get("tenants", stranger.session()).has("deleted")).isFalse();

        node.send("DELETE", "/api/console/local-first/" + minutes, Node.KEY, "").is(200);
        assertThat(find("", Node.KEY)).isEqualTo(unconfigured);
        assertThat(get("tenants/" + tenant.id + "/usage", Node.KEY).toJson())
                .isEqualTo("{\"documents\":0,\"bytes\":0}");
    }

    @Test
    void onlyManagersSeeWhoIsLocked() throws Exception {
        Tenant.User viewer = tenant.member("viewer");
        for (Tenant.User user : List.of(tenant.member("member"), tenant.guest("plan", "viewer"))) {
            node.send("PUT", "/api/accounts/users/" + user.id() + "/lock", Node.KEY, "").is(200);
        }
        for (String list : List.of(tenant.path + "/members", tenant.path + "/guests", tenant.members("plan"))) {
            assertThat(node.send("GET", list, owner.session(), "").text()).containsOnlyOnce("\"locked\":true");
        }
        assertThat(node.send("GET", tenant.path + "/members", viewer.session(), "").is(200).text())
                .doesNotContain("locked");
    }

    @Test
    void anInvitationSaysWhatItGrantsUntilItIsUsed() throws Exception {
        for (String grant : List.of("'role':'admin'", "'role':'viewer','document':'plan'")) {
            String body = "{'invitation':'" + node.send("POST", tenant.path + "/invitations", owner.session(),
                    "{" + grant + "}").is(201).string("invitation") + "'}";
            assertThat(node.send("POST", "/api/accounts/invitation", "", body).is(200).text().replace('"', '\''))
                    .startsWith(
                            "{'tenant':{'id':'" + tenant.id + "','name':'" + tenant.id + "'}," + grant + ",'expires'");
            node.send("POST", "/api/accounts/join", tenant.user().session(), body).is(200);
            node.send("POST", "/api/accounts/invitation", "", body).is(404);
        }
    }
}
