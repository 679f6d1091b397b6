package dev.thalweg.spring.internal.inbox;

import java.time.Instant;
import java.util.List;

/**
 * An entry of a list or a reminder. See {@link dev.thalweg.spring.Inbox.Entry}.
 *
 * @param unreadIds those of the events of its unread rows
 */
public record Notification(List<String> unreadIds, String reason, String documentId, boolean internal, String title,
        String url, String name, String excerpt, Instant time) {}
