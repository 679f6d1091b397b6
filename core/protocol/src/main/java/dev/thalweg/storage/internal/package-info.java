/**
 * Writes and reads summaries, in clients and in the service. Start with {@link SummaryStore}; {@link Scribe} decides
 * which summary becomes the latest. No I/O; the caller provides an {@link ObjectStore}.
 */
@NullMarked
package dev.thalweg.storage.internal;

import org.jspecify.annotations.NullMarked;
