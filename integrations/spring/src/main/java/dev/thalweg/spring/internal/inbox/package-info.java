/**
 * Stores and reads the notifications of an {@link dev.thalweg.spring.Inbox}.
 * {@link dev.thalweg.spring.internal.inbox.RunningInbox} connects the parts, which a comment passes in this order:
 *
 * <ol>
 * <li>A projection gives it to {@code InboxWriter}, which adds a row with ids for each recipient to {@code InboxTable}.
 * A notice of the application gets there through {@code NoticeSender}.
 * <li>A bell asks {@code InboxRoutes}. An {@code InboxReader} groups the user's rows into entries, after
 * {@code DocumentChecks} has asked the application for their access and pages. For a list, {@code SubjectReader} reads the
 * words and the nodes from the documents. Rows whose page or comment is gone are deleted then.
 * <li>If the row stays unread, {@code InboxTasks} claims it, and {@code ReminderSender} passes the same entries to the
 * application.
 * </ol>
 *
 * <p>{@code InboxPermits} limits the connections and threads that all this takes.
 */
@NullMarked
package dev.thalweg.spring.internal.inbox;

import org.jspecify.annotations.NullMarked;
