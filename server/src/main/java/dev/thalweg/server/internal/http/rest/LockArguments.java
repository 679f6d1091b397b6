package dev.thalweg.server.internal.http.rest;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.LockRequest;
import java.util.List;
import java.util.Set;

/**
 * The body of a request to lock a document. A mistake in it is an error, because it would otherwise remove a condition.
 *
 * @param sequenceNumber after which there must be no edit, or {@link LockRequest#ANY}
 * @param except the parts that can still be edited
 */
record LockArguments(int sequenceNumber, List<String> except) {
    private static final String SEQUENCE_NUMBER = "sequenceNumber";
    private static final String EXCEPT = "except";
    /* Each part is a scope in the join message of each client. */
    private static final int MAX_PARTS = 100;
    private static final int MAX_NAME = 200;

    static LockArguments read(JsonObject body) throws ProtocolException {
        for (int i = 0; i < body.size(); i++) {
            String name = body.name(i);
            if (!name.equals(SEQUENCE_NUMBER) && !name.equals(EXCEPT)) {
                throw new ProtocolException("a lock has the members " + SEQUENCE_NUMBER + " and " + EXCEPT + ", not '"
                        + name.substring(0, Math.min(name.length(), MAX_NAME)) + "'");
            }
        }
        List<String> except = body.has(EXCEPT) ? body.array(EXCEPT).strings() : List.of();
        if (except.size() > MAX_PARTS) {
            throw new ProtocolException(EXCEPT + " has " + except.size() + " parts, the limit is " + MAX_PARTS);
        }
        for (String part : except) {
            if (part.isEmpty() || part.length() > MAX_NAME) {
                throw new ProtocolException("a part in " + EXCEPT + " has " + part.length()
                        + " characters, but must have 1 to " + MAX_NAME);
            }
        }
        return new LockArguments(
                body.has(SEQUENCE_NUMBER) ? body.integer(SEQUENCE_NUMBER, 0, LockRequest.ANY - 1) : LockRequest.ANY,
                except);
    }

    /** Throws if a member is among the names of a query, where it would be ignored. */
    static void requireNoneIn(Set<String> query) throws ProtocolException {
        if (query.contains(SEQUENCE_NUMBER) || query.contains(EXCEPT)) {
            throw new ProtocolException("a lock takes " + SEQUENCE_NUMBER + " and " + EXCEPT
                    + " in the body, not in the query");
        }
    }
}
