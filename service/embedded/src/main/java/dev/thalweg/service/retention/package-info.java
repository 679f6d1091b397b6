/**
 * Deletes old operations, summaries and objects. Start with {@link dev.thalweg.service.retention.Retention}.
 */
@NullMarked
package dev.thalweg.service.retention;

import org.jspecify.annotations.NullMarked;
