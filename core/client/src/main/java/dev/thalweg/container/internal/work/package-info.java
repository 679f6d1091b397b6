/**
 * Gives back the edits that a document lacks. {@code Returns} collects them, {@code ReturnedStates} lists them for the application,
 * and the {@code WorkStore} of a container decides where they and the pending batches wait.
 */
@NullMarked
package dev.thalweg.container.internal.work;

import org.jspecify.annotations.NullMarked;
