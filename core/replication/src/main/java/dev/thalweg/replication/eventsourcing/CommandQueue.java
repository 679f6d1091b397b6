package dev.thalweg.replication.eventsourcing;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.ThrowableCollector;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs commands one after another. Each caller receives exactly one result, also when the queue is closed. */
final class CommandQueue {
    private final ArrayDeque<Command<?>> waiting = new ArrayDeque<>();
    private final ArrayDeque<Command<?>> urgent = new ArrayDeque<>();
    private @Nullable Command<?> running;
    private boolean held;
    private boolean starting;
    private @Nullable Failure closed;

    private final class Command<T extends @Nullable Object> implements Outcome<T> {
        private final Consumer<Outcome<T>> task;
        private final Outcome<T> caller;
        private boolean over;

        Command(Consumer<Outcome<T>> task, Outcome<T> caller) {
            this.task = task;
            this.caller = caller;
        }

        void start() {
            task.accept(this);
        }

        @Override
        public void succeeded(T result) {
            finish(() -> caller.succeeded(result));
        }

        @Override
        public void failed(Failure failure) {
            finish(() -> caller.failed(failure));
        }

        /* An exception of the caller must not block the next command. */
        private void finish(Runnable report) {
            if (over) {
                return;
            }
            over = true;
            running = null;
            try {
                report.run();
            } finally {
                next();
            }
        }
    }

    /**
     * Runs a command after all earlier ones.
     *
     * @param task receives the callback to which it must report once
     */
    <T extends @Nullable Object> void add(Consumer<Outcome<T>> task, Outcome<T> caller) {
        waiting.add(new Command<>(task, caller));
        next();
    }

    /** Runs a task before the waiting commands, also while they are held. */
    <T extends @Nullable Object> void addFirst(Consumer<Outcome<T>> task, Outcome<T> caller) {
        if (closed != null) {
            caller.failed(closed);
            return;
        }
        urgent.add(new Command<>(task, caller));
        next();
    }

    /** Sets whether commands wait. */
    void hold(boolean holds) {
        held = holds;
        next();
    }

    boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    boolean isHeld() {
        return held;
    }

    /** Returns whether a command has started and has no result yet. */
    boolean isRunning() {
        return running != null;
    }

    boolean isClosed() {
        return closed != null;
    }

    /** Throws an {@link IllegalStateException} with the reason if the queue is closed. */
    void requireOpen() {
        if (closed != null) {
            throw new IllegalStateException(closed.message());
        }
    }

    /** Fails all commands without a result. Later calls have no effect. */
    void close(Failure reason) {
        if (closed != null) {
            return;
        }
        closed = reason;
        List<Command<?>> all = new ArrayList<>(urgent);
        all.addAll(waiting);
        urgent.clear();
        waiting.clear();
        Command<?> first = running;
        if (first != null) {
            all.add(0, first);
        }
        ThrowableCollector.forEach(all, command -> command.failed(reason));
    }

    private void next() {
        if (starting) {
            return;
        }
        starting = true;
        ThrowableCollector errors = new ThrowableCollector();
        try {
            while (running == null && closed == null && (!urgent.isEmpty() || !held && !waiting.isEmpty())) {
                Command<?> command = urgent.isEmpty() ? waiting.remove() : urgent.remove();
                running = command;
                errors.execute(command, Command::start);
            }
        } finally {
            starting = false;
        }
        errors.rethrow();
    }
}
