/**
 * Stores and reads the notifications of an {@link dev.thalweg.spring.Inbox}. Not API. Start with
 * {@link dev.thalweg.spring.internal.inbox.RunningInbox}.
 */
@NullMarked
package dev.thalweg.spring.internal.inbox;

import org.jspecify.annotations.NullMarked;
