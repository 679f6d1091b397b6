package dev.thalweg.service.internal.levee;

import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.internal.ServerExtensions;
import dev.thalweg.server.internal.http.EndpointSocket;
import dev.thalweg.server.internal.http.SocketEndpoint;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds the protocol of Levee's clients to a service. */
public final class Levee {
    /** The path of WebSockets, to which Phoenix's client appends the last segment. */
    public static final String PATH = "/socket/websocket";

    private Levee() {}

    /**
     * Returns settings with which clients of Levee can use documents. {@link LeveeAccounts} adds the routes of users and
     * tenants.
     */
    public static ServerSettings addTo(ServerSettings settings) {
        return ServerExtensions.withSocketEndpoint(settings, PATH, new Sockets()).withBriefHealth();
    }

    private static final class Sockets implements SocketEndpoint {
        @Override
        public boolean accepts(Map<String, String> query) {
            return serializer(query) != null;
        }

        @Override
        public Handler open(EndpointSocket socket, Map<String, String> query) {
            Serializer serializer = serializer(query);
            return new PhoenixSocket(socket, serializer == null ? Serializer.JSON : serializer);
        }

        private static @Nullable Serializer serializer(Map<String, String> query) {
            String version = query.getOrDefault("vsn", "1.0.0");
            return version.startsWith("2.0.") ? Serializer.JSON
                    : version.startsWith("3.0.") ? Serializer.MESSAGE_PACK : null;
        }
    }
}
