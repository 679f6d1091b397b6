package dev.thalweg.container.internal.format;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.PlainValue;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads and writes the channel {@code root} of the root data store: a SharedDirectory whose subdirectory
 * {@code initial-objects-key} contains a handle for each initial object. It does not change after the document has been
 * created, so it is accessed in the summary format, and programs do not need SharedDirectory to open a document.
 */
/*
 * Using the DDS would add all of it to every browser program. Programs that register SharedDirectory.TYPE can open the
 * channel as usual. Parts that are added later are not in this list; reconsider this if the list itself has to change.
 */
public final class RootDirectory {
    public static final String CHANNEL_ID = "root";
    public static final String TYPE = "https://graph.microsoft.com/types/directory";
    private static final String OBJECTS = "initial-objects-key";

    private RootDirectory() {}

    /** Returns the paths of the initial objects by key. */
    public static Map<String, String> read(SummaryNode.Tree tree) throws ProtocolException {
        String header = tree.requireText("header", "the root directory");
        Map<String, String> paths = new LinkedHashMap<>();
        JsonObject content = JsonCasts.object(JsonValue.parse(header), "root directory").object("content");
        JsonObject folders = content.optionalObject("subdirectories");
        JsonObject objects = folders == null ? null : folders.optionalObject(OBJECTS);
        JsonObject storage = objects == null ? null : objects.optionalObject("storage");
        if (storage != null) {
            for (int i = 0; i < storage.size(); i++) {
                JsonObject entry = JsonCasts.object(storage.value(i), storage.name(i));
                Handle handle = Handle.read(entry.get("value"));
                if (handle != null) {
                    paths.put(storage.name(i), handle.path());
                }
            }
        }
        return paths;
    }

    /** Returns the summary of the channel. */
    public static SummaryNode.Tree write(Map<String, String> paths, String attributes) {
        JsonObject.Builder storage = JsonObject.builder();
        paths.forEach((key, path) -> storage.put(key, PlainValue.wrap(new Handle(path).toJson())));
        JsonObject objects = JsonObject.builder().put("ci", created(JsonArray.of(JsonValue.of("detached"))))
                .put("storage", storage.build()).build();
        JsonObject content = JsonObject.builder().put("ci", created(JsonArray.EMPTY))
                .put("subdirectories", JsonObject.of(OBJECTS, objects)).build();
        JsonObject header = JsonObject.builder().put("blobs", JsonArray.EMPTY).put("content", content).build();
        return new SummaryBuilder().text("header", header.toJson()).text(".attributes", attributes).build();
    }

    private static JsonObject created(JsonArray creators) {
        return JsonObject.builder().put("csn", 0).put("ccIds", creators).build();
    }
}
