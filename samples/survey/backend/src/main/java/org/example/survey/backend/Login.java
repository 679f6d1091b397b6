package org.example.survey.backend;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLEncoder;

/** A login that believes any name, and keeps it in a cookie. Replace it before other machines can reach the server. */
final class Login {
    private static final String COOKIE = "survey-user";
    private static final int MAX_FORM_BYTES = 1024;

    private Login() {}

    /** Receives the form of {@code login.html}. */
    static void logIn(HttpExchange exchange) throws IOException {
        try (exchange) {
            String form = new String(exchange.getRequestBody().readNBytes(MAX_FORM_BYTES), UTF_8);
            String name = Parameters.find(form, "&", "name").strip();
            if (!name.isEmpty()) {
                exchange.getResponseHeaders().set("Set-Cookie",
                        COOKIE + "=" + URLEncoder.encode(name, UTF_8) + "; Path=/; HttpOnly; SameSite=Lax");
            }
            exchange.getResponseHeaders().set("Location", name.isEmpty() ? "/login.html" : "/");
            exchange.sendResponseHeaders(303, -1);
        }
    }

    /** Returns the name of a request's user, or an empty string if nobody is logged in. */
    static String user(HttpExchange exchange) {
        return Parameters.find(exchange.getRequestHeaders().getFirst("Cookie"), "; ", COOKIE);
    }
}
