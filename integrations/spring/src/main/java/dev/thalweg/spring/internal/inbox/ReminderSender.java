package dev.thalweg.spring.internal.inbox;

import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.inbox.InboxDefinition.Reminders;
import dev.thalweg.spring.internal.inbox.InboxReader.Group;
import dev.thalweg.spring.internal.inbox.InboxTable.Row;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.UsernameNotFoundException;

/**
 * Passes the claimed rows of a user to the application. Rows that it leaves claimed are due again when their claim
 * expires. Thread-safe.
 *
 * @param openInView gives this thread the entity manager that a request would have, and returns how to close that
 */
record ReminderSender(Reminders settings, InboxTable table, RunningInbox.Readers readers,
        Supplier<Runnable> openInView) {
    private static final Duration READING_LIMIT = Duration.ofSeconds(20);

    /** @param finished the rows of the entries, and those that the user may not read */
    private record Content(List<Notification> entries, List<Row> finished) {}

    /** @param until identifies the claim */
    void send(User user, long until) {
        Authentication login = table.caller().call(() -> login(user)).orElse(null);
        Content content;
        try {
            content = login == null ? null : content(login, user, until);
        } catch (Refusal refusal) {
            // A suspended tenant can come back.
            if (refusal.failure().retryable()) {
                return;
            }
            content = null;
        }
        if (content == null) {
            table.reminded(user, until);
            return;
        }
        if (!content.entries().isEmpty()) {
            settings.send().accept(
                    new DueReminder(user.tenantId(), user.id(), content.entries().toArray(Notification[]::new)));
        }
        table.reminded(user, until, content.finished());
    }

    private Optional<Authentication> login(User user) {
        try {
            return settings.logins().apply(user.tenantId(), user.id());
        } catch (UsernameNotFoundException unknown) {
            // A comment can mention any id.
            return Optional.empty();
        }
    }

    /* Returns null if the login is not that of the user. */
    private @Nullable Content content(Authentication login, User user, long until) throws Refusal {
        // The authorizer and the pages may look for the user there, as they can during a request.
        SecurityContextHolder.setContext(new SecurityContextImpl(login));
        try {
            Runnable close = openInView.get();
            try {
                InboxReader reader = readers.of(table, login, user.tenantId());
                // A lookup that ignores the case can find another user, whose rights must not count for this id.
                return reader.user.equals(user) ? content(reader, table.claimed(user, until)) : null;
            } finally {
                close.run();
            }
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    private static Content content(InboxReader reader, List<Row> rows) throws Refusal {
        List<Group> groups = reader.groups(rows, InboxReader.MAX_ENTRIES);
        List<Notification> entries = reader.entries(groups, READING_LIMIT);
        reader.deleteObsolete();
        return new Content(entries, Stream.concat(
                groups.stream().flatMap(group -> group.rows().stream()).filter(row -> !reader.isPostponed(row)),
                reader.hidden(rows, DocumentChecks.Hidden.REFUSED).stream()).toList());
    }

    private static final class DueReminder extends Inbox.Reminder {
        DueReminder(String tenantId, String userId, Notification[] notifications) {
            super(tenantId, userId, notifications);
        }
    }
}
