package dev.thalweg.jvm.internal;

import dev.thalweg.json.JsonObject;

/**
 * The schema of a document as data. The API check leaves out a method that returns this type.
 *
 * @param value see {@code specifications/document-element.md}
 */
public record SchemaJson(JsonObject value) {}
