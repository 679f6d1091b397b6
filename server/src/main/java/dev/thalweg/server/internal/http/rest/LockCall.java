package dev.thalweg.server.internal.http.rest;

import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.LockRequest;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Carries a {@link LockRequest}, or another request that travels like one, to the owner of a document.
 *
 * @param response receives that of the owner
 */
public record LockCall(TokenClaims claims, Loop loop,
        CompletableFuture<ConnectError> response) implements Newcomer, Peer {
    @Override
    public Peer peer() {
        return this;
    }

    @Override
    public ConnectRequest request() {
        return new ConnectRequest(claims.tenantId(), claims.documentId(), null,
                new Client(ConnectionMode.READ, false, null, null, claims.user(), List.of()), ConnectionMode.READ,
                ConnectRequest.VERSIONS, true);
    }

    @Override
    public void connected(DocumentConnection connection) {
        connection.leave();
        response.completeExceptionally(new IllegalStateException("the owner has taken a request for a client"));
    }

    @Override
    public void refused(ConnectError error) {
        response.complete(error);
    }

    @Override
    public void send(Frame frame) {}

    @Override
    public void close(String reason) {}
}
