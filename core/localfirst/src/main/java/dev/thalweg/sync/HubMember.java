package dev.thalweg.sync;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.sync.internal.HubConnection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber of a {@link SyncHub}: a connection that receives new events and presence of a document. Created by
 * {@link SyncHub#join}.
 */
public final class HubMember {
    private final HubMembers members;
    private final String peer;
    private final @Nullable DocumentKind kind;
    private final SyncHub.Listener listener;
    private final @Nullable Consumer<List<EventRun>> binary;
    private boolean left;

    /** @param binary sends events as a binary message; null if the subscriber reads only JSON */
    HubMember(HubMembers members, String peer, @Nullable DocumentKind kind, SyncHub.Listener listener,
            @Nullable Consumer<List<EventRun>> binary) {
        this.binary = binary;
        this.members = members;
        this.peer = peer;
        this.kind = kind;
        this.listener = listener;
    }

    /** Returns the id of the peer. */
    public String peer() {
        return peer;
    }

    /**
     * Processes a message from the subscriber with presence entries of its own.
     *
     * @param text the message, as {@code HubMessages.update} writes it
     * @param now the current time, in the unit of the entries' timestamps
     * @throws ProtocolException if the message is invalid or exceeds a limit; nothing has changed then
     */
    public void received(String text, double now) throws ProtocolException {
        if (!left) {
            members.received(this, text, now);
        }
    }

    /** Ends the subscription. Further calls have no effect. */
    public void leave() {
        left = true;
        members.leave(this);
    }

    /** Returns the kind of document that the subscriber expects, or null if it accepts any. */
    @Nullable
    DocumentKind kind() {
        return kind;
    }

    void send(String text) {
        if (!left) {
            listener.told(text);
        }
    }

    /** Sends events as a binary message. Returns false if the subscriber reads only JSON. */
    boolean sendBinary(List<EventRun> runs) {
        if (binary != null && !left) {
            binary.accept(runs);
        }
        return binary != null;
    }

    /** Runs a task after some milliseconds, or immediately if the subscriber's server has no timers. */
    void schedule(int millis, Runnable task) {
        if (listener instanceof HubConnection.Client client) {
            client.schedule(millis, task);
        } else {
            task.run();
        }
    }

    void close(Failure why) {
        leave();
        listener.closed(why);
    }
}
