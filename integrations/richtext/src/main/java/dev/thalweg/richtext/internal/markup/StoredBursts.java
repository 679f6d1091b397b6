package dev.thalweg.richtext.internal.markup;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.internal.markup.EditHistory.Burst;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The stored form of the bursts of an {@link EditHistory}, which docs/specifications/linked-documents.md describes. */
final class StoredBursts {
    private StoredBursts() {}

    static JsonValue write(Burst burst) {
        return JsonObject.builder().put("column", write(burst.column())).put("export", write(burst.export()))
                .put("hash", burst.earlierExportHash()).put("lost", JsonArray.ofStrings(burst.lost()))
                .put("tags", JsonArray.ofStrings(burst.removedTags().stream().sorted().toList()))
                .put("markup", burst.hadMarkup()).build();
    }

    private static JsonValue write(Splice splice) {
        return JsonObject.builder().put("at", splice.at()).put("removed", splice.removed())
                .put("inserted", splice.inserted()).build();
    }

    /** Returns null if the value is malformed. */
    static @Nullable Burst read(JsonValue value) {
        try {
            return !(value instanceof JsonObject burst && burst.get("hash") instanceof JsonNumber hash) ? null
                    : new Burst("", splice(burst.object("column")), splice(burst.object("export")), (int) hash.value(),
                            burst.array("lost").strings(), Set.copyOf(burst.array("tags").strings()),
                            burst.optionalBool("markup", false));
        } catch (ProtocolException malformed) {
            return null;
        }
    }

    private static Splice splice(JsonObject splice) throws ProtocolException {
        return new Splice(splice.integer("at", 0, Integer.MAX_VALUE), splice.string("removed"),
                splice.string("inserted"));
    }
}
