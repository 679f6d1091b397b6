package dev.thalweg.service.internal.levee;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.driver.internal.Tokens;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.internal.Blobs;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrameAggregator;
import io.netty.handler.codec.http.websocketx.WebSocketServerProtocolHandler;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A stand-in for Levee, with only its routes and formats. It uses nothing of Thalweg's service, and does not check the
 * signatures of tokens. All its state belongs to one thread.
 */
final class StandIn implements AutoCloseable {
    private static final int MAX_BYTES = 8_000_000;
    private static final int PAGE = 2000;

    /** The method and path of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();
    /** Whether a tree lists its folders, which Levee with PostgreSQL does not. */
    volatile boolean listsFolders = true;
    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Map<String, StandInDocument> documents = new HashMap<>();
    /* The responses for the paths below git/. */
    private final Map<String, JsonValue> git = new HashMap<>();
    private final Channel listener;

    private record Reply(int status, JsonValue body) {
        static Reply error(int status, String reason) {
            return new Reply(status, JsonObject.of("error", JsonValue.of(reason)));
        }
    }

    StandIn() throws InterruptedException {
        listener = new ServerBootstrap().group(thread).channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new HttpServerCodec(), new HttpObjectAggregator(MAX_BYTES),
                                new WebSocketServerProtocolHandler("/socket/websocket?vsn=2.0.0", null, false,
                                        MAX_BYTES),
                                new WebSocketFrameAggregator(MAX_BYTES), new Handler());
                    }
                }).bind("127.0.0.1", 0).sync().channel();
    }

    String address() {
        return "http://127.0.0.1:" + ((InetSocketAddress) listener.localAddress()).getPort();
    }

    /** Runs a task with a document, and waits for it. */
    void with(String id, Consumer<StandInDocument> task) {
        thread.submit(() -> task.accept(documents.get(id))).syncUninterruptibly().getNow();
    }

    private Reply answer(FullHttpRequest request) throws Exception {
        QueryStringDecoder uri = new QueryStringDecoder(request.uri());
        String route = request.method() + " " + uri.path();
        requests.add(route);
        String authorization = request.headers().get("Authorization", "");
        JsonObject claims = authorization.startsWith("Bearer ") ? Tokens.claims(authorization.substring(7)) : null;
        if (claims == null) {
            return Reply.error(401, "no bearer token");
        }
        String own = claims.string("documentId");
        List<String> scopes = claims.array("scopes").strings();
        JsonObject body = "application/json".equals(request.headers().get("Content-Type"))
                ? (JsonObject) JsonValue.parse(request.content().toString(StandardCharsets.UTF_8)) : JsonObject.EMPTY;
        if (route.equals("POST /documents/fluid")) {
            return !scopes.contains("doc:write") || body.has("id") && !body.string("id").equals(own)
                    ? Reply.error(403, "the token cannot create this document")
                    : create(body.has("id") ? own : "chosen" + documents.size(), body.object("summary"));
        }
        if (route.equals("GET /deltas/fluid/" + own)) {
            return new Reply(200, JsonObject.of("value", new JsonArray(documents.get(own).log.stream()
                    .limit(Long.parseLong(uri.parameters().get("to").getFirst()))
                    .skip(Long.parseLong(uri.parameters().get("from").getFirst())).limit(PAGE).toList())));
        }
        if (route.equals("POST /repos/fluid/git/blobs")) {
            return scopes.contains("summary:write") ? new Reply(201, sha(blob(Blobs.decode(body.string("content")))))
                    : Reply.error(403, "the token lacks summary:write");
        }
        if (route.startsWith("GET /repos/fluid/git/")) {
            JsonValue found = git.get(request.uri().substring("/repos/fluid/git/".length()));
            return found == null ? Reply.error(404, "no such object") : new Reply(200, found);
        }
        return new Reply(404, JsonObject.of("errors", JsonObject.of("detail", JsonValue.of("Not Found"))));
    }

    private Reply create(String id, JsonObject summary) throws Exception {
        if (documents.putIfAbsent(id, new StandInDocument(id)) != null) {
            return Reply.error(409, "the document exists");
        }
        JsonObject parts = summary.object("tree");
        List<JsonValue> entries = new ArrayList<>();
        list(parts.object(".app").object("tree").with(".protocol", parts.object(".protocol")), "", entries);
        String tree = hash(Utf8.encode(parts.toJson()));
        String commit = hash(Utf8.encode(tree));
        git.put("trees/" + tree + "?recursive=1", sha(tree).with("tree", new JsonArray(entries)));
        git.put("commits/" + commit, sha(commit).with("tree", sha(tree)));
        git.put("refs/heads/" + id, JsonObject.of("object", sha(commit)));
        return new Reply(201, JsonValue.of(id));
    }

    private void list(JsonObject parts, String prefix, List<JsonValue> entries) throws Exception {
        for (int i = 0; i < parts.size(); i++) {
            JsonObject part = (JsonObject) parts.value(i);
            String path = prefix + parts.name(i);
            boolean folder = part.integer("type", 1, 2) == 1;
            if (!folder || listsFolders) {
                String id = folder ? hash(Utf8.encode(part.toJson())) : blob(Utf8.encode(part.string("content")));
                entries.add(JsonObject.builder().put("path", path).put("type", folder ? "tree" : "blob").put("sha", id)
                        .build());
            }
            if (folder) {
                list(part.object("tree"), path + "/", entries);
            }
        }
    }

    private String blob(byte[] bytes) throws Exception {
        git.put("blobs/" + hash(bytes),
                JsonObject.builder().put("content", Blobs.encode(bytes)).put("encoding", "base64").build());
        return hash(bytes);
    }

    private static String hash(byte[] bytes) throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static JsonObject sha(String id) {
        return JsonObject.of("sha", JsonValue.of(id));
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly().getNow();
    }

    private final class Handler extends SimpleChannelInboundHandler<Object> {
        private @Nullable StandInDocument joined;

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object received) throws Exception {
            if (received instanceof FullHttpRequest request) {
                Reply reply = answer(request);
                DefaultFullHttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(reply.status()),
                        Unpooled.copiedBuffer(reply.body().toJson(), StandardCharsets.UTF_8));
                response.headers().set("Content-Length", response.content().readableBytes());
                var unused = context.writeAndFlush(response);
                return;
            }
            PhoenixMessage message = PhoenixMessage.read(((TextWebSocketFrame) received).text(), JsonLimits.DEFAULT);
            if (message.event().equals("phx_join")) {
                joined = documents.get(message.topic().substring("document:fluid:".length()));
            }
            if (message.event().matches("phx_join|heartbeat")) {
                StandInDocument.send(context.channel(), message.topic(), "phx_reply",
                        JsonObject.of("status", JsonValue.of("ok"), "response", JsonObject.EMPTY));
            } else if (joined != null) {
                joined.received(context.channel(), message.event(), (JsonObject) message.payload().value());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (joined != null) {
                joined.leave(context.channel());
            }
        }
    }
}
