package dev.thalweg.jvm;

import dev.thalweg.dds.Listener;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Replicated state that all threads of a program can use.
 *
 * <p>The functions that are passed to its methods run one at a time, on the client's thread. They must not block, not even on
 * a lock. The value may be used only inside them; editing it elsewhere throws an {@link IllegalStateException}. After
 * {@link #close} all methods throw an {@link IllegalStateException}.
 *
 * @param <T> the value
 */
public interface Shared<T> extends AutoCloseable {
    /**
     * The result of a callback method as a future; pass it wherever an {@link Outcome} or a {@link Listener} is expected.
     *
     * @param <R> the type of the result
     */
    interface Answer<R extends @Nullable Object> extends Outcome<R>, Listener<R> {}

    /**
     * Returns what a function returns for the value. A local-first document, or a document without access, stays readable
     * after a failure has closed it.
     */
    <R extends @Nullable Object> R read(Function<? super T, ? extends R> function);

    /**
     * Edits the value. The edits are applied locally when this returns.
     *
     * @param edits if it throws, so does this method. A document then has none of its edits, while a replicated store
     *              keeps those that were made before
     */
    void edit(Consumer<? super T> edits);

    /**
     * Calls a method that reports its result to a callback.
     *
     * @param question gets the value and the callback
     * @return the result; fails with a {@link ServiceException} if there is none, also when this is closed or
     *         becomes read-only before
     */
    <R extends @Nullable Object> CompletableFuture<R> ask(
            BiConsumer<? super T, ? super Answer<R>> question);

    /**
     * Notifies a listener after changes, local and remote: once for all that were made in one turn of the client's
     * thread. This includes the data structures of a document that are reached through handles.
     */
    Subscription subscribe(Consumer<? super T> listener);

    /**
     * Returns a future that completes after {@link #close}, and fails with a {@link ServiceException} when this was closed for
     * another reason, such as a token that is not valid any more, or if closing has lost edits.
     */
    CompletableFuture<@Nullable Void> closed();

    /**
     * Sends the edits that are pending, for at most 5 seconds and not while disconnected, and closes this. Results that are still
     * pending fail with a {@link ServiceException}. On the client's own thread, returns before that is done. Clients of an
     * embedded service wait for up to 30 seconds.
     *
     * <p>This method does not throw for a draft or a detached document. Nor does it throw if the client or the embedded
     * service was closed first: lost edits are then logged, and {@link #closed} fails.
     *
     * @throws ServiceException if an edit of a document is neither at the service nor in a store on the device, and no
     *                          listener, {@code synced} or {@code submit} has reported that. The document is closed
     *                          nevertheless. On the client's own thread, {@link #closed} fails instead
     */
    @Override
    void close();
}
