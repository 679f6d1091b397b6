package dev.thalweg.dds.pact.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** An operation on a {@link PactMap}. */
public sealed interface PactOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return false;
    }

    /** Returns the key. */
    String key();

    /**
     * Proposes a value.
     *
     * @param value                   the value, or null to delete the key
     * @param referenceSequenceNumber the last sequence number its author had processed; unchanged when the proposal is
     *                                resubmitted
     */
    record Set(String key, @Nullable JsonValue value, int referenceSequenceNumber) implements PactOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "set").put("key", key).putIfPresent("value", value)
                    .put("refSeq", referenceSequenceNumber).build();
        }
    }

    /** Signs off a key's proposal. */
    record Accept(String key) implements PactOperation {
        @Override
        public boolean automatic() {
            return true;
        }

        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "accept").put("key", key).build();
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static PactOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "pact map operation");
        String type = object.string("type");
        String key = object.string("key");
        return switch (type) {
            case "set" -> new Set(key, object.get("value"), object.integer("refSeq", 0, Integer.MAX_VALUE));
            case "accept" -> new Accept(key);
            default -> throw new ProtocolException("unknown pact map operation " + type);
        };
    }
}
