/**
 * The history of a service document, computed from its log and its summaries. Start with
 * {@link dev.thalweg.history.internal.HistorySource}.
 */
@NullMarked
package dev.thalweg.history.internal;

import org.jspecify.annotations.NullMarked;
