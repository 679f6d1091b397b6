package dev.thalweg.service.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.service.internal.postgres.PostgresSettings;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Who gets at an internal document through the routes and sockets of a service with all its parts. */
@Timeout(180)
@Tag("gate")
class InternalAccessTest {
    private static final String ID = "thalweg#internal:offer";
    private static final String IN_PATH = "thalweg%23internal%3Aoffer";
    private static final List<String> STAFF = List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE,
            Scopes.INTERNAL);
    private static final List<String> BACKEND = List.of(Scopes.READ, Scopes.MANAGE);
    private static final JsonObject ADA = JsonObject.of("id", JsonValue.of("ada"));
    private static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    @TempDir
    Path folder;

    private static Tenant withOffer(Node node) throws Exception {
        Tenant tenant = new Tenant(node);
        try (ThalwegClient staff = ThalwegClient.at(ServiceEndpoint.at(node.server.address(), tenant.id),
                new TokenIssuer(tenant.id, tenant.key).provider(ADA, STAFF))) {
            staff.open("offer").join();
            Internal.open(staff, "offer", MAP).join();
        }
        return tenant;
    }

    private static String token(Tenant tenant, String document, List<String> scopes) {
        return new TokenIssuer(tenant.id, tenant.key).sign(document, ADA, scopes);
    }

    @Test
    void onlyATokenWithItsIdAndItsScopeOpensIt() throws Exception {
        try (Node node = Node.inFolder(folder)) {
            Tenant tenant = withOffer(node);
            String staff = token(tenant, ID, STAFF);
            List<String> others = List.of(token(tenant, ID, Scopes.ALL), token(tenant, "offer", STAFF),
                    token(tenant, "", STAFF), token(tenant, "thalweg#other:offer", STAFF));
            for (String path : List.of("/deltas/%s/%s", "/deltas/%s/%s/history", "/documents/%s/%s")) {
                String route = path.formatted(tenant.id, IN_PATH);
                node.send("GET", route, staff, "").is(200);
                for (String other : others) {
                    node.send("GET", route, other, "").is(403);
                }
            }
            String summary = "/repos/" + tenant.id + "/git/summaries/latest";
            node.send("GET", summary, staff, "").is(200);
            node.send("GET", summary, others.getFirst(), "").is(403);

            for (String protocol : Wire.PROTOCOLS) {
                try (Wire refused = Wire.open(node, protocol, tenant.id, ID, others.getFirst());
                        Wire own = Wire.open(node, protocol, tenant.id, ID, staff)) {
                    String refusal = protocol.endsWith("/ws") ? "4403" : "403";
                    assertThat(refused.result()).as(protocol).isEqualTo(refusal);
                    assertThat(own.result()).as(protocol).isEqualTo(protocol.endsWith("/ws") ? refusal : "write");
                }
            }
        }
    }

    @Test
    void aTokenForNoDocumentCreatesNoneAndCopiesNone() throws Exception {
        try (Node node = Node.inFolder(folder)) {
            Tenant tenant = withOffer(node);
            String body = "{'id':'%s','summary':{'type':'tree','entries':[]}%s}";
            String route = "/documents/" + tenant.id;
            node.send("POST", route, token(tenant, "", Scopes.ALL), body.formatted("plan", "")).is(201);
            for (String any : List.of("", "__new__")) {
                node.send("POST", route, token(tenant, any, STAFF), body.formatted("thalweg#internal:plan", ""))
                        .is(403);
            }
            node.send("POST", route, token(tenant, "", Scopes.ALL),
                    body.formatted("copy", ",'sourceToken':'" + token(tenant, ID, Scopes.ALL) + "'")).is(403);
        }
    }

    @Test
    void accountsNeitherOpenNorListItAndTheConsoleDeletesIt() throws Exception {
        try (Node node = Node.inFolder(folder)) {
            Tenant tenant = withOffer(node);
            Tenant.User owner = tenant.member("owner");
            tenant.requestToken(owner.session(), ID).is(403);
            tenant.requestToken(Node.KEY, ID).is(403);
            tenant.share(owner.session(), IN_PATH, tenant.user(), "member").is(400);
            assertThat(node.send("GET", tenant.path + "/documents", owner.session(), "").is(200).text())
                    .contains("offer").doesNotContain("internal");

            node.send("DELETE", "/api/console/documents/" + tenant.id + "/offer", Node.KEY, "").is(200);
            assertThat(node.storage.documents().header(new DocumentKey(tenant.id, ID))).isNull();
        }
    }

    @Test
    void revocationAndDeletionCoverBoth() throws Exception {
        try (Node node = Node.inFolder(folder)) {
            revokeAndDelete(node, node);
        }
    }

    @Test
    @Tag("interop")
    void theyDoSoOnOtherNodes() throws Exception {
        PostgresSettings database = TestDatabase.create();
        try (Node first = Node.inDatabase(database); Node second = Node.inDatabase(database)) {
            revokeAndDelete(first, second);
        }
    }

    private static void revokeAndDelete(Node managing, Node serving) throws Exception {
        Tenant tenant = withOffer(managing);
        String protocol = Wire.PROTOCOLS.getFirst();
        String other = new TokenIssuer(tenant.id, tenant.key).sign(ID, JsonObject.of("id", JsonValue.of("cy")), STAFF);
        try (Wire shared = Wire.open(serving, protocol, tenant.id, "offer", token(tenant, "offer", Scopes.ALL));
                Wire internal = Wire.open(serving, protocol, tenant.id, ID, token(tenant, ID, STAFF));
                Wire colleague = Wire.open(serving, protocol, tenant.id, ID, other)) {
            assertThat(List.of(shared.result(), internal.result(), colleague.result())).containsOnly("write");
            managing.server.revoke(tenant.id, "ada", "offer");
            await().until(() -> shared.isClosed() && internal.isClosed());
            assertThat(colleague.isClosed()).isFalse();

            managing.send("DELETE", "/documents/" + tenant.id + "/offer", token(tenant, "", BACKEND), "").is(200);
            await().until(colleague::isClosed);
            assertThat(managing.storage.documents().header(new DocumentKey(tenant.id, ID))).isNull();
        }
    }
}
