package dev.thalweg.sync.internal.edge;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.replication.internal.KeyValueJournal;
import dev.thalweg.replication.internal.KeyValueStore;
import dev.thalweg.sync.internal.ServiceId;
import dev.thalweg.sync.internal.SyncJson;
import dev.thalweg.sync.internal.SyncRequests;
import dev.thalweg.sync.internal.SyncRoute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The local-first documents of one process or Durable Object, with the routes and the WebSocket of the sync API.
 *
 * <p>Not thread-safe.
 */
public final class EdgeService {
    private static final double RETRY_MILLIS = 5000;

    final EdgeSettings settings;
    final KeyValueStore store;
    final Timers timers;
    final Supplier<String> random;
    final Consumer<String> warnings;
    final EdgeAccess access;
    final ServiceId id;
    private final Map<String, EdgeDocument> documents = new LinkedHashMap<>();
    private double memory;

    /** Receives the response to an HTTP request. */
    public interface Responder {
        /**
         * Sends the response.
         *
         * @param body JSON
         * @param retrySeconds for the header {@code Retry-After}, or 0
         */
        void respond(int status, String body, int retrySeconds);
    }

    /**
     * Creates a service. It does not use the store before the first client with a valid token.
     *
     * @param timers with a clock in milliseconds since 1970
     * @param random returns a new UUID
     * @param warnings receives messages for the log
     */
    public EdgeService(EdgeSettings settings, KeyValueStore store, Timers timers, Supplier<String> random,
            Consumer<String> warnings) {
        this.settings = settings;
        this.store = store;
        this.timers = timers;
        this.random = random;
        this.warnings = warnings;
        access = new EdgeAccess(settings, timers);
        id = new ServiceId(new KeyValueJournal(store, random, 0), Runnable::run, random);
    }

    private static Outcome<JsonObject> responding(Responder responder) {
        return new Outcome<>() {
            @Override
            public void succeeded(JsonObject body) {
                responder.respond(200, body.toJson(), 0);
            }

            @Override
            public void failed(Failure why) {
                responder.respond(why.code(), SyncRequests.error(why).toJson(),
                        (int) Math.ceil(why.retryAfterMillis() / 1000));
            }
        };
    }

    /**
     * Returns the stream of the document of an HTTP request, before its body is read.
     *
     * @param authorization the header, or empty
     * @param responder is called if the result is null
     */
    public @Nullable String locate(String method, String path, String authorization, Responder responder) {
        TokenClaims claims = access.forRequest(SyncRoute.find(method, path), authorization,
                responding(responder)::failed);
        return claims == null ? null : EdgeAccess.stream(claims);
    }

    /** Returns the stream that the first message of a WebSocket joins, or closes the socket and returns null. */
    public @Nullable String locate(String join, EdgeSocket socket) {
        TokenClaims claims = access.forJoin(join, socket);
        return claims == null ? null : EdgeAccess.stream(claims);
    }

    /**
     * Answers an HTTP request.
     *
     * @param authorization the header, or empty
     */
    public void request(String method, String path, String authorization, String body, Responder responder) {
        Outcome<JsonObject> outcome = responding(responder);
        SyncRoute route = SyncRoute.find(method, path);
        TokenClaims claims = access.forRequest(route, authorization, outcome::failed);
        if (route == null || claims == null) {
            return;
        }
        JsonObject json;
        try {
            json = route.hasBody() ? JsonCasts.object(JsonValue.parse(body, SyncJson.LIMITS), "body")
                    : JsonObject.EMPTY;
        } catch (ProtocolException e) {
            outcome.failed(Failure.permanent(400, String.valueOf(e.getMessage())));
            return;
        }
        document(EdgeAccess.stream(claims)).answer(route.request(), json, outcome);
    }

    /** Deletes a document. The body of a successful response is {@code {"deleted"}}: whether there was one. */
    public void delete(String tenantId, String documentId, Responder responder) {
        Outcome<JsonObject> outcome = responding(responder);
        Failure refusal = !settings.keys().containsKey(tenantId)
                ? Failure.permanent(400, "there is no tenant '" + tenantId + "'")
                : SyncRequests.refusal(new TokenClaims(documentId, tenantId, List.of(), JsonObject.EMPTY, 0, 0), false);
        if (refusal == null) {
            document(SyncRequests.stream(tenantId, documentId)).answer("delete", JsonObject.EMPTY, outcome);
        } else {
            outcome.failed(refusal);
        }
    }

    /**
     * Accepts a new WebSocket.
     *
     * @param peer the query parameter {@code peer_id}
     * @param stream the only one that the client may join, or empty for any
     */
    public EdgeConnection connect(String peer, String stream, EdgeSocket socket) {
        EdgeConnection connection = new EdgeConnection(this, socket);
        connection.open(peer, stream);
        return connection;
    }

    /**
     * Continues with a WebSocket of an earlier instance.
     *
     * @param state the last one that was {@linkplain EdgeSocket#save saved}, or empty
     */
    public EdgeConnection resume(String state, EdgeSocket socket) {
        EdgeConnection connection = new EdgeConnection(this, socket);
        connection.resume(state);
        return connection;
    }

    /** Returns a document. The caller must use it before it returns, because unused ones are removed. */
    EdgeDocument document(String stream) {
        EdgeDocument document = documents.get(stream);
        if (document == null) {
            document = new EdgeDocument(this, stream);
            documents.put(stream, document);
        }
        return document;
    }

    /** Adds or subtracts memory of a document. */
    void count(double bytes) {
        memory += bytes;
    }

    void remove(String stream) {
        documents.remove(stream);
    }

    /** Returns why no document can be loaded or grow, even after unused ones were unloaded, or null if they can. */
    @Nullable
    Failure refusal() {
        if (memory >= settings.maxMemory()) {
            List.copyOf(documents.values()).forEach(EdgeDocument::unloadIfUnused);
        }
        return memory < settings.maxMemory() ? null
                : new Failure(507, "No memory for more events: the documents in use take " + (int) memory
                        + " bytes, the limit (maxMemory) is " + settings.maxMemory(), true, RETRY_MILLIS);
    }
}
