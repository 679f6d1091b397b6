package dev.thalweg.spring.internal.rows;

import dev.thalweg.server.storage.DocumentKey;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the request for the contents of a document rely on that for its token. A page sends both at once, and each would
 * load the document and read its rows. Thread-safe.
 */
final class SharedPreparations {
    /* Whether the preparation has found the rows, and has succeeded. */
    private final Map<DocumentKey, CompletableFuture<Boolean>> recent = new ConcurrentHashMap<>();
    private final Executor expiry;

    /** @param maxAge since its beginning, for which a preparation is shared */
    SharedPreparations(Duration maxAge) {
        expiry = CompletableFuture.delayedExecutor(maxAge.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    }

    /** Runs the preparation for a token, which returns null if the rows are missing. */
    <T> @Nullable T run(DocumentKey document, Supplier<@Nullable T> preparation) {
        CompletableFuture<Boolean> succeeded = new CompletableFuture<>();
        recent.put(document, succeeded);
        expiry.execute(() -> recent.remove(document, succeeded));
        T result = null;
        try {
            result = preparation.get();
            return result;
        } finally {
            succeeded.complete(result != null);
        }
    }

    /** Waits for a recent preparation of a document. Returns false if there is none, or if it has not succeeded. */
    boolean await(DocumentKey document) {
        CompletableFuture<Boolean> succeeded = recent.get(document);
        return succeeded != null && succeeded.join();
    }
}
