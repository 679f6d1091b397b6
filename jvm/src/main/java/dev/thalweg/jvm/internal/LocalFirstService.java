package dev.thalweg.jvm.internal;

import dev.thalweg.driver.ServiceFactory;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.sync.internal.Link;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** One client's access to a service without a URL that also has local-first documents. */
public interface LocalFirstService extends ServiceFactory {
    /** The failure of a service that cannot {@link #manage} documents. */
    Failure UNMANAGED = Failure.permanent(501, "this service cannot manage documents; use an EmbeddedService");

    /** Returns whether the client has the scope {@code doc:manage}. */
    default boolean manages() {
        return false;
    }

    /**
     * Performs a request that needs that scope. Called on the client's thread.
     *
     * @param target the id of the document or the name of the feed; empty if the request has none
     */
    default void manage(ManagementRequest request, String target, JsonObject arguments, Outcome<JsonObject> outcome) {
        outcome.failed(UNMANAGED);
    }

    /** Returns the transport to a document. Called on the client's thread. */
    Link.Transport transport(String name);

    /** Returns the name that other clients see in the presence of a document, or an empty text. */
    String userName();

    /** Returns the id of the tenant, or an empty text if that is unknown. */
    default String tenantId() {
        return "";
    }

    /** Returns whether the application has added the tenant to the first one of its embedded service. */
    default boolean addedTenant() {
        return false;
    }

    /** Returns the tenants that the projections and migrations of the client cover, or null for only its own. */
    default @Nullable AllTenants allTenants() {
        return null;
    }

    /** Returns whether the client joins a service document only with its first edit. */
    default boolean joinsOnEdit() {
        return false;
    }

    /** Returns for how long a document that is closed waits for acknowledgements, or null for the usual time. */
    default @Nullable Duration closeTime() {
        return null;
    }
}
