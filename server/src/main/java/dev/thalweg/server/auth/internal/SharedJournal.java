package dev.thalweg.server.auth.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/**
 * The journal of a service, for threads that may block.
 *
 * @param owner runs the calls and outcomes of the journal one at a time
 */
public record SharedJournal(Journal journal, Executor owner) {
    private static final int LIMIT_SECONDS = 30;

    /** Calls the journal and waits for the result. */
    public <T> T ask(BiConsumer<Journal, Outcome<T>> call) throws IOException {
        CompletableFuture<T> answer = new CompletableFuture<>();
        owner.execute(() -> call.accept(journal, new Outcome<>() {
            @Override
            public void succeeded(T value) {
                answer.complete(value);
            }

            @Override
            public void failed(Failure failure) {
                answer.completeExceptionally(new IOException(failure.message()));
            }
        }));
        try {
            return answer.get(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause() == null ? null : e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("the journal did not respond within " + LIMIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the journal", e);
        }
    }
}
