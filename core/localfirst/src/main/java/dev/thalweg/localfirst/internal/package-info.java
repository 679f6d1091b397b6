/**
 * A function-style API for local-first tables and presence, for callers that can pass only numbers and strings.
 *
 * <p>The only class is {@link dev.thalweg.localfirst.internal.DocumentFunctions}, whose functions are compatible with
 * mizchi/converge. Java programs use {@code eventgraph} and {@code ephemeral} directly.
 */
@NullMarked
package dev.thalweg.localfirst.internal;

import org.jspecify.annotations.NullMarked;
