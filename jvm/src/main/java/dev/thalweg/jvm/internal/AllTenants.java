package dev.thalweg.jvm.internal;

import dev.thalweg.jvm.ThalwegClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Extends the projections and migrations of a client to the other tenants of a service in this process. Thread-safe. */
public interface AllTenants {
    /**
     * Returns a new consumer of a feed.
     *
     * @param hasRoom tells whether the caller can take many more entries of a tenant
     */
    FeedReader reader(String name, int pauseMillis, Predicate<String> hasRoom);

    /** Deletes the feeds with a name in all tenants, and completes with whether there was one. */
    CompletableFuture<Boolean> deleteFeeds(String name);

    /** Returns the ids of all tenants, including that of the client. */
    List<String> ids();

    /** Returns the backend's client of a tenant, or null if the tenant is unknown or being deleted. */
    @Nullable
    ThalwegClient client(String tenant);

    /** Returns whether a service document is stored. Blocks. */
    boolean exists(String tenant, String documentId) throws Exception;
}
