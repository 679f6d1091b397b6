package dev.thalweg.jvm;

import dev.thalweg.dds.Listener;
import dev.thalweg.platform.EventSource;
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
     * thread. This includes the data structures of a document that are reached through handles. Once the program has asked a tree
     * {@linkplain dev.thalweg.schema.TypedNode#hasPendingEdits() for pending edits}, their acknowledgement counts as a change.
     */
    Subscription subscribe(Consumer<? super T> listener);

    /**
     * Notifies a listener of the events of one data structure, local and remote, as they happen.
     *
     * {@snippet :
     * board.subscribe(Board::cells, MapEvent.ValueChanged.class, event -> IO.println(event.key()));
     * }
     *
     * <p>If the document is loaded again, the listener gets the events of the new structure. No event describes how that differs
     * from the old one, so use {@link #follow} to keep a copy.
     *
     * @param source returns the structure, such as a map, a string, a tree or a typed view. For a local-first text, it is
     *               {@code RichText::collaborative}
     * @param type   the class of the events, or their interface for all of them
     * @return can be cancelled on any thread
     */
    default <E> Subscription subscribe(Function<? super T, ? extends EventSource<? super E>> source, Class<E> type,
            Consumer<? super E> listener) {
        return follow(value -> source.apply(value).listen(event -> {
            if (type.isInstance(event)) {
                listener.accept(type.cast(event));
            }
        }));
    }

    /**
     * Keeps something attached to the value, such as a view or the binding of a text area. A document gets new data structures
     * when it is loaded again, for example after a long time offline, and the old ones no longer change.
     *
     * @param start is called now and for each later value. The subscription that it returns is cancelled on the client's thread:
     *              before the next call, and when this is closed. If the first call throws, so does this method; the exceptions
     *              of later calls are logged
     * @return cancels that subscription and prevents further calls; can be cancelled on any thread
     */
    Subscription follow(Function<? super T, ? extends Subscription> start);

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
