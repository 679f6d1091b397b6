package dev.thalweg.spring.internal.rows;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The roots with generated keys that one transaction of the application inserts.
 *
 * @param time          of the first one, in milliseconds since 1970
 * @param sessionTenant the tenant that Hibernate has for the transaction, if it has any
 * @param committed     completes with whether the rows exist
 */
public record Insertions(long time, @Nullable String sessionTenant, Set<String> keys,
        CompletableFuture<Boolean> committed) {
    public Insertions(@Nullable String sessionTenant) {
        this(System.currentTimeMillis(), sessionTenant, ConcurrentHashMap.newKeySet(), new CompletableFuture<>());
    }
}
