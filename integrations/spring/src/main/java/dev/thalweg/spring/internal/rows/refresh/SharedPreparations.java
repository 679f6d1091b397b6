package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.server.storage.DocumentKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the requests for a token and for the contents of a document share one preparation. A page sends both at once, and
 * each would load the document and read its rows. Thread-safe.
 */
public final class SharedPreparations {
    /** The two requests of a page. */
    public enum Request {
        TOKEN, CONTENTS
    }

    private record Key(DocumentKey document, List<String> scopes) {}

    /** @param permitted is null if the preparation has failed, or has found no rows */
    private record Offer(Request by, CompletableFuture<@Nullable List<String>> permitted) {}

    private final Map<Key, Offer> offers = new ConcurrentHashMap<>();
    private final Executor expiry;

    /** @param maxAge since its beginning, for which a preparation is shared */
    public SharedPreparations(Duration maxAge) {
        expiry = CompletableFuture.delayedExecutor(maxAge.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    }

    /**
     * Runs a preparation, or waits for a recent one of the other request that nobody else has used.
     *
     * @param preparation returns the permitted scopes, or null if the rows are missing
     */
    public @Nullable List<String> run(Request request, DocumentKey document, List<String> scopes,
            Supplier<@Nullable List<String>> preparation) {
        Key key = new Key(document, List.copyOf(scopes));
        Offer own = new Offer(request, new CompletableFuture<>());
        Offer other;
        synchronized (this) {
            other = offers.put(key, own);
            if (other != null && other.by() != request) {
                offers.remove(key);
            }
        }
        if (other != null && other.by() != request) {
            // A token that has been issued may be one of the previous page, which asks for further ones.
            boolean isOver = other.by() == Request.TOKEN && other.permitted().isDone();
            List<String> shared = isOver ? null : other.permitted().join();
            return shared != null ? shared : preparation.get();
        }
        expiry.execute(() -> offers.remove(key, own));
        List<String> permitted = null;
        try {
            permitted = preparation.get();
            return permitted;
        } finally {
            own.permitted().complete(permitted);
        }
    }
}
