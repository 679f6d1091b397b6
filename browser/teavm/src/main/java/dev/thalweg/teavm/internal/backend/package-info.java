/**
 * The requests of {@link dev.thalweg.teavm.Backend}. {@code integrations/js/backend} has the same rules in TypeScript, and the
 * tests of both read {@code backend-cases.json}.
 */
@NullMarked
package dev.thalweg.teavm.internal.backend;

import org.jspecify.annotations.NullMarked;
