/**
 * Gives a document the content that it had at an earlier point, with one ordinary edit. Only services use it.
 * Start with {@link dev.thalweg.restore.internal.Restorer}.
 */
@NullMarked
package dev.thalweg.restore.internal;

import org.jspecify.annotations.NullMarked;
