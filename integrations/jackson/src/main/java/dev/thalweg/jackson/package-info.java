/**
 * Lets Jackson read and write {@link dev.thalweg.json.JsonValue}: {@link dev.thalweg.jackson.ThalwegModule} for Jackson 3,
 * and {@link dev.thalweg.jackson.ThalwegJackson2Module} for Jackson 2.
 */
@NullMarked
package dev.thalweg.jackson;

import org.jspecify.annotations.NullMarked;
