package dev.thalweg.server.internal.session;

import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import java.util.UUID;

/**
 * A request to connect to a document. Exactly one of {@link #connected} and {@link #refused} is called, on the peer's
 * loop.
 */
public interface Newcomer {
    /** Returns the connection. */
    Peer peer();

    /** Returns the loop that handles the document if this is its first client. By default it is that of the peer. */
    default Loop documentLoop() {
        return peer().loop();
    }

    /** Returns the request. */
    ConnectRequest request();

    /** Returns the claims of the token, which has been checked. */
    TokenClaims claims();

    /** Returns an id for the connection, which no other one has. Called at most once. */
    default String newClientId() {
        return UUID.randomUUID().toString();
    }

    /** The connection was accepted. The response to the client follows as frames. */
    void connected(DocumentConnection connection);

    /** The connection was rejected. */
    void refused(ConnectError error);
}
