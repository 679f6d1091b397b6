package dev.thalweg.dds.ormap.internal;

import dev.thalweg.crdt.GCounter;
import dev.thalweg.crdt.HidingMap;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.crdt.Stamp;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.List;

/** An operation on a {@link SharedOrMap}. Its type makes logs readable; only the delta affects the state. */
public sealed interface OrMapOperation extends ChannelOperation {
    /** Returns the key. */
    String key();

    /** Returns the delta that every replica joins to its state. */
    HidingMap<OrMapValue> delta();

    /** Adds a key, with its retained value if it existed before. */
    record Open(String key, HidingMap<OrMapValue> delta) implements OrMapOperation {
        @Override
        public JsonValue toJson() {
            return start("open", key).put("delta", delta.toJson()).build();
        }
    }

    /**
     * Adds to the count of a key, and adds the key if necessary.
     *
     * @param amount an integer between -(2^53 - 1) and 2^53 - 1
     */
    record Increment(String key, double amount, HidingMap<OrMapValue> delta) implements OrMapOperation {
        /* Precedes the id of a replica whose sums a reset has cancelled. */
        static final String RESET = "!";

        /** Returns whether this is a {@linkplain SharedOrMap#reset reset}. */
        public boolean isReset() {
            PNCounter change = OrMapKernel.tally(delta.value(key));
            List<String> replicas = change.increments().join(change.decrements()).replicas();
            return !replicas.isEmpty() && replicas.get(0).startsWith(RESET);
        }

        @Override
        public JsonValue toJson() {
            return start("increment", key).put("amount", amount).put("delta", delta.toJson()).build();
        }
    }

    /** Sets the value of a key to the one in the delta, and adds the key if necessary. */
    record Write(String key, HidingMap<OrMapValue> delta) implements OrMapOperation {
        @Override
        public boolean repeatableAfterRestore(int sequenceNumber) {
            Stamp stamp = OrMapKernel.stamp(delta, key);
            return stamp == null || stamp.time() <= sequenceNumber;
        }

        @Override
        public JsonValue toJson() {
            return start("set", key).put("delta", delta.toJson()).build();
        }
    }

    /** Removes a key, as far as its author had seen it. */
    record Remove(String key, HidingMap<OrMapValue> delta) implements OrMapOperation {
        @Override
        public JsonValue toJson() {
            return start("remove", key).put("delta", delta.toJson()).build();
        }
    }

    /**
     * Decodes an operation for a map with a mode. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static OrMapOperation read(JsonValue contents, OrMapMode mode) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "OR-map operation");
        String type = object.string("type");
        String key = object.string("key");
        HidingMap<OrMapValue> delta = OrMapValue.emptyMap(mode).read(object.require("delta"), "delta");
        OrMapOperation operation = switch (type) {
            case "open" -> new Open(key, delta);
            case "increment" -> new Increment(key, amount(object), delta);
            case "set" -> new Write(key, delta);
            case "remove" -> new Remove(key, delta);
            default -> throw new ProtocolException("unknown OR-map operation " + type);
        };
        operation.requireShape();
        return operation;
    }

    /* An operation affects one key. It either adds one dot and the value of its type, or removes dots. */
    private void requireShape() throws ProtocolException {
        boolean matches = switch (this) {
            case Open open -> opens() && delta().value(key()) == null;
            case Increment increment -> opens() && delta().value(key()) instanceof OrMapValue.Tally;
            case Write write -> opens() && delta().value(key()) instanceof OrMapValue.Register;
            case Remove remove -> delta().keysKept() == 0;
        };
        if (!matches) {
            throw new ProtocolException("the delta does not match the operation on " + key());
        }
    }

    private boolean opens() {
        return delta().keysKept() == 1 && delta().dots(key()).size() == 1;
    }

    private static JsonObject.Builder start(String type, String key) {
        return JsonObject.builder().put("type", type).put("key", key);
    }

    private static double amount(JsonObject object) throws ProtocolException {
        double amount = object.number("amount");
        if (amount != Math.floor(amount) || Math.abs(amount) > GCounter.MAX) {
            throw new ProtocolException("amount must be an integer between -(2^53 - 1) and 2^53 - 1, was "
                    + object.require("amount").toJson());
        }
        return amount;
    }
}
