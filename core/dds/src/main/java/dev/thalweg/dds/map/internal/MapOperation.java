package dev.thalweg.dds.map.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.KeyedOperation;
import dev.thalweg.dds.internal.PlainValue;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedMap}. */
public sealed interface MapOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return true;
    }

    /** Sets the value of a key. */
    record Set(String key, JsonValue value) implements MapOperation, KeyedOperation.Set {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("key", key).put("type", "set").put("value", PlainValue.wrap(value)).build();
        }
    }

    /** Deletes a key, which need not exist. */
    record Delete(String key) implements MapOperation, KeyedOperation.Delete {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("key", key).put("type", "delete").build();
        }
    }

    /** Deletes all keys. */
    record Clear() implements MapOperation, KeyedOperation.Clear {
        private static final JsonObject JSON = JsonObject.of("type", JsonValue.of("clear"));

        @Override
        public JsonValue toJson() {
            return JSON;
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static MapOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "map operation");
        String type = object.string("type");
        return switch (type) {
            case "set" -> new Set(object.string("key"), PlainValue.unwrap(object.object("value")));
            case "delete" -> new Delete(object.string("key"));
            case "clear" -> new Clear();
            default -> throw new ProtocolException("unknown map operation " + type);
        };
    }
}
