package dev.thalweg.service.access;

import static dev.thalweg.service.CommandResult.ends;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.service.access.Tenant.User;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Access is changed on one node, while its user is connected to another one. */
@Tag("processes")
class RevocationTest {
    private static final String PLAN = "plan";

    private static PostgresSettings database;
    private static Node first;
    private static Node second;

    /** What happens to a user, and the status for their earlier token. */
    enum Change {
        LEAVES_DOCUMENT(403), LEAVES_TENANT(403), USER_DELETED(403), LOGS_OUT(403), SESSION_ENDED(403),
        NO_LONGER_ADMINISTRATOR(403), REVOKED(403), REVOKED_IN_PROCESS(403), DEMOTED(401), DEMOTED_IN_DOCUMENT(401),
        KEY_REMOVED(401), TENANT_DELETED(401);

        final int status;

        Change(int status) {
            this.status = status;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        database = TestDatabase.create();
        first = Node.inDatabase(database);
        second = Node.inDatabase(database);
    }

    @AfterAll
    static void stop() throws Exception {
        second.close();
        first.close();
    }

    private static User user(Tenant tenant, Change change) throws Exception {
        if (change == Change.NO_LONGER_ADMINISTRATOR) {
            User user = tenant.user();
            first.send("PATCH", "/api/accounts/users/" + user.id(), Node.KEY, "{'administrator':true}").is(200);
            return user;
        }
        return change == Change.LEAVES_DOCUMENT || change == Change.DEMOTED_IN_DOCUMENT ? tenant.guest(PLAN, "member")
                : tenant.member("member");
    }

    private static void make(Change change, Tenant tenant, User user) throws Exception {
        String member = tenant.path + "/members/" + user.id();
        String account = "/api/accounts/users/" + user.id();
        Node.Reply reply = switch (change) {
            case LEAVES_DOCUMENT -> first.send("DELETE", tenant.members(PLAN) + "/" + user.id(), Node.KEY, "");
            case LEAVES_TENANT -> first.send("DELETE", member, Node.KEY, "");
            case USER_DELETED -> first.send("DELETE", account, Node.KEY, "");
            case LOGS_OUT -> first.send("POST", "/api/accounts/logout", user.session(), "");
            case SESSION_ENDED -> first.send("DELETE", "/api/accounts/sessions/" + user.session(),
                    tenant.login(user.id()).session(), "");
            case NO_LONGER_ADMINISTRATOR -> first.send("PATCH", account, Node.KEY, "{'administrator':false}");
            case REVOKED -> first.send("POST", tenant.path + "/revocations", Node.KEY, "{'user':'" + user.id() + "'}");
            case REVOKED_IN_PROCESS -> {
                first.server.revoke(tenant.id, user.id(), PLAN);
                yield new Node.Reply(200, "");
            }
            case DEMOTED -> first.send("PATCH", member, Node.KEY, "{'role':'viewer'}");
            case DEMOTED_IN_DOCUMENT -> tenant.share(Node.KEY, PLAN, user, "viewer");
            case KEY_REMOVED -> {
                first.send("POST", tenant.path + "/keys", Node.KEY, "").is(200);
                yield first.send("POST", tenant.path + "/keys", Node.KEY, "");
            }
            case TENANT_DELETED -> first.send("DELETE", tenant.path, Node.KEY, "");
        };
        reply.is(200);
    }

    private static Node.Reply read(Node node, String tenant, String token) throws Exception {
        return node.send("GET", "/deltas/" + tenant + "/" + PLAN, token, "");
    }

    private static String signed(String key, String tenant, String user, String document, List<String> scopes) {
        return new InsecureTokens(key, JsonObject.of("id", JsonValue.of(user)), scopes).sign(tenant, document,
                System.currentTimeMillis());
    }

    @ParameterizedTest
    @EnumSource
    void endsConnectionsAndTokens(Change change) throws Exception {
        Tenant tenant = new Tenant(first);
        tenant.create(Node.KEY, PLAN);
        User user = user(tenant, change);
        String token = tenant.token(user.session(), PLAN);
        String others = tenant.token(tenant.member("member").session(), PLAN);
        List<Wire> wires = new ArrayList<>();
        for (String protocol : Wire.PROTOCOLS) {
            wires.add(Wire.open(second, protocol, tenant.id, PLAN, token));
        }
        assertThat(wires).extracting(Wire::result).containsOnly("write");
        try (Wire other = Wire.open(second, Wire.PROTOCOLS.get(0), tenant.id, PLAN, others)) {
            make(change, tenant, user);

            String reason = read(first, tenant.id, token).is(change.status).string("message");
            for (Wire wire : wires) {
                wire.awaitClosed(reason);
                wire.close();
            }
            read(second, tenant.id, token).is(change.status);
            String floodgate = "/documents/" + tenant.id + "/" + PLAN + "/deltas";
            second.send("GET", floodgate, token, "").is(change.status);
            second.send("GET", "/api/state", token, "").is(change.status);
            for (String protocol : Wire.PROTOCOLS) {
                try (Wire again = Wire.open(second, protocol, tenant.id, PLAN, token)) {
                    assertThat(again.result()).as(protocol).containsOnlyDigits();
                }
            }
            if (change != Change.KEY_REMOVED && change != Change.TENANT_DELETED) {
                read(second, tenant.id, others).is(200);
                assertThat(second.send("GET", floodgate, others, "").is(200).text()).contains("\"join\"");
                assertThat(other.isClosed()).isFalse();
            }
        }
    }

    @Test
    void aNodeThatStartsLaterKnowsTheRevocations() throws Exception {
        Tenant tenant = new Tenant(first);
        tenant.create(Node.KEY, PLAN);
        User user = tenant.member("member");
        String ended = tenant.token(user.session(), PLAN);
        String valid = tenant.token(tenant.login(user.id()).session(), PLAN);
        make(Change.LOGS_OUT, tenant, user);
        try (Node later = Node.inDatabase(database)) {
            assertThat(read(later, tenant.id, ended).is(403).text()).contains("Access was revoked");
            read(later, tenant.id, valid).is(200);
        }
    }

    @Test
    void newTenantsAndKeysAreValidOnAllNodesAtOnce() throws Exception {
        Tenant tenant = new Tenant(first);
        read(second, tenant.id, signed(tenant.key, tenant.id, "ada", PLAN, Scopes.ALL)).is(404);
        String key = first.send("POST", tenant.path + "/keys", Node.KEY, "").json().array("keys").strings().get(0);
        read(second, tenant.id, signed(key, tenant.id, "ada", PLAN, Scopes.ALL)).is(404);
    }

    @Test
    void aBackendRevokesAUserWithItsOwnKey() throws Exception {
        String revocations = "/api/accounts/tenants/" + Node.FIXED + "/revocations";
        String body = "{'user':'ada'}";
        String before = signed(Node.FIXED_KEY, Node.FIXED, "ada", PLAN, Scopes.ALL);
        List<String> scope = List.of("tenant:revoke");
        Tenant other = new Tenant(first);
        first.send("POST", revocations, before, body).is(403);
        first.send("POST", revocations, signed("another key", Node.FIXED, "backend", "", scope), body).is(401);
        first.send("POST", revocations, signed(other.key, other.id, "backend", "", scope), body).is(403);
        read(second, Node.FIXED, before).is(404);

        first.send("POST", revocations, signed(Node.FIXED_KEY, Node.FIXED, "backend", "", scope), body).is(200);

        read(second, Node.FIXED, before).is(403);
        read(second, Node.FIXED, signed(Node.FIXED_KEY, Node.FIXED, "ada", PLAN, Scopes.ALL)).is(404);
    }

    @Test
    void aBackendRevokesAllUsersOfADocument() throws Exception {
        Tenant tenant = new Tenant(first);
        List<String> scopes = List.of(Scopes.READ, Scopes.WRITE);
        String before = signed(tenant.key, tenant.id, "ada", PLAN, scopes);
        first.send("POST", tenant.path + "/revocations", Node.KEY, "{'user':''}").is(400);
        first.send("POST", tenant.path + "/revocations", Node.KEY, "{'user':'','document':'other'}").is(200);
        read(second, tenant.id, before).is(404);

        first.send("POST", tenant.path + "/revocations", Node.KEY, "{'user':'','document':'" + PLAN + "'}").is(200);

        read(second, tenant.id, before).is(403);
        read(second, tenant.id, signed(tenant.key, tenant.id, "ada", PLAN, scopes)).is(404);
    }

    @Test
    void membersAndRevocationsSurviveABackup(@TempDir Path folder) throws Exception {
        Tenant tenant;
        User guest;
        String revoked;
        try (Node node = Node.inFolder(folder.resolve("data"))) {
            tenant = new Tenant(node);
            tenant.create(Node.KEY, PLAN);
            tenant.write(Node.KEY, "notes");
            guest = tenant.guest(PLAN, "member");
            tenant.share(Node.KEY, "notes", guest, "member").is(200);
            revoked = tenant.token(guest.session(), PLAN);
            tenant.share(Node.KEY, PLAN, guest, "viewer").is(200);
        }
        Place restored = new Place.Database(TestDatabase.create());
        ends(0, "backup", folder.resolve("data"), folder.resolve("backup"));
        ends(0, "verify", folder.resolve("backup"));
        ends(0, "restore", folder.resolve("backup"), restored);
        ends(0, "copy", restored, folder.resolve("copy"), "--accounts");
        ends(0, "delete", folder.resolve("copy"), tenant.id + "/notes");

        try (Node node = Node.inFolder(folder.resolve("copy"))) {
            read(node, tenant.id, revoked).is(401);
            assertThat(node.send("POST", tenant.path + "/token", guest.session(), "{'document':'plan'}").is(200)
                    .string("role")).isEqualTo("viewer");
            assertThat(node.send("GET", tenant.path + "/documents", guest.session(), "").is(200).text())
                    .contains(PLAN).doesNotContain("notes");
        }
    }
}
