package dev.thalweg.server.internal.http;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.internal.session.WatershedSummaries;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.storage.GitObject;
import org.jspecify.annotations.Nullable;

/**
 * A summary of which only the name is known. Levee accepts summarize operations for summaries that nobody has uploaded,
 * and its tests depend on that. The service stores their names, but documents are never loaded from them. A
 * summary of watershed's client is stored in the same way after the service has checked it; its name is the id of its tree.
 */
/*
 * The message has the type "accept" in the log. Fluid's clients ignore its contents, while they would look for the
 * summary of a summarize message.
 */
public final class NamedSummary {
    private static final String MEMBER = WatershedSummaries.MEMBER;
    private static final String MARK = "\"type\":\"" + MessageType.ACCEPT.wireName() + "\"";

    private final JsonObject contents;

    private NamedSummary(JsonObject contents) {
        this.contents = contents;
    }

    /**
     * Returns the message to submit to a document: for a summarize message whose contents are an object with a name in
     * place of the id of an upload, one that stores the name, otherwise the same message.
     */
    public static DocumentMessage replace(DocumentMessage message) throws ProtocolException {
        RawJson contents = message.contents();
        if (message.type() != MessageType.SUMMARIZE || contents == null
                || !(contents.value() instanceof JsonObject summary)
                || !(summary.get("handle") instanceof JsonString handle) || GitObject.isId(handle.value())) {
            return message;
        }
        return new DocumentMessage(message.clientSequenceNumber(), message.referenceSequenceNumber(),
                MessageType.ACCEPT, RawJson.of(JsonObject.of(MEMBER, summary)), message.metadata(),
                message.compression());
    }

    /** Returns whether there can be such a summary in the JSON of messages. */
    public static boolean mayBeIn(String json) {
        return json.contains(MARK);
    }

    /** Returns the summary that a message stores, or null. */
    public static @Nullable NamedSummary of(SequencedMessage message) throws ProtocolException {
        RawJson contents = message.contents();
        try {
            return message.type() == MessageType.ACCEPT && contents != null
                    && contents.value() instanceof JsonObject object && object.get(MEMBER) instanceof JsonObject summary
                    && summary.get("handle") instanceof JsonString handle
                    && (!GitObject.isId(handle.value()) || WatershedSummaries.isAccepted(message))
                            ? new NamedSummary(summary) : null;
        } catch (ProtocolException e) {
            // Clients can send messages of this type with any contents, such as a number that is too large.
            return null;
        }
    }

    /** Returns the summary that a message in the log stores, or null. */
    public static @Nullable NamedSummary of(LoggedMessage message) throws ProtocolException {
        return mayBeIn(message.json()) ? of(message.read()) : null;
    }

    /** Returns the name. */
    public String handle() {
        return contents.get("handle") instanceof JsonString handle ? handle.value() : "";
    }

    /** Returns the description, or an empty text. */
    public String message() {
        return contents.get("message") instanceof JsonString message ? message.value() : "";
    }

    /** Returns the name of the previous summary, or null. */
    public @Nullable String parent() {
        return contents.get("parents") instanceof JsonArray parents && parents.size() > 0
                && parents.get(0) instanceof JsonString parent ? parent.value() : null;
    }

    /** Returns the contents of the summarize message. */
    public JsonValue contents() {
        return contents;
    }
}
