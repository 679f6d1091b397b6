package dev.thalweg.programs.size;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;

/** A program with one SharedMap, whose size is measured. */
public final class MapProgram {
    private static @Nullable Opened opened;

    private MapProgram() {}

    /** Does nothing: the caller opens a document. */
    public static void main(String[] arguments) {}

    /** Loads a document, or creates one if the id is empty. */
    @JSExport
    public static void open(String url, String tenant, String token, String documentId) {
        opened = new Opened(url, tenant, token, ChannelTypes.withoutIdCompressor(SharedMap.TYPE),
                ContainerSchema.builder().object("map", SharedMap.TYPE).build());
        if (documentId.isEmpty()) {
            opened.create();
        } else {
            opened.load(documentId);
        }
    }

    /** Registers listeners. */
    @JSExport
    public static void listen() {
        map().subscribe(event -> document().heard(read()));
        document().container().subscribe(event -> document().heard(read()));
    }

    /** Sets a key to a JSON value. */
    @JSExport
    public static void set(String key, String json) throws ProtocolException {
        map().set(key, JsonValue.parse(json));
    }

    /** Deletes a key. */
    @JSExport
    public static void delete(String key) {
        map().delete(key);
    }

    /** Returns the map as JSON. */
    @JSExport
    public static String read() {
        return map().snapshot().toJson();
    }

    /** Connects or disconnects. */
    @JSExport
    public static void link(boolean up) {
        if (up) {
            document().container().connect();
        } else {
            document().container().disconnect();
        }
    }

    /** Writes a summary. */
    @JSExport
    public static void summarize() {
        document().summarize();
    }

    /** Returns the last event or message. */
    @JSExport
    public static String said() {
        return document().said();
    }

    private static SharedMap map() {
        return document().container().object("map", SharedMap.TYPE);
    }

    private static Opened document() {
        Opened document = opened;
        if (document == null) {
            throw new IllegalStateException("open a document first");
        }
        return document;
    }
}
