package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.sync.internal.HubMessages;
import dev.thalweg.testkit.async.SocketListener;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections end when their tokens expire, unless the client renews them in time. */
class TokenRenewalTest {
    /* A client has the second half of it to renew its token, which must suffice on a busy machine. */
    private static final int LIFETIME_MILLIS = 4000;

    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static String token(String document, int millis) {
        return TestTokens.sign("HS256", TestTokens.claims("tinylicious", document, Scopes.ALL,
                (System.currentTimeMillis() + millis) / 1000.0), "12345");
    }

    @Tag("slow")
    @Test
    void aClientOfADocumentIsAskedForANewTokenAndClosedWithoutOne() throws Exception {
        String document = server.create();
        try (RawClient client = RawClient.open(server)) {
            client.connect(document, "write", token(document, LIFETIME_MILLIS), true, null);
            client.accepted();
            client.await("token_expiring");
            client.connect(document, "write", token(document, LIFETIME_MILLIS), true, null);
            client.await("token_expiring");
            client.submit(1, "with the second token");
            client.ops(2);
            assertThat(client.closed()).isEqualTo("1008 Token has expired");
        }
    }

    @Test
    void aTokenThatAllowsLessOrIsForAnotherDocumentOrUserDoesNotRenew() throws Exception {
        String document = server.create();
        String other = server.create();
        try (RawClient client = RawClient.open(server)) {
            client.connect(document, "write", token(document, LIFETIME_MILLIS), true, null);
            client.accepted();
            client.await("token_expiring");
            client.connect(other, "write", token(other, 60_000), true, null);
            client.connect(document, "write", TestTokens.sign("HS256",
                    TestTokens.claims("tinylicious", document, Scopes.ALL, System.currentTimeMillis() / 1000.0 + 600)
                            .with("user", JsonObject.of("id", JsonValue.of("another"))),
                    "12345"), true, null);
            client.connect(document, "write", TestTokens.of(document, java.util.List.of(Scopes.READ)), true, null);
            assertThat(client.closed()).isEqualTo("1008 Token has expired");
        }
    }

    @Tag("slow")
    @Test
    void theSameHoldsForSocketsOfLocalFirstDocuments() throws Exception {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        URI uri = URI.create(server.uri("/ws?peer_id=ada").toString().replace("http", "ws"));
        WebSocket socket = TestServer.HTTP.newWebSocketBuilder()
                .buildAsync(uri, SocketListener.withEndAsText(received::add)).join();
        socket.sendText(HubMessages.renewingJoin(token("doc", LIFETIME_MILLIS), null).toJson(), true).join();
        assertThat(received.poll(60, TimeUnit.SECONDS)).contains("\"snapshot\"");
        assertThat(received.poll(60, TimeUnit.SECONDS)).contains("token_expiring");
        socket.sendText(HubMessages.renewingJoin(token("doc", LIFETIME_MILLIS), null).toJson(), true).join();
        JsonValue again = JsonValue.parse(received.poll(60, TimeUnit.SECONDS));
        assertThat(again.toJson()).contains("token_expiring");
        assertThat(received.poll(60, TimeUnit.SECONDS)).isEqualTo("4401 Token has expired");
    }
}
