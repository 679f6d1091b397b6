package dev.thalweg.jvm.internal.client;

import dev.thalweg.jvm.Shared;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Subscription;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** The functions of {@link Shared#follow}, each with its subscription to the present value. Used on the client's thread. */
final class Followers<T> {
    private static final Subscription NONE = () -> {};

    private final String name;
    private final Set<Follower> followers = new LinkedHashSet<>();

    /** @param name that of the document, for the log */
    Followers(String name) {
        this.name = name;
    }

    Subscription add(T value, Function<? super T, ? extends Subscription> start) {
        Follower follower = new Follower(start);
        // The function may close the document.
        followers.add(follower);
        try {
            follower.start(value);
        } catch (Throwable e) {
            followers.remove(follower);
            throw e;
        }
        return follower;
    }

    /** Moves all subscriptions to another value. */
    void renew(T value) {
        for (Follower follower : List.copyOf(followers)) {
            logFailure(follower::stop);
            if (followers.contains(follower)) {
                logFailure(() -> follower.start(value));
            }
        }
    }

    void cancelAll() {
        List.copyOf(followers).forEach(follower -> logFailure(follower::cancel));
    }

    private void logFailure(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            SafeLog.of(Shared.class).log(System.Logger.Level.ERROR, "a listener of " + name + " failed", e);
        }
    }

    private final class Follower implements Subscription {
        private final Function<? super T, ? extends Subscription> start;
        private Subscription running = NONE;

        Follower(Function<? super T, ? extends Subscription> start) {
            this.start = start;
        }

        void start(T value) {
            running = Objects.requireNonNull(start.apply(value), "the function of follow must return a subscription");
            if (!followers.contains(this)) {
                stop();
            }
        }

        void stop() {
            Subscription stopped = running;
            running = NONE;
            stopped.cancel();
        }

        @Override
        public void cancel() {
            followers.remove(this);
            stop();
        }
    }
}
