package dev.thalweg.teavm;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import java.time.Duration;
import org.example.pages.Mistakes;

/** The two routes of an application in which Ada is logged in. */
final class TestBackend {
    /* A client renews such a token whenever it needs one. */
    private static final TokenIssuer ISSUER = new TokenIssuer("tinylicious", Mistakes.KEY)
            .withLifetime(Duration.ofSeconds(25));

    final String path;
    /** Any other status than 200 is the answer to each request, and 0 breaks the connection. */
    volatile int status = 200;

    TestBackend(Site site, String path) {
        this.path = path;
        site.route(path + "/service", exchange -> answer(exchange,
                JsonObject.builder().put("url", site.service.address()).put("tenant", "tinylicious")));
        site.route(path + "/token", exchange -> answer(exchange,
                JsonObject.builder().put("token",
                        ISSUER.sign(exchange.getRequestURI().getQuery().split("[=&]", -1)[1],
                                JsonObject.builder().put("id", "ada").put("name", "Ada").build(), Scopes.ALL))));
    }

    private void answer(HttpExchange exchange, JsonObject.Builder body) throws IOException {
        int now = status;
        if (now == 0) {
            exchange.close();
        } else {
            exchange.getResponseHeaders().set("Location", "/login");
            send(exchange, now, now == 200 ? body.build().toJson() : "");
        }
    }

    static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            byte[] bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
