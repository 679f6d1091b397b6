package dev.thalweg.jvm.internal;

/**
 * The schema of a document as a JavaScript function, for pages that have no import map.
 *
 * @param source          an expression for a function that takes the module of a client, and returns {@code schema} and
 *                        {@code configurations}
 * @param needsFullClient whether {@code thalweg/app} lacks the data structure of some part
 */
public record SchemaFunction(String source, boolean needsFullClient) {}
