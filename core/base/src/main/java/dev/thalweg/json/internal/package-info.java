/** What the modules of Thalweg share about decoding: {@link Fault}. Not part of the API. */
@NullMarked
package dev.thalweg.json.internal;

import org.jspecify.annotations.NullMarked;
