package dev.thalweg.replication.eventsourcing;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import org.jspecify.annotations.Nullable;

/** Reports once when several tasks have succeeded, or when the first one has failed. */
final class Latch<T extends @Nullable Object> implements Outcome<T> {
    private final Outcome<@Nullable Void> outcome;
    private int left;

    Latch(int tasks, Outcome<@Nullable Void> outcome) {
        this.outcome = outcome;
        left = tasks;
        if (tasks == 0) {
            outcome.succeeded(null);
        }
    }

    @Override
    public void succeeded(T result) {
        if (--left == 0) {
            outcome.succeeded(null);
        }
    }

    @Override
    public void failed(Failure failure) {
        if (left > 0) {
            left = 0;
            outcome.failed(failure);
        }
    }
}
