package dev.thalweg.container;

import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An edit that was not added to the document.
 *
 * @param path      the path of the channel or data store, as in handles; {@code /} for acknowledged edits that the
 *                  service has lost, which cannot be listed
 * @param operation the encoded operation of the DDS, {@code null} in JSON for the creation of a channel, data store or blob;
 *                  for a blob that was added offline, an object whose {@code bytes} are its content in Base64
 * @param reason    a description for people
 * @param places    what it has done, and where
 * @param labels    the further members of its {@linkplain #toJson JSON}, which are not API
 */
public record UnsentEdit(String path, JsonValue operation, String reason, List<EditPlace> places, JsonObject labels) {
    /** Creates an edit without an id and without places. */
    public UnsentEdit(String path, JsonValue operation, String reason) {
        this(path, operation, reason, List.of(), JsonObject.EMPTY);
    }

    /** Returns what is the same each time this edit is reported, also after a reload. It is empty for a creation. */
    public String id() {
        return labels.get("id") instanceof JsonString id ? id.value() : "";
    }

    /** Returns the code of the reason, such as {@code late-removal} or the one that a rule has named, or null. */
    public @Nullable String code() {
        return labels.get("code") instanceof JsonString code ? code.value() : null;
    }

    /** Returns the form in which JavaScript and stores have it. */
    public JsonObject toJson() {
        List<JsonValue> all = new ArrayList<>(places.size());
        places.forEach(place -> all.add(place.toJson()));
        return labels.with("path", JsonValue.of(path)).with("operation", operation).with("reason", JsonValue.of(reason))
                .with("places", new JsonArray(all));
    }
}
