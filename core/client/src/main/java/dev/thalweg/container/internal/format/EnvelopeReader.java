package dev.thalweg.container.internal.format;

import dev.thalweg.container.internal.format.MessageDecoder.Envelope;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads an edit or a group in the form in which clients write them. The objects around an edit are most of its text, so
 * they are compared as text instead of being parsed.
 */
/*
 * It never refuses a message. It leaves each text that has another form, or that is invalid, to the general parser, which
 * alone decides on errors.
 */
final class EnvelopeReader {
    /* The parser does not see the levels around an edit, of which a compressed group has the most. */
    private static final JsonLimits LIMITS = new JsonLimits(MessageBody.CONTENTS.maxDepth() - 8,
            MessageBody.CONTENTS.maxLength());

    private final String text;
    private final JsonReader reader;
    private int at;
    /* The text before the contents of the latest edit, and the addresses in it. */
    private @Nullable String prefix;
    private String store = "";
    private String channel = "";
    /* The contents of the latest edit, and the latest other member. The next ones share their names and strings. */
    private JsonValue contents = JsonNull.NULL;
    private JsonValue other = JsonNull.NULL;

    private EnvelopeReader(String text) throws ProtocolException {
        this.text = text;
        reader = new JsonReader(text, LIMITS);
    }

    /**
     * Returns all operations in a text, or null if it is left to the general parser.
     *
     * @param packed   whether it has been decompressed, and so is the only element of an array
     * @param metadata that of the message
     */
    static @Nullable List<Envelope> read(String text, boolean packed, JsonObject metadata) {
        try {
            EnvelopeReader reader = new EnvelopeReader(text);
            List<Envelope> envelopes = !packed || reader.skip("[") ? reader.envelopes(metadata) : null;
            return (!packed || reader.skip("]")) && reader.at == text.length() ? envelopes : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    private @Nullable List<Envelope> envelopes(JsonObject metadata) throws ProtocolException {
        if (!skip(OutboundMessage.GROUP)) {
            Envelope edit = edit(metadata);
            return edit == null ? null : List.of(edit);
        }
        List<Envelope> members = new ArrayList<>();
        do {
            members.add(member());
        } while (skip(","));
        return skip("]}") ? members : null;
    }

    private Envelope member() throws ProtocolException {
        int start = at;
        Envelope edit = skip(OutboundMessage.MEMBER) ? edit(JsonObject.EMPTY) : null;
        if (edit != null) {
            if (skip(OutboundMessage.METADATA) && value(JsonNull.NULL) instanceof JsonObject metadata) {
                edit.metadata = metadata;
            }
            if (skip("}")) {
                return edit;
            }
        }
        at = start;
        other = value(other);
        return MessageDecoder.member(other);
    }

    private @Nullable Envelope edit(JsonObject metadata) throws ProtocolException {
        // In JavaScript, equals is native, while startsWith is a loop.
        if (prefix != null && text.substring(at, Math.min(text.length(), at + prefix.length())).equals(prefix)) {
            at += prefix.length();
        } else if (!addresses()) {
            return null;
        }
        contents = value(contents);
        if (!skip("},\"type\":\"op\"}}")) {
            return null;
        }
        JsonValue marks = skip(EditMarks.MEMBER) ? value(JsonNull.NULL) : null;
        return skip("}") ? new Envelope(store, channel, contents, marks, metadata) : null;
    }

    private boolean addresses() throws ProtocolException {
        int start = at;
        if (skip("{\"type\":\"component\",\"contents\":{\"address\":")
                && value(JsonNull.NULL) instanceof JsonString storeId
                && skip(",\"contents\":{\"content\":{\"address\":")
                && value(JsonNull.NULL) instanceof JsonString channelId
                && skip(",\"contents\":")) {
            prefix = text.substring(start, at);
            store = storeId.value();
            channel = channelId.value();
            return true;
        }
        return false;
    }

    private JsonValue value(JsonValue similar) throws ProtocolException {
        JsonValue value = reader.valueAt(at, similar);
        at = reader.offset();
        return value;
    }

    private boolean skip(String expected) {
        boolean found = text.startsWith(expected, at);
        at += found ? expected.length() : 0;
        return found;
    }
}
