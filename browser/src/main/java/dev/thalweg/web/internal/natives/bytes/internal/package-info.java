/** Replaces classes of {@code dev.thalweg.bytes.internal} in programs for browsers. */
@NullMarked
package dev.thalweg.web.internal.natives.bytes.internal;

import org.jspecify.annotations.NullMarked;
