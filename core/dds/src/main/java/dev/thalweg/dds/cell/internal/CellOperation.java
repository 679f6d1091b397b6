package dev.thalweg.dds.cell.internal;

import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedCell}. */
public sealed interface CellOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return true;
    }

    /** Sets the value. */
    record Set(JsonValue value) implements CellOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "setCell").put("value", JsonObject.of("value", value)).build();
        }
    }

    /** Deletes the value. */
    record Delete() implements CellOperation {
        private static final JsonObject JSON = JsonObject.of("type", JsonValue.of("deleteCell"));

        @Override
        public JsonValue toJson() {
            return JSON;
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored. A wrapper without a value, which is how JavaScript serializes
     * {@code undefined}, is read as null.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static CellOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "cell operation");
        String type = object.string("type");
        return switch (type) {
            case "setCell" -> {
                JsonValue value = object.object("value").get("value");
                yield new Set(value == null ? JsonNull.NULL : value);
            }
            case "deleteCell" -> new Delete();
            default -> throw new ProtocolException("unknown cell operation " + type);
        };
    }
}
