package dev.thalweg.spring.internal;

import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.internal.DocumentTokens.Refusal;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.Authentication;

/** Finds the tenant of a request, in an application that has a resolver. */
record UserTenants(TenantResolver resolver, Supplier<ThalwegTenants> tenants) {
    /**
     * Returns the tenant of a user.
     *
     * @param requested the one that the page asks for, or null
     * @param mismatch the status if the user may not work in that one
     */
    Tenant select(Authentication user, @Nullable String requested, int mismatch) throws Refusal {
        if (requested != null && !resolver.permits(user, requested)) {
            throw new Refusal(mismatch, "You are not logged in to this organization");
        }
        String id = requested != null ? requested
                : resolver.tenantOf(user).orElseThrow(() -> new Refusal(403, "You belong to no organization"));
        return tenants.get().find(id).filter(tenant -> !tenant.isDeleted()).orElseThrow(
                () -> new Refusal(403, "The tenant '" + id + "' has not been created, or was deleted"));
    }
}
