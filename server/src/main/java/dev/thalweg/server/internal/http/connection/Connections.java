package dev.thalweg.server.internal.http.connection;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.http.quota.OpenFiles;
import io.netty.channel.Channel;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * The TCP connections of a service. The number of those without a valid token is limited; one more closes the oldest of
 * them. So a client that presents its token promptly always gets a connection. Thread-safe.
 */
public final class Connections {
    private final ResourceLimits limits;
    private final FatalErrors fatal;
    private final int maxAnonymous;
    private final Semaphore compressed;
    private final Map<HttpConnection, Connection> open = new ConcurrentHashMap<>();
    private final Set<Connection> anonymous = new LinkedHashSet<>();

    public Connections(ResourceLimits limits, FatalErrors fatal) {
        this.limits = limits;
        this.fatal = fatal;
        maxAnonymous = (int) Math.max(1,
                Math.min(limits.get(Limit.MAX_ANONYMOUS_CONNECTIONS), OpenFiles.forConnections() / 4));
        compressed = new Semaphore(limits.getInt(Limit.COMPRESSION_MEMORY) / SocketCompression.MEMORY);
    }

    /** Called when a client has connected, on the connection's loop. */
    public void opened(HttpConnection http, AcceptedChannels accepted) {
        Channel channel = accepted.take(http);
        if (channel == null) {
            var _ = http.close();
            return;
        }
        Connection connection = new Connection(this, new NettyLoop(channel.eventLoop(), fatal), channel, limits);
        channel.attr(Connection.KEY).set(connection);
        new SocketCompression(channel, compressed, limits.getInt(Limit.MAX_FRAME), connection::isAuthenticated)
                .install();
        open.put(http, connection);
        anonymous(connection);
        channel.closeFuture().addListener(closed -> {
            open.remove(http);
            synchronized (anonymous) {
                anonymous.remove(connection);
            }
        });
    }

    /** Returns the connection of a request, or null if it is closed, so that the request cannot be answered. */
    public @Nullable Connection of(HttpServerRequest request) {
        return open.get(request.connection());
    }

    /** Called when a connection has no valid token, or has completed the request with it. */
    void anonymous(Connection connection) {
        Connection oldest = null;
        synchronized (anonymous) {
            anonymous.add(connection);
            if (anonymous.size() > maxAnonymous) {
                Iterator<Connection> first = anonymous.iterator();
                oldest = first.next();
                first.remove();
            }
        }
        if (oldest != null) {
            oldest.evict();
        }
    }

    /** Called when a connection has presented a valid token. */
    void authenticated(Connection connection) {
        synchronized (anonymous) {
            anonymous.remove(connection);
        }
    }

    /** Returns the number of connections without a valid token. */
    int anonymous() {
        synchronized (anonymous) {
            return anonymous.size();
        }
    }
}
