package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Routes of another package below {@code /api/accounts/tenants/TENANT/NAME}, for administrators and owners. */
@FunctionalInterface
public interface TenantEndpoint {
    /**
     * Returns the response, or null if there is no such route. May block.
     *
     * @param tenantId a tenant that exists
     * @param path segments below the name of the endpoint
     */
    @Nullable
    Response respond(Request request, String tenantId, List<String> path)
            throws AccountException, ProtocolException, SQLException;
}
