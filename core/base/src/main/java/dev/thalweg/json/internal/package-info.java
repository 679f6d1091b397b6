/** Canonical and binary encodings of JSON, and the faults of decoding. */
@NullMarked
package dev.thalweg.json.internal;

import org.jspecify.annotations.NullMarked;
