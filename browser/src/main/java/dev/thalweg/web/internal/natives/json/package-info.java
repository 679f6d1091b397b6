/** Substitutes for classes of {@code dev.thalweg.json} that call JavaScript's own conversions. */
@NullMarked
package dev.thalweg.web.internal.natives.json;

import org.jspecify.annotations.NullMarked;
