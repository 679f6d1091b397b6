package dev.thalweg.server.internal.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Outcome;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.SocketJoin;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Serves the clients of local-first documents, in this process or in others. Thread-safe. */
public interface SyncHost {
    /**
     * Handles a request.
     *
     * @param name {@code state}, {@code pull} or {@code push}; or {@code delete}, whose response has the boolean
     *             {@code deleted}
     * @param body as in the HTTP request
     * @param workers threads that encode responses
     * @param outcome receives the body of the response
     */
    void request(DocumentKey key, String name, JsonObject body, Executor workers, Outcome<JsonObject> outcome);

    /**
     * Subscribes a client to a document.
     *
     * @param peer the id of the client
     * @param kind the kind of document that it expects, or null for any
     * @param listener receives the messages, on any thread but in order
     */
    SyncSubscription join(DocumentKey key, String peer, @Nullable DocumentKind kind, SyncHub.Listener listener);

    /**
     * Subscribes a client that may have asked for binary messages. For Thalweg's own use. By default, the client gets
     * JSON.
     *
     * @param client receives the messages, on any thread but in order
     */
    default SyncSubscription connect(DocumentKey key, SocketJoin join, HubConnection.Client client) {
        return join(key, join.peer(), join.kind(), client);
    }
}
