package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.internal.SyncFrame;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import java.util.List;

/** The types and limits of the binary messages between a hub and a client, see {@code sync-api.md}. */
public final class Frames {
    /** The version of the binary messages. */
    public static final int VERSION = 1;
    /** From a client: a request to store events. From a hub: events of others. */
    public static final int EVENTS = 1;
    /** From a client: a request for events. From a hub: the response. */
    public static final int PULL = 2;
    /** From a hub: it has stored the events of one or more requests. */
    public static final int STORED = 3;
    /** From a hub: it has rejected a request. */
    public static final int FAILED = 4;
    /** From a hub: it has lost the state of the connection. From a client: the confirmation. */
    public static final int RESET = 5;
    /** From a client: it knows that a push was rejected. */
    public static final int CONTINUE = 6;
    /** The largest message of a client in bytes. */
    public static final int MAX_BYTES = 256 * 1024;
    /** The largest number of operations in a message of a client. */
    public static final int MAX_OPERATIONS = 10_000;

    private Frames() {}

    /** Returns a message without events. */
    public static SyncFrame of(int type, JsonValue head) {
        return new SyncFrame(type, head, List.of());
    }

    /** Returns the response to a rejected request. */
    public static SyncFrame failed(Failure failure) {
        return of(FAILED, JsonObject.builder().put("code", failure.code()).put("message", failure.message())
                .put("retry", failure.retryable()).put("after", Math.ceil(failure.retryAfterMillis())).build());
    }

    /**
     * Reads {@link #failed}.
     *
     * @throws ProtocolException if it is invalid
     */
    public static Failure failure(SyncFrame frame) throws ProtocolException {
        JsonObject head = JsonCasts.object(frame.head(), "a failure");
        return new Failure(head.integer("code", 0, 999), head.string("message"), head.optionalBool("retry", false),
                head.optionalInteger("after", 0, Integer.MAX_VALUE, 0));
    }
}
