package dev.thalweg.service.internal.cluster;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.internal.HubConnection;
import org.jspecify.annotations.Nullable;

/**
 * A message between a client's node and the owner of a local-first document. {@code call} is the number that the client's
 * node has given the request or subscription.
 */
sealed interface SyncMessage extends NodeMessage {
    /** The number of the first type of these messages. */
    byte FIRST_TYPE = 32;

    /** From the owner: this node owns the document. */
    record Located(long call) implements SyncMessage {}

    /** From a former owner: it no longer owns the document, and has not handled the request. */
    record Elsewhere(long call) implements SyncMessage {}

    /** To the owner: a request of an HTTP client. */
    record Asked(long call, DocumentKey document, String name, String body) implements SyncMessage {}

    /** From the owner: the response. */
    record Answered(long call, String body) implements SyncMessage {}

    /** From the owner: the request failed, or the subscription has ended. */
    record Failed(long call, Failure failure) implements SyncMessage {}

    /**
     * To the owner: a client subscribes.
     *
     * @param kind the label of the expected kind. For a client that asks for binary messages or for the relay, its
     *             {@code SocketJoin} as a JSON object
     */
    record Joined(long call, DocumentKey document, String peer, @Nullable String kind) implements SyncMessage {}

    /** From the owner: a message for the client. */
    record Told(long call, String text) implements SyncMessage {}

    /** To the owner: a message from the client. */
    record Said(long call, String text, long now) implements SyncMessage {}

    /** From the owner: a binary message for the client. */
    @SuppressWarnings("ArrayRecordComponent")
    record ToldBytes(long call, byte[] frame) implements SyncMessage {}

    /** To the owner: a binary message from the client. */
    record SaidBytes(long call, HubConnection.Request request) implements SyncMessage {}

    /** To the owner: the client reads more slowly than others write, or no longer does. */
    record Slow(long call, boolean begun) implements SyncMessage {}

    /** To the owner: the client has disconnected. */
    record Left(long call) implements SyncMessage {}

    @Override
    default void write(MessageWriter out) {
        switch (this) {
            case Located(long call) -> out.number(FIRST_TYPE).number(call);
            case Elsewhere(long call) -> out.number((byte) 33).number(call);
            case Asked(long call, DocumentKey document, String name, String body) -> out.number((byte) 34).number(call)
                    .text(document.tenantId()).text(document.documentId()).text(name).text(body);
            case Answered(long call, String body) -> out.number((byte) 35).number(call).text(body);
            case Failed(long call, Failure failure) -> write(failure, out.number((byte) 36).number(call));
            case Joined(long call, DocumentKey document, String peer, String kind) -> out.number((byte) 37)
                    .number(call).text(document.tenantId()).text(document.documentId()).text(peer).text(kind);
            case Told(long call, String text) -> out.number((byte) 38).number(call).text(text);
            case Said(long call, String text, long now) -> out.number((byte) 39).number(call).text(text).number(now);
            case Slow(long call, boolean begun) -> out.number((byte) 40).number(call).flag(begun);
            case Left(long call) -> out.number((byte) 41).number(call);
            case ToldBytes(long call, byte[] frame) -> out.number((byte) 42).number(call).bytes(frame);
            case SaidBytes(long call, HubConnection.Request request) -> {
                Failure refusal = request.refusal();
                out.number((byte) 43).number(call).bytes(request.frame()).flag(refusal != null);
                if (refusal != null) {
                    write(refusal, out);
                }
            }
        }
    }

    private static void write(Failure failure, MessageWriter out) {
        out.number(failure.code()).text(failure.message()).flag(failure.retryable())
                .number((long) failure.retryAfterMillis());
    }

    private static Failure readFailure(MessageReader in) {
        return new Failure(in.number32(), in.text(), in.flag(), in.number64());
    }

    /** Reads the binary form after its first byte. */
    static SyncMessage read(byte type, MessageReader in) throws ProtocolException {
        long call = in.number64();
        return switch (type) {
            case FIRST_TYPE -> new Located(call);
            case 33 -> new Elsewhere(call);
            case 34 -> new Asked(call, new DocumentKey(in.text(), in.text()), in.text(), in.text());
            case 35 -> new Answered(call, in.text());
            case 36 -> new Failed(call, readFailure(in));
            case 37 -> new Joined(call, new DocumentKey(in.text(), in.text()), in.text(), in.textOrNull());
            case 38 -> new Told(call, in.text());
            case 39 -> new Said(call, in.text(), in.number64());
            case 40 -> new Slow(call, in.flag());
            case 41 -> new Left(call);
            case 42 -> new ToldBytes(call, in.bytes());
            case 43 -> new SaidBytes(call, new HubConnection.Request(in.bytes(), in.flag() ? readFailure(in) : null));
            default -> throw new ProtocolException("unknown type of message between nodes: " + type);
        };
    }
}
