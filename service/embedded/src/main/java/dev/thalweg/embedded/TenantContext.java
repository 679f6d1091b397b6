package dev.thalweg.embedded;

import dev.thalweg.embedded.internal.ServiceParts;
import dev.thalweg.embedded.internal.tenants.StoredTenant;
import dev.thalweg.embedded.internal.tenants.TenantRegistry;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.platform.Failure;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.FollowedStream;
import dev.thalweg.server.internal.http.rest.AuditLog;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a service that its tenants use.
 *
 * @param backend the user of {@link Tenant#client()}
 * @param clustered whether other instances serve the same tenants
 */
record TenantContext(TenantRegistry registry, ThalwegServer server, ServiceParts parts, OwnClients clients,
        String backend, boolean clustered) {
    /** Work that uses the storage. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException, StoreException, ServerException, InterruptedException;
    }

    /** Reports a failure of the storage as one after which the caller can try again. */
    static void attempt(String action, String id, Work work) {
        try {
            work.run();
        } catch (IOException | StoreException | ServerException e) {
            throw unavailable(action, id, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(action, id, e);
        }
    }

    static ServiceException unavailable(String action, String id, Exception cause) {
        ServiceException failure = new ServiceException(
                Failure.temporary(503, "cannot " + action + " the tenant '" + id + "': " + cause.getMessage()));
        failure.initCause(cause);
        return failure;
    }

    static ServiceException refusal(int code, String message) {
        return new ServiceException(Failure.permanent(code, message));
    }

    /** Stores a change of a tenant, and gives the other instances the time to read it. */
    void update(String action, String id, Supplier<@Nullable StoredTenant> next) {
        attempt(action, id, () -> {
            if (registry.update(next)) {
                AuditLog.tenant(action, id);
                Thread.sleep(clustered ? 2L * FollowedStream.POLL_MILLIS : 0);
            }
        });
    }
}
