package dev.thalweg.sync.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Hex;
import dev.thalweg.bytes.internal.Sha256;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Introduces the peers of one document to each other and forwards their signals, see {@code peers.md}. It stores nothing
 * and has no timers.
 *
 * <p>Not thread-safe.
 */
public final class Relay {
    /** The largest number of peers of a document. */
    public static final int MAX_PEERS = 100;
    /** The largest message of a peer in characters. */
    public static final int MAX_MESSAGE = 64 * 1024;

    private static final int PER_SECOND = 2 * 1024 * 1024;
    private static final int BURST = 32 * 1024 * 1024;
    /* What a shorter message counts as. */
    private static final int SMALLEST_MESSAGE = 1024;
    private static final int ID_DIGITS = 20;
    private static final int MAX_ALLOWANCES = 10 * MAX_PEERS;

    private final Map<String, Member> members = new LinkedHashMap<>();
    /* By peer, also of those that have left, so that connecting again gives no new burst. The latest to join is last. */
    private final Map<String, Allowance> allowances = new LinkedHashMap<>();

    /** The characters that a peer may send at a time. */
    private static final class Allowance {
        private double left = BURST;
        private double counted;

        /** Returns whether the peer may send a message. */
        boolean spend(int characters, double now) {
            left = Math.min(BURST, left + Math.max(0, now - counted) / 1000 * PER_SECOND);
            counted = now;
            boolean allowed = left >= characters;
            left = Math.max(0, left - characters);
            return allowed;
        }
    }

    /** Returns the id of the peer that has a secret. No other client can join with this id. */
    public static String peerOf(String secret) {
        return Hex.encode(Sha256.digest(Utf8.encode(secret))).substring(0, ID_DIGITS);
    }

    /** Returns the number of peers. */
    public int size() {
        return members.size();
    }

    /**
     * Adds a peer in place of an earlier connection with its id, or closes the client. If all places are taken, an
     * editor gets that of the viewer who joined last.
     *
     * @param now milliseconds since 1970
     * @param resumed whether the client has joined an earlier instance over the same connection; no peer is notified
     */
    public HubConnection connect(SocketJoin join, HubConnection.Client client, double now, boolean resumed) {
        Member member = new Member(join, client, allowanceOf(join.peer()));
        Failure refusal = resumed ? null : refusal(join);
        if (refusal != null) {
            client.closed(refusal);
            return member;
        }
        Member displaced = resumed || !isFullFor(join) ? null : latestViewer();
        if (displaced != null) {
            displaced.close(full());
        }
        Member earlier = members.put(join.peer(), member);
        if (earlier != null) {
            earlier.client.closed(Failure.temporary(409, "the peer has connected again"));
        }
        if (!resumed) {
            JsonObject.Builder others = JsonObject.builder();
            members.forEach((id, other) -> {
                if (other != member) {
                    others.put(id, other.join.writes());
                }
            });
            client.told(message("welcome").put("writes", join.writes()).put("now", now).build().toJson());
            client.told(message("peers").put("peers", others.build()).build().toJson());
            tellOthers(member, message("peer_joined").put("peer_id", join.peer()).put("writes", join.writes()));
        }
        return member;
    }

    private Allowance allowanceOf(String peer) {
        Allowance earlier = allowances.remove(peer);
        Allowance allowance = earlier == null ? new Allowance() : earlier;
        allowances.put(peer, allowance);
        if (allowances.size() > MAX_ALLOWANCES) {
            allowances.remove(allowances.keySet().iterator().next());
        }
        return allowance;
    }

    private boolean isFullFor(SocketJoin join) {
        return members.size() >= MAX_PEERS && !members.containsKey(join.peer());
    }

    private Failure full() {
        return Failure.temporary(503, "the document has " + members.size() + " peers, the limit is " + MAX_PEERS);
    }

    private @Nullable Member latestViewer() {
        Member latest = null;
        for (Member member : members.values()) {
            latest = member.join.writes() ? latest : member;
        }
        return latest;
    }

    /* Viewers must not be able to keep editors out, neither by their number nor by their kind of document. */
    private @Nullable Failure refusal(SocketJoin join) {
        if (isFullFor(join) && (!join.writes() || latestViewer() == null)) {
            return full();
        }
        DocumentKind wanted = join.kind();
        for (Member other : members.values()) {
            DocumentKind kind = other.join.kind();
            if (other.join.writes() && kind != null && wanted != null && kind != wanted) {
                return Failure.permanent(409,
                        "the peers have a document of kind " + kind.label() + ", not " + wanted.label());
            }
        }
        return null;
    }

    /** Closes all connections. The peers are not told that the others have left, because their links continue. */
    public void close(Failure why) {
        List<Member> all = List.copyOf(members.values());
        members.clear();
        all.forEach(member -> member.client.closed(why));
    }

    private static JsonObject.Builder message(String type) {
        return JsonObject.builder().put("type", type);
    }

    private void tellOthers(Member about, JsonObject.Builder message) {
        String text = message.build().toJson();
        for (Member other : List.copyOf(members.values())) {
            if (other != about) {
                other.client.told(text);
            }
        }
    }

    private final class Member implements HubConnection {
        final SocketJoin join;
        final HubConnection.Client client;
        private final Allowance allowance;

        Member(SocketJoin join, HubConnection.Client client, Allowance allowance) {
            this.join = join;
            this.client = client;
            this.allowance = allowance;
        }

        private boolean isMember() {
            return members.get(join.peer()) == this;
        }

        @Override
        public void received(String text, double now) {
            if (!isMember()) {
                return;
            }
            if (text.length() > MAX_MESSAGE) {
                close(Failure.permanent(413,
                        "a message must have at most " + MAX_MESSAGE + " characters, was " + text.length()));
            } else if (!allowance.spend(Math.max(SMALLEST_MESSAGE, text.length()), now)) {
                close(Failure.temporary(429,
                        "too many signals: the limit is " + PER_SECOND + " characters per second"));
            } else if (text.equals(PING)) {
                client.told(PONG);
            } else {
                try {
                    forward(JsonCasts.object(JsonValue.parse(text), "a message"));
                } catch (ProtocolException e) {
                    close(Failure.permanent(400, String.valueOf(e.getMessage())));
                }
            }
        }

        private void forward(JsonObject message) throws ProtocolException {
            String type = message.string("type");
            if (type.equals("join")) {
                // A new token, which the server has not asked for.
                return;
            }
            if (!type.equals("signal")) {
                throw new ProtocolException("type must be signal, was " + type);
            }
            // A string, so that nothing that a peer sends makes the relay's message unreadable for another one.
            String data = message.string("data");
            Member to = members.get(message.string("to"));
            if (to != null && to != this) {
                to.client.told(message("signal").put("from", join.peer()).put("data", data).build().toJson());
            }
        }

        @Override
        public void received(Request request) {
            close(Failure.permanent(400, "the relay accepts no binary messages"));
        }

        private void close(Failure why) {
            if (isMember()) {
                leave();
                client.closed(why);
            }
        }

        @Override
        public void leave() {
            if (isMember()) {
                members.remove(join.peer());
                tellOthers(this, message("peer_left").put("peer_id", join.peer()));
            }
        }
    }
}
