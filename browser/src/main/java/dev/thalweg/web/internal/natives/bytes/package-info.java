/** Substitutes for classes of {@code dev.thalweg.bytes} that call the browser's encoders. */
@NullMarked
package dev.thalweg.web.internal.natives.bytes;

import org.jspecify.annotations.NullMarked;
