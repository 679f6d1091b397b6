package dev.thalweg.service.internal.accounts;

import java.util.Set;

/**
 * What a caller of administrative routes may see and change.
 *
 * @param actor id of the user for the audit log
 * @param address of the caller for the audit log, also behind proxies
 * @param administrator whether the caller manages the whole service
 * @param tenants the tenants of which the user is an owner or admin
 */
public record Permissions(String actor, String address, boolean administrator, Set<String> tenants) {
    public Permissions {
        tenants = Set.copyOf(tenants);
    }

    /** Returns whether the caller manages a tenant. */
    public boolean manages(String tenantId) {
        return administrator || tenants.contains(tenantId);
    }
}
