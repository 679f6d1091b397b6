/**
 * Gives back the edits that a document lacks. {@code Returns} collects them, {@code ReturnedStates} lists them for the application,
 * and the {@code WorkStore} of a container decides where they and the pending batches wait.
 *
 * <p>{@code Nacks} passes a deferred batch to {@code Deferrals}, and a rejected one to {@code Withdrawing}.
 * {@code DeletedWork} finds the edits whose place was deleted. Before a resubmission, {@code LateEdits} withdraws the
 * batches that would destroy work which their author has not seen. {@code UnsentEdits} describes an edit with its id
 * and its reason, and {@code EditDescriptions} finds its places. {@code ReturnedItems} divides each piece into items,
 * and {@code RepeatedEdits} makes those of a tree again.
 */
@NullMarked
package dev.thalweg.container.internal.work;

import org.jspecify.annotations.NullMarked;
