package dev.thalweg.spring.internal;

import dev.thalweg.jvm.ThalwegClient;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The embedded or the remote service of an application. */
sealed interface Service extends AutoCloseable permits LocalService, RemoteService {
    /** Whether the service can store edits, with details for operators. */
    record Status(boolean up, Map<String, Object> details) {}

    /** Returns the URL at which this process reaches the service. */
    String address();

    /** Returns the client of the backend, which is closed with this object. */
    ThalwegClient client();

    /** @param documentId null for all documents */
    void revoke(String userId, @Nullable String documentId);

    Status status();

    /** Returns whether the service runs rules of the application. */
    default boolean hasRules() {
        return false;
    }

    /** Sends the backend's pending edits and stops. Further calls do nothing. */
    @Override
    void close();
}
