package dev.thalweg.jvm;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.schema.DocumentType;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a document, which does not change until it is closed. Thread-safe.
 *
 * @param <T> the data types in it
 */
final class BorrowedState<T> implements AutoCloseable {
    private final JvmPlatform platform;
    private final KeptStates states;
    private final Container container;
    private final T value;
    private final int sequenceNumber;
    private final Runnable giveBack;
    /* Used on the client's thread. */
    private boolean closed;

    /** Called on the client's thread, as {@code giveBack} is later. */
    BorrowedState(JvmPlatform platform, KeptStates states, Container container, DocumentType<T> type,
            Runnable giveBack) {
        this.platform = platform;
        this.states = states;
        this.container = container;
        this.giveBack = giveBack;
        value = type.in(container);
        sequenceNumber = container.sequenceNumber();
    }

    int sequenceNumber() {
        return sequenceNumber;
    }

    <R extends @Nullable Object> R read(Function<? super T, ? extends R> reader) {
        return platform.<R>runAndWait(() -> {
            requireOpen();
            return states.<R>returned(container, reader.apply(value));
        });
    }

    CompletableFuture<byte[]> readBlob(Handle handle) {
        return platform.runAndWait(() -> {
            requireOpen();
            return platform.<byte[]>ask(outcome -> container.readBlob(handle, outcome));
        });
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("document " + container.documentId() + " is closed");
        }
    }

    @Override
    public void close() {
        platform.execute(() -> {
            if (!closed) {
                closed = true;
                giveBack.run();
            }
        });
    }
}
