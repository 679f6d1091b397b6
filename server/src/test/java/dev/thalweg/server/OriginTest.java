package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.server.storage.internal.MemoryStore;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The web pages that may use a service with restricted origins. */
class OriginTest {
    private static TestServer server;

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start(new MemoryStore(),
                ServerSettings.of(ServerOptions.DEFAULT).withOrigins(List.of("https://Docs.example.org/")));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static String request(String method, String path, String host, String... headers) throws Exception {
        try (RawHttp http = new RawHttp(server)) {
            String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
            return http.write(method + " " + path + " HTTP/1.1\r\nHost: " + host + "\r\n" + more + "\r\n").response();
        }
    }

    @Test
    void pagesOfOtherOriginsAreRejectedEverywhere() throws Exception {
        String upgrade = "Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==";
        for (String origin : List.of("https://news.example", "null", "https://docs.example.org.evil.example",
                "http://docs.example.org")) {
            assertThat(request("GET", "/health", "127.0.0.1", "Origin: " + origin)).startsWith("HTTP/1.1 403")
                    .contains(origin, "--origin").doesNotContain("access-control-allow-origin");
            assertThat(request("OPTIONS", "/api/push", "127.0.0.1", "Origin: " + origin)).startsWith("HTTP/1.1 403");
            for (String path : List.of("/ws?peer_id=a", "/socket.io/?EIO=4&transport=websocket")) {
                assertThat(request("GET", path, "127.0.0.1", "Origin: " + origin, upgrade)).startsWith("HTTP/1.1 403");
            }
        }
        // The domain of another site may resolve to this service, so that its pages have the same origin for a browser.
        assertThat(request("GET", "/health", "news.example", "Sec-Fetch-Site: same-origin")).startsWith("HTTP/1.1 403");
        assertThat(request("GET", "/health", "news.example", "Origin: http://news.example"))
                .startsWith("HTTP/1.1 403");
    }

    @Test
    void allowedPagesItsOwnAndOtherProgramsUseIt() throws Exception {
        assertThat(request("GET", "/health", "127.0.0.1", "Origin: https://docs.example.org"))
                .startsWith("HTTP/1.1 200").contains("access-control-allow-origin: https://docs.example.org", "vary");
        assertThat(request("OPTIONS", "/api/push", "127.0.0.1", "Origin: https://docs.example.org"))
                .startsWith("HTTP/1.1 204").contains("access-control-allow-methods");
        assertThat(request("GET", "/health", "localhost:7070", "Origin: http://localhost:7070"))
                .startsWith("HTTP/1.1 200");
        assertThat(request("GET", "/health", "[::1]:7070", "Sec-Fetch-Site: same-origin")).startsWith("HTTP/1.1 200");
        assertThat(request("GET", "/health", "anything")).startsWith("HTTP/1.1 200");
    }

    @Test
    void anOriginIsAnAddressWithoutAPath() {
        for (String wrong : List.of("docs.example.org", "https://docs.example.org/guide", "*", "")) {
            assertThatThrownBy(() -> ServerSettings.of(ServerOptions.DEFAULT).withOrigins(List.of(wrong)))
                    .hasMessageContaining("'" + wrong + "'");
        }
    }
}
