package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.PushReply;
import dev.thalweg.sync.SyncHub;
import java.util.List;

/** What Thalweg's own servers need of a {@link SyncHub} beyond its public methods. */
public final class Hubs {
    private Hubs() {}

    /** The superclass of {@link SyncHub}. */
    public abstract static class Owner {
        /** See {@link Hubs#push}. */
        protected abstract void push(DocumentKind kind, String peer, List<EventRun> events, PushObserver observer,
                Outcome<PushReply> outcome);

        /** See {@link Hubs#connect}. */
        protected abstract HubConnection connect(SocketJoin join, String service, HubConnection.Client client,
                double now);

        /** See {@link Hubs#resume}. */
        protected abstract HubConnection resume(SocketJoin join, String service, HubConnection.Client client,
                double now);
    }

    /** Like {@link SyncHub#push(DocumentKind, String, List, Outcome)}, with an observer. */
    public static void push(Owner hub, DocumentKind kind, String peer, List<EventRun> events, PushObserver observer,
            Outcome<PushReply> outcome) {
        hub.push(kind, peer, events, observer, outcome);
    }

    /**
     * Adds the client of a WebSocket.
     *
     * @param join what the client has asked for
     * @param service the id of the service, for the responses to pulls
     * @param client receives the messages
     * @param now milliseconds since 1970
     */
    public static HubConnection connect(Owner hub, SocketJoin join, String service, HubConnection.Client client,
            double now) {
        return hub.connect(join, service, client, now);
    }

    /** Like {@link #connect}, for a client whose WebSocket has outlived an earlier instance of the hub. */
    public static HubConnection resume(Owner hub, SocketJoin join, String service, HubConnection.Client client,
            double now) {
        return hub.resume(join, service, client, now);
    }
}
