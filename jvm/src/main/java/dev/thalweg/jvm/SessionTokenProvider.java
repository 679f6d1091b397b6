package dev.thalweg.jvm;

import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.platform.JvmHttp;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Requests document tokens from a service with accounts, for a user who has logged in.
 *
 * <pre>{@code
 * TokenProvider tokens = SessionTokenProvider.login("https://docs.example.org", "ada@example.org", password).join();
 * ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at("https://docs.example.org", "acme"), tokens);
 * }</pre>
 */
public final class SessionTokenProvider implements TokenProvider {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final HttpClient HTTP = HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    private final String accounts;
    private final String session;

    /**
     * Creates a provider for a session.
     *
     * @param url the address of the service, for example {@code https://docs.example.org}
     * @param session the token that the service returned at login, or its administrator key
     */
    public SessionTokenProvider(String url, String session) {
        this.accounts = accounts(url);
        this.session = session;
    }

    /**
     * Logs in with an email address and a password.
     *
     * @param url the address of the service
     * @return fails with a {@link ServiceException}, with code 401 if the address or password is wrong
     */
    public static CompletableFuture<SessionTokenProvider> login(String url, String email, String password) {
        JsonObject body = JsonObject.of("email", JsonValue.of(email), "password", JsonValue.of(password));
        return send(HttpRequest.newBuilder(URI.create(accounts(url) + "login")), body)
                .thenApply(answer -> new SessionTokenProvider(url, text(answer, "session")));
    }

    private static String accounts(String url) {
        return url + (url.endsWith("/") ? "" : "/") + "api/accounts/";
    }

    /** Returns the token of the session, for example to store it until the next start. It is a secret. */
    public String session() {
        return session;
    }

    @Override
    public void token(Request request, Outcome<String> outcome) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(accounts + "tenants/"
                + URLEncoder.encode(request.tenantId(), StandardCharsets.UTF_8).replace("+", "%20") + "/token"))
                .header("Authorization", "Bearer " + session);
        var _ = send(builder, JsonObject.of("document", JsonValue.of(request.documentId())))
                .thenApply(answer -> text(answer, "token")).whenComplete((token, error) -> {
                    if (error == null) {
                        outcome.succeeded(token);
                    } else if (unwrapped(error) instanceof ServiceException refused) {
                        outcome.failed(refused.failure());
                    } else {
                        outcome.failed(Failure.temporary(0, "no token: " + JvmHttp.describe(error)));
                    }
                });
    }

    private static Throwable unwrapped(Throwable error) {
        return error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    }

    private static CompletableFuture<JsonObject> send(HttpRequest.Builder request, JsonObject body) {
        HttpRequest built = request.timeout(TIMEOUT).header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.toJson())).build();
        return HTTP.sendAsync(built, BodyHandlers.ofString()).handle((response, error) -> {
            if (error != null) {
                throw new ServiceException(Failure.temporary(0, built.uri() + " got no response: "
                        + JvmHttp.describe(error)));
            }
            return read(built.uri(), response);
        });
    }

    private static JsonObject read(URI uri, HttpResponse<String> response) {
        JsonObject answer;
        try {
            answer = JsonValue.parse(response.body()) instanceof JsonObject object ? object : JsonObject.EMPTY;
        } catch (ProtocolException e) {
            answer = JsonObject.EMPTY;
        }
        int status = response.statusCode();
        if (status / 100 == 2) {
            return answer;
        }
        String message = answer.get("message") instanceof JsonString text ? text.value()
                : uri + " responded with status " + status;
        double pause = answer.get("retryAfter") instanceof JsonNumber seconds ? seconds.value() * 1000 : 0;
        // A proxy that answers for the service must not look like a refusal, which closes documents.
        boolean own = JsonValue.of(status).equals(answer.get("code"));
        throw new ServiceException(new Failure(status, message, !own || status == 429 || status >= 500, pause));
    }

    private static String text(JsonObject answer, String name) {
        if (answer.get(name) instanceof JsonString text) {
            return text.value();
        }
        throw new ServiceException(Failure.permanent(0, "the response has no " + name + "; is the URL that of a service"
                + " with accounts?"));
    }
}
