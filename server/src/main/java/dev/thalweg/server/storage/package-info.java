/**
 * Persistence of ordered documents: the log of sequenced messages and the objects of summaries. Start with
 * {@link dev.thalweg.server.storage.DocumentStore}.
 */
@NullMarked
package dev.thalweg.server.storage;

import org.jspecify.annotations.NullMarked;
