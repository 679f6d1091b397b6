package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.Signal;
import dev.thalweg.protocol.internal.ConnectError;
import java.util.List;

/** Encodes the events of a service as text frames. A broadcast is encoded once and sent to every socket. */
public final class ServerFrames {
    static final String CONNECT_SUCCESS = "connect_document_success";
    static final String CONNECT_ERROR = "connect_document_error";
    static final String OPERATIONS = "op";
    static final String NACK = "nack";
    static final String SIGNAL = "signal";
    /** The event of {@link #tokenExpiring}. */
    public static final String TOKEN_EXPIRING = "token_expiring";

    /* Characters around the contents of a frame, roughly. */
    private static final int ENVELOPE = 32;

    private ServerFrames() {}

    /**
     * Decodes a frame of this class.
     *
     * @throws ProtocolException if it is none
     */
    public static ServerEvent read(String frame, JsonLimits limits) throws ProtocolException {
        if (!frame.startsWith("42[")) {
            throw new ProtocolException("a frame must begin with 42[");
        }
        return ServerEvents.read(frame.substring(2), limits);
    }

    /** {@code 42["connect_document_success",{…}]}. */
    public static String connectSuccess(Connected connected) throws ProtocolException {
        JsonWriter writer = begin(CONNECT_SUCCESS);
        connected.write(writer);
        return end(writer);
    }

    /** {@code 42["connect_document_error",{…}]}. */
    public static String connectError(ConnectError error) {
        return end(begin(CONNECT_ERROR).value(error.toJson()));
    }

    /** {@code 42["op","doc",[…]]}. */
    public static String operations(String documentId, List<SequencedMessage> messages) {
        JsonWriter writer = begin(OPERATIONS).string(documentId).beginArray();
        for (SequencedMessage message : messages) {
            message.write(writer);
        }
        return end(writer.endArray());
    }

    /** {@code 42["op","doc",[…]]} with messages that are already encoded, for example read from a log. */
    public static String spelledOperations(String documentId, List<String> messages) {
        int length = documentId.length() + ENVELOPE;
        for (String message : messages) {
            length += message.length() + 1;
        }
        JsonWriter writer = begin(OPERATIONS, length).string(documentId).beginArray();
        for (String message : messages) {
            writer.raw(new RawJson(message));
        }
        return end(writer.endArray());
    }

    /**
     * {@code 42["nack","doc",[…]]}.
     *
     * @param documentId empty if the message did not reach a sequencer
     */
    public static String nack(String documentId, List<Nack> nacks) {
        JsonWriter writer = begin(NACK).string(documentId).beginArray();
        for (Nack nack : nacks) {
            nack.write(writer);
        }
        return end(writer.endArray());
    }

    /** {@code 42["signal",{…}]}. */
    public static String signal(Signal signal) {
        return end(begin(SIGNAL).value(signal.toJson()));
    }

    /**
     * {@code 42["token_expiring",{"seconds":n}]}: requests a {@code connect_document} with a new token before the
     * service closes the connection. Fluid's clients ignore it and get a new token when they reconnect.
     */
    public static String tokenExpiring(double seconds) {
        return end(begin(TOKEN_EXPIRING).value(JsonObject.of("seconds", JsonValue.of(seconds))));
    }

    private static JsonWriter begin(String event) {
        return begin(event, ENVELOPE);
    }

    private static JsonWriter begin(String event, int length) {
        return new JsonWriter(new StringBuilder(length).append("42")).beginArray().string(event);
    }

    private static String end(JsonWriter writer) {
        return writer.endArray().toString();
    }
}
