package dev.thalweg.service.internal.cluster;

import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectError;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.internal.session.DocumentConnection;
import dev.thalweg.server.internal.session.Frame;
import dev.thalweg.server.internal.session.Loop;
import dev.thalweg.server.internal.session.Newcomer;
import dev.thalweg.server.internal.session.Peer;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client of a document of this node that is connected to another node. Thread-safe. */
final class RemoteClient implements Newcomer, Peer {
    /**
     * The loop of all clients on one node. Sending to another node needs no thread of its own, so its tasks run
     * immediately.
     */
    private record NodeLoop(String node, ClusterLoop loop) implements Loop {
        @Override
        public boolean inside() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            loop.execute(task);
        }

        @Override
        public Subscription after(long millis, Runnable task) {
            return loop.after(millis, task);
        }
    }

    private final Arrival arrival;
    private final ClusterLoop cluster;
    private final Loop loop;
    private final NodeLink link;
    private @Nullable DocumentConnection connection;
    private boolean left;
    private volatile Consumer<Boolean> congestion = begun -> {
    };

    /** @param link to the client's node */
    RemoteClient(Arrival arrival, ClusterLoop cluster, NodeLink link) {
        this.arrival = arrival;
        this.cluster = cluster;
        this.link = link;
        loop = new NodeLoop(arrival.node(), cluster);
    }

    @Override
    public Peer peer() {
        return this;
    }

    @Override
    public Loop documentLoop() {
        return cluster;
    }

    @Override
    public ConnectRequest request() {
        return arrival.request();
    }

    @Override
    public TokenClaims claims() {
        return arrival.claims();
    }

    @Override
    public void connected(DocumentConnection accepted) {
        boolean gone;
        synchronized (this) {
            connection = accepted;
            gone = left;
        }
        if (gone) {
            accepted.leave();
        } else {
            link.send(new RelayMessage.Accepted(arrival.connection(), accepted.clientId(), accepted.writes(),
                    accepted.mayWrite()));
        }
    }

    @Override
    public void refused(ConnectError error) {
        link.send(new RelayMessage.Refused(arrival.connection(), error));
    }

    /** Called when the client or its node is no longer connected. */
    void leave() {
        DocumentConnection accepted;
        synchronized (this) {
            left = true;
            accepted = connection;
        }
        if (accepted != null) {
            accepted.leave();
        }
    }

    /** Handles a message from the client's node. */
    void received(RelayMessage message) {
        DocumentConnection accepted;
        synchronized (this) {
            accepted = connection;
        }
        if (accepted == null) {
            return;
        }
        switch (message) {
            case RelayMessage.Submitted submitted -> accepted.submit(submitted.messages());
            case RelayMessage.Signalled signalled -> accepted.signal(signalled.signal(), signalled.recipients());
            case RelayMessage.Congested congested -> congestion.accept(congested.begun());
            default -> throw new IllegalArgumentException("not for the owner of a document: " + message);
        }
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void send(Frame frame) {
        link.send(new RelayMessage.Sent(arrival.connection(), frame));
    }

    /** {@inheritDoc} Their node receives the frames once. */
    @Override
    public void broadcast(List<Frame> frames, Peer[] peers) {
        link.send(new RelayMessage.Broadcast(arrival.document(), frames));
    }

    @Override
    public void onCongestion(Consumer<Boolean> listener) {
        congestion = listener;
    }

    @Override
    public void stopReading() {
        link.send(new RelayMessage.Reading(arrival.connection(), false));
    }

    @Override
    public void continueReading() {
        link.send(new RelayMessage.Reading(arrival.connection(), true));
    }

    @Override
    public void close(String reason) {
        link.send(new RelayMessage.Closed(arrival.connection(), reason));
    }
}
