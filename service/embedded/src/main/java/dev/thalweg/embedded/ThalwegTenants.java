package dev.thalweg.embedded;

import dev.thalweg.embedded.internal.tenants.StoredTenant;
import dev.thalweg.embedded.internal.tenants.StoredTenant.State;
import dev.thalweg.embedded.internal.tenants.TenantDeletion;
import dev.thalweg.embedded.internal.tenants.TenantRegistry;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.MigrationProgress;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.auth.internal.TenantIds;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The tenants of an embedded service, usually one for each customer. They share no documents, users or tokens. Tenants are
 * stored with the documents, so all instances of an application have the same ones. Thread-safe.
 *
 * <pre>{@code
 * Tenant acme = service.tenants().create("acme", TenantQuota.DEFAULT.withDocuments(100));
 * acme.client().open("plan").join();
 * }</pre>
 *
 * <p>Methods that use the storage block. If it fails, they throw a retryable {@link ServiceException}, and can be called
 * again.
 *
 * <p>In a cluster, a change of a tenant takes half a second, in which the other instances read it. Many changes can be
 * made concurrently. They are not part of the transactions of the application. The logger {@code audit} records each
 * change, export and import.
 *
 * @see EmbeddedService.Builder#multiTenant()
 */
public final class ThalwegTenants {
    private final TenantContext context;
    private final TenantRegistry registry;
    private final TenantDeletion deletion;
    private final ThalwegClient ofAll;
    private final Map<String, Tenant> tenants = new ConcurrentHashMap<>();

    ThalwegTenants(TenantContext context) {
        this.context = context;
        registry = context.registry();
        TenantFeeds feeds = new TenantFeeds(registry.first(), context.parts().store(), this::ids, this::clientOf);
        deletion = new TenantDeletion(registry, context.server(), context.parts(), feeds::remove);
        ofAll = context.clients().openForAll(registry.first(),
                context.server().access(DocumentAccess.manager(registry.first(), context.backend())), feeds);
    }

    void start() throws IOException {
        registry.watch(this::changed, context.parts().tables() != null);
    }

    void stop() {
        deletion.close();
        registry.close();
    }

    private void changed(String id) {
        StoredTenant stored = registry.find(id);
        ServerAccess.setQuota(context.server(), id, stored == null ? Map.of() : stored.quota());
        if (stored != null && stored.state() != State.ACTIVE) {
            ServerAccess.connections(context.server()).checkKeys();
        }
        Tenant known = tenants.get(id);
        if (known != null && known.isDeleted()) {
            tenants.remove(id);
            known.closeClients();
        }
        if (stored != null) {
            tenants.computeIfAbsent(id, absent -> new Tenant(context, deletion, stored));
            if (stored.state() == State.DELETING) {
                deletion.supervise(stored);
            }
        }
    }

    private @Nullable ThalwegClient clientOf(String id) {
        Tenant tenant = tenants.get(id);
        return tenant == null ? null : tenant.clientUnlessDeleted();
    }

    /** Like {@link #create(String, TenantQuota)}, with the quota of the service. */
    public Tenant create(String id) {
        return create(id, TenantQuota.DEFAULT);
    }

    /**
     * Creates a tenant. If it exists, it is returned unchanged, with the quota that it has.
     *
     * @param id 1 to 100 ASCII letters, digits, dots, dashes and underscores, beginning with a letter or digit
     * @throws IllegalArgumentException if the id is invalid
     * @throws ServiceException with the code 409 while a tenant with this id is being deleted
     */
    public Tenant create(String id, TenantQuota quota) {
        String problem = id.equals(registry.first()) ? null : TenantIds.problem(id);
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
        if (registry.first().startsWith(id + "/")) {
            throw new IllegalArgumentException("the tenants '" + id + "' and '" + registry.first()
                    + "' would share documents, because names of documents may contain slashes");
        }
        context.update("create", id, () -> {
            StoredTenant existing = registry.find(id);
            if (existing != null && existing.state() == State.DELETING) {
                throw TenantContext.refusal(409, "the tenant '" + id + "' is still being deleted");
            }
            return existing != null ? existing
                    : new StoredTenant(id, UUID.randomUUID().toString(), State.ACTIVE, quota.limits());
        });
        return get(id);
    }

    /**
     * Returns a tenant like {@link #find}.
     *
     * @throws ServiceException with the code 404 if there is none
     */
    public Tenant get(String id) {
        return find(id).orElseThrow(() -> TenantContext.refusal(404, "there is no tenant '" + id + "'"));
    }

    /** Returns a tenant, also one whose deletion has not ended. Only an unknown id needs the storage. */
    public Optional<Tenant> find(String id) {
        if (!tenants.containsKey(id)) {
            TenantContext.attempt("find", id, registry::refresh);
        }
        return Optional.ofNullable(tenants.get(id));
    }

    /** Returns the sorted ids of the tenants, with that of the builder and without those that are being deleted. */
    public List<String> ids() {
        return registry.all().stream().filter(tenant -> tenant.state() != State.DELETING).map(StoredTenant::id)
                .toList();
    }

    /**
     * Like {@link ThalwegClient#project}, for the documents of all present and future tenants.
     *
     * <p>It polls once for all tenants, and one instance is active for all of them. If an application begins to add
     * tenants, its projections keep the progress and the event ids of the builder's tenant. The added tenants wait
     * while the active instance is one that still has a single tenant.
     *
     * <p>The backlog is the sum of all tenants. If the database has documents of a tenant that the application has not
     * created, they count in the backlog, but are not handled.
     *
     * <p>Start one projection for all tenants, and not one on the client of each. Idle tenants then add no queries and
     * no platform threads.
     *
     * <p>Deleting a tenant calls the handler with a deleted state for each of the tenant's documents. Do not look the
     * tenant up in that call, because it may be gone. Wait until the backlog is gone before you reuse the id.
     */
    public RunningProjection project(Projection<?> projection) {
        return ofAll.project(projection);
    }

    /**
     * Like {@link ThalwegClient#migrate}, for the documents of all tenants.
     *
     * <p>It runs in four tenants at a time, including suspended ones, and {@code remaining()} counts only the tenants
     * that have begun. A tenant that is created or imported meanwhile is left to the next call.
     */
    public CompletableFuture<MigrationProgress> migrate(Migration<?> migration) {
        return ofAll.migrate(migration);
    }

    /** Like {@link ThalwegClient#deleteProjection}, for all tenants. */
    public CompletableFuture<Boolean> deleteProjection(String name) {
        return ofAll.deleteProjection(name);
    }

    /** Like {@link ThalwegClient#deleteMigration}, for all tenants. */
    public CompletableFuture<Boolean> deleteMigration(String name) {
        return ofAll.deleteMigration(name);
    }
}
