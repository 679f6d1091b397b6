/**
 * Deletes old operations, summaries and objects. Start with {@link dev.thalweg.service.internal.retention.Retention}.
 */
@NullMarked
package dev.thalweg.service.internal.retention;

import org.jspecify.annotations.NullMarked;
