package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import org.jspecify.annotations.Nullable;

/**
 * A Socket.IO packet (protocol version 5), which is transferred in an {@link EngineIoPacket.Message}: a digit for the
 * type, the namespace and a comma unless it is the main one, the id of a requested or given acknowledgement, and JSON.
 * Packets with binary attachments are rejected; Fluid does not use them.
 */
public sealed interface SocketIoPacket {
    /** The default namespace. */
    String MAIN = "/";
    /** The id of an event that requests no acknowledgement. */
    int NO_ACK = -1;

    /** Returns the namespace, which starts with a slash. */
    String namespace();

    /**
     * Requests to join a namespace, or confirms it.
     *
     * @param data an object, or null
     */
    record Connect(String namespace, @Nullable RawJson data) implements SocketIoPacket {}

    /** Leaves a namespace. */
    record Disconnect(String namespace) implements SocketIoPacket {}

    /**
     * An event.
     *
     * @param ackId     the id of the requested {@link Ack}, or {@link #NO_ACK}
     * @param arguments the text of a JSON array that starts with the name of the event. Only its opening bracket has
     *                  been checked, so that long arrays are parsed only once
     */
    record Event(String namespace, int ackId, String arguments) implements SocketIoPacket {}

    /**
     * Acknowledges an event.
     *
     * @param arguments a JSON array
     */
    record Ack(String namespace, int ackId, RawJson arguments) implements SocketIoPacket {}

    /**
     * Rejects a {@link Connect}.
     *
     * @param data an object with a {@code message}, or a string
     */
    record ConnectError(String namespace, RawJson data) implements SocketIoPacket {}

    /** Decodes the data of an {@link EngineIoPacket.Message}. */
    static SocketIoPacket read(String text) throws ProtocolException {
        if (text.isEmpty()) {
            throw new ProtocolException("Socket.IO: an empty packet");
        }
        char type = text.charAt(0);
        int at = 1;
        String namespace = MAIN;
        if (at < text.length() && text.charAt(at) == '/') {
            int comma = text.indexOf(',', at);
            namespace = text.substring(at, comma < 0 ? text.length() : comma);
            at = comma < 0 ? text.length() : comma + 1;
        }
        int digits = at;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        int ackId = at == digits ? NO_ACK : ackId(text, digits, at);
        if (ackId != NO_ACK && type != '2' && type != '3') {
            throw new ProtocolException("Socket.IO: a packet of type " + type + " has no acknowledgement id");
        }
        String data = text.substring(at);
        return switch (type) {
            case '0' -> new Connect(namespace, data.isEmpty() ? null : json(data, '{'));
            case '1' -> {
                if (!data.isEmpty()) {
                    throw new ProtocolException("Socket.IO: a disconnect has no data");
                }
                yield new Disconnect(namespace);
            }
            case '2' -> {
                if (data.isEmpty() || data.charAt(0) != '[') {
                    throw new ProtocolException("Socket.IO: the data of an event must be an array");
                }
                yield new Event(namespace, ackId, data);
            }
            case '3' -> {
                if (ackId == NO_ACK) {
                    throw new ProtocolException("Socket.IO: an acknowledgement without its id");
                }
                yield new Ack(namespace, ackId, json(data, '['));
            }
            case '4' -> new ConnectError(namespace, json(data, data.startsWith("\"") ? '"' : '{'));
            case '5', '6' -> throw new ProtocolException("Socket.IO: binary attachments are not supported");
            default -> throw new ProtocolException("Socket.IO: no packet type '" + type + "'");
        };
    }

    /** Returns the data for an {@link EngineIoPacket.Message}. */
    default String write() {
        return switch (this) {
            case Connect connect -> head('0', NO_ACK) + (connect.data() == null ? "" : connect.data().text());
            case Disconnect disconnect -> head('1', NO_ACK);
            case Event event -> head('2', event.ackId()) + event.arguments();
            case Ack ack -> head('3', ack.ackId()) + ack.arguments().text();
            case ConnectError error -> head('4', NO_ACK) + error.data().text();
        };
    }

    private String head(char type, int ackId) {
        return type + (namespace().equals(MAIN) ? "" : namespace() + ",") + (ackId == NO_ACK ? "" : ackId);
    }

    private static int ackId(String text, int from, int to) throws ProtocolException {
        if (to - from > 9) {
            throw new ProtocolException(
                    "Socket.IO: an acknowledgement id of " + (to - from) + " digits, the limit is 9");
        }
        int id = 0;
        for (int i = from; i < to; i++) {
            id = id * 10 + text.charAt(i) - '0';
        }
        return id;
    }

    private static RawJson json(String data, char first) throws ProtocolException {
        JsonReader reader = new JsonReader(data, JsonLimits.DEFAULT);
        if (reader.peek() != first) {
            throw new ProtocolException("Socket.IO: the data of this packet must begin with " + first);
        }
        RawJson json = reader.raw();
        reader.end();
        return json;
    }
}
