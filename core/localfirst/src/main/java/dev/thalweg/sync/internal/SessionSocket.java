package dev.thalweg.sync.internal;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Platform;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.TextSocket;
import dev.thalweg.platform.internal.UnansweredEdits;
import org.jspecify.annotations.Nullable;

/**
 * One WebSocket connection of a session. Joins the document, detects when the server stops responding, and reports the
 * end of the connection exactly once.
 */
final class SessionSocket implements TextSocket.Listener {
    private static final double CONNECT_MILLIS = 20_000;

    private final Platform platform;
    private final Owner owner;
    private final UnansweredEdits unanswered;
    private final TextSocket socket;
    private @Nullable Subscription timer;
    private double timerAt;
    /* The time by which a message must arrive. Most messages only move it; the timer is then not rescheduled. */
    private double deadline;
    private boolean beats;
    /* Whether the server uses binary messages, and whether it has yet to respond to a ping. */
    private boolean binary;
    private boolean pinged;
    private boolean joined;
    private boolean over;

    /** Receives the events of a connection; none after {@link #close}. */
    interface Owner {
        /** Returns the first message, given whether the socket could carry binary ones. */
        JsonObject join(boolean carriesBytes);

        /**
         * The server has agreed to binary messages.
         *
         * @param writes whether it accepts pushes
         */
        void welcomed(SessionSocket socket, boolean writes);

        /**
         * The server has accepted the connection and its first message was passed to {@link #received}: a snapshot of
         * all presence.
         */
        void joined();

        /** Returns whether edits were sent on the socket and have no response yet. */
        boolean awaitsPush();

        void received(JsonValue message);

        void received(byte[] frame);

        /** The server will close the connection soon unless it receives a new token. */
        void tokenExpiring();

        /**
         * The server has sent its time or responded to a ping.
         *
         * @param now milliseconds since 1970, or NaN after a ping
         * @param periodic whether this happens every {@link Heartbeat#INTERVAL_MILLIS}
         */
        void clock(double now, boolean periodic);

        /**
         * The connection was lost or could not be established.
         *
         * @param code the code of the WebSocket's close frame, or 0
         * @param reason a description for people
         */
        void lost(int code, String reason);
    }

    /** Starts to connect. */
    SessionSocket(Platform platform, String url, Owner owner) {
        this.platform = platform;
        this.owner = owner;
        unanswered = new UnansweredEdits(platform.timers(), owner::awaitsPush, this::ping,
                () -> lose(0, "the service has answered neither an edit nor a ping"));
        expect(CONNECT_MILLIS);
        socket = platform.sockets().open(url, this);
    }

    /** Returns whether the server has accepted the connection and it has not ended. */
    boolean isJoined() {
        return joined && !over;
    }

    void send(JsonObject message) {
        socket.send(message.toJson());
    }

    void send(byte[] frame) {
        if (owner.awaitsPush()) {
            unanswered.sent(frame.length);
        }
        socket.sendBytes(frame);
    }

    private void ping() {
        socket.send(HubConnection.PING);
    }

    void close() {
        if (!over) {
            over = true;
            unanswered.cancel();
            if (timer != null) {
                timer.cancel();
            }
            socket.close();
        }
    }

    @Override
    public void opened() {
        if (!over) {
            expect(Heartbeat.timeout(0));
            send(Heartbeat.ask(owner.join(socket.carriesBytes())));
        }
    }

    @Override
    public void received(String text) {
        if (over) {
            return;
        }
        JsonValue message;
        try {
            message = JsonValue.parse(text, SyncJson.LIMITS);
        } catch (ProtocolException e) {
            lose(0, "the service sent invalid JSON: " + e.getMessage());
            return;
        }
        Heartbeat beat = Heartbeat.read(message);
        beats |= beat != null;
        if (beat != null) {
            unanswered.received(beat.bytes());
            expect(Heartbeat.timeout(beat.bytes()));
            owner.clock(beat.now(), beat.bytes() == 0);
            return;
        }
        if (!joined && message instanceof JsonObject welcome && HubMessages.isWelcome(welcome)) {
            binary = true;
            owner.welcomed(this, !JsonValue.of(false).equals(welcome.get("writes")));
            if (!beats && welcome.get("now") instanceof JsonNumber now) {
                owner.clock(now.value(), false);
            }
            return;
        }
        heard();
        if (text.equals(HubConnection.PING)) {
            // Not with a pong, because a hibernating service records only this text without waking.
            socket.send(HubConnection.PING);
            return;
        }
        if (text.equals(HubConnection.PONG)) {
            owner.clock(Double.NaN, !beats);
            return;
        }
        if (HubMessages.isTokenExpiring(message)) {
            owner.tokenExpiring();
            return;
        }
        boolean first = !joined;
        joined = true;
        if (first && binary) {
            unanswered.watchWakeUps();
        }
        owner.received(message);
        if (first && !over) {
            owner.joined();
        }
    }

    @Override
    public boolean acceptsBytes() {
        return true;
    }

    @Override
    public void receivedBytes(byte[] bytes) {
        if (!binary) {
            lose(0, "the service sent a binary message before it agreed to them");
        } else if (!over) {
            heard();
            owner.received(bytes);
            unanswered.received(0);
        }
    }

    @Override
    public void progressed() {
        if (!over && joined) {
            heard();
        }
    }

    /* A server that has neither heartbeats nor binary messages does not know pings, and may be silent for any time. */
    private void heard() {
        pinged = false;
        unanswered.received(0);
        expect(beats ? Heartbeat.timeout(0) : binary ? Heartbeat.INTERVAL_MILLIS : Double.POSITIVE_INFINITY);
    }

    @Override
    public void closed(int code, String reason) {
        lose(code, reason);
    }

    private void lose(int code, String reason) {
        if (!over) {
            close();
            owner.lost(code, reason);
        }
    }

    private void expect(double millis) {
        deadline = platform.timers().now() + millis;
        if (timer == null || deadline < timerAt) {
            watch();
        }
    }

    private void watch() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
        if (over || deadline == Double.POSITIVE_INFINITY) {
            return;
        }
        double left = deadline - platform.timers().now();
        if (left <= 0 && joined && !beats && !pinged) {
            pinged = true;
            socket.send(HubConnection.PING);
            expect(Heartbeat.timeout(0));
        } else if (left <= 0) {
            lose(0, "the service does not respond");
        } else {
            timerAt = deadline;
            timer = platform.timers().schedule(left, this::watch);
        }
    }
}
