package dev.thalweg.server.internal;

import dev.thalweg.server.ServerException;
import dev.thalweg.server.auth.internal.Revocation.Target;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Takes over the revocations of users that one thread asks for while it handles a logout. Pages answer a revocation with a
 * request for a token, which must not have the cookies that the response to that logout is about to delete.
 */
public final class Postponement {
    /** Stores a revocation. */
    public interface Store {
        void revoke(Target target) throws ServerException;
    }

    private static final ThreadLocal<@Nullable Map<Target, Store>> CURRENT = new ThreadLocal<>();

    private Postponement() {}

    /** Collects the revocations of this thread until {@link #end}. */
    public static void begin() {
        if (CURRENT.get() == null) {
            CURRENT.set(new HashMap<>());
        }
    }

    /** Returns the collected revocations, which the caller must store. */
    public static Map<Target, Store> end() {
        Map<Target, Store> collected = CURRENT.get();
        CURRENT.remove();
        return collected == null ? Map.of() : collected;
    }

    /** Returns false if the caller must store a revocation at once. */
    public static boolean takes(Target target, Store store) {
        Map<Target, Store> collected = CURRENT.get();
        if (collected == null || target.user().isEmpty()) {
            return false;
        }
        collected.put(target, store);
        return true;
    }
}
