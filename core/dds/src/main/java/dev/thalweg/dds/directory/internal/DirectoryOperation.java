package dev.thalweg.dds.directory.internal;

import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.internal.KeyedOperation;
import dev.thalweg.dds.internal.PlainValue;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;

/** An operation on a {@link SharedDirectory}. It refers to a directory by its absolute path. */
public sealed interface DirectoryOperation extends ChannelOperation {
    @Override
    default boolean repeatable(boolean sent) {
        return true;
    }

    /** Returns the absolute path of the directory, {@code /} for the root. */
    String path();

    /** Sets the value of a key. */
    record Set(String path, String key, JsonValue value) implements DirectoryOperation, KeyedOperation.Set {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("key", key).put("path", path).put("type", "set")
                    .put("value", PlainValue.wrap(value)).build();
        }
    }

    /** Deletes a key, which need not exist. */
    record Delete(String path, String key) implements DirectoryOperation, KeyedOperation.Delete {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("key", key).put("type", "delete").put("path", path).build();
        }
    }

    /** Deletes all keys. Subdirectories remain. */
    record Clear(String path) implements DirectoryOperation, KeyedOperation.Clear {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("type", "clear").put("path", path).build();
        }
    }

    /** Creates a subdirectory if there is none with that name. */
    record CreateSubDirectory(String path, String name) implements DirectoryOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("subdirName", name).put("path", path).put("type", "createSubDirectory")
                    .build();
        }
    }

    /** Deletes a subdirectory and everything in it. */
    record DeleteSubDirectory(String path, String name) implements DirectoryOperation {
        @Override
        public JsonValue toJson() {
            return JsonObject.builder().put("subdirName", name).put("type", "deleteSubDirectory").put("path", path)
                    .build();
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static DirectoryOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "directory operation");
        String type = object.string("type");
        String path = object.string("path");
        if (path.length() >= Paths.MAX_DEPTH && Paths.names(path).size() >= Paths.MAX_DEPTH) {
            throw Fault.UNSUPPORTED.exception("a path must have fewer than " + Paths.MAX_DEPTH + " names: " + path);
        }
        return switch (type) {
            case "set" -> new Set(path, object.string("key"), PlainValue.unwrap(object.object("value")));
            case "delete" -> new Delete(path, object.string("key"));
            case "clear" -> new Clear(path);
            case "createSubDirectory" -> new CreateSubDirectory(path, object.string("subdirName"));
            case "deleteSubDirectory" -> new DeleteSubDirectory(path, object.string("subdirName"));
            default -> throw new ProtocolException("unknown directory operation " + type);
        };
    }
}
