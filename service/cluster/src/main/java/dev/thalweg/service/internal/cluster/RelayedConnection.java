package dev.thalweg.service.internal.cluster;

import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.Recipients;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;

/** The connection of a client of this node to a document of another node. */
final class RelayedConnection implements DocumentConnection {
    final DocumentKey document;
    final String owner;
    private final ClusterDocuments documents;
    private final NodeLink link;
    private final Newcomer newcomer;
    private final RelayMessage.Accepted accepted;

    /** @param link to the owner */
    RelayedConnection(ClusterDocuments documents, DocumentKey document, String owner, NodeLink link, Newcomer newcomer,
            RelayMessage.Accepted accepted) {
        this.documents = documents;
        this.document = document;
        this.owner = owner;
        this.link = link;
        this.newcomer = newcomer;
        this.accepted = accepted;
    }

    long number() {
        return accepted.connection();
    }

    Peer peer() {
        return newcomer.peer();
    }

    /** Tells the client that it is connected. */
    void begin() {
        Peer peer = peer();
        peer.loop().run(() -> {
            peer.onCongestion(begun -> link.send(new RelayMessage.Congested(number(), begun)));
            newcomer.connected(this);
        });
    }

    /** Handles a message from the owner. */
    void received(RelayMessage message) {
        Peer peer = peer();
        switch (message) {
            case RelayMessage.Sent sent -> peer.loop().run(() -> peer.send(sent.frame()));
            case RelayMessage.Reading reading -> peer.loop()
                    .run(reading.continues() ? peer::continueReading : peer::stopReading);
            default -> throw new IllegalArgumentException("not for the node of a client: " + message);
        }
    }

    /** Closes the connection to the client, which then connects again. */
    void close(String reason) {
        peer().loop().run(() -> peer().close(reason));
    }

    static void refuse(Newcomer newcomer, ConnectError error) {
        newcomer.peer().loop().run(() -> newcomer.refused(error));
    }

    @Override
    public String clientId() {
        return accepted.clientId();
    }

    @Override
    public String documentId() {
        return document.documentId();
    }

    @Override
    public boolean writes() {
        return accepted.writes();
    }

    @Override
    public boolean mayWrite() {
        return accepted.mayWrite();
    }

    @Override
    public void submit(List<DocumentMessage> messages) {
        link.send(new RelayMessage.Submitted(number(), messages));
    }

    @Override
    public void signal(Signal signal, Recipients recipients) {
        link.send(new RelayMessage.Signalled(number(), signal, recipients));
    }

    @Override
    public void leave() {
        link.send(new RelayMessage.Left(number()));
        documents.left(this);
    }
}
