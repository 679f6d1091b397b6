package org.example.survey.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import java.io.IOException;
import org.example.survey.Survey;

/** The two routes that {@code Backend.at("/thalweg")} calls in the page. */
record ThalwegRoutes(EmbeddedService embedded, TokenIssuer issuer) {
    /** Tells the page where the service is. */
    void service(HttpExchange exchange) throws IOException {
        send(exchange, 200,
                JsonObject.builder().put("url", embedded.address()).put("tenant", embedded.tenant()).build());
    }

    /** Decides who may open a document. Here, all users may edit the one survey. */
    void token(HttpExchange exchange) throws IOException {
        String name = Login.user(exchange);
        String document = Parameters.find(exchange.getRequestURI().getRawQuery(), "&", "document");
        if (name.isEmpty()) {
            send(exchange, 401, JsonObject.EMPTY);
        } else if (!document.equals(Survey.ID)) {
            send(exchange, 403, JsonObject.builder().put("message", "There is no such survey").build());
        } else {
            var user = JsonObject.builder().put("id", name).put("name", name).build();
            send(exchange, 200, JsonObject.builder().put("token", issuer.sign(document, user, Scopes.ALL)).build());
        }
    }

    private static void send(HttpExchange exchange, int status, JsonObject body) throws IOException {
        try (exchange) {
            byte[] bytes = body.toJson().getBytes(UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
