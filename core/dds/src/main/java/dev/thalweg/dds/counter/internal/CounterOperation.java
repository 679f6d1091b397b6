package dev.thalweg.dds.counter.internal;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedCounter}. */
public sealed interface CounterOperation extends ChannelOperation {

    /**
     * Adds to the counter.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1, as a double because JavaScript has no other numbers
     */
    record Increment(double amount) implements CounterOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "increment").put("incrementAmount", amount).build();
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static CounterOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "counter operation");
        String type = object.string("type");
        return switch (type) {
            case "increment" -> new Increment(SafeInteger.number(object.require("incrementAmount"), "incrementAmount"));
            default -> throw new ProtocolException("unknown counter operation " + type);
        };
    }
}
