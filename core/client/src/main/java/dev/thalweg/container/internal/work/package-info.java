/**
 * Finds the edits that a document must not get or has lost, and collects them for their author. Start with {@code Returns}.
 *
 * <p>{@code Withdrawals} takes back the batches that the service has rejected, and those in which {@code LateEdits} has found an
 * edit that would destroy work which its author has not seen. {@code Resubmissions} sends the others again. {@code DeletedWork}
 * finds the edits whose place was deleted. The {@code WorkStore} of a container decides where the returned work and the pending
 * batches wait, and {@code ReturnedItems} divides each piece of that work into items.
 */
@NullMarked
package dev.thalweg.container.internal.work;

import org.jspecify.annotations.NullMarked;
