package dev.thalweg.server.internal.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A connection that another server in this process has accepted. The service treats it like one of its own sockets,
 * with the same limits and timeouts.
 */
/*
 * A second socket in between would double the system calls of every message. Here, the event loop writes directly to the
 * other server's socket. Neither direction buffers much, so that the service notices slow clients and can pause fast ones.
 */
public final class ForwardedChannel extends AbstractChannel {
    /** The other server's side. Its methods are called on an event loop, and must not block. */
    public interface Client {
        /**
         * Sends some of the bytes, and advances their position. If any remain, {@link ForwardedChannel#writable} has to
         * be called when more can be sent.
         */
        void write(ByteBuffer bytes) throws IOException;

        /** Called when more can be received, after {@link ForwardedChannel#receive} has returned false. */
        void resume();

        /** Called once, when the connection has ended. */
        void closed();
    }

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int MAX_WAITING = 128 * 1024;
    private static final AtomicInteger NUMBERS = new AtomicInteger();

    private final ChannelConfig config = new DefaultChannelConfig(this) {
        /* Netty warns about each option of sockets that a channel does not know. */
        @Override
        public <T> boolean setOption(ChannelOption<T> option, T value) {
            var _ = super.setOption(option, value);
            return true;
        }
    };
    /* AcceptedChannels needs different addresses, also for requests that share a connection of HTTP/2. */
    private final InetSocketAddress local = new InetSocketAddress(InetAddress.getLoopbackAddress(),
            NUMBERS.incrementAndGet() & 0xffff);
    private final InetSocketAddress remote;
    private final Client client;
    private final Queue<byte[]> received = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicBoolean paused = new AtomicBoolean();
    private volatile boolean open = true;
    private volatile boolean ended;
    /* Used on the loop only, like the field below. */
    private boolean requested;
    private boolean reading;

    /** @param remote the address of the client */
    public ForwardedChannel(InetSocketAddress remote, Client client) {
        super(null);
        this.remote = remote;
        this.client = client;
    }

    /**
     * Passes bytes of the client to the service. One thread at a time can call this.
     *
     * @param bytes must not be changed afterwards
     * @return false if the caller has to wait for {@link Client#resume} before it passes more
     */
    public boolean receive(byte[] bytes) {
        received.add(bytes);
        boolean full = waiting.addAndGet(bytes.length) > MAX_WAITING;
        if (full) {
            paused.set(true);
        }
        onLoop(this::deliver);
        return !full;
    }

    /** Closes the connection after the service has read what it is willing to. Any thread can call this. */
    public void end() {
        ended = true;
        onLoop(this::deliver);
    }

    /** Continues to send. Any thread can call this. */
    public void writable() {
        onLoop(() -> unsafe().flush());
    }

    /* Until the channel is registered, there is no loop. It begins to read then. */
    private void onLoop(Runnable task) {
        try {
            if (isRegistered()) {
                eventLoop().execute(task);
            }
        } catch (RejectedExecutionException stopped) {
            doClose();
        }
    }

    @Override
    protected void doBeginRead() {
        requested = true;
        if (!reading && (ended || !received.isEmpty())) {
            // As with a socket, the handler that asks for more is not called before it returns.
            eventLoop().execute(this::deliver);
        }
    }

    private void deliver() {
        // Read first: everything that was received before the end is then in the queue.
        boolean last = ended;
        boolean any = false;
        reading = true;
        while (open && (requested || config.isAutoRead()) && !received.isEmpty()) {
            byte[] bytes = received.remove();
            waiting.addAndGet(-bytes.length);
            requested = false;
            any = true;
            pipeline().fireChannelRead(Unpooled.wrappedBuffer(bytes));
        }
        reading = false;
        if (any) {
            pipeline().fireChannelReadComplete();
        }
        if (last) {
            unsafe().close(voidPromise());
        } else if (received.isEmpty() && paused.compareAndSet(true, false)) {
            client.resume();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer queue) throws IOException {
        while (queue.current() instanceof ByteBuf buffer) {
            ByteBuffer bytes = buffer.nioBuffer();
            int length = bytes.remaining();
            client.write(bytes);
            int written = length - bytes.remaining();
            queue.progress(written);
            if (written < length) {
                buffer.skipBytes(written);
                break;
            }
            queue.remove();
        }
    }

    @Override
    protected Object filterOutboundMessage(Object message) {
        if (message instanceof ByteBuf) {
            return message;
        }
        throw new UnsupportedOperationException("only bytes can be forwarded, not " + message.getClass());
    }

    @Override
    protected synchronized void doClose() {
        if (open) {
            open = false;
            received.clear();
            client.closed();
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new UnsupportedOperationException("the connection exists already");
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress to, SocketAddress from, ChannelPromise promise) {
                promise.setFailure(new UnsupportedOperationException("the connection exists already"));
            }
        };
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return local;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return remote;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public boolean isActive() {
        return open;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
