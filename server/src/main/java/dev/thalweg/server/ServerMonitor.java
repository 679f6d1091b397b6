package dev.thalweg.server;

import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.protocol.Client;
import dev.thalweg.server.auth.TokenError;
import dev.thalweg.server.internal.session.FailureLog;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;

/**
 * Observes a running service, for metrics and logs. Set it with {@link ServerSettings#withMonitor}. Methods are called
 * on any thread, also on those that serve connections, so they must return immediately unless they say otherwise. Later
 * versions may add methods.
 */
public interface ServerMonitor {
    /** Measures nothing, and logs errors with {@link System.Logger}. */
    ServerMonitor NONE = new ServerMonitor() {};

    /** Returns a monitor that forwards every call to all of these. */
    static ServerMonitor of(List<ServerMonitor> monitors) {
        return new ServerMonitors(List.copyOf(monitors));
    }

    /**
     * Called before a service document is created, on a thread that may block. {@link #created} follows unless that
     * fails.
     */
    default void creating(DocumentKey document) {}

    /** Called after a service document was created. */
    default void created(DocumentKey document) {}

    /**
     * Called after a service document was read from the store, on a thread that may block. Clients can edit it only
     * after this method has returned.
     *
     * @param sequenceNumber that of its last message, or 0
     */
    default void loaded(DocumentKey document, int sequenceNumber) {}

    /**
     * Called when a client has connected to a service document.
     *
     * @param clientId new for each connection
     */
    default void joined(DocumentKey document, String clientId, Client client) {}

    /** Called when a client is no longer connected to a service document. */
    default void left(DocumentKey document, String clientId) {}

    /**
     * Called after messages of a service document were persisted and sent.
     *
     * @param sequenceNumber that of the last one
     */
    default void sequenced(DocumentKey document, int sequenceNumber) {}

    /**
     * Called before edits of a local-first document are written, on a thread that may block. {@link #edited} follows
     * unless that fails.
     *
     * @param events the number of its events without these edits
     */
    default void editingLocalFirst(DocumentKey document, int events) {}

    /**
     * Called when edits of a document of either kind are persisted, in their order and before the broadcast. In a
     * cluster, it is called on the node that owns the document.
     */
    default void edited(DocumentEdited edits) {}

    /**
     * Called after a summary of a service document was accepted. It is not called for one that the service writes only
     * because many clients have come and gone.
     *
     * @param commit its id
     */
    default void summarized(DocumentKey document, String commit) {}

    /** Called when a service document was removed from memory, because it has had no clients for a while. */
    default void unloaded(DocumentKey document) {}

    /**
     * Called when operations of clients were persisted and sent to the other clients. All that were written together
     * are reported together.
     *
     * @param nanos time since the first of them was received
     */
    default void broadcast(DocumentKey document, int operations, long nanos) {}

    /**
     * Called after the store was asked to write a group of changes.
     *
     * @param succeeded false if the store rejected the group
     */
    default void stored(long nanos, boolean succeeded) {}

    /**
     * Called after the service has loaded its replica of a service document: for the first edit, and again after a
     * refused one or when memory was short.
     */
    default void replicaLoaded(DocumentKey document, long nanos) {}

    /**
     * Called when a batch of a client was refused for good: it is malformed, or a rule has rejected it.
     *
     * @param reason what its author is told; it can quote the edit
     */
    default void rejected(DocumentKey document, String reason) {}

    /** Called when the author of a batch was asked to send it again later, for example because a rule has failed. */
    default void deferred(DocumentKey document, String reason) {}

    /** Called when a token of a WebSocket or request was rejected. */
    default void refused(TokenError reason) {}

    /**
     * Called after an error that affects one document. The default implementation logs it, unless another monitor has
     * done so. Further errors with the same cause are summarized once a minute.
     */
    default void failed(DocumentKey document, String message, Throwable cause) {
        if (FailureLog.SHARED.isNew(message, cause)) {
            SafeLog.of(ServerMonitor.class).log(System.Logger.Level.ERROR, message, cause);
        }
    }
}
