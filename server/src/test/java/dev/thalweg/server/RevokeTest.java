package dev.thalweg.server;

import static dev.thalweg.testkit.async.Futures.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.internal.InsecureTokens;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.storage.SqliteStore;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link ThalwegServer#revoke} in a service without accounts. */
class RevokeTest {
    private static final String TENANT = Tenants.DEVELOPMENT_TENANT;

    @TempDir
    Path folder;

    private ThalwegServer start() throws Exception {
        return ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), SqliteStore.open(folder));
    }

    private static String token(String user) {
        return new InsecureTokens(Tenants.DEVELOPMENT_KEY, JsonObject.of("id", JsonValue.of(user))).sign(TENANT, "plan",
                System.currentTimeMillis());
    }

    private static int status(ThalwegServer server, String token) throws Exception {
        return TestServer.HTTP.send(HttpRequest.newBuilder(URI.create(server.address() + "deltas/" + TENANT + "/plan"))
                .header("Authorization", "Basic " + token).build(), BodyHandlers.discarding()).statusCode();
    }

    private static void isForbidden(CompletableFuture<?> future) {
        assertThatThrownBy(() -> get(future)).cause().isInstanceOfSatisfying(ServiceException.class,
                e -> assertThat(e.failure().code()).as(e.getMessage()).isEqualTo(403));
    }

    @Test
    void endsTokensAndAccessInProcessAlsoAfterARestart() throws Exception {
        String before = token("ada");
        String others = token("bob");
        String after;
        try (ThalwegServer server = start();
                ThalwegClient ada = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "ada")))) {
            SharedDocument<SharedMap> plan = get(ada.open("plan"));
            assertThat(status(server, before)).isEqualTo(200);

            server.revoke(TENANT, "ada");

            after = token("ada");
            assertThat(status(server, before)).isEqualTo(403);
            assertThat(status(server, after)).isEqualTo(200);
            isForbidden(plan.closed());
            isForbidden(ada.open("another"));
            try (ThalwegClient again = ThalwegClient.at(server.access(DocumentAccess.writer(TENANT, "ada")))) {
                get(again.open("plan"));
            }
            assertThatThrownBy(() -> server.revoke(TENANT, "")).hasMessageContaining("user must have from 1 to 256");
        }
        try (ThalwegServer server = start()) {
            assertThat(List.of(status(server, before), status(server, after), status(server, others)))
                    .containsExactly(403, 200, 200);
        }
    }
}
