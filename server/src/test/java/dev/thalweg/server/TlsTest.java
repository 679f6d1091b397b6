package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.http.HttpEndpoint;
import dev.thalweg.server.http.HttpEndpoint.Response;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.testkit.async.SocketListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsTest {
    private static TestCertificate one;
    private static TestCertificate other;

    @TempDir
    Path folder;

    @BeforeAll
    static void create(@TempDir Path stores) throws Exception {
        one = TestCertificate.create(stores, "RSA");
        other = TestCertificate.create(stores, "EC");
    }

    private TlsFiles write(TestCertificate certificate, TestCertificate key) throws IOException {
        return new TlsFiles(Files.writeString(folder.resolve("cert.pem"), certificate.certificatePem()),
                Files.writeString(folder.resolve("key.pem"), key.keyPem()));
    }

    private static ThalwegServer start(TlsFiles files) throws ServerException {
        ServerOptions options = ServerOptions.DEFAULT.withAddress("127.0.0.1", 0).withEventLoops(2);
        return ThalwegServer.start(ServerSettings.of(options).withTls(files), new MemoryStore(),
                outcomes -> new MemoryJournal());
    }

    /* With a client that has no connection yet. */
    private static HttpResponse<String> get(ThalwegServer server, TestCertificate trusted, String path)
            throws Exception {
        HttpClient client = HttpClient.newBuilder().sslContext(trusted.trusted()).build();
        return client.send(HttpRequest.newBuilder(URI.create(server.address() + path)).build(),
                BodyHandlers.ofString());
    }

    @Tag("slow")
    @Test
    void usesRenewedCertificates() throws Exception {
        try (ThalwegServer server = start(write(one, one))) {
            assertThat(server.address()).startsWith("https://127.0.0.1:");
            HttpResponse<String> response = get(server, one, "health");
            assertThat(response.body()).contains("\"status\":\"ok\"");
            assertThat(response.version()).isEqualTo(Version.HTTP_2);
            assertThatThrownBy(() -> get(server, other, "health")).hasCauseInstanceOf(SSLHandshakeException.class);
            // Only half of them was replaced.
            write(other, one);
            Thread.sleep(2500);
            assertThat(get(server, one, "health").statusCode()).isEqualTo(200);
            write(other, other);
            await().ignoreExceptions()
                    .until(() -> get(server, other, "health").version() == Version.HTTP_2);
            assertThat(server.certificateExpires())
                    .isEqualTo(other.certificate().getNotAfter().toInstant().getEpochSecond());
        }
    }

    @Test
    void servesWebSocketsAndLargeOrRejectedRequests() throws Exception {
        try (ThalwegServer server = start(write(other, other))) {
            HttpClient client = HttpClient.newBuilder().sslContext(other.trusted()).build();
            CompletableFuture<String> hello = new CompletableFuture<>();
            URI uri = URI.create(server.address().replace("https", "wss") + "socket.io/?EIO=4&transport=websocket");
            WebSocket socket = client.newWebSocketBuilder().buildAsync(uri, new SocketListener(hello::complete))
                    .get(20, TimeUnit.SECONDS);
            assertThat(hello.get(20, TimeUnit.SECONDS)).startsWith("0{\"sid\":");
            socket.abort();
            // Each on the same HTTP/2 connection.
            for (int i = 0; i < 3; i++) {
                HttpResponse<String> response = client.send(
                        HttpRequest.newBuilder(URI.create(server.address() + "documents/tinylicious"))
                                .POST(BodyPublishers.ofString("x".repeat(200_000))).build(),
                        BodyHandlers.ofString());
                assertThat(response.statusCode()).as(response.body()).isEqualTo(401);
                assertThat(response.version()).isEqualTo(Version.HTTP_2);
            }
            assertThat(client.send(HttpRequest.newBuilder(URI.create(server.address())).build(),
                    BodyHandlers.ofString()).statusCode()).isIn(200, 404);
        }
    }

    @Test
    void anUploadOverHttp2GetsAWindowForAllItsBytes() throws Exception {
        try (ThalwegServer server = start(write(other, other));
                SSLSocket socket = (SSLSocket) other.trusted().getSocketFactory().createSocket("127.0.0.1",
                        server.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(20_000);
            ByteBuf headers = Unpooled.buffer();
            new DefaultHttp2HeadersEncoder().encodeHeaders(1, new DefaultHttp2Headers().method("POST").scheme("https")
                    .authority("127.0.0.1").path("/repos/tinylicious/git/blobs").add("content-length", "3000000")
                    .add("authorization", "Basic " + TestTokens.of("report", Scopes.ALL)), headers);
            ByteBuf frames = Unpooled.buffer().writeBytes(Http2CodecUtil.connectionPrefaceBuf());
            Http2CodecUtil.writeFrameHeader(frames, 0, Http2FrameTypes.SETTINGS, new Http2Flags(), 0);
            Http2CodecUtil.writeFrameHeader(frames, headers.readableBytes(), Http2FrameTypes.HEADERS,
                    new Http2Flags().endOfHeaders(true), 1);
            socket.getOutputStream().write(ByteBufUtil.getBytes(frames.writeBytes(headers)));

            // By the id of the stream, which is 0 for the connection.
            Map<Integer, Integer> increments = new HashMap<>();
            while (increments.size() < 2) {
                ByteBuf header = Unpooled.wrappedBuffer(socket.getInputStream().readNBytes(9));
                ByteBuf payload = Unpooled.wrappedBuffer(socket.getInputStream().readNBytes(header.getMedium(0)));
                if (header.getByte(3) == Http2FrameTypes.WINDOW_UPDATE) {
                    increments.put(header.getInt(5), payload.readInt());
                }
            }
            assertThat(increments.values()).allMatch(bytes -> bytes >= 3_000_000);
        }
    }

    /* Unlike HTTP/1.1, HTTP/2 has no header Host, which is compared with the origin of a page. */
    @Tag("slow")
    @Test
    void pagesOfTheServiceCanUseItWithHttp2() throws Exception {
        ServerOptions options = ServerOptions.DEFAULT.withAddress("127.0.0.1", 0);
        ServerSettings settings = ServerSettings.of(options).withTls(write(one, one))
                .withOrigins(List.of("https://docs.example.org"))
                .withEndpoint("/host", request -> CompletableFuture.completedFuture(
                        new Response(200, Map.of(), String.valueOf(request.header("host")))));
        try (ThalwegServer server = ThalwegServer.start(settings, new MemoryStore(), outcomes -> new MemoryJournal())) {
            HttpClient client = HttpClient.newBuilder().sslContext(one.trusted()).build();
            String authority = "127.0.0.1:" + server.port();
            HttpResponse<String> response = client.send(HttpRequest.newBuilder(URI.create(server.address() + "host"))
                    .header("Origin", "https://" + authority).build(), BodyHandlers.ofString());
            assertThat(response.version()).isEqualTo(Version.HTTP_2);
            assertThat(response.body()).isEqualTo(authority);
        }
    }

    @Tag("slow")
    @Test
    void otherRequestsOfAConnectionDoNotExtendTheTimeForABody() throws Exception {
        ServerSettings settings = ServerSettings.of(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0))
                .withTls(write(other, other)).withLimits(ResourceLimits.DEFAULT.with(Limit.BODY_IDLE_TIME, 3000))
                .withEndpoint("/echo", request -> CompletableFuture
                        .completedFuture(HttpEndpoint.Response.json(200, JsonValue.of(request.body()))));
        try (ThalwegServer server = ThalwegServer.start(settings, new MemoryStore(), outcomes -> new MemoryJournal());
                SubmissionPublisher<ByteBuffer> unfinished = new SubmissionPublisher<>()) {
            HttpClient client = HttpClient.newBuilder().sslContext(other.trusted()).build();
            HttpRequest.Builder echo = HttpRequest.newBuilder(URI.create(server.address() + "echo"));
            HttpResponse<String> complete = client.send(
                    echo.POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(new byte[] {'x'}))).build(),
                    BodyHandlers.ofString());
            assertThat(complete.body()).isEqualTo("\"x\"");
            assertThat(complete.version()).isEqualTo(Version.HTTP_2);
            CompletableFuture<HttpResponse<String>> response = client
                    .sendAsync(echo.POST(BodyPublishers.fromPublisher(unfinished)).build(), BodyHandlers.ofString());
            await().until(() -> unfinished.getNumberOfSubscribers() > 0);
            unfinished.submit(ByteBuffer.wrap(new byte[] {'x'}));
            HttpRequest health = HttpRequest.newBuilder(URI.create(server.address() + "health")).build();
            await().until(() -> {
                assertThat(client.send(health, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
                return response.isDone();
            });
            assertThat(response.get().statusCode()).isEqualTo(408);
        }
    }

    @Tag("slow")
    @Test
    void reportsUnusableFiles() throws Exception {
        TestCertificate third = TestCertificate.create(folder, "EC");
        assertThatThrownBy(() -> start(write(third, other))).hasMessageContaining("do not belong together");
        assertThatThrownBy(() -> start(write(one, other))).hasMessageContaining("does not match");
        assertThatThrownBy(() -> start(new TlsFiles(folder.resolve("none"), folder.resolve("key.pem"))))
                .hasMessageContaining("none cannot be read");
        Path text = Files.writeString(folder.resolve("text"), "x");
        assertThatThrownBy(() -> start(new TlsFiles(text, folder.resolve("key.pem"))))
                .hasMessageContaining("cannot be used");
    }
}
