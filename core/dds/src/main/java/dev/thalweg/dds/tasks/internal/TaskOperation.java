package dev.thalweg.dds.tasks.internal;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link TaskManager}. */
public sealed interface TaskOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return false;
    }

    /** Returns the task's id. */
    String task();

    /** Adds the sender to the end of the task's queue if it is not in it. */
    record Volunteer(String task) implements TaskOperation {
        @Override
        public JsonValue toJson() {
            return write("volunteer", task);
        }
    }

    /** Removes the sender from the task's queue. */
    record Abandon(String task) implements TaskOperation {
        @Override
        public JsonValue toJson() {
            return write("abandon", task);
        }
    }

    /** Completes the task and removes its queue. */
    record Complete(String task) implements TaskOperation {
        @Override
        public JsonValue toJson() {
            return write("complete", task);
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static TaskOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "task operation");
        String type = object.string("type");
        String task = object.string("taskId");
        return switch (type) {
            case "volunteer" -> new Volunteer(task);
            case "abandon" -> new Abandon(task);
            case "complete" -> new Complete(task);
            default -> throw new ProtocolException("unknown task operation " + type);
        };
    }

    private static JsonValue write(String type, String task) {
        return JsonObject.builder().put("type", type).put("taskId", task).build();
    }
}
