package dev.thalweg.jvm;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.driver.TokenProvider;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.platform.Host;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Requests document tokens from a service with accounts, for a user who has logged in.
 *
 * <pre>{@code
 * TokenProvider tokens = SessionTokenProvider.login("https://docs.example.org", "ada@example.org", password).join();
 * ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at("https://docs.example.org", "acme"), tokens);
 * }</pre>
 */
public final class SessionTokenProvider implements TokenProvider {
    private static final String JSON = "application/json";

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
        CompletableFuture<String> session = new CompletableFuture<>();
        post(accounts(url) + "login", Map.of("Content-Type", JSON), body, "session", new Outcome<>() {
            @Override
            public void succeeded(String token) {
                session.complete(token);
            }

            @Override
            public void failed(Failure failure) {
                session.completeExceptionally(new ServiceException(failure));
            }
        });
        return session.thenApply(token -> new SessionTokenProvider(url, token));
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
        post(accounts + "tenants/" + Percent.encode(request.tenantId()) + "/token",
                Map.of("Content-Type", JSON, "Authorization", "Bearer " + session),
                JsonObject.of("document", JsonValue.of(request.documentId())), "token", outcome);
    }

    /* The outcome gets one member of the response. */
    private static void post(String url, Map<String, String> headers, JsonObject body, String member,
            Outcome<String> outcome) {
        Host.http().send(new Http.Request("POST", url, headers, body.toJson()), Outcome.then(outcome, response -> {
            JsonObject answer = object(response.body());
            if (!response.ok()) {
                outcome.failed(failure(url, response.status(), answer));
            } else if (answer.get(member) instanceof JsonString text) {
                outcome.succeeded(text.value());
            } else {
                outcome.failed(Failure.permanent(0,
                        "the response has no " + member + "; is the URL that of a service with accounts?"));
            }
        }));
    }

    private static JsonObject object(String text) {
        try {
            return JsonValue.parse(text) instanceof JsonObject object ? object : JsonObject.EMPTY;
        } catch (ProtocolException e) {
            return JsonObject.EMPTY;
        }
    }

    private static Failure failure(String url, int status, JsonObject answer) {
        String message = answer.get("message") instanceof JsonString text ? text.value()
                : url + " responded with status " + status;
        double pause = answer.get("retryAfter") instanceof JsonNumber seconds ? seconds.value() * 1000 : 0;
        // A proxy that answers for the service must not look like a refusal, which closes documents.
        boolean own = JsonValue.of(status).equals(answer.get("code"));
        return new Failure(status, message, !own || status == 429 || status >= 500, pause);
    }
}
