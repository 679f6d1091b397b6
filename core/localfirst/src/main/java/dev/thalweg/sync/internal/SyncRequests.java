package dev.thalweg.sync.internal;

import dev.thalweg.ephemeral.EphemeralLimits;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.protocol.internal.TokenProblem;
import dev.thalweg.replication.JournalLimits;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.SyncSession;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What every service of local-first documents does with a request, whichever platform it runs on. */
public final class SyncRequests {
    /**
     * The scope of a token that cannot open local-first documents. Only the token names their tenant, so a client that
     * expects another tenant would synchronize with the wrong document.
     */
    public static final String SERVICE_ONLY = "doc:service-only";

    /** Presence expires after a day, and the clock of a client may be a minute ahead. */
    public static final EphemeralLimits PRESENCE = EphemeralLimits.DEFAULT.withLifetime(24 * 3600 * 1000.0)
            .withMaxAhead(60_000);
    /** The default for the size of all presence of a document, in characters. */
    public static final int MAX_PRESENCE = 4 * 1024 * 1024;
    /** The default for the size of one client's presence, in characters. */
    public static final int MAX_CLIENT_PRESENCE = 1024 * 1024;
    private static final String USER = "user";
    private static final int MAX_PEER = 200;
    /* A token has at most 16 KiB. */
    private static final int LONGEST_JOIN = 20 * 1024;

    private SyncRequests() {}

    /** The document of a request. */
    public interface Target {
        /** Calls the document's hub as soon as it is loaded. */
        <T> void ask(BiConsumer<SyncHub, Outcome<T>> question, Outcome<T> outcome);

        /** Returns the id of the service. */
        void serviceId(Outcome<String> outcome);

        /** Runs a push, possibly after slow clients have read the earlier ones. */
        default void push(Runnable task) {
            task.run();
        }

        /** Returns the observer of a push. */
        default PushObserver pushes() {
            return PushObserver.NONE;
        }

        /** Runs a task that encodes a response, possibly on another thread. */
        default void encode(Runnable task) {
            task.run();
        }
    }

    /**
     * Returns the journal stream of a document.
     *
     * @throws IllegalArgumentException if no journal can store a stream of that name
     */
    public static String stream(String tenantId, String documentId) {
        return JournalLimits.name(tenantId + "/" + documentId);
    }

    /**
     * Returns why a valid token does not permit a request (403) or names an invalid document (400), or null.
     *
     * @param writes whether the request edits the document
     */
    public static @Nullable Failure refusal(TokenClaims claims, boolean writes) {
        if (claims.documentId().isEmpty()) {
            return Failure.permanent(403, "Token names no document");
        }
        if (ReservedIds.isReserved(claims.documentId())) {
            return Failure.permanent(403, "Ids that begin with " + ReservedIds.RESERVED + " are reserved");
        }
        if (claims.scopes().contains(SERVICE_ONLY)) {
            return Failure.permanent(403, "Request the token with the parameter tenant");
        }
        for (String scope : claims.scopes()) {
            if (scope.startsWith(HistoryRequest.SINCE)) {
                return Failure.permanent(403, "Each replica of a local-first document has its whole history, so a token"
                        + " with the scope " + scope + " cannot open one");
            }
        }
        if (writes && !claims.allows(Scopes.WRITE)) {
            return TokenProblem.MISSING_SCOPE.reason(Scopes.WRITE).permanent(403);
        }
        try {
            stream(claims.tenantId(), claims.documentId());
            return null;
        } catch (IllegalArgumentException e) {
            return Failure.permanent(400, "The document cannot be stored: " + e.getMessage());
        }
    }

    /** Returns the code that closes a WebSocket whose token is invalid or has a {@link #refusal}. */
    public static short closeCode(Failure refusal) {
        return refusal.code() == 400 ? 1003
                : SyncSession.closingCode(refusal.code(), TokenProblem.canRetry(refusal.key()));
    }

    /** Returns why the query parameter {@code peer_id} of a WebSocket is invalid, or null. */
    public static @Nullable String peerRefusal(String peer) {
        return peer.isEmpty() || peer.length() > MAX_PEER ? "peer_id must have 1 to " + MAX_PEER + " characters" : null;
    }

    /** Returns the token of a message that renews that of a WebSocket, or null if it is another message. */
    public static @Nullable String renewal(String text) {
        if (text.length() > LONGEST_JOIN || !text.contains("\"join\"")) {
            return null;
        }
        try {
            JsonValue message = JsonValue.parse(text);
            return HubMessages.renews(message) ? HubMessages.readJoin(message).token() : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    /** Returns the body of a request with the user whom the service has authenticated, whatever the client claims. */
    public static JsonObject from(String user, JsonObject body) {
        return body.with(USER, JsonValue.of(user));
    }

    /** Returns the user that {@link #from} has set, or an empty text. */
    public static String user(JsonObject body) {
        return body.get(USER) instanceof JsonString user ? user.value() : "";
    }

    /** Returns the body of an error response, with the member {@code error} that mizchi/converge uses. */
    public static JsonObject error(Failure failure) {
        JsonObject.Builder body = JsonObject.builder().put("code", failure.code()).put("message", failure.message())
                .put("error", failure.message());
        return (failure.code() == 401 ? body.put("canRetry", TokenProblem.canRetry(failure.key())) : body).build();
    }

    /**
     * Answers a request.
     *
     * @param name that of a {@link SyncRoute#request}, or {@code delete}
     * @param outcome receives the body of the response
     */
    public static void answer(String name, JsonObject body, Target target, Outcome<JsonObject> outcome) {
        try {
            switch (name) {
                case "state" -> target.ask(SyncHub::state, encoded(target, SyncJson::state, outcome));
                case "pull" -> target.serviceId(Outcome.then(outcome, service -> target.<JsonObject>ask(
                        (hub, reply) -> hub.pull(body, reply),
                        encoded(target, reply -> reply.with("service", JsonValue.of(service)), outcome))));
                case "delete" -> target.<Boolean>ask(SyncHub::delete,
                        encoded(target, deleted -> JsonObject.of("deleted", JsonValue.of(deleted)), outcome));
                case "push" -> {
                    DocumentKind kind = SyncJson.readKind(body);
                    String peer = SyncJson.readPeer(body);
                    List<EventRun> events = SyncJson.readEvents(kind, body);
                    target.push(() -> target.ask(
                            (hub, reply) -> Hubs.push(hub, kind, peer, events, target.pushes(), reply),
                            encoded(target, SyncJson::pushReply, outcome)));
                }
                default -> throw new IllegalArgumentException("unknown request: " + name);
            }
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
        }
    }

    private static <T> Outcome<T> encoded(Target target, Function<T, JsonObject> encoder,
            Outcome<JsonObject> outcome) {
        return Outcome.then(outcome, value -> target.encode(() -> outcome.succeeded(encoder.apply(value))));
    }
}
