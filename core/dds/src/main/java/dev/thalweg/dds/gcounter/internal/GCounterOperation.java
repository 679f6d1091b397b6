package dev.thalweg.dds.gcounter.internal;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.internal.DeltaOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedGCounter}. */
public sealed interface GCounterOperation extends DeltaOperation<GCounter> {

    /**
     * Adds to the counter.
     *
     * @param amount an integer from 1 to 2^53 - 1, for people who read the log; only the delta affects the state
     * @param delta  the author's total count after the increment
     */
    record Increment(double amount, GCounter delta) implements GCounterOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "increment").put("amount", amount).put("delta", delta.toJson())
                    .build();
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static GCounterOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "G-counter operation");
        String type = object.string("type");
        if (!type.equals("increment")) {
            throw new ProtocolException("unknown G-counter operation " + type);
        }
        double amount = object.number("amount");
        if (amount != Math.floor(amount) || amount < 1 || amount > GCounter.MAX) {
            throw new ProtocolException("amount must be an integer from 1 to 2^53 - 1, was "
                    + object.require("amount").toJson());
        }
        return new Increment(amount, GCounter.read(object.require("delta"), "delta"));
    }
}
