package dev.thalweg.platform.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import org.jspecify.annotations.Nullable;

/** The wait for the next attempt. A {@linkplain WakeUps wake-up} ends it, except for the time that the service has asked for. */
public final class RetryWait implements Subscription {
    private Subscription timer;
    private @Nullable Subscription wakeUps;

    /**
     * Starts to wait.
     *
     * @param delay   in milliseconds; the failure can ask for a longer one
     * @param backoff reset by a wake-up, because a network that has just returned can lose the first attempt
     */
    public RetryWait(Timers timers, double delay, Failure failure, @Nullable Backoff backoff, Runnable attempt) {
        double asked = failure.retryAfterMillis();
        Runnable end = () -> {
            stopWatching();
            attempt.run();
        };
        timer = timers.schedule(Math.max(delay, asked), end);
        if (delay > asked && timers instanceof WakeUps source) {
            double earliest = timers.now() + asked;
            wakeUps = source.onWakeUp(() -> {
                cancel();
                if (backoff != null) {
                    backoff.reset();
                }
                timer = timers.schedule(Math.max(0, earliest - timers.now()), end);
            });
        }
    }

    @Override
    public void cancel() {
        timer.cancel();
        stopWatching();
    }

    private void stopWatching() {
        if (wakeUps != null) {
            wakeUps.cancel();
            wakeUps = null;
        }
    }
}
