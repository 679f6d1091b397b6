package dev.thalweg.spring.internal;

import static dev.thalweg.spring.internal.TestApplication.claims;
import static dev.thalweg.spring.internal.TestApplication.get;
import static dev.thalweg.spring.internal.TestApplication.json;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.spring.AccessRevoker;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.test.TestClients;
import dev.thalweg.spring.test.ThalwegTest;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.annotation.DirtiesContext;

@ThalwegTest(classes = TestApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT)
@DirtiesContext
@Timeout(120)
class EmbeddedApplicationTest {
    @LocalServerPort
    int port;
    @Autowired
    TestApplication application;
    @Autowired
    TestClients clients;
    @Autowired
    ThalwegClient backend;
    @Autowired
    AccessRevoker revoker;
    @Autowired
    EmbeddedService service;

    @Test
    void tokensHaveTheScopesOfTheRoleAndAreNotCached() throws Exception {
        application.roles.put("ada a+b&c", DocumentRole.EDITOR);
        application.roles.put("bob a+b&c", DocumentRole.VIEWER);

        var response = get(port, "ada", "/thalweg/token?document=a%2Bb%26c");
        JsonObject editor = claims(json(response.body()).string("token"));
        JsonObject viewer = claims(json(get(port, "bob", "/thalweg/token?document=a%2Bb%26c").body()).string("token"));

        assertThat(response.headers().allValues("Cache-Control")).containsExactly("no-store");
        assertThat(editor.string("documentId")).isEqualTo("a+b&c");
        assertThat(editor.object("user").string("id")).isEqualTo("ada");
        assertThat(editor.array("scopes").strings()).isEqualTo(Scopes.ALL);
        assertThat(editor.number("exp") - editor.number("iat")).isEqualTo(600);
        assertThat(viewer.array("scopes").strings()).containsExactly(Scopes.READ);
    }

    @Test
    void usersWithoutALoginOrARoleGetNoToken() throws Exception {
        var refused = get(port, "eve", "/thalweg/token?document=plan");

        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(json(refused.body()).string("message")).isEqualTo("You have no access to this document");
        assertThat(TestApplication.send(TestApplication.request(port, "/thalweg/token?document=plan")).statusCode())
                .isEqualTo(401);
        assertThat(status(clients.of("eve").open("plan"))).isEqualTo(403);
    }

    @Test
    void pagesLearnTheAddressOfTheService() throws Exception {
        JsonObject answer = json(get(port, "ada", "/thalweg/service").body());

        assertThat(answer.string("url")).isEqualTo(service.address());
        assertThat(answer.string("tenant")).isEqualTo("test");
    }

    @Test
    void usersAndTheBackendShareAServiceDocument() throws Exception {
        application.roles.put("ada stores", DocumentRole.EDITOR);
        var own = clients.of("ada").open("stores").get();
        own.edit(items -> items.set("ropes", JsonValue.of(12)));
        awaitEdit("stores", "ada", false);

        var same = backend.open("stores").get();
        same.edit(items -> items.set("pumps", JsonValue.of(4)));

        awaitEdit("stores", "backend", false);
        await().atMost(60, SECONDS).until(() -> own.read(items -> items.has("pumps")));
        await().atMost(60, SECONDS).until(() -> same.read(items -> items.has("ropes")));
    }

    @Test
    void usersAndTheBackendShareALocalFirstDocument() throws Exception {
        application.roles.put("ada minutes", DocumentRole.EDITOR);
        var own = clients.of("ada").openText("minutes").get();
        own.edit(text -> text.insert(0, "Agreed"));
        awaitEdit("minutes", "ada", true);

        var same = backend.openText("minutes").get();
        same.edit(text -> text.insert(6, "!"));

        await().atMost(60, SECONDS).until(() -> own.read(text -> text.text()).equals("Agreed!"));
    }

    @Test
    void aRevocationAppliesTheNewRoles() throws Exception {
        application.roles.put("cy kept", DocumentRole.EDITOR);
        application.roles.put("cy lost", DocumentRole.EDITOR);
        ThalwegClient cy = clients.of("cy");
        var kept = cy.open("kept").get();
        var lost = cy.open("lost").get();

        application.roles.put("cy kept", DocumentRole.VIEWER);
        application.roles.remove("cy lost");
        revoker.revoke("cy");

        assertThat(status(lost.closed())).isEqualTo(403);
        await().atMost(60, SECONDS).until(kept::isReadOnly);
        assertThat(kept.closed()).isNotDone();
        assertThatIllegalArgumentException().isThrownBy(() -> revoker.revoke("backend"));
        assertThatIllegalArgumentException().isThrownBy(() -> revoker.revoke("cy", ""));
    }

    @Test
    void aDocumentIsWithdrawnFromAllUsersWhoHaveLostTheirRoles() throws Exception {
        application.roles.put("dan plans", DocumentRole.EDITOR);
        application.roles.put("eve plans", DocumentRole.EDITOR);
        var lost = clients.of("dan").open("plans").get();
        var kept = clients.of("eve").open("plans").get();
        try (var own = backend.open("plans").get()) {
            application.roles.remove("dan plans");
            revoker.revokeDocument("plans");

            assertThat(status(lost.closed())).isEqualTo(403);
            own.edit(map -> map.set("state", JsonValue.of("private")));
            await().atMost(60, SECONDS).until(() -> kept.read(map -> map.get("state") != null));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> revoker.revokeDocument(""));
    }

    @Test
    void actuatorHasHealthAndMetrics() throws Exception {
        get(port, "eve", "/thalweg/token?document=plan");

        assertThat(json(get(port, "ada", "/actuator/health/thalweg").body()).string("status")).isEqualTo("UP");
        assertThat(get(port, "ada", "/actuator/metrics/thalweg.clients").statusCode()).isEqualTo(200);
        JsonObject refused = json(
                get(port, "ada", "/actuator/metrics/thalweg.token.requests?tag=outcome:refused").body());
        assertThat(((JsonObject) refused.array("measurements").get(0)).number("value")).isPositive();
    }

    private void awaitEdit(String document, String user, boolean localFirst) {
        await().atMost(60, SECONDS).until(() -> application.events.stream().anyMatch(event -> event.documentId()
                .equals(document) && event.users().contains(user) && event.localFirst() == localFirst));
    }

    private static int status(CompletableFuture<?> failing) throws Exception {
        Throwable error = failing.handle((value, thrown) -> thrown).get();
        return ((ServiceException) (error instanceof ServiceException ? error : error.getCause())).failure().code();
    }
}
