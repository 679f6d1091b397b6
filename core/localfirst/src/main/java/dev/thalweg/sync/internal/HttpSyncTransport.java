package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Http;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.sync.PullReply;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncState;
import dev.thalweg.sync.SyncTransport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A {@link SyncTransport} that calls {@code /api/state}, {@code /api/push} and {@code /api/pull} of a server. */
public final class HttpSyncTransport implements SyncTransport {
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;

    private final Http http;
    private final String base;
    private final SessionTokens tokens;

    /**
     * Creates a transport for one document.
     *
     * @param http sends the requests
     * @param base the URL of the server, with or without a slash at the end
     * @param token supplies the token of the document before each request; an empty one is not sent
     */
    public HttpSyncTransport(Http http, String base, Supplier<String> token) {
        this(http, base, SessionTokens.of(token));
    }

    public HttpSyncTransport(Http http, String base, SessionTokens tokens) {
        this.http = http;
        this.base = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
        this.tokens = tokens;
    }

    /** Parses a response. */
    private interface Reader<T> {
        T read(JsonValue json) throws ProtocolException;
    }

    @Override
    public void state(Outcome<SyncState> outcome) {
        send("GET", "/api/state", null, SyncJson::readState, outcome);
    }

    @Override
    public void push(DocumentKind kind, String peer, List<EventRun> events, Outcome<PushReply> outcome) {
        send("POST", "/api/push", SyncJson.push(kind, peer, events), SyncJson::readPushReply, outcome);
    }

    @Override
    public void pull(DocumentKind kind, Map<String, Integer> known, int limit, Outcome<PullReply> outcome) {
        send("POST", "/api/pull", SyncJson.pull(kind, known, limit), json -> SyncJson.readPullReply(kind, json),
                outcome);
    }

    @Override
    public void pull(JsonObject request, Outcome<JsonObject> outcome) {
        send("POST", "/api/pull", request, json -> JsonCasts.object(json, "a response"), outcome);
    }

    private <T> void send(String method, String path, @Nullable JsonObject body, Reader<T> reader,
            Outcome<T> outcome) {
        send(method, path, body == null ? null : body.toJson(), null, reader, outcome);
    }

    /* Retries once with another token if the server rejects the first one. */
    private <T> void send(String method, String path, @Nullable String body, @Nullable String rejected,
            Reader<T> reader, Outcome<T> outcome) {
        tokens.get(rejected, Outcome.then(outcome, token -> {
            http.send(new Http.Request(method, base + path, headers(token, body != null), body),
                    Outcome.then(outcome, response -> {
                        int status = response.status();
                        if (rejected == null && (status == UNAUTHORIZED || status == FORBIDDEN)) {
                            send(method, path, body, token, reader, outcome);
                        } else if (response.ok()) {
                            read(path, response, reader, outcome);
                        } else {
                            outcome.failed(RetryPolicy.of(path, response));
                        }
                    }));
        }));
    }

    private static Map<String, String> headers(String token, boolean withBody) {
        Map<String, String> headers = new HashMap<>();
        if (withBody) {
            headers.put("Content-Type", "application/json");
        }
        if (!token.isEmpty()) {
            headers.put("Authorization", "Bearer " + token);
        }
        return headers;
    }

    private static <T> void read(String path, Http.Response response, Reader<T> reader, Outcome<T> outcome) {
        T result;
        try {
            result = reader.read(JsonValue.parse(response.body(), SyncJson.LIMITS));
        } catch (ProtocolException e) {
            // For example, the login page of a public network has status 200.
            outcome.failed(Failure.temporary(response.status(), path + ": " + e.getMessage()));
            return;
        }
        outcome.succeeded(result);
    }
}
