package dev.thalweg.jvm.internal.client;

import dev.thalweg.dds.internal.Listeners;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.Shared;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Subscription;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the calls of all threads on the thread that owns a value, until it is closed. */
public abstract class AbstractShared<T> implements Shared<T> {
    private final ClientThread platform;
    private final String name;
    private T value;
    private final Runnable onEnd;
    private final Listeners<T> listeners = new Listeners<>();
    private final Followers<T> followers;
    private final Set<PendingAnswer<?>> pending = new LinkedHashSet<>();
    private final CompletableFuture<@Nullable Void> closed;
    private boolean notifying;
    private boolean closing;
    private boolean silent;
    private volatile boolean ended;
    /* The failure that has closed a value that remains readable. */
    private volatile @Nullable Failure readableAfter;
    /* Why edits were lost at the end, until close() or a listener has told the application. */
    private final AtomicReference<@Nullable Failure> untold = new AtomicReference<>();
    /**
     * @param name  for error messages, such as {@code document plan}
     * @param onEnd runs on the client's thread after it has been closed
     */
    public AbstractShared(ClientThread platform, String name, T value, Runnable onEnd) {
        this.platform = platform;
        this.name = name;
        this.value = value;
        this.onEnd = onEnd;
        followers = new Followers<>(name);
        closed = platform.future();
    }

    /** An answer that fails when this is closed before it is given. */
    public static final class PendingAnswer<R extends @Nullable Object> implements Shared.Answer<R> {
        private final AbstractShared<?> owner;
        private final CompletableFuture<R> future;
        private boolean asked;
        /** Is run if the caller receives a failure. */
        Runnable onFailure = () -> {};
        private PendingAnswer(AbstractShared<?> owner, CompletableFuture<R> future) {
            this.owner = owner;
            this.future = future;
        }

        @Override
        public void succeeded(R result) {
            owner.pending.remove(this);
            future.complete(result);
        }

        @Override
        public void failed(Failure failure) {
            if (awaited()) {
                onFailure.run();
            }
            fail(new ServiceException(failure));
        }

        @Override
        public void on(R result) {
            succeeded(result);
        }

        /** Returns whether the caller has neither cancelled the future nor let it time out. */
        boolean awaited() {
            return !future.isDone();
        }

        private void fail(Throwable reason) {
            owner.pending.remove(this);
            future.completeExceptionally(reason);
        }
    }

    @Override
    public final <R extends @Nullable Object> R read(Function<? super T, ? extends R> function) {
        return inspect(() -> function.apply(value));
    }

    @Override
    public final void edit(Consumer<? super T> edits) {
        this.<@Nullable Void>run(() -> {
            apply(edits);
            return null;
        });
    }

    @Override
    public final <R extends @Nullable Object> CompletableFuture<R> ask(
            BiConsumer<? super T, ? super Answer<R>> question) {
        return this.<R>future(answer -> {
            answer.asked = true;
            question.accept(value, answer);
        });
    }

    @Override
    public final Subscription subscribe(Consumer<? super T> listener) {
        Subscription subscription = run(() -> listeners.add(listener::accept));
        return () -> platform.execute(subscription::cancel);
    }

    @Override
    public final Subscription follow(Function<? super T, ? extends Subscription> start) {
        Subscription subscription = run(() -> followers.add(value, start));
        return () -> platform.execute(subscription::cancel);
    }

    @Override
    public final CompletableFuture<@Nullable Void> closed() {
        return closed.copy();
    }

    @Override
    public final void close() {
        platform.execute(() -> startClosing(true));
        if (!platform.inside()) {
            awaitClosed();
            Failure loss = untold.getAndSet(null);
            if (loss != null) {
                throw new ServiceException(loss);
            }
        }
    }

    /** Waits for the end, which must not happen on the client's thread. */
    final void awaitClosed() {
        closed.exceptionally(failure -> null).join();
    }

    /** Notes that the application knows which edits were lost at the end. */
    final void lossTold() {
        untold.set(null);
    }

    /** Makes edits. */
    void apply(Consumer<? super T> edits) {
        edits.accept(value);
    }

    /** Calls {@code done} when pending edits have been sent, or after a few seconds. */
    public abstract void flush(Runnable done);

    /** Releases what this uses. */
    public abstract void release();

    /**
     * Called after {@link #release} once the application has closed this, also if an error has come first.
     *
     * @param told whether this call of {@link #close} tells it of lost edits
     */
    void left(boolean told) {}

    public final String name() {
        return name;
    }

    public final T value() {
        return value;
    }

    /** Replaces the value. Called on the client's thread. */
    final void replace(T next) {
        value = next;
    }

    /** Tells the application that the value of {@link #replace} is ready. */
    final void announceReplacement() {
        changed();
        followers.renew(value);
    }

    public final ClientThread platform() {
        return platform;
    }

    final boolean closedOnRequest() {
        return closing;
    }

    final boolean ended() {
        return ended;
    }

    /** Runs a task on the client's thread and returns its result. */
    final <R extends @Nullable Object> R run(ClientThread.Task<R> task) {
        requireOpen();
        return platform.runAndWait(() -> {
            requireOpen();
            return task.run();
        });
    }

    /** Like {@link #run}, but also after {@link #keepReadable}. */
    final <R extends @Nullable Object> R inspect(ClientThread.Task<R> task) {
        requireReadable();
        return platform.runAndWait(() -> {
            requireReadable();
            return task.run();
        });
    }

    /** Permits reading the value after a failure has ended this. */
    final void keepReadable(Failure reason) {
        readableAfter = reason;
    }

    private void requireReadable() {
        if (readableAfter == null) {
            requireOpen();
        }
    }

    /** Returns why edits are lost without the application's knowledge if this ends now, or null. Called once. */
    @Nullable
    Failure loss() {
        return null;
    }

    /** Starts a task on the client's thread and returns what it reports. */
    public final <R extends @Nullable Object> CompletableFuture<R> future(Consumer<PendingAnswer<R>> task) {
        requireOpen();
        CompletableFuture<R> future = platform.future();
        PendingAnswer<R> answer = new PendingAnswer<>(this, future);
        platform.execute(future, () -> {
            if (ended) {
                answer.fail(new ServiceException(wasClosed()));
                return;
            }
            pending.add(answer);
            try {
                task.accept(answer);
            } catch (Throwable e) {
                answer.fail(e);
            }
        });
        return future;
    }

    /** Like {@link #future}, but waits for the task, and throws what that throws. */
    final <R extends @Nullable Object> CompletableFuture<R> begin(Consumer<PendingAnswer<R>> task) {
        return run(() -> {
            PendingAnswer<R> answer = new PendingAnswer<>(this, platform.future());
            pending.add(answer);
            try {
                task.accept(answer);
            } catch (Throwable e) {
                answer.fail(e);
                throw e;
            }
            return answer.future;
        });
    }

    /** Fails the pending results of {@link #ask}. */
    final void failQuestions(Failure failure) {
        for (PendingAnswer<?> answer : List.copyOf(pending)) {
            if (answer.asked) {
                answer.failed(failure);
            }
        }
    }

    /** Notifies listeners at the end of this turn. */
    public final void changed() {
        if (!notifying) {
            notifying = true;
            platform.platform().timers().schedule(0, () -> {
                notifying = false;
                if (!ended) {
                    listeners.tell(value);
                }
            });
        }
    }

    /** Begins to close this with its client, which only logs a loss. */
    public final void startClosing() {
        startClosing(false);
    }

    private void startClosing(boolean throwsLoss) {
        if (ended) {
            left(false);
        } else if (!closing) {
            closing = true;
            silent = !throwsLoss;
            flush(() -> end(null));
        }
    }

    /**
     * Ends it now.
     *
     * @param reason an error, or null if it was closed on request
     */
    public final void end(@Nullable Failure reason) {
        if (ended) {
            return;
        }
        Failure loss = loss();
        untold.set(silent ? null : loss);
        ended = true;
        release();
        if (closing && reason == null) {
            left(!silent);
        }
        followers.cancelAll();
        Failure failure = reason != null ? reason : loss != null ? loss : wasClosed();
        for (PendingAnswer<?> answer : List.copyOf(pending)) {
            answer.failed(failure);
        }
        if (reason == null && loss == null) {
            closed.complete(null);
        } else {
            closed.completeExceptionally(new ServiceException(failure));
        }
        onEnd.run();
    }

    private Failure wasClosed() {
        return Failure.permanent(0, name + " was closed");
    }

    private void requireOpen() {
        if (ended) {
            Failure reason = readableAfter;
            throw new IllegalStateException(name + " is closed" + (reason == null ? "" : ": " + reason.message()));
        }
    }
}
