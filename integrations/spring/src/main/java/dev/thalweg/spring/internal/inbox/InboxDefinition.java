package dev.thalweg.spring.internal.inbox;

import dev.thalweg.spring.Inbox;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/** The settings of an {@link Inbox}. */
public record InboxDefinition(String part, BiFunction<String, String, Optional<Inbox.Page>> pages,
        BiFunction<String, String, ? extends Collection<String>> watchers, @Nullable Reminders reminders,
        Inbox.@Nullable NodePages nodes, @Nullable Function<Inbox.Notice, Optional<String>> notices) {
    /** The arguments of {@link Inbox#remind}. */
    public record Reminders(Duration delay, BiFunction<String, String, Optional<Authentication>> logins,
            Consumer<Inbox.Reminder> send) {}

    /** Returns the settings of an inbox. */
    public static InboxDefinition of(Owner owner) {
        return owner.definition();
    }

    /** The superclass of {@code Inbox}. */
    public abstract static class Owner {
        protected abstract InboxDefinition definition();
    }
}
