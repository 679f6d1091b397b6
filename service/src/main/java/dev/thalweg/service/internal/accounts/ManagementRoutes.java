package dev.thalweg.service.internal.accounts;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.http.HttpEndpoint.Request;
import dev.thalweg.server.http.HttpEndpoint.Response;
import java.sql.SQLException;

/** Routes for administrators, and for owners and admins of tenants. Add them with {@link Accounts#endpoint}. */
@FunctionalInterface
public interface ManagementRoutes {
    /**
     * Returns the response. Blocks.
     *
     * @param permissions of the caller, which the routes must check
     * @throws AccountException to respond with an error status
     * @throws ProtocolException when the request is invalid; the response has status 400
     */
    Response respond(Request request, Permissions permissions) throws AccountException, ProtocolException, SQLException;
}
