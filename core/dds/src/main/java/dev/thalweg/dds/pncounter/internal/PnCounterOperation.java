package dev.thalweg.dds.pncounter.internal;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.dds.internal.DeltaOperation;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedPnCounter}. */
public sealed interface PnCounterOperation extends DeltaOperation<PNCounter> {

    /**
     * Adds to the counter.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1, for people who read the log; only the delta affects
     *               the state
     * @param delta  the author's counts after the update
     */
    record Update(double amount, PNCounter delta) implements PnCounterOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "update").put("amount", amount).put("delta", delta.toJson())
                    .build();
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static PnCounterOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "PN counter operation");
        String type = object.string("type");
        if (!type.equals("update")) {
            throw new ProtocolException("unknown PN counter operation " + type);
        }
        double amount = object.number("amount");
        if (amount != Math.floor(amount) || Math.abs(amount) > GCounter.MAX) {
            throw new ProtocolException("amount must be an integer between -(2^53 - 1) and 2^53 - 1, was "
                    + object.require("amount").toJson());
        }
        return new Update(amount, PNCounter.read(object.require("delta"), "delta"));
    }
}
