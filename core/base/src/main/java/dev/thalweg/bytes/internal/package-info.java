/** Digests and text encodings that the formats need. Plain Java, with the same results on all targets. */
@NullMarked
package dev.thalweg.bytes.internal;

import org.jspecify.annotations.NullMarked;
