package dev.thalweg.dds.register.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.PlainValue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link ConsensusRegisterCollection}. */
public sealed interface RegisterOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return false;
    }

    /**
     * The reference of a write without {@code refSeq}. The reference sequence number of its message applies instead.
     */
    int UNSPECIFIED = -1;

    /**
     * Writes a register.
     *
     * @param key                     the register's key
     * @param value                   the value
     * @param referenceSequenceNumber the last sequence number its author had processed; unchanged when the write is
     *                                resubmitted; {@link #UNSPECIFIED} in operations of old clients
     */
    record Write(String key, JsonValue value, int referenceSequenceNumber) implements RegisterOperation {
        /* The value is sent twice: wrapped for current clients of Fluid, and as text for future ones. */
        @Override
        public JsonValue toJson() {
            JsonObject.Builder json = JsonObject.builder().put("key", key).put("type", "write")
                    .put("serializedValue", value.toJson()).put("value", PlainValue.wrap(value));
            return referenceSequenceNumber == UNSPECIFIED ? json.build()
                    : json.put("refSeq", referenceSequenceNumber).build();
        }
    }

    /**
     * Decodes an operation. Also accepts the older form without the text and the future form without the wrapper.
     * Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static RegisterOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "register operation");
        String type = object.string("type");
        if (!type.equals("write")) {
            throw new ProtocolException("unknown register operation " + type);
        }
        return new Write(object.string("key"),
                object.has("value")
                        ? PlainValue.unwrap(object.object("value"))
                        : JsonValue.parse(object.string("serializedValue")),
                object.optionalInteger("refSeq", 0, Integer.MAX_VALUE, UNSPECIFIED));
    }
}
