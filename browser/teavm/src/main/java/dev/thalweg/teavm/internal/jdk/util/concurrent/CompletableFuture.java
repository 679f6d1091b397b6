package dev.thalweg.teavm.internal.jdk.util.concurrent;

import dev.thalweg.web.platform.BrowserTimers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Stands in for the class of the JDK, without threads. A call of a method that is missing here fails the build. */
@SuppressWarnings("NullAway") // The signatures of the JDK have no nullness annotations.
public class CompletableFuture<T> implements Future<T>, CompletionStage<T> {
    private boolean done;
    private T value;
    private Throwable failure;
    private final List<Dependent> dependents = new ArrayList<>(0);

    /** A task that waits for a future, and that may settle the next one. */
    private record Dependent(CompletableFuture<?> next, Runnable task) {}

    public CompletableFuture() {}

    public static <U> CompletableFuture<U> completedFuture(U value) {
        CompletableFuture<U> future = new CompletableFuture<>();
        future.complete(value);
        return future;
    }

    public static <U> CompletableFuture<U> failedFuture(Throwable failure) {
        CompletableFuture<U> future = new CompletableFuture<>();
        future.completeExceptionally(failure);
        return future;
    }

    public static CompletableFuture<Void> allOf(CompletableFuture<?>... futures) {
        List<CompletableFuture<?>> all = List.of(futures);
        CompletableFuture<Void> result = new CompletableFuture<>();
        int[] left = {all.size() + 1};
        Runnable count = () -> {
            if (--left[0] == 0) {
                Throwable first = null;
                for (CompletableFuture<?> each : all) {
                    first = first == null ? each.failure : first;
                }
                result.settle(null, wrapped(first));
            }
        };
        all.forEach(each -> each.after(result, count));
        count.run();
        return result;
    }

    public static CompletableFuture<Object> anyOf(CompletableFuture<?>... futures) {
        CompletableFuture<Object> result = new CompletableFuture<>();
        for (CompletableFuture<?> each : futures) {
            result.follow(each);
        }
        return result;
    }

    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CompletableFuture<>();
    }

    public boolean complete(T result) {
        return finish(result, null);
    }

    public boolean completeExceptionally(Throwable reason) {
        return finish(null, Objects.requireNonNull(reason));
    }

    @Override
    public boolean cancel(boolean interrupt) {
        return finish(null, new CancellationException()) || isCancelled();
    }

    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        return unlessDoneWithin(timeout, unit, () -> completeExceptionally(new TimeoutException()));
    }

    public CompletableFuture<T> completeOnTimeout(T result, long timeout, TimeUnit unit) {
        return unlessDoneWithin(timeout, unit, () -> complete(result));
    }

    private CompletableFuture<T> unlessDoneWithin(long timeout, TimeUnit unit, Runnable task) {
        after(this, new BrowserTimers().schedule((double) unit.toMillis(timeout), task)::cancel);
        return this;
    }

    @Override
    public boolean isCancelled() {
        return failure instanceof CancellationException;
    }

    @Override
    public boolean isDone() {
        return done;
    }

    public boolean isCompletedExceptionally() {
        return failure != null;
    }

    public T join() {
        requireDone();
        if (failure != null) {
            throw failure instanceof CancellationException cancelled ? cancelled : wrapped(failure);
        }
        return value;
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        requireDone();
        if (failure != null && !isCancelled()) {
            Throwable cause = wrapped(failure).getCause();
            throw new ExecutionException(cause == null ? failure : cause);
        }
        return join();
    }

    public T getNow(T absent) {
        return done ? join() : absent;
    }

    @Override
    public CompletableFuture<T> toCompletableFuture() {
        return this;
    }

    public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> function) {
        return derive(next -> next.settle(function.apply(value, failure), null));
    }

    public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> function) {
        return derive(next -> next.settle(failure == null ? function.apply(value) : null, wrapped(failure)));
    }

    public CompletableFuture<T> copy() {
        return thenApply(same -> same);
    }

    public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
        return thenApply(result -> {
            action.accept(result);
            return null;
        });
    }

    public CompletableFuture<Void> thenRun(Runnable action) {
        return thenAccept(_ -> action.run());
    }

    public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> function) {
        return derive(next -> {
            if (failure == null) {
                next.follow(function.apply(value).toCompletableFuture());
            } else {
                next.settle(null, wrapped(failure));
            }
        });
    }

    public <U, V> CompletableFuture<V> thenCombine(CompletionStage<? extends U> other,
            BiFunction<? super T, ? super U, ? extends V> function) {
        CompletableFuture<? extends U> second = other.toCompletableFuture();
        return allOf(this, second).thenApply(_ -> function.apply(value, second.value));
    }

    public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> function) {
        return handle((result, reason) -> reason == null ? result : function.apply(reason));
    }

    public CompletableFuture<T> exceptionallyCompose(Function<Throwable, ? extends CompletionStage<T>> function) {
        return derive(next -> next.follow(failure == null ? this : function.apply(failure).toCompletableFuture()));
    }

    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        return derive(next -> {
            try {
                action.accept(value, failure);
            } catch (Throwable e) {
                if (failure == null) {
                    throw e;
                }
            }
            next.settle(value, wrapped(failure));
        });
    }

    private <U> CompletableFuture<U> derive(Consumer<CompletableFuture<U>> step) {
        CompletableFuture<U> next = newIncompleteFuture();
        after(next, () -> {
            try {
                if (!next.done) {
                    step.accept(next);
                }
            } catch (Throwable e) {
                next.settle(null, wrapped(e));
            }
        });
        return next;
    }

    private void follow(CompletableFuture<? extends T> source) {
        source.after(this, () -> settle(source.value, wrapped(source.failure)));
    }

    private void after(CompletableFuture<?> next, Runnable task) {
        if (done) {
            task.run();
        } else {
            dependents.add(new Dependent(next, task));
        }
    }

    private void settle(T result, Throwable reason) {
        if (!done) {
            done = true;
            value = result;
            failure = reason;
        }
    }

    /* Like the JDK, this runs the latest dependent first, and a long chain needs no deep stack. */
    private boolean finish(T result, Throwable reason) {
        boolean first = !done;
        settle(result, reason);
        Deque<CompletableFuture<?>> path = new ArrayDeque<>();
        path.push(this);
        while (!path.isEmpty()) {
            CompletableFuture<?> last = path.peek();
            if (last.done && !last.dependents.isEmpty()) {
                Dependent dependent = last.dependents.removeLast();
                dependent.task.run();
                path.push(dependent.next);
            } else {
                path.pop();
            }
        }
        return first;
    }

    private void requireDone() {
        if (!done) {
            throw new IllegalStateException("in a page, only the method main can wait for a future: use thenAccept");
        }
    }

    private static CompletionException wrapped(Throwable reason) {
        return reason == null ? null
                : reason instanceof CompletionException same ? same : new CompletionException(reason);
    }
}
