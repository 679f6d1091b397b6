package dev.thalweg.container;

import dev.thalweg.protocol.Client;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The connected clients, including read-only ones. It is updated by the initial list from the service, its signals, and
 * sequenced joins and leaves. While the container is disconnected, it does not change.
 */
public interface Audience {
    /** Returns a read-only view of all clients by client id, in the order in which they were added. */
    Map<String, Client> members();

    /** Returns a client by its id, or null if it is unknown. */
    @Nullable
    Client member(String clientId);
}
