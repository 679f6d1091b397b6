package dev.thalweg.driver;

import dev.thalweg.platform.Outcome;

/**
 * Provides the tokens with which a client authenticates to a service, for example by requesting them from the
 * application's server.
 */
@FunctionalInterface
public interface TokenProvider {
    /**
     * Requests a token. The client uses it until shortly before it expires or until the service rejects it.
     *
     * @param request the purpose of the token
     * @param outcome receives the JWT. A permanent failure with code 403 or 404 means that the user has no access, and
     *                closes an open document with code 403. One with code 401 means that the user has to log in, and
     *                closes it with code 401; a store keeps its edits. After other failures, it asks again
     */
    void token(Request request, Outcome<String> outcome);

    /**
     * The purpose of a token.
     *
     * @param tenantId   the tenant
     * @param documentId the document, empty if it is to be created. If that request is refused or fails with 404,
     *                   and the document has a chosen id, a request with this id follows
     * @param refresh    whether the previous token was rejected or is about to expire, and must not be returned again
     */
    record Request(String tenantId, String documentId, boolean refresh) {}
}
