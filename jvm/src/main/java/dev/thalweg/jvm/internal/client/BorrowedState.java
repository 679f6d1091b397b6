package dev.thalweg.jvm.internal.client;

import dev.thalweg.container.internal.versions.UpdatedContainer;
import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.internal.platform.ClientThread;
import dev.thalweg.schema.DocumentType;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a document, which does not change until it is closed. Thread-safe.
 *
 * @param <T> the data types in it
 */
public final class BorrowedState<T> implements AutoCloseable {
    private final ClientThread platform;
    private final KeptStates states;
    private final KeptStates.Key key;
    private final UpdatedContainer state;
    private final T value;
    private final int sequenceNumber;
    /* Used on the client's thread. */
    private boolean closed;

    /** Called on the client's thread. */
    BorrowedState(ClientThread platform, KeptStates states, KeptStates.Key key, UpdatedContainer state,
            DocumentType<T> type) {
        this.platform = platform;
        this.states = states;
        this.key = key;
        this.state = state;
        value = type.in(state.container());
        sequenceNumber = state.container().sequenceNumber();
    }

    public int sequenceNumber() {
        return sequenceNumber;
    }

    public <R extends @Nullable Object> R read(Function<? super T, ? extends R> reader) {
        return platform.<R>runAndWait(() -> {
            requireOpen();
            return states.<R>returned(state, reader.apply(value));
        });
    }

    public CompletableFuture<byte[]> readBlob(Handle handle) {
        return platform.runAndWait(() -> {
            requireOpen();
            return platform.<byte[]>ask(outcome -> state.container().readBlob(handle, outcome));
        });
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("document " + key.documentId() + " is closed");
        }
    }

    @Override
    public void close() {
        platform.execute(() -> {
            if (!closed) {
                closed = true;
                states.giveBack(key, state);
            }
        });
    }
}
