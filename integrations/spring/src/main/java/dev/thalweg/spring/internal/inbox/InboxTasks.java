package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import dev.thalweg.spring.internal.inbox.InboxDefinition.Reminders;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.UsernameNotFoundException;

/** Sends reminders and deletes old rows, on one thread in each instance of the application. */
final class InboxTasks {
    private static final System.Logger LOG = SafeLog.of(Inbox.class);
    private static final Duration RETENTION = Duration.ofDays(90);
    private static final Duration CLAIM = Duration.ofMinutes(5);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long STOP_SECONDS = 10;

    private final @Nullable Reminders reminders;
    private final InboxTable table;
    private final RunningInbox.Readers readers;
    private final InstantSource clock;
    private volatile @Nullable ScheduledExecutorService timer;

    InboxTasks(@Nullable Reminders reminders, InboxTable table, RunningInbox.Readers readers, InstantSource clock) {
        this.reminders = reminders;
        this.table = table;
        this.readers = readers;
        this.clock = clock;
    }

    void start() {
        ScheduledExecutorService started = Executors
                .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("thalweg-inbox").daemon().factory());
        timer = started;
        var unused = started.scheduleWithFixedDelay(() -> attempt("delete old notifications", this::expire), 1,
                Duration.ofDays(1).toMinutes(), TimeUnit.MINUTES);
        if (reminders != null) {
            long millis = Math.clamp(reminders.delay().toMillis() / 4, 1000, 60_000);
            var unusedReminders = started.scheduleWithFixedDelay(() -> attempt("find due reminders", this::remind),
                    millis,
                    millis, TimeUnit.MILLISECONDS);
        }
    }

    /* A reminder that is being sent may finish, or it would be repeated. */
    void stop() {
        ScheduledExecutorService stopping = timer;
        timer = null;
        if (stopping != null) {
            stopping.shutdown();
            try {
                boolean unused = stopping.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    boolean isRunning() {
        return timer != null;
    }

    void expire() {
        table.deleteBefore(clock.instant().minus(RETENTION).toEpochMilli());
    }

    void remind() {
        for (User user : table.due(clock.millis())) {
            attempt("remind the user " + SafeLog.value(user.id()), () -> {
                long now = clock.millis();
                long until = now + CLAIM.toMillis();
                if (reminders != null && isRunning() && table.claim(user, now, until)
                        && remind(reminders, user, until)) {
                    table.reminded(user, until);
                }
            });
        }
    }

    /* Returns false if it must be tried again when the claim has expired. */
    private boolean remind(Reminders settings, User user, long until) {
        Authentication login = login(settings, user);
        List<Notification> entries;
        try {
            entries = login == null ? List.of() : entries(login, user, until);
        } catch (Refusal refusal) {
            // A suspended tenant can come back.
            return !refusal.failure().retryable();
        }
        if (!entries.isEmpty()) {
            settings.send()
                    .accept(new Inbox.Reminder(user.tenantId(), user.id(), entries.toArray(Notification[]::new)));
        }
        return true;
    }

    private static @Nullable Authentication login(Reminders settings, User user) {
        try {
            return settings.logins().apply(user.tenantId(), user.id()).orElse(null);
        } catch (UsernameNotFoundException unknown) {
            // A comment can mention any id.
            return null;
        }
    }

    private List<Notification> entries(Authentication login, User user, long until) throws Refusal {
        // The authorizer and the pages may look for the user there, as they can during a request.
        SecurityContextHolder.setContext(new SecurityContextImpl(login));
        try {
            InboxReader reader = readers.of(login, user.tenantId());
            // A lookup that ignores the case can find another user, whose rights must not count for this id.
            return !reader.user.equals(user) ? List.of()
                    : reader.entries(reader.groups(table.claimed(user, until), InboxReader.MAX_ENTRIES), PATIENCE);
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    /* The timer would end a task that throws. */
    private static void attempt(String what, Runnable task) {
        try {
            task.run();
        } catch (Exception | Error e) {
            LOG.log(System.Logger.Level.WARNING, "The inbox could not " + what + ", and will try again", e);
        }
    }
}
