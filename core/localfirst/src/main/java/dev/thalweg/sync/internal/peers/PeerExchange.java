package dev.thalweg.sync.internal.peers;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.Frames;
import dev.thalweg.sync.internal.MessageSize;
import dev.thalweg.sync.internal.Replica;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Exchanges the events of a document with the neighbors of a peer. */
/*
 * New events are pushed at once, but only if that is cheap. Convergence does not depend on it: neighbors also tell each
 * other their heads, and pull what they still lack a moment later.
 *
 * Events are merged only when their dependencies are there. So the document never keeps events of a peer that cannot be
 * checked yet, and invalid ones are always those of the peer that has just sent them.
 */
final class PeerExchange {
    private static final double MAX_PUSH = 64 * 1024;
    /* The bytes of a neighbor's pushes that may wait. Further ones are dropped, and pulled later. */
    private static final int MAX_WAITING = 1024 * 1024;
    private static final int OVERHEAD = 256;
    /* Ticks after which missing events are pulled, and after which a pull without progress no longer delays others. */
    private static final int PULL_AFTER = 2;
    private static final int PULL_PATIENCE = 3;

    private final Replica<?> replica;
    private final PeerDocument document;
    private final PeerNetwork network;
    private final Session session;
    private final Map<PeerConnection, Neighbor> neighbors = new LinkedHashMap<>();
    private int pushed;
    private int acknowledged;
    private int asked;
    private int ticks;
    private int turn;
    private boolean merging;
    private boolean working;

    /** What the exchange needs from its session. */
    interface Session {
        boolean allowsEdits();

        /** Returns whether the store does not permit sending yet. */
        boolean isWithheld();

        /** Returns whether a peer has said that it is connected to another one. */
        boolean connects(String peer, String other);

        /**
         * This replica has all that an editor had at some time.
         *
         * @param question the latest result of {@link #ask} that the editor had received by then
         */
        void caughtUp(int question);

        /** The result of {@link #acknowledged} has increased. */
        void confirmed();
    }

    /** The heads of a neighbor, which had {@code size} events. */
    private record Have(JsonValue heads, int size, int answers, int due) {}

    private record Push(List<EventRun> runs, int bytes) {}

    private static final class Neighbor {
        final PeerConnection connection;
        final ArrayDeque<Push> pushes = new ArrayDeque<>();
        int waitingBytes;
        /* The oldest heads that this replica lacks, and the latest ones. */
        @Nullable
        Have lacking;
        @Nullable
        Have latest;
        int pullAt;
        @Nullable
        JsonObject request;
        @Nullable
        List<EventRun> answer;
        boolean answered;
        int progressed;
        /* The size of the document in the last heads that were sent; -1 to send them again. */
        int told = -1;
        boolean missedPush;
        int question;

        Neighbor(PeerConnection connection) {
            this.connection = connection;
        }
    }

    PeerExchange(Replica<?> replica, PeerDocument document, PeerNetwork network, Session session) {
        this.replica = replica;
        this.document = document;
        this.network = network;
        this.session = session;
        pushed = replica.size();
    }

    /** Returns how many of the first events another editor has had. */
    int acknowledged() {
        return acknowledged;
    }

    private Neighbor neighbor(PeerConnection connection) {
        return neighbors.computeIfAbsent(connection, Neighbor::new);
    }

    private List<Neighbor> all() {
        return new ArrayList<>(neighbors.values());
    }

    /** Compares the documents after a connection has become usable. */
    void connected(PeerConnection connection) {
        tell(neighbor(connection), true, true);
    }

    void removed(PeerConnection connection) {
        neighbors.remove(connection);
    }

    /** Asks all neighbors for their heads, and returns the number of the question. */
    int ask() {
        push(null);
        asked++;
        all().forEach(neighbor -> tell(neighbor, true, true));
        return asked;
    }

    private void tell(Neighbor neighbor, boolean urgent, boolean asks) {
        if (session.isWithheld() || !neighbor.connection.hasRoom()) {
            neighbor.told = -1;
            return;
        }
        JsonObject.Builder have = JsonObject.builder().put("heads", document.heads()).put("size", replica.size())
                .put("answers", neighbor.question).put("urgent", urgent || neighbor.missedPush);
        if (asks || neighbor.told < 0) {
            have.put("asks", asked);
        }
        neighbor.told = replica.size();
        neighbor.missedPush = false;
        neighbor.connection.send(PeerConnection.HAVE, have.build());
    }

    /** Call this method about once a second. */
    void tick() {
        ticks++;
        push(null);
        for (Neighbor neighbor : all()) {
            if (neighbor.told != replica.size()) {
                tell(neighbor, neighbor.told < 0, false);
            }
        }
        work();
    }

    /**
     * Sends new events.
     *
     * @param source the peer that they came from, which has sent them to its own neighbors; null for local edits
     */
    void push(@Nullable String source) {
        int from = pushed;
        if (from == replica.size() || session.isWithheld()) {
            return;
        }
        pushed = replica.size();
        if (!session.allowsEdits()) {
            return;
        }
        List<Neighbor> targets = all();
        if (source != null && !document.hasOwnFrom(from)) {
            targets.removeIf(
                    each -> each.connection.peer.equals(source) || session.connects(source, each.connection.peer));
        }
        List<EventRun> runs = targets.isEmpty() || pushed - from > PeerDocument.PAGE_EVENTS ? List.of()
                : document.eventsFrom(from);
        boolean small = !runs.isEmpty() && MessageSize.size(runs) <= MAX_PUSH;
        for (Neighbor neighbor : targets) {
            if (small && neighbor.connection.hasRoom()) {
                neighbor.connection.send(new SyncFrame(Frames.EVENTS, JsonNull.NULL, runs));
            } else {
                neighbor.missedPush = true;
                tell(neighbor, true, false);
            }
        }
    }

    /** Handles a message. Ignores unknown types, which later versions may send. */
    void received(PeerConnection connection, SyncFrame frame, int bytes) throws ProtocolException {
        Neighbor neighbor = neighbor(connection);
        boolean editor = network.writes(connection.peer);
        switch (frame.type()) {
            case Frames.EVENTS -> {
                // A peer may not know yet that it has become a viewer, so that is no reason to disconnect it.
                if (editor && neighbor.waitingBytes + bytes <= MAX_WAITING) {
                    neighbor.pushes.add(new Push(frame.runs(), bytes + OVERHEAD));
                    neighbor.waitingBytes += bytes + OVERHEAD;
                }
            }
            case PeerConnection.HAVE -> have(neighbor, JsonCasts.object(frame.head(), "heads"));
            case Frames.PULL -> {
                JsonObject request = JsonCasts.object(frame.head(), "a pull");
                if (connection.isOverloaded()) {
                    throw new ProtocolException("it does not read the responses to its requests");
                }
                connection.send(new SyncFrame(PeerConnection.ANSWER, JsonNull.NULL,
                        session.isWithheld() ? List.of() : document.answer(request)));
            }
            case PeerConnection.ANSWER -> {
                if (neighbor.request == null || neighbor.answered) {
                    throw new ProtocolException("an answer without a request");
                }
                neighbor.answered = true;
                neighbor.answer = editor ? frame.runs() : List.of();
            }
            case Frames.STORED -> {
                int size = JsonCasts.integer(frame.head(), "the number of confirmed events", 0, replica.size());
                if (editor && size > acknowledged) {
                    acknowledged = size;
                    session.confirmed();
                }
            }
            default -> {}
        }
        work();
    }

    private void have(Neighbor neighbor, JsonObject message) throws ProtocolException {
        Have have = new Have(message.require("heads"), message.integer("size", 0, Integer.MAX_VALUE),
                message.integer("answers", 0, asked), ticks + (message.optionalBool("urgent", false) ? 0 : PULL_AFTER));
        int question = message.optionalInteger("asks", 0, Integer.MAX_VALUE, -1);
        neighbor.latest = have;
        neighbor.pullAt = neighbor.lacking == null ? have.due() : Math.min(neighbor.pullAt, have.due());
        if (neighbor.lacking == null) {
            neighbor.lacking = have;
        }
        // The confirmation must arrive before the answer.
        confirm(neighbor);
        if (question >= 0) {
            neighbor.question = question;
            push(null);
            neighbor.told = Math.max(0, neighbor.told);
            tell(neighbor, true, false);
        }
    }

    /* Confirms the heads of a neighbor if this replica has them. */
    private void confirm(Neighbor neighbor) throws ProtocolException {
        Have latest = neighbor.latest;
        Have lacking = neighbor.lacking;
        if (latest == null || lacking == null) {
            return;
        }
        boolean complete = document.contains(latest.heads());
        if (complete || document.contains(lacking.heads())) {
            Have reached = complete ? latest : lacking;
            neighbor.lacking = complete ? null : latest;
            neighbor.pullAt = latest.due();
            neighbor.connection.send(Frames.STORED, JsonValue.of(reached.size()));
            if (network.writes(neighbor.connection.peer)) {
                session.caughtUp(reached.answers());
            }
        }
    }

    /* Merges one message at a time, of each neighbor in turn. The loop prevents a deep stack. */
    private void work() {
        if (working) {
            return;
        }
        working = true;
        try {
            boolean again = true;
            while (again && !merging) {
                again = false;
                List<Neighbor> all = all();
                int first = turn;
                for (int i = 0; i < all.size() && !merging; i++) {
                    Neighbor neighbor = all.get((first + i) % all.size());
                    if (neighbors.containsKey(neighbor.connection) && step(neighbor)) {
                        again = true;
                        turn = (first + i + 1) % all.size();
                    }
                }
            }
        } finally {
            working = false;
        }
    }

    /* Returns whether a message was handled. */
    private boolean step(Neighbor neighbor) {
        try {
            List<EventRun> answer = neighbor.answer;
            Push push = neighbor.pushes.peek();
            if (answer != null) {
                neighbor.answer = null;
                if (answer.isEmpty() || !document.isReady(answer)) {
                    neighbor.request = null;
                    neighbor.pullAt = ticks + 1;
                } else {
                    merge(neighbor, answer, true);
                }
                return true;
            }
            if (push != null && document.isReady(push.runs())) {
                neighbor.pushes.remove();
                neighbor.waitingBytes -= push.bytes();
                merge(neighbor, push.runs(), false);
                return true;
            }
            confirm(neighbor);
            if (neighbor.lacking != null && neighbor.request == null && ticks >= neighbor.pullAt
                    && neighbor.connection.isUsable() && network.writes(neighbor.connection.peer) && !isPulling()) {
                neighbor.progressed = ticks;
                pull(neighbor, document.request(null, 0));
            }
        } catch (ProtocolException e) {
            network.invalid(neighbor.connection.peer, String.valueOf(e.getMessage()));
        }
        return false;
    }

    /* Most neighbors have the same events, so only one is asked at a time. */
    private boolean isPulling() {
        for (Neighbor neighbor : neighbors.values()) {
            if (neighbor.request != null && ticks - neighbor.progressed < PULL_PATIENCE) {
                return true;
            }
        }
        return false;
    }

    private static void pull(Neighbor neighbor, JsonObject request) {
        neighbor.request = request;
        neighbor.answered = false;
        neighbor.connection.send(Frames.PULL, request);
    }

    private void merge(Neighbor neighbor, List<EventRun> runs, boolean pulled) {
        merging = true;
        int before = replica.size();
        document.merge(runs, invalid -> {
            merging = false;
            if (acknowledged == before && replica.size() > before && !document.hasOwnFrom(before)) {
                acknowledged = replica.size();
            }
            push(neighbor.connection.peer);
            if (invalid != null) {
                network.invalid(neighbor.connection.peer, invalid);
            } else if (pulled) {
                neighbor.progressed = replica.size() > before ? ticks : neighbor.progressed;
                continuePull(neighbor, VersionVectors.count(runs));
            }
            work();
        });
    }

    private void continuePull(Neighbor neighbor, int received) {
        try {
            confirm(neighbor);
        } catch (ProtocolException e) {
            network.invalid(neighbor.connection.peer, String.valueOf(e.getMessage()));
        }
        if (neighbor.lacking == null) {
            neighbor.request = null;
        } else {
            pull(neighbor, document.request(neighbor.request, received));
        }
    }
}
