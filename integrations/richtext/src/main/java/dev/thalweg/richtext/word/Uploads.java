package dev.thalweg.richtext.word;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.richtext.internal.Attributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** Uploads the pictures of a file as attachments, each once and one at a time. */
final class Uploads {
    private final Archive archive;
    private final Map<String, String> paths = new HashMap<>();

    Uploads(Archive archive) {
        this.archive = archive;
    }

    boolean lacks(JsonObject attributes) {
        return attributes.has(ObjectReader.NAME) && !paths.containsKey(part(attributes));
    }

    void upload(JsonObject attributes, SharedDocument<?> document) {
        if (lacks(attributes)) {
            paths.put(part(attributes), document.uploadBlob(archive.read(part(attributes))).join().path());
        }
    }

    /** Gives the attributes of an uploaded picture the path of its attachment, and returns others unchanged. */
    JsonObject attached(JsonObject attributes) {
        return !attributes.has(ObjectReader.NAME) ? attributes : Attributes.without(attributes, ObjectReader.NAME)
                .with(ObjectReader.SOURCE, JsonValue.of(Objects.requireNonNull(paths.get(part(attributes)))));
    }

    private static String part(JsonObject attributes) {
        return Attributes.string(attributes, ObjectReader.SOURCE, "");
    }
}
