package dev.thalweg.service.internal.levee;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The event {@code submitOp}.
 *
 * @param clientId the sender according to the client
 * @param messages those of all batches, with undecoded contents
 */
record Submission(String clientId, List<DocumentMessage> messages) {
    private static final List<String> SUMMARY = List.of("handle", "message", "parents", "head");

    /** Reads {@code {"clientId","messageBatches":[[…]]}}. */
    static Submission read(RawJson payload) throws ProtocolException {
        String clientId = null;
        List<DocumentMessage> messages = null;
        JsonReader reader = new JsonReader(payload.text(), JsonLimits.DEFAULT);
        reader.beginObject();
        for (String name = reader.nextName(); name != null; name = reader.nextName()) {
            switch (name) {
                case "clientId" -> clientId = reader.stringOrNull();
                case "messageBatches" -> messages = batches(reader);
                default -> reader.skip();
            }
        }
        if (clientId == null || messages == null) {
            throw new ProtocolException("missing clientId or messageBatches");
        }
        return new Submission(clientId, messages);
    }

    private static List<DocumentMessage> batches(JsonReader reader) throws ProtocolException {
        List<DocumentMessage> messages = new ArrayList<>();
        reader.beginArray();
        while (reader.nextElement()) {
            if (reader.peek() == '[') {
                reader.beginArray();
                while (reader.nextElement()) {
                    messages.add(DocumentMessage.read(reader));
                }
            } else {
                messages.add(DocumentMessage.read(reader));
            }
        }
        return messages;
    }

    /** Returns the members that a summary lacks, or null if it has all or the message is of another type. */
    static @Nullable String missingInSummary(DocumentMessage message) {
        if (message.type() != MessageType.SUMMARIZE) {
            return null;
        }
        JsonObject contents = JsonObject.EMPTY;
        try {
            JsonValue value = MessageBody.payload(message.contents());
            contents = value instanceof JsonObject object ? object : contents;
        } catch (ProtocolException e) {
            // Contents that are not JSON have none of the members.
        }
        JsonObject present = contents;
        List<String> missing = SUMMARY.stream()
                .filter(name -> present.get(name) == null || present.get(name) == JsonNull.NULL).toList();
        return missing.isEmpty() ? null : String.join(", ", missing);
    }
}
