package dev.thalweg.bench.load;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.ConnectRequest;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.wire.internal.ClientEvent;
import dev.thalweg.wire.internal.ServerFrames;
import dev.thalweg.wire.internal.SessionStep;
import dev.thalweg.wire.internal.SocketIoServerSession;
import dev.thalweg.wire.internal.SocketIoTiming;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.websocketx.WebSocketFrameEncoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.internal.http.WebSocketInternal;
import java.nio.charset.StandardCharsets;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A server that forwards the operations of each client unchanged to all clients of the document. It does not parse,
 * order or check them, and thus shows the cost of sending the frames. If it has a database, it first stores them with a
 * {@link BareInsert}, in groups like the service. It sends like the service: with native sockets, as many event
 * loops, each frame encoded once for all receivers, and one system call for all frames that wait for a socket.
 */
public final class BareFanOut {
    private static final int MOST_FRAMES = 256;

    /* The receivers of each document by event loop. Each list is used on its loop only. */
    private final Map<String, Map<EventExecutor, List<ChannelHandlerContext>>> documents = new ConcurrentHashMap<>();
    private final @Nullable BareInsert database;
    private final ExecutorService writer = Executors.newSingleThreadExecutor();

    private BareFanOut(@Nullable BareInsert database) {
        this.database = database;
    }

    /**
     * Starts the server on 127.0.0.1.
     *
     * @param arguments the port, and optionally the JDBC URL of a database
     */
    public static void main(String[] arguments) throws InterruptedException, SQLException {
        int port = Integer.parseInt(arguments[0]);
        int loops = ServerOptions.DEFAULT.eventLoops();
        Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true).setEventLoopPoolSize(loops));
        BareFanOut server = new BareFanOut(
                arguments.length == 1 ? null : new BareInsert(DriverManager.getConnection(arguments[1])));
        Supplier<Deployable> listeners = () -> context -> vertx
                .createHttpServer(new HttpServerOptions().setMaxWebSocketFrameSize(1 << 20))
                .webSocketHandler(socket -> server.new Connection(socket)).listen(port, "127.0.0.1");
        vertx.deployVerticle(listeners, new DeploymentOptions().setInstances(loops)).await();
        TimeUnit.HOURS.sleep(1);
        vertx.close();
    }

    private static void send(List<String> frames, Map<EventExecutor, List<ChannelHandlerContext>> document) {
        ByteBuf encoded = ByteBufAllocator.DEFAULT.directBuffer();
        frames.forEach(frame -> encode(frame, encoded));
        document.forEach((loop, receivers) -> {
            encoded.retain();
            Runnable write = () -> {
                for (ChannelHandlerContext receiver : receivers) {
                    ChannelFuture _ = receiver.writeAndFlush(encoded.retainedDuplicate(), receiver.voidPromise());
                }
                encoded.release();
            };
            if (loop.inEventLoop()) {
                write.run();
            } else {
                loop.execute(write);
            }
        });
        encoded.release();
    }

    /* Appends an unmasked text frame; RFC 6455, section 5.2. */
    private static void encode(String text, ByteBuf out) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeByte(0x81);
        if (bytes.length < 126) {
            out.writeByte(bytes.length);
        } else if (bytes.length <= 0xFFFF) {
            out.writeByte(126).writeShort(bytes.length);
        } else {
            out.writeByte(127).writeLong(bytes.length);
        }
        out.writeBytes(bytes);
    }

    private final class Connection {
        private final ServerWebSocket socket;
        private final SocketIoServerSession session;
        private final ChannelHandlerContext encoder;
        private Map<EventExecutor, List<ChannelHandlerContext>> document = Map.of();
        private List<String> gathering = new ArrayList<>();
        private boolean busy;

        Connection(ServerWebSocket socket) {
            this.socket = socket;
            ChannelPipeline pipeline = ((WebSocketInternal) socket).channelHandlerContext().pipeline();
            pipeline.addFirst(new FlushConsolidationHandler(MOST_FRAMES, true));
            encoder = pipeline.context(WebSocketFrameEncoder.class);
            session = new SocketIoServerSession(UUID.randomUUID().toString(), SocketIoTiming.DEFAULT, now());
            socket.textMessageHandler(this::received);
            socket.closeHandler(closed -> left());
            socket.writeTextMessage(session.open());
        }

        private void received(String frame) {
            if (!document.isEmpty() && Deliveries.in(frame)) {
                gathering.add(frame);
                if (!busy) {
                    busy = true;
                    // After the other frames that were read with this one.
                    encoder.executor().execute(this::forward);
                }
                return;
            }
            for (SessionStep<ClientEvent> step : session.received(frame, now())) {
                switch (step) {
                    case SessionStep.Send<ClientEvent> send -> socket.writeTextMessage(send.frame());
                    case SessionStep.Deliver<ClientEvent> deliver -> {
                        if (deliver.event() instanceof ClientEvent.Connect connect) {
                            join(connect.request());
                        }
                    }
                    case SessionStep.Close<ClientEvent> close -> socket.close();
                }
            }
        }

        private void forward() {
            List<String> group = gathering;
            gathering = new ArrayList<>();
            BareInsert insert = database;
            if (insert == null) {
                stored(group);
                return;
            }
            writer.execute(() -> {
                try {
                    insert.append(group.toArray(String[]::new));
                } catch (SQLException e) {
                    throw new IllegalStateException("cannot store operations", e);
                }
                encoder.executor().execute(() -> stored(group));
            });
        }

        private void stored(List<String> group) {
            busy = !gathering.isEmpty();
            if (busy) {
                forward();
            }
            send(group, document);
        }

        private void join(ConnectRequest request) {
            document = documents.computeIfAbsent(request.documentId(), id -> new ConcurrentHashMap<>());
            document.computeIfAbsent(encoder.executor(), loop -> new ArrayList<>()).add(encoder);
            TokenClaims claims = new TokenClaims(request.documentId(), request.tenantId(), List.of(),
                    JsonObject.of("id", JsonValue.of("load")), 0, 0);
            try {
                socket.writeTextMessage(ServerFrames.connectSuccess(new Connected(UUID.randomUUID().toString(), claims,
                        request.mode(), ServiceConfiguration.DEFAULT.maxMessageSize(), ServiceConfiguration.DEFAULT,
                        List.of(), List.of(), List.of(), "^0.4.0", false, 0)));
            } catch (ProtocolException e) {
                throw new IllegalStateException(e);
            }
        }

        private void left() {
            List<ChannelHandlerContext> receivers = document.get(encoder.executor());
            if (receivers != null) {
                receivers.remove(encoder);
            }
        }

        private static double now() {
            return System.nanoTime() / 1e6;
        }
    }
}
