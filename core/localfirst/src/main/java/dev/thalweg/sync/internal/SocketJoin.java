package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/**
 * What a hub needs to know about a WebSocket whose token was accepted.
 *
 * @param peer the id of the client
 * @param kind the kind of document that it expects, or null for any
 * @param writes whether it may push
 * @param binary whether it uses binary messages; it has a kind then
 * @param pull the body of its first pull, or null if it sends that later
 * @param relay the secret of a peer that joins the {@link Relay} instead of the document, or null
 * @param user the id of the user of the token, or empty
 */
public record SocketJoin(String peer, @Nullable DocumentKind kind, boolean writes, boolean binary,
        @Nullable JsonObject pull, @Nullable String relay, String user) {
    private static final int LONGEST_SECRET = 64;

    /** Creates a join of the document. */
    public SocketJoin(String peer, @Nullable DocumentKind kind, boolean writes, boolean binary,
            @Nullable JsonObject pull) {
        this(peer, kind, writes, binary, pull, null, "");
    }

    /**
     * Reads the first message of a client.
     *
     * @throws ProtocolException if it is invalid
     */
    public static SocketJoin read(String peer, JsonValue message, boolean writes) throws ProtocolException {
        JsonObject join = JsonCasts.object(message, "a message");
        String kind = join.optionalString("kind");
        boolean binary = join.get("binary") instanceof JsonNumber latest && latest.value() >= Frames.VERSION;
        if (binary && kind == null) {
            throw new ProtocolException("a join with binary must have a kind");
        }
        String relay = join.optionalString("relay");
        if (relay != null
                && (kind == null || binary || relay.length() > LONGEST_SECRET || !Relay.peerOf(relay).equals(peer))) {
            throw new ProtocolException("a join with relay must have a kind, no binary, and the secret of its peer_id");
        }
        return new SocketJoin(peer, kind == null ? null : DocumentKind.read(kind), writes, binary,
                binary ? join.optionalObject("pull") : null, relay, "");
    }

    /** Returns a copy for a user who may push or not. */
    public SocketJoin grantedTo(String userId, boolean mayWrite) {
        return new SocketJoin(peer, kind, mayWrite, binary, pull, relay, userId);
    }

    /** Returns everything except the pull, for a server that loses its memory but keeps its connections. */
    public JsonObject toJson() {
        return JsonObject.builder().put("peer", peer).putIfPresent("kind", kind == null ? null : kind.label())
                .put("writes", writes).put("binary", binary ? Frames.VERSION : 0).putIfPresent("relay", relay)
                .putIfPresent("user", user.isEmpty() ? null : user).build();
    }

    /**
     * Reads {@link #toJson}, which may have the member {@code pull} in addition.
     *
     * @throws ProtocolException if it is invalid
     */
    public static SocketJoin of(JsonValue json) throws ProtocolException {
        JsonObject object = JsonCasts.object(json, "a connection");
        return read(object.string("peer"), object, false).grantedTo(SyncRequests.user(object),
                object.optionalBool("writes", false));
    }
}
