/**
 * The storage model of documents: git objects (blobs, trees, commits), refs, and the summary trees that clients write.
 * Start with {@link dev.thalweg.storage.internal.SummaryStore}; {@link dev.thalweg.storage.internal.Scribe} decides which summary becomes
 * the latest.
 *
 * <p>Ids and formats are those of git and of Fluid's storage service. No I/O; an
 * {@link dev.thalweg.storage.internal.ObjectStore} is provided by the caller.
 */
@NullMarked
package dev.thalweg.storage;

import org.jspecify.annotations.NullMarked;
