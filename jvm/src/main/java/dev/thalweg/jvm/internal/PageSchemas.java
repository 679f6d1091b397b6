package dev.thalweg.jvm.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.TypeScriptSchema;

/** The forms of a {@link TypeScriptSchema} that the starter sends to pages. */
public final class PageSchemas {
    private PageSchemas() {}

    /** The superclass of {@code TypeScriptSchema}. */
    public abstract static class Owner {
        protected abstract SchemaFunction asFunction();

        protected abstract JsonObject asJson();
    }

    /** Returns a schema as a function. */
    public static SchemaFunction asFunction(Owner schema) {
        return schema.asFunction();
    }

    /** Returns a schema as JSON. */
    public static JsonObject asJson(Owner schema) {
        return schema.asJson();
    }
}
