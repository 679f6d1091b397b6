package dev.thalweg.dds.tree.internal;

import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/**
 * A schema and the form in which it was stored, which may have metadata.
 *
 * @param schema its meaning
 * @param json   its stored form
 */
record StoredSchema(TreeSchema schema, JsonValue json) {
    static StoredSchema of(TreeSchema schema) {
        return new StoredSchema(schema, schema.toJson());
    }

    static StoredSchema read(JsonValue json) throws ProtocolException {
        return new StoredSchema(SchemaFormat.read(json), json);
    }
}
