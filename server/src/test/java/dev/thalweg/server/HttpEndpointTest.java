package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Endpoints that receive whole requests. */
class HttpEndpointTest {
    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        ServerSettings settings = ServerSettings
                .of(ServerOptions.DEFAULT.withEndpoint("/echo/plain", request -> request))
                .withEndpoint("/echo", request -> CompletableFuture.supplyAsync(() -> Response.json(200, JsonObject
                        .builder().put("method", request.method()).put("path", String.join("|", request.path()))
                        .put("query", String.valueOf(request.query().get("q")))
                        .put("header", String.valueOf(request.header("x-test"))).put("body", request.body())
                        .put("client", request.client()).build())))
                .withEndpoint("/echo/closed", request -> CompletableFuture.completedFuture(
                        new Response(401, Map.of(), "no").withHeader("WWW-Authenticate", "Bearer")
                                .withHeader("content-type", "text/plain").withHeader("set-cookie", "a=1")
                                .withHeader("set-cookie", "b=2")))
                .withEndpoint("/broken", request -> {
                    if (request.method().equals("GET")) {
                        throw new IllegalStateException("broken on purpose");
                    }
                    return CompletableFuture.failedFuture(new ProtocolException("invalid on purpose"));
                });
        server = TestServer.start(new MemoryStore(),
                settings.withLimits(settings.limits().with(Limit.MAX_BODY, 10_000)));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static HttpResponse<String> send(String method, String path, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(server.uri(path)).method(method,
                body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return TestServer.HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonObject echo(HttpResponse<String> response) throws ProtocolException {
        assertThat(response.statusCode()).isEqualTo(200);
        return (JsonObject) JsonValue.parse(response.body());
    }

    @Test
    void receivesTheWholeRequest() throws Exception {
        assertThat(echo(send("PATCH", "/echo/a%2Fb/c?q=1+2", "text", "X-Test", "value"))).isEqualTo(JsonObject.builder()
                .put("method", "PATCH").put("path", "a/b|c").put("query", "1 2").put("header", "value")
                .put("body", "text").put("client", "127.0.0.1").build());
        assertThat(echo(send("GET", "/echo", "")).string("path")).isEmpty();
        assertThat(send("HEAD", "/echo", "").statusCode()).isEqualTo(200);
        assertThat(send("GET", "/echoes", "").statusCode()).isEqualTo(404);
    }

    @Test
    void chooses401AndHeaders() throws Exception {
        HttpResponse<String> response = send("GET", "/echo/closed/x", "");
        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.body()).isEqualTo("no");
        assertThat(response.headers().allValues("www-authenticate")).containsExactly("Bearer");
        assertThat(response.headers().allValues("content-type")).containsExactly("text/plain");
        assertThat(response.headers().allValues("set-cookie")).containsExactly("a=1", "b=2");
        assertThat(response.headers().allValues("cache-control")).containsExactly("no-store");
    }

    @Test
    void exactRoutesTakePrecedence() throws Exception {
        assertThat(send("POST", "/echo/plain", "{\"a\":1}").body()).isEqualTo("{\"a\":1}");
    }

    @Test
    void aFormCannotClaimHeaders() throws Exception {
        String form = "method=DELETE&header=X-Test%3A+forged&body=inner";
        assertThat(echo(send("POST", "/echo", form, "Content-Type", "application/x-www-form-urlencoded;restless")))
                .isEqualTo(JsonObject.builder().put("method", "POST").put("path", "").put("query", "null")
                        .put("header", "null").put("body", form).put("client", "127.0.0.1").build());
    }

    @Test
    void limitsBodies() throws Exception {
        assertThat(echo(send("POST", "/echo", "x".repeat(10_000))).string("body")).hasSize(10_000);
        assertThat(send("POST", "/echo", "x".repeat(10_001)).statusCode()).isEqualTo(413);
    }

    @Test
    void reportsFailures() throws Exception {
        assertThat(send("POST", "/broken", "").body())
                .isEqualTo("{\"code\":400,\"message\":\"invalid on purpose\",\"error\":\"invalid on purpose\"}");
        assertThat(send("GET", "/broken", "").body())
                .isEqualTo("{\"code\":500,\"message\":\"Internal error\",\"error\":\"Internal error\"}");
    }

    @Test
    void rejectsInvalidHeaders() {
        Response response = new Response(200, Map.of(), "");
        assertThatThrownBy(() -> response.withHeader("x", "a\r\nset-cookie: b")).hasMessageContaining("header x");
        assertThatThrownBy(() -> new Response(200, Map.of("a b", List.of()), "")).hasMessageContaining("'a b'");
        assertThatThrownBy(() -> ServerSettings.of(ServerOptions.DEFAULT).withEndpoint("api", request -> null))
                .hasMessageContaining("'api'");
    }
}
