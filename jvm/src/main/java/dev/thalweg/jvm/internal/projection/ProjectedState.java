package dev.thalweg.jvm.internal.projection;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.internal.client.BorrowedState;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state that a projection receives.
 *
 * @param document read-only and without a connection, or null if it has been deleted
 */
public record ProjectedState<T>(String tenantId, String documentId, int sequenceNumber, Set<String> users,
        @Nullable BorrowedState<T> document) implements Projection.State<T> {
    @Override
    public boolean deleted() {
        return document == null;
    }

    @Override
    public <R extends @Nullable Object> R read(Function<? super T, ? extends R> reader) {
        return existing().<R>read(reader);
    }

    @Override
    public byte[] readBlob(Handle handle) {
        try {
            return existing().readBlob(handle).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ServiceException failure ? failure : e;
        }
    }

    private BorrowedState<T> existing() {
        if (document == null) {
            throw new IllegalStateException("document " + documentId + " has been deleted; check deleted() first");
        }
        return document;
    }
}
