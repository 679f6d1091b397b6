/** The history of documents: versions, restores and erasure. Start with {@code History}. */
@NullMarked
package dev.thalweg.server.internal.http.history;

import org.jspecify.annotations.NullMarked;
