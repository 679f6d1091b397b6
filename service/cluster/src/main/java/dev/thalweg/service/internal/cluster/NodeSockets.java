package dev.thalweg.service.internal.cluster;

import dev.thalweg.jvm.internal.SafeLog;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges chunks of bytes with other nodes over TCP. Each direction has a connection of its own. Chunks are lost when it
 * fails. Used on the loop of the cluster only.
 */
/*
 * Pekko's remoting passes each message through many stages and threads, which costs more than the operations of clients.
 * So Pekko only transfers what it needs to manage the cluster. Both use the same port: a connection that does not begin
 * with MAGIC_TLS is forwarded to Pekko, which listens on the loopback interface. Pekko does its own TLS
 * handshake, so that its port is as protected as this one.
 */
final class NodeSockets implements AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(NodeSockets.class);
    /** The first bytes of a connection on which a TLS handshake follows. */
    static final int MAGIC_TLS = 0x5448_5753;
    /* The first byte of TLS. */
    private static final byte HANDSHAKE = 22;
    private static final int HANDSHAKE_MILLIS = 5000;
    private static final int CLOSE_MILLIS = 100;
    private static final int MAX_WARNINGS = 100;
    private static final int CONNECT_MILLIS = 1000;
    private static final int MAX_CHUNK = 1 << 20;

    private final ClusterLoop loop;
    private final String self;
    private final InetAddress host;
    private final BiConsumer<String, byte[]> receiver;
    private final Map<String, ChannelFuture> connections = new HashMap<>();
    private final Set<String> rejected = new HashSet<>();
    /* The thread of the loop continues after the cluster, so every connection has to be closed. */
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final Channel listener;
    private volatile @Nullable Encryption encryption;
    /* 0 while connections are refused. */
    private volatile int pekkoPort;

    /**
     * Listens for other nodes, whose connections are closed until {@link #accept}.
     *
     * @param self the name of this node
     * @param address at which to listen
     * @param receiver called on the loop with the name of a node and a chunk that it has sent
     * @throws IOException if the address cannot be used
     */
    NodeSockets(ClusterLoop loop, String self, InetSocketAddress address, BiConsumer<String, byte[]> receiver)
            throws IOException {
        this.loop = loop;
        this.self = self;
        this.receiver = receiver;
        host = address.getAddress();
        ChannelFuture bound = loop.server()
                .option(ChannelOption.SO_REUSEADDR, true).childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        open.add(channel);
                        channel.pipeline().addLast(new Reception());
                    }
                }).bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        listener = bound.channel();
    }

    /**
     * Begins to exchange chunks. It can be called on any thread.
     *
     * @param port at which Pekko listens on the loopback interface
     */
    void accept(int port, Encryption tls) {
        encryption = tls;
        pekkoPort = port;
    }

    /** Exchanges no chunks until the next {@link #accept}. */
    void pause() {
        pekkoPort = 0;
    }

    /** Sends a chunk to a node, or loses it. */
    void send(String node, byte[] chunk) {
        if (pekkoPort == 0) {
            return;
        }
        ChannelFuture connection = connections.get(node);
        if (connection == null || connection.isDone() && !connection.channel().isActive()) {
            connection = connect(node);
            connections.put(node, connection);
        }
        if (connection.isSuccess()) {
            write(connection.channel(), chunk);
        } else {
            connection.addListener((ChannelFuture connected) -> {
                if (connected.isSuccess()) {
                    write(connected.channel(), chunk);
                }
            });
        }
    }

    private ChannelFuture connect(String node) {
        NodeAddress address = NodeAddress.parse(node);
        InetSocketAddress target = new InetSocketAddress(address.host(), address.port());
        ChannelFuture connection = client(new Failures()).connect(target, new InetSocketAddress(host, 0));
        byte[] name = self.getBytes(StandardCharsets.UTF_8);
        connection.addListener((ChannelFuture connected) -> {
            if (connected.isSuccess()) {
                ChannelFuture _ = connected.channel().write(Unpooled.buffer().writeInt(MAGIC_TLS));
                connected.channel().pipeline().addFirst(handler(Objects.requireNonNull(encryption).engine(true)));
                write(connected.channel(), new MessageWriter().number(NodeMessage.VERSION).bytes(name).toBytes());
            }
        });
        return connection;
    }

    private static SslHandler handler(SSLEngine engine) {
        SslHandler handler = new SslHandler(engine);
        handler.setHandshakeTimeoutMillis(HANDSHAKE_MILLIS);
        handler.setCloseNotifyFlushTimeoutMillis(CLOSE_MILLIS);
        return handler;
    }

    private Bootstrap client(ChannelHandler handler) {
        return loop.client()
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        open.add(channel);
                        channel.pipeline().addLast(handler);
                    }
                });
    }

    private static void write(Channel channel, byte[] chunk) {
        ByteBuf frame = channel.alloc().ioBuffer(Integer.BYTES + chunk.length).writeInt(chunk.length).writeBytes(chunk);
        ChannelFuture _ = channel.writeAndFlush(frame, channel.voidPromise());
    }

    /** Closes the connection to a node. The next chunk opens a new one. */
    void disconnect(String node) {
        ChannelFuture connection = connections.get(node);
        if (connection == null) {
            return;
        }
        // It has a timeout of its own. If it began again and again, it might never end on a busy machine.
        SslHandler tls = connection.channel().pipeline().get(SslHandler.class);
        if (tls == null || tls.handshakeFuture().isDone()) {
            connections.remove(node);
            close(connection.channel());
        }
    }

    private void refuse(Channel channel, String reason) {
        String from = channel.remoteAddress() instanceof InetSocketAddress other ? other.getHostString() : "a machine";
        if (rejected.size() < MAX_WARNINGS && rejected.add(from + reason)) {
            LOG.log(System.Logger.Level.WARNING, "A connection from {0} to the port of the cluster was refused, because"
                    + " {1}", from, reason);
        }
        close(channel);
    }

    private static void close(Channel channel) {
        // Nothing depends on the result.
        ChannelFuture _ = channel.close();
    }

    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        open.close().awaitUninterruptibly();
    }

    /** Closes a connection that fails. */
    private static class Failures extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            LOG.log(System.Logger.Level.DEBUG, "A connection between nodes failed", failure);
            NodeSockets.close(context.channel());
        }
    }

    /** Finds out whether a new connection is for this class or for Pekko. */
    private final class Reception extends ByteToMessageDecoder {
        private boolean decided;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (decided || in.readableBytes() < Integer.BYTES) {
                return;
            }
            int port = pekkoPort;
            Encryption tls = encryption;
            int magic = in.getInt(in.readerIndex());
            boolean encrypted = magic == MAGIC_TLS || in.getByte(in.readerIndex()) == HANDSHAKE;
            if (port == 0 || tls == null || !encrypted) {
                decided = true;
                if (port == 0) {
                    NodeSockets.close(context.channel());
                } else {
                    refuse(context.channel(), "it is not encrypted");
                }
                return;
            }
            if (magic == MAGIC_TLS) {
                in.skipBytes(Integer.BYTES);
                context.pipeline().addLast(handler(tls.engine(false)),
                        new LengthFieldBasedFrameDecoder(MAX_CHUNK, 0, Integer.BYTES, 0, Integer.BYTES),
                        new Chunks());
                context.pipeline().remove(this);
                return;
            }
            Channel outside = context.channel();
            decided = true;
            outside.config().setAutoRead(false);
            client(new Forwarding(outside)).connect(InetAddress.getLoopbackAddress(), port)
                    .addListener((ChannelFuture connected) -> {
                        if (connected.isSuccess()) {
                            context.pipeline().addLast(new Forwarding(connected.channel()));
                            context.pipeline().remove(this);
                            outside.config().setAutoRead(true);
                        } else {
                            NodeSockets.close(outside);
                        }
                    });
        }
    }

    /** Forwards everything to another connection, and waits while that one is slow. */
    private static final class Forwarding extends Failures {
        private final Channel target;

        Forwarding(Channel target) {
            this.target = target;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            ChannelFuture _ = target.writeAndFlush(bytes, target.voidPromise());
            context.channel().config().setAutoRead(target.isWritable());
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            target.config().setAutoRead(context.channel().isWritable());
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            NodeSockets.close(target);
        }
    }

    /** Receives the chunks of one node, after its format and name. */
    private final class Chunks extends SimpleChannelInboundHandler<ByteBuf> {
        private String node = "";

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
            byte[] chunk = new byte[frame.readableBytes()];
            frame.readBytes(chunk);
            if (!node.isEmpty()) {
                receiver.accept(node, chunk);
                return;
            }
            MessageReader in = new MessageReader(chunk);
            byte version = in.number8();
            String name = in.text();
            if (version == NodeMessage.VERSION) {
                node = name;
                return;
            }
            if (rejected.add(name)) {
                LOG.log(System.Logger.Level.ERROR, "{0} sends messages in format {1}, but this release only reads"
                        + " format {2}. Clients cannot use documents of the other node.", name, version,
                        NodeMessage.VERSION);
            }
            NodeSockets.close(context.channel());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
            if (failure.getCause() instanceof SSLHandshakeException) {
                refuse(context.channel(), "it does not have the credentials of this cluster");
                return;
            }
            // A node that stops can end its handshake, or reset a connection on which it has not read all records.
            LOG.log(node.isEmpty() || failure instanceof IOException ? System.Logger.Level.DEBUG
                    : System.Logger.Level.WARNING, "A connection of " + node + " failed", failure);
            NodeSockets.close(context.channel());
        }
    }
}
