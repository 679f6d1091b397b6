package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Subscription;
import dev.thalweg.server.internal.session.Loop;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.EventLoop;
import io.netty.channel.IoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.Future;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The thread that exchanges messages with other nodes, and handles them and documents whose first client is on another
 * node. It also handles connections of clients: each message would otherwise wake a second thread.
 */
final class ClusterLoop implements Loop, Executor {
    private static final System.Logger LOG = SafeLog.of(ClusterLoop.class);

    private final EventLoop events;
    private final boolean epoll;
    private volatile boolean closed;

    /** @param events one of those that handle connections of clients */
    ClusterLoop(EventLoop events) {
        this.events = events;
        epoll = events instanceof IoEventLoop loop && loop.isIoType(EpollIoHandler.class);
    }

    /** Returns a listener whose connections this loop handles. */
    ServerBootstrap server() {
        return new ServerBootstrap().group(events)
                .channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
    }

    /** Returns a connection that this loop handles. */
    Bootstrap client() {
        return new Bootstrap().group(events).channel(epoll ? EpollSocketChannel.class : NioSocketChannel.class);
    }

    @Override
    public boolean inside() {
        return events.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        if (!closed) {
            events.execute(guarded(task));
        }
    }

    @Override
    public Subscription after(long millis, Runnable task) {
        if (closed) {
            return () -> {
            };
        }
        Future<?> future = events.schedule(guarded(task), millis, TimeUnit.MILLISECONDS);
        return () -> future.cancel(false);
    }

    private Runnable guarded(Runnable task) {
        return () -> {
            if (closed) {
                return;
            }
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "A task of the cluster failed", e);
            }
        };
    }

    /** Starts no further tasks. */
    void close() {
        closed = true;
    }
}
