package dev.thalweg.dds.queue.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link ConsensusQueue}. */
public sealed interface QueueOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return false;
    }

    /** Adds an item to the end of the queue. */
    record Add(JsonValue value) implements QueueOperation {
        /* The item is sent twice, because old clients of Fluid read only the text in `value`. */
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("opName", "add").put("value", value.toJson())
                    .put("deserializedValue", value).build();
        }
    }

    /**
     * Acquires the first item.
     *
     * @param acquireId an id for the acquisition, unique in the document
     */
    record Acquire(String acquireId) implements QueueOperation {
        @Override
        public JsonValue toJson() {
            return json("acquire", acquireId);
        }
    }

    /**
     * Removes an acquired item permanently.
     *
     * @param acquireId the acquisition's id
     */
    record Complete(String acquireId) implements QueueOperation {
        @Override
        public JsonValue toJson() {
            return json("complete", acquireId);
        }
    }

    /**
     * Returns an acquired item to the end of the queue.
     *
     * @param acquireId the acquisition's id
     */
    record Release(String acquireId) implements QueueOperation {
        @Override
        public JsonValue toJson() {
            return json("release", acquireId);
        }
    }

    private static JsonValue json(String name, String acquireId) {
        return JsonObject.builder().put("opName", name).put("acquireId", acquireId).build();
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static QueueOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "queue operation");
        String name = object.string("opName");
        return switch (name) {
            case "add" -> {
                JsonValue value = object.get("deserializedValue");
                yield new Add(value == null ? JsonValue.parse(object.string("value")) : value);
            }
            case "acquire" -> new Acquire(object.string("acquireId"));
            case "complete" -> new Complete(object.string("acquireId"));
            case "release" -> new Release(object.string("acquireId"));
            default -> throw new ProtocolException("unknown queue operation " + name);
        };
    }
}
