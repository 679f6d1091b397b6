package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonWriter;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.internal.ConnectRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes the events of a client as text frames. */
public final class ClientFrames {
    static final String CONNECT_DOCUMENT = "connect_document";
    static final String SUBMIT_OP = "submitOp";
    static final String SUBMIT_SIGNAL = "submitSignal";
    static final String PING = "ping";

    private ClientFrames() {}

    /** {@code 42["connect_document",{…}]}. */
    public static String connectDocument(ConnectRequest request) {
        return begin(CONNECT_DOCUMENT).value(request.toJson()).endArray().toString();
    }

    /** {@code 42["submitOp","client",[[…]]]}, with one batch. */
    public static String submit(String clientId, List<DocumentMessage> batch) {
        JsonWriter writer = begin(SUBMIT_OP).string(clientId).beginArray().beginArray();
        for (DocumentMessage message : batch) {
            message.write(writer);
        }
        return writer.endArray().endArray().endArray().toString();
    }

    /**
     * {@code 42["submitSignal","client",[…]]}.
     *
     * @param v2 whether the service supports targeted signals
     * @throws IllegalArgumentException if there is a target but the service does not support it
     */
    public static String signal(String clientId, String content, @Nullable String targetClientId, boolean v2) {
        JsonWriter writer = begin(SUBMIT_SIGNAL).string(clientId).beginArray();
        if (!v2) {
            if (targetClientId != null) {
                throw new IllegalArgumentException("the service does not support targeted signals, this one is for "
                        + targetClientId);
            }
            return writer.string(content).endArray().endArray().toString();
        }
        writer.beginObject().name("content").string(content);
        if (targetClientId != null) {
            writer.name("targetClientId").string(targetClientId);
        }
        return writer.endObject().endArray().endArray().toString();
    }

    /**
     * {@code 42N["ping"]}, which requests an acknowledgement.
     *
     * @param ackId from 0, different for every ping
     */
    public static String ping(int ackId) {
        return "42" + ackId + "[\"" + PING + "\"]";
    }

    private static JsonWriter begin(String event) {
        return new JsonWriter(new StringBuilder().append("42")).beginArray().string(event);
    }
}
