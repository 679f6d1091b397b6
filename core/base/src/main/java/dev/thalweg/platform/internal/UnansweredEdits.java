package dev.thalweg.platform.internal;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Notices a service that has frozen while an edit waits for it, sooner than the service's own heartbeats would. It costs
 * nothing while no edit waits. A service that only waits for its database answers the ping, and so keeps its clients.
 *
 * <p>The same ping finds a connection that has ended while the computer was asleep.
 */
public final class UnansweredEdits {
    private static final double PING_AFTER_MILLIS = 4000;
    private static final double ANSWER_MILLIS = 6000;

    private final Timers timers;
    private final BooleanSupplier waiting;
    private final Runnable ping;
    private final Runnable silent;
    private @Nullable Subscription timer;
    private @Nullable Subscription wakeUps;
    /* The bytes that can be ahead of a ping, and of its answer. */
    private double outgoing;
    private double incoming;
    private double silentSince;
    private boolean pinged;
    /* Whether nothing has arrived since a wake-up. */
    private boolean awoken;

    /**
     * @param waiting whether an edit that was sent is still without an answer
     * @param silent called if the service has not answered the ping either
     */
    public UnansweredEdits(Timers timers, BooleanSupplier waiting, Runnable ping, Runnable silent) {
        this.timers = timers;
        this.waiting = waiting;
        this.ping = ping;
        this.silent = silent;
    }

    /** Also pings after each {@linkplain WakeUps wake-up}. Call it once, when the service is ready for pings. */
    public void watchWakeUps() {
        if (timers instanceof WakeUps source) {
            wakeUps = source.onWakeUp(this::wokeUp);
        }
    }

    /** Records that a message of so many bytes has been sent. */
    public void sent(double bytes) {
        outgoing += bytes;
        if (timer == null) {
            silentSince = timers.now();
            pinged = false;
            timer = timers.schedule(PING_AFTER_MILLIS, this::check);
        }
    }

    /**
     * Records that at least a part of a message has arrived, after its effect on the waiting edits.
     *
     * @param announced the bytes of the next message, if the service has named them
     */
    public void received(double announced) {
        silentSince = timers.now();
        incoming = announced;
        pinged = false;
        awoken = false;
        if (!waiting.getAsBoolean()) {
            outgoing = 0;
        }
    }

    /** Called at the end of the connection. */
    public void cancel() {
        cancelTimer();
        if (wakeUps != null) {
            wakeUps.cancel();
            wakeUps = null;
        }
    }

    private void wokeUp() {
        awoken = true;
        if (timer == null || !pinged) {
            cancelTimer();
            sendPing();
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void check() {
        timer = null;
        double left = silentSince + PING_AFTER_MILLIS - timers.now();
        if (!awoken && !waiting.getAsBoolean()) {
            outgoing = 0;
        } else if (pinged) {
            silent.run();
        } else if (left > 0) {
            timer = timers.schedule(left, this::check);
        } else {
            sendPing();
        }
    }

    private void sendPing() {
        pinged = true;
        timer = timers.schedule(ANSWER_MILLIS + Timeouts.transfer(outgoing + incoming), this::check);
        ping.run();
    }
}
