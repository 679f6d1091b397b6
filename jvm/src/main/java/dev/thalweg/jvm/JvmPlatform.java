package dev.thalweg.jvm;

import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Platform;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a client on the JVM: one thread on which everything of the client runs, with timers, sockets and
 * HTTP whose results arrive on that thread.
 *
 * <p>Containers and their objects may be used on this thread only: enter it with {@link #call} or {@link #ask}, and do
 * not block it. Futures complete on this thread, too, so use the {@code Async} methods of {@link CompletableFuture} for
 * long computations.
 */
public final class JvmPlatform implements AutoCloseable {
    private final ClientThread thread = new ClientThread();

    /** Creates a platform with a thread of its own. */
    public JvmPlatform() {}

    /** Returns the interfaces for the core. */
    public Platform platform() {
        return thread.platform();
    }

    /**
     * Returns an executor that runs tasks one after another on the client's thread. Exceptions are logged and do not
     * affect later tasks.
     */
    public Executor executor() {
        return thread.executor();
    }

    /**
     * Runs a task on the client's thread.
     *
     * @return its result, or what it threw; fails with a {@link ServiceException} if the platform is closed before, and is
     *         cancelled if it is closed already
     */
    public <T extends @Nullable Object> CompletableFuture<T> call(Callable<T> task) {
        return thread.call(task);
    }

    /** Runs a task on the client's thread. */
    public CompletableFuture<@Nullable Void> run(Runnable task) {
        return thread.run(task);
    }

    /**
     * Starts an asynchronous operation on the client's thread.
     *
     * @return its result, or a {@link ServiceException}
     */
    public <T extends @Nullable Object> CompletableFuture<T> ask(Consumer<Outcome<T>> question) {
        return thread.ask(question);
    }

    /**
     * Sends pending data, closes all sockets and ends the thread. Pending requests and futures fail with a
     * {@link ServiceException}. Returns when everything is closed, or immediately if called on the client's thread.
     */
    @Override
    public void close() {
        thread.close();
    }
}
