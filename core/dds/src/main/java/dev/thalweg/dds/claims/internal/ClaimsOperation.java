package dev.thalweg.dds.claims.internal;

import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedClaims}. */
public sealed interface ClaimsOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return false;
    }

    /**
     * Requests that a key gets a holder or is released.
     *
     * @param key                     the key
     * @param value                   the requested holder, or null to release the key
     * @param referenceSequenceNumber the sequence number at which the holder known to the author got the key, or 0 if
     *                                the key was free; unchanged when the claim is resubmitted
     */
    record Claim(String key, JsonValue value, int referenceSequenceNumber) implements ClaimsOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "claim").put("key", key).put("value", value)
                    .put("refSeq", referenceSequenceNumber).build();
        }

        /** Returns whether this is a release. */
        boolean releases() {
            return value == JsonNull.NULL;
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static ClaimsOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "claims operation");
        String type = object.string("type");
        if (!type.equals("claim")) {
            throw new ProtocolException("unknown claims operation " + type);
        }
        return new Claim(object.string("key"), object.require("value"),
                object.integer("refSeq", 0, Integer.MAX_VALUE));
    }
}
