package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.internal.inbox.InboxTable.User;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Starts reminders and deletes old rows, on one thread in each instance of the application. */
final class InboxTasks {
    private static final System.Logger LOG = SafeLog.of(Inbox.class);
    private static final Duration RETENTION = Duration.ofDays(90);
    private static final Duration CLAIM = Duration.ofMinutes(5);
    /* How long the next reminder, and a shutdown, wait for one that is being sent. */
    private static final Duration SENDING = Duration.ofSeconds(10);
    private static final int MAX_OPEN = 64;
    private static final int MAX_OPEN_OF_USER = 2;

    private final @Nullable ReminderSender sender;
    private final InboxTable table;
    private final InstantSource clock;
    /* The reminders that are being sent. A mail client without a timeout can hang forever, and ignores interrupts. */
    private final Map<Thread, User> open = new ConcurrentHashMap<>();
    private volatile @Nullable ScheduledExecutorService timer;

    InboxTasks(@Nullable ReminderSender sender, InboxTable table, InstantSource clock) {
        this.sender = sender;
        this.table = table;
        this.clock = clock;
    }

    void start() {
        ScheduledExecutorService started = Executors
                .newSingleThreadScheduledExecutor(Thread.ofPlatform().name("thalweg-inbox").daemon().factory());
        timer = started;
        var _ = started.scheduleWithFixedDelay(() -> attempt("delete old notifications", this::expire), 1,
                Duration.ofDays(1).toMinutes(), TimeUnit.MINUTES);
        if (sender != null) {
            long millis = Math.clamp(sender.settings().delay().toMillis() / 4, 1000, 60_000);
            var _ = started.scheduleWithFixedDelay(() -> attempt("find due reminders", this::remind),
                    millis, millis, TimeUnit.MILLISECONDS);
        }
    }

    /* A reminder that is being sent may finish, or it would be repeated. */
    void stop() {
        ScheduledExecutorService stopping = timer;
        timer = null;
        if (stopping != null) {
            long end = System.nanoTime() + SENDING.toNanos();
            stopping.shutdown();
            try {
                boolean _ = stopping.awaitTermination(SENDING.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            open.keySet().forEach(thread -> join(thread, Duration.ofNanos(end - System.nanoTime())));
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
            attempt(reminding(user), () -> remind(user));
        }
    }

    private void remind(User user) {
        long now = clock.millis();
        long until = now + CLAIM.toMillis();
        if (sender == null || !isRunning() || open.size() >= MAX_OPEN
                || Collections.frequency(open.values(), user) >= MAX_OPEN_OF_USER || !table.claim(user, now, until)) {
            return;
        }
        Thread thread = Thread.ofPlatform().name("thalweg-inbox-reminder").daemon().unstarted(() -> {
            attempt(reminding(user), () -> sender.send(user, until));
            open.remove(Thread.currentThread());
        });
        open.put(thread, user);
        thread.start();
        if (!join(thread, SENDING)) {
            LOG.log(System.Logger.Level.WARNING, "The reminder of the user {0} takes more than {1} seconds. Reminders"
                    + " stop while {2} such calls are open, so give your mail client a timeout", user.id(),
                    SENDING.toSeconds(), MAX_OPEN);
        }
    }

    private static boolean join(Thread thread, Duration limit) {
        try {
            return thread.getState() != Thread.State.NEW && thread.join(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static String reminding(User user) {
        return "remind the user " + SafeLog.value(user.id());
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
