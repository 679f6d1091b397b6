package dev.thalweg.server.internal.http.rest;

import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.internal.http.route.Match;

/**
 * A request whose token has the permission of its route.
 *
 * @param reserved bytes of memory for a large object
 */
record RestCall(RestRequest request, Match<?> match, TokenClaims claims, long reserved) {
    /** Returns a parameter of the path. */
    String parameter(String name) {
        return match.parameter(name);
    }
}
