package dev.thalweg.server;

import static dev.thalweg.server.ReplicaService.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.internal.ServerStore;
import java.lang.reflect.Method;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application's store need only implement {@link DocumentStore}, as {@link FaultyStore} does. */
class MinimalStoreTest {
    private static ReplicaService service;

    @BeforeAll
    static void start() throws Exception {
        service = new ReplicaService(ResourceLimits.DEFAULT.with(Limit.TENANT_DOCUMENTS, 1));
    }

    @AfterAll
    static void stop() throws Exception {
        service.close();
    }

    @Test
    void documentsAreCreatedAndEditedWithoutAQuota() throws Exception {
        for (String id : List.of(service.create(), service.create())) {
            service.writer(id, "ada").accepted(set("a", "1"));
            assertThat(service.keys(id)).containsExactly("a");
            assertThat(service.operations(id)).hasSize(1);
        }
        assertThat(service.failures).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET    | /documents/TENANT                      |                 | cannot list or delete its documents
            DELETE | /documents/TENANT/ID                   |                 | cannot list or delete its documents
            DELETE | /deltas/TENANT/feeds/search            |                 | has no feeds
            POST   | /deltas/TENANT/ID/history/versions     | {"name":"noon"} | has no named versions
            POST   | /deltas/TENANT/ID/history/erase        | {}              | cannot change the history of documents
            """)
    void requestsThatNeedMoreGet501(String method, String path, String body, String lack) throws Exception {
        String id = service.create();
        service.writer(id, "ada").accepted(set("a", "1"));
        String token = TestTokens.of(path.contains("ID") ? id : "",
                List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE, Scopes.MANAGE));
        HttpResponse<String> response = TestServer.HTTP.send(HttpRequest
                .newBuilder(service.server.uri(path.replace("TENANT", TestServer.TENANT).replace("ID", id)))
                .header("Authorization", "Basic " + token).header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body == null ? "" : body)).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.body()).contains("The store of this service " + lack);
        assertThat(response.statusCode()).isEqualTo(501);
    }

    /* Otherwise the server would use the default of a method that the store overrides. */
    @Test
    void theServerForwardsEveryMethodOfAStore() throws Exception {
        for (Method method : DocumentStore.class.getMethods()) {
            assertThat(ServerStore.class.getMethod(method.getName(), method.getParameterTypes()).getDeclaringClass())
                    .as(method.getName()).isEqualTo(ServerStore.class);
        }
    }
}
