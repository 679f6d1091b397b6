package dev.thalweg.spring.internal;

import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.auth.internal.Revocation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The embedded or the remote service of an application. */
sealed interface Service extends AutoCloseable permits LocalService, RemoteService {
    /**
     * Whether the service can store edits, with details for operators.
     *
     * @param warnings what is wrong although it can
     */
    record Status(boolean up, Map<String, Object> facts, List<String> warnings) {
        Status with(List<String> more) {
            return new Status(up, facts, Stream.concat(warnings.stream(), more.stream()).toList());
        }

        /* A warning must not be DOWN: a load balancer would take all instances out because of one document. */
        String code() {
            return !up ? "DOWN" : warnings.isEmpty() ? "UP" : "DEGRADED";
        }

        Map<String, Object> details() {
            Map<String, Object> details = new TreeMap<>(facts);
            if (!warnings.isEmpty()) {
                details.put("warnings", warnings);
            }
            return details;
        }
    }

    /** Returns the URL at which this process reaches the service. */
    String address();

    /** Returns the client of the backend, which is closed with this object. */
    ThalwegClient client();

    /** Returns a new client of a user, which may do only what some scopes permit. The caller closes it. */
    ThalwegClient client(DocumentTokens.Grant grant);

    /**
     * @param userId     empty for all users of the document
     * @param documentId null for all documents
     */
    void revoke(String userId, @Nullable String documentId);

    /** Revokes the tokens of a login that has ended, or else all tokens of its user. */
    void endLogin(Revocation.Target login) throws ServerException;

    Status status();

    /** Notes that an authorized user wants a document, for which a standby asks the instance that has them. */
    default void used() {}

    /** Returns whether clients reach the service through the port of the application. */
    default boolean sharesPort() {
        return false;
    }

    /** Returns whether the service runs rules of the application. */
    default boolean hasRules() {
        return false;
    }

    /** Returns what reads documents for pages, or null if the service is in another process. */
    default @Nullable PageContents contents(DocumentTokens tokens) {
        return null;
    }

    /** Sends the backend's pending edits and stops. Further calls do nothing. */
    @Override
    void close();
}
