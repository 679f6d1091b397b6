package dev.thalweg.server.internal.session;

import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The message that the service submits before the first one of a Phoenix connection. It informs the document of the
 * protocol and of the first client sequence number, even if the message with that number is refused on its way.
 */
/*
 * It takes the path of the client's messages, so it also arrives first at another node. Clients cannot send it, because
 * DocumentMessage.read refuses its type.
 */
public final class PhoenixStart {
    private PhoenixStart() {}

    /** Returns the submission for a connection whose first message has this client sequence number, at least 1. */
    public static List<DocumentMessage> at(int first) {
        return List.of(new DocumentMessage(0, -1, MessageType.UNKNOWN, new RawJson(String.valueOf(first)), null, null));
    }

    /** Returns the number in such a submission, or null for any other one. */
    public static @Nullable Integer of(List<DocumentMessage> messages) {
        DocumentMessage only = messages.size() == 1 ? messages.getFirst() : null;
        return only != null && only.type() == MessageType.UNKNOWN && only.clientSequenceNumber() == 0
                ? Integer.valueOf(Objects.requireNonNull(only.contents()).text()) : null;
    }
}
