package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.ooxml.Archive;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Uploads the pictures of a file as attachments, each once and one at a time. */
public final class Uploads {
    private final Archive archive;
    private final Map<String, String> paths = new HashMap<>();

    public Uploads(Archive archive) {
        this.archive = archive;
    }

    public boolean lacks(JsonObject attributes) {
        return attributes.has(ObjectReader.NAME) && !paths.containsKey(part(attributes));
    }

    public void upload(JsonObject attributes, SharedDocument<?> document) {
        if (lacks(attributes)) {
            paths.put(part(attributes), document.uploadBlob(archive.read(part(attributes))).join().path());
        }
    }

    /** Gives the attributes of an uploaded picture the path of its attachment, and returns others unchanged. */
    public JsonObject attached(JsonObject attributes) {
        return !attributes.has(ObjectReader.NAME) ? attributes : Attributes.without(attributes, ObjectReader.NAME)
                .with(ObjectReader.SOURCE, JsonValue.of(Objects.requireNonNull(paths.get(part(attributes)))));
    }

    private static String part(JsonObject attributes) {
        return Attributes.string(attributes, ObjectReader.SOURCE, "");
    }
}
