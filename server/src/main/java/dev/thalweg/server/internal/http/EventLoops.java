package dev.thalweg.server.internal.http;

import dev.thalweg.server.internal.http.connection.AcceptedChannels;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The threads that handle the connections of a service. A program can pass them to
 * {@code ServerExtensions.withEventLoops} and handle other sockets on them as well, which needs fewer
 * switches between threads.
 */
public final class EventLoops implements AutoCloseable {
    private static final int STOP_SECONDS = 10;

    private final AcceptedChannels accepted = new AcceptedChannels();
    private final Vertx vertx;
    private final int count;

    /**
     * Starts the threads.
     *
     * @param count at least 1
     */
    public EventLoops(int count) {
        this.count = count;
        vertx = Vertx.builder().withTransport(accepted)
                .with(new VertxOptions().setEventLoopPoolSize(count).setWorkerPoolSize(1)
                        .setInternalBlockingPoolSize(1))
                .build();
    }

    /** Returns one of them, each in turn. */
    public EventLoop next() {
        return ((VertxInternal) vertx).nettyEventLoopGroup().next();
    }

    Vertx vertx() {
        return vertx;
    }

    AcceptedChannels accepted() {
        return accepted;
    }

    int count() {
        return count;
    }

    /** Closes everything that uses the threads, and ends them. */
    Future<Void> end() {
        return vertx.close();
    }

    /**
     * Closes everything that uses the threads, and ends them. Called after the service has stopped.
     *
     * @throws TimeoutException if this takes too long
     */
    @Override
    public void close() throws TimeoutException {
        end().await(STOP_SECONDS, TimeUnit.SECONDS);
    }
}
