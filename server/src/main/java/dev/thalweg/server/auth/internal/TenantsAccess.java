package dev.thalweg.server.auth.internal;

import dev.thalweg.server.auth.Tenants;
import org.jspecify.annotations.Nullable;

/** Connects {@link Tenants} with what stores their revocations. */
public final class TenantsAccess {
    private TenantsAccess() {}

    /** The superclass of {@code Tenants}. */
    public abstract static class Owner {
        protected abstract Tenants withAuthority(Authority other);

        protected abstract @Nullable Authority authority();
    }

    /** Returns the same tenants with revocations. */
    public static Tenants withAuthority(Owner tenants, Authority other) {
        return tenants.withAuthority(other);
    }

    /** Returns what stores the revocations, or null. */
    public static @Nullable Authority authority(Owner tenants) {
        return tenants.authority();
    }
}
