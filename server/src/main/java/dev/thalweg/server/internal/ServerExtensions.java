package dev.thalweg.server.internal;

import dev.thalweg.server.ServerSettings;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.internal.http.EventLoops;
import dev.thalweg.server.internal.http.SocketEndpoint;
import dev.thalweg.server.internal.session.DocumentHost;
import dev.thalweg.server.internal.sync.SyncHost;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link ServerSettings} that only Thalweg's own services set.
 *
 * @param sockets    additional protocols for WebSockets by their path
 * @param documents  returns the host to which clients connect. Its argument hosts the documents of this process
 * @param localFirst the same for local-first documents. Its argument is a
 *                   {@link dev.thalweg.server.internal.sync.SyncService}
 * @param eventLoops the threads that handle connections, or null if the server starts its own ones. The program ends
 *                   them, after the server
 * @param prepare    receives the server before any client can connect
 */
public record ServerExtensions(Map<String, SocketEndpoint> sockets, UnaryOperator<DocumentHost> documents,
        UnaryOperator<SyncHost> localFirst, @Nullable EventLoops eventLoops, Consumer<ThalwegServer> prepare) {
    /** Those of a server that runs alone. */
    public static final ServerExtensions NONE = new ServerExtensions(Map.of(), UnaryOperator.identity(),
            UnaryOperator.identity(), null, server -> {});

    /** The superclass of {@link ServerSettings}. */
    public abstract static class Owner {
        protected abstract ServerExtensions extensions();

        protected abstract ServerSettings withExtensions(ServerExtensions others);
    }

    /** Returns the extensions of some settings. */
    public static ServerExtensions of(Owner settings) {
        return settings.extensions();
    }

    /** Returns settings with another protocol for WebSockets, at a path such as {@code /socket/websocket}. */
    public static ServerSettings withSocketEndpoint(Owner settings, String path, SocketEndpoint endpoint) {
        ServerExtensions old = of(settings);
        Map<String, SocketEndpoint> more = new HashMap<>(old.sockets);
        more.put(path, endpoint);
        return settings.withExtensions(
                new ServerExtensions(Map.copyOf(more), old.documents, old.localFirst, old.eventLoops, old.prepare));
    }

    /** Returns the settings for a node of a cluster, which has its own threads and hosts. */
    public static ServerSettings inCluster(Owner settings, EventLoops loops, UnaryOperator<DocumentHost> documents,
            UnaryOperator<SyncHost> localFirst) {
        ServerExtensions old = of(settings);
        return settings.withExtensions(new ServerExtensions(old.sockets, documents, localFirst, loops, old.prepare));
    }

    /** Returns settings with another {@link #localFirst}. */
    public static ServerSettings withLocalFirst(Owner settings, UnaryOperator<SyncHost> wrapper) {
        ServerExtensions old = of(settings);
        return settings
                .withExtensions(new ServerExtensions(old.sockets, old.documents, wrapper, old.eventLoops, old.prepare));
    }

    /** Returns settings with other {@link #eventLoops}. */
    public static ServerSettings withEventLoops(Owner settings, EventLoops loops) {
        ServerExtensions old = of(settings);
        return inCluster(settings, loops, old.documents, old.localFirst);
    }

    /** Returns settings with another {@link #prepare}. */
    public static ServerSettings withPrepare(Owner settings, Consumer<ThalwegServer> prepare) {
        ServerExtensions old = of(settings);
        return settings.withExtensions(
                new ServerExtensions(old.sockets, old.documents, old.localFirst, old.eventLoops, prepare));
    }
}
