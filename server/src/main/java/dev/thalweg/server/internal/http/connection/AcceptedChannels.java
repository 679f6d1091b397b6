package dev.thalweg.server.internal.http.connection;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.transport.Transport;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Finds Netty's channel of an HTTP connection. The module of Vert.x does not export the method that returns it, so this
 * transport records the channels that servers accept, by their addresses. Thread-safe.
 */
public final class AcceptedChannels implements Transport {
    private final Transport actual;
    private final Map<Addresses, Channel> channels = new ConcurrentHashMap<>();
    private final List<Channel> listening = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();

    private record Addresses(String localHost, int localPort, String remoteHost, int remotePort) {
        static Addresses of(SocketAddress local, SocketAddress remote) {
            return new Addresses(local.hostAddress(), local.port(), remote.hostAddress(), remote.port());
        }
    }

    /** Uses the native transport of the machine if its library is present, and otherwise Java's. */
    public AcceptedChannels() {
        Transport preferred = Transport.nativeTransport();
        actual = preferred != null && preferred.available() ? preferred : Transport.NIO;
    }

    /** Returns the channel of a new connection, once. Returns null if it is closed already. */
    public @Nullable Channel take(HttpConnection connection) {
        SocketAddress local = connection.localAddress(true);
        SocketAddress remote = connection.remoteAddress(true);
        return local == null || remote == null ? null : channels.remove(Addresses.of(local, remote));
    }

    /**
     * Lets the servers take the connections that wait, and all later ones. Vert.x opens a port before it has a thread for it, and
     * would close those that arrive in between.
     */
    public void begin() {
        listening.forEach(server -> server.config().setAutoRead(true));
    }

    /** Lets a server handle a connection as if it had accepted it. Returns false if none listens. */
    public boolean accept(ForwardedChannel channel) {
        Channel[] servers = listening.toArray(Channel[]::new);
        if (servers.length == 0) {
            return false;
        }
        // Without a fixed port, each event loop has a server of its own.
        Channel server = servers[Math.floorMod(turn.getAndIncrement(), servers.length)];
        try {
            server.eventLoop().execute(() -> {
                if (server.isActive()) {
                    server.pipeline().fireChannelRead(channel);
                } else {
                    channel.unsafe().closeForcibly();
                }
            });
            return true;
        } catch (RejectedExecutionException stopped) {
            return false;
        }
    }

    @Override
    public String name() {
        return actual.name();
    }

    @Override
    public boolean available() {
        return actual.available();
    }

    @Override
    public Throwable unavailabilityCause() {
        return actual.unavailabilityCause();
    }

    /* A proxy also forwards the default methods that later versions of Vert.x add. */
    @Override
    public io.vertx.core.spi.transport.Transport implementation() {
        Class<io.vertx.core.spi.transport.Transport> type = io.vertx.core.spi.transport.Transport.class;
        Object target = actual.implementation();
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (proxy, method, arguments) -> {
                    for (int i = 0; arguments != null && i < arguments.length; i++) {
                        if (arguments[i] instanceof ServerBootstrap server) {
                            server.handler(new Recorder());
                        }
                    }
                    try {
                        return method.invoke(target, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    /** Sees each channel that a server accepts before Vert.x does. */
    private final class Recorder extends ChannelInboundHandlerAdapter {
        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            Channel server = context.channel();
            server.config().setAutoRead(false);
            listening.add(server);
            server.closeFuture().addListener(closed -> listening.remove(server));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            if (accepted instanceof Channel channel && channel.localAddress() instanceof InetSocketAddress local
                    && channel.remoteAddress() instanceof InetSocketAddress remote) {
                Addresses key = Addresses.of(SocketAddress.inetSocketAddress(local),
                        SocketAddress.inetSocketAddress(remote));
                channels.put(key, channel);
                channel.closeFuture().addListener(closed -> channels.remove(key, channel));
            }
            context.fireChannelRead(accepted);
        }
    }
}
