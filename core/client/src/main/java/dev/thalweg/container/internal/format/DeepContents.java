package dev.thalweg.container.internal.format;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.TreeChannelType;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.json.internal.JsonDepth;
import dev.thalweg.protocol.MessageBody;

/**
 * Reads messages of any depth. Fluid's clients have no limit and apply such a message, so it must not be ignored. An
 * operation that is too deep quarantines its channel, and the other operations of the message are applied.
 */
public final class DeepContents {
    /* The limit for all operations except those of trees. */
    private static final int MAX_DEPTH = JsonLimits.DEFAULT.maxDepth() + 28;
    /* What is cut off at this depth belongs to an operation that exceeds the limit of its channel. */
    private static final JsonLimits LIMITS = MessageBody.CONTENTS;

    private DeepContents() {}

    /** Parses the contents of a message. Arrays and objects that are too deep for any channel become null. */
    static JsonValue parse(String text) throws ProtocolException {
        try {
            return JsonValue.parse(text, LIMITS);
        } catch (ProtocolException e) {
            return JsonValue.parse(cut(text), LIMITS);
        }
    }

    /**
     * Checks the depth of a received operation.
     *
     * @throws ProtocolException if it exceeds the limit of the DDS
     */
    public static void require(JsonValue contents, SharedObject<?, ?> object) throws ProtocolException {
        int limit = object.type() instanceof TreeChannelType ? TreeChannelType.MAX_DEPTH : MAX_DEPTH;
        if (JsonDepth.exceeds(contents, limit)) {
            throw Fault.UNSUPPORTED.exception("an operation has more than " + limit + " nested arrays and objects");
        }
    }

    private static String cut(String text) {
        StringBuilder kept = new StringBuilder();
        int limit = LIMITS.maxDepth();
        int depth = 0;
        int from = 0;
        boolean inString = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"') {
                inString = !inString;
            } else if (inString) {
                i += c == '\\' ? 1 : 0;
            } else if ((c == '[' || c == '{') && depth++ == limit) {
                kept.append(text, from, i).append("null");
                from = text.length();
            } else if ((c == ']' || c == '}') && --depth == limit) {
                from = i + 1;
            }
        }
        return kept.append(text, from, text.length()).toString();
    }
}
