package dev.thalweg.server;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.http.Endpoint;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The basic configuration of a service. {@link ServerSettings} contains the rest. Immutable; each {@code with} returns
 * a changed copy.
 *
 * @param host address to listen on
 * @param port port to listen on, 0 for any free one
 * @param tenants with the keys that sign their tokens
 * @param pages folder of the static pages, or null for {@code /site} on the class path
 * @param endpoints additional routes by path
 * @param eventLoops threads that handle connections, at least 1
 * @param entries validates signed entries before they are stored; replicas validate them in any case
 */
public record ServerOptions(String host, int port, Tenants tenants, @Nullable Path pages,
        Map<String, Endpoint> endpoints, int eventLoops, EntryCheck entries) {
    /**
     * {@code 127.0.0.1:7070}, the development tenant, and half as many event loops as there are
     * processors: the others are left to writes, reads and garbage collection. Signed entries are not validated by the
     * service.
     */
    public static final ServerOptions DEFAULT = new ServerOptions("127.0.0.1", 7070, Tenants.development(),
            null, Map.of(), Math.max(1, Runtime.getRuntime().availableProcessors() / 2),
            EntryCheck.FORM);

    public ServerOptions {
        if (port < 0 || port > 65_535 || eventLoops < 1) {
            throw new IllegalArgumentException("port must be from 0 to 65535 and eventLoops at least 1, were " + port
                    + " and " + eventLoops);
        }
        endpoints = Map.copyOf(endpoints);
    }

    /** Returns a copy with another address. */
    public ServerOptions withAddress(String otherHost, int otherPort) {
        return new ServerOptions(otherHost, otherPort, tenants, pages, endpoints, eventLoops, entries);
    }

    /** Returns a copy with other tenants. */
    public ServerOptions withTenants(Tenants others) {
        return new ServerOptions(host, port, others, pages, endpoints, eventLoops, entries);
    }

    /** Returns a copy with pages from a folder. */
    public ServerOptions withPages(@Nullable Path directory) {
        return new ServerOptions(host, port, tenants, directory, endpoints, eventLoops, entries);
    }

    /** Returns a copy with an additional route. */
    public ServerOptions withEndpoint(String path, Endpoint endpoint) {
        Map<String, Endpoint> more = new HashMap<>(endpoints);
        more.put(path, endpoint);
        return new ServerOptions(host, port, tenants, pages, more, eventLoops, entries);
    }

    /** Returns a copy with another number of event loops. */
    public ServerOptions withEventLoops(int count) {
        return new ServerOptions(host, port, tenants, pages, endpoints, count, entries);
    }

    /** Returns a copy with another validation of signed entries. */
    public ServerOptions withEntries(EntryCheck check) {
        return new ServerOptions(host, port, tenants, pages, endpoints, eventLoops, check);
    }
}
