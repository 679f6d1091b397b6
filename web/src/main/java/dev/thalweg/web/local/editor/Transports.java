package dev.thalweg.web.local.editor;

import dev.thalweg.ephemeral.EphemeralChange;
import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.SyncSession;
import dev.thalweg.web.local.Service;
import dev.thalweg.web.platform.internal.BrowserChannel;
import dev.thalweg.web.platform.internal.SyncLink;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The transports of a replica: a channel to others in this browser, and the service to those elsewhere. */
final class Transports implements TextReplica.Transport, SyncSession.Listener<RichChange> {
    private final BrowserChannel channel;
    private final Runnable stateChanged;
    private final Consumer<String> peerSeen;
    private @Nullable TextReplica replica;
    private @Nullable SyncLink<RichChange> service;
    private Reach reach = Reach.BROWSER;

    /** Where the text is shared. */
    enum Reach {
        /** The text was not shared. */
        BROWSER("browser", "All tabs of this browser share this text. Share its address to edit it with others."),
        /** The service has not responded yet. */
        CONNECTING("connecting", "Connecting to the service …"),
        /** The text is synchronized through the service. */
        SERVICE("service", "Everyone who opens this page’s address can edit the text."),
        /** There is no service. */
        NOBODY("none", "There is no service at this address, so the text stays in this browser."),
        /** The service is unreachable. */
        AWAY("away", "The service is unreachable. New edits are sent when it is back.");

        private final String id;
        private final String text;

        Reach(String id, String text) {
            this.id = id;
            this.text = text;
        }

        String id() {
            return id;
        }

        String text() {
            return text;
        }
    }

    /**
     * Opens the channel only.
     *
     * @param channel the name of the channel
     * @param stateChanged called when {@link #reach} changes
     * @param peerSeen receives the agent of every replica that sends a message
     */
    Transports(String channel, Runnable stateChanged, Consumer<String> peerSeen) {
        this.stateChanged = stateChanged;
        this.peerSeen = peerSeen;
        this.channel = new BrowserChannel(channel, message -> {
            TextReplica mine = replica;
            if (mine != null) {
                mine.receive(message);
            }
        });
    }

    /** Sets the replica that receives messages. */
    void serve(TextReplica mine) {
        replica = mine;
    }

    Reach reach() {
        return reach;
    }

    /**
     * Connects to the service.
     *
     * @param name the name of the text on the server
     */
    void connectTo(String name) {
        TextReplica mine = replica;
        if (mine == null || service != null) {
            return;
        }
        SyncLink<RichChange> made = Service.link(name, mine.text(), mine.presence(),
                failure -> reach(failure.retryable() ? Reach.AWAY : Reach.NOBODY), this);
        made.session().pushUpTo(mine::stored);
        service = made;
        reach(Reach.CONNECTING);
        made.use(mine.isOnline());
    }

    /** Switches the service connection on or off. */
    void use(boolean online) {
        if (service != null) {
            service.use(online);
        }
    }

    private void reach(Reach now) {
        reach = now;
        stateChanged.run();
    }

    @Override
    public void send(String message) {
        channel.send(message);
    }

    @Override
    public void peerSeen(String agent) {
        peerSeen.accept(agent);
    }

    @Override
    public void stored() {
        if (service != null) {
            service.session().send();
        }
    }

    @Override
    public void present(String namespace, String key, EphemeralEntry entry) {
        if (service != null) {
            service.session().tell(namespace, key, entry);
        }
    }

    @Override
    public void changed(RichChange change) {
        if (replica != null) {
            replica.merged();
        }
    }

    @Override
    public void present(List<EphemeralChange> changes) {
        if (replica != null) {
            replica.notifyChanged();
        }
    }

    @Override
    public void synced() {
        TextReplica mine = replica;
        SyncLink<RichChange> there = service;
        if (mine != null && there != null) {
            mine.sharedWith(agent -> there.session().acknowledgedEvents(agent));
        }
        reach(Reach.SERVICE);
    }

    @Override
    public void failed(Failure failure) {
        if (replica != null && replica.isOnline()) {
            reach(Reach.AWAY);
        }
    }
}
