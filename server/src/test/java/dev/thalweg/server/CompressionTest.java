package dev.thalweg.server;

import static dev.thalweg.server.DeflateClient.COMPRESSED;
import static dev.thalweg.server.DeflateClient.FINAL;
import static dev.thalweg.server.DeflateClient.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compressed WebSockets and HTTP responses. */
class CompressionTest {
    private static final String OFFER = "permessage-deflate";
    private static final int MAX_FRAME = 10_000;
    private static final String TOO_LARGE = "closed 1009 The inflated data is larger than the limit of 10000 bytes";

    private static TestServer start(Limit limit, long value) throws Exception {
        return TestServer.start(new MemoryStore(),
                ServerSettings.of(ServerOptions.DEFAULT).withLimits(ResourceLimits.DEFAULT.with(limit, value)));
    }

    private static DeflateClient reader(TestServer server, String document) throws Exception {
        DeflateClient client = new DeflateClient(server, OFFER);
        client.send("40");
        client.send("""
                42["connect_document",{"client":{"details":{"capabilities":{"interactive":true}},"permission":[],
                "scopes":[],"user":{"id":""},"mode":"read"},"id":"%s","mode":"read","tenantId":"tinylicious",
                "token":"%s","versions":["^0.4.0"]}]""".formatted(document, TestTokens.of(document, Scopes.ALL)));
        client.await("connect_document_success");
        return client;
    }

    /* An event that the service answers with a nack. */
    private static String padded(int length) {
        String event = "42[\"submitOp\",\"nobody\",[]]";
        return event + " ".repeat(length - event.length());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messagesCanEndWithAFinalBlockAndStillReferToEarlierOnes(boolean emptyBlockFollows) throws Exception {
        try (TestServer server = TestServer.start(); DeflateClient client = new DeflateClient(server, OFFER)) {
            String earlier = "";
            for (String probe : List.of("upstream", "upstream and downstream", "downstream again")) {
                // A ping, which the service answers with the same text.
                String message = "2" + probe;
                Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
                deflater.setDictionary(earlier.getBytes(StandardCharsets.UTF_8));
                deflater.setInput(message.getBytes(StandardCharsets.UTF_8));
                deflater.finish();
                byte[] payload = new byte[100];
                int length = deflater.deflate(payload) + (emptyBlockFollows ? 1 : 0);
                deflater.end();
                client.send(DeflateClient.FINAL | DeflateClient.COMPRESSED | DeflateClient.TEXT,
                        Arrays.copyOf(payload, length));
                assertThat(client.await(probe)).isEqualTo("3" + probe);
                earlier += message;
            }
        }
    }

    @Test
    void clientsWithAndWithoutCompressionReceiveTheSameMessages() throws Exception {
        Random random = new Random(1);
        try (TestServer server = TestServer.start()) {
            String document = server.create();
            try (RawClient writer = RawClient.write(server, document); DeflateClient early = reader(server, document)) {
                writer.submit(1, "before the second reader");
                early.await("before the second reader");
                try (DeflateClient late = reader(server, document)) {
                    for (int size : List.of(1, 100, 1900, 2100, 1, 100_000, 1, 1, 1)) {
                        byte[] noise = new byte[size];
                        random.nextBytes(noise);
                        String contents = "ü😀" + HexFormat.of().formatHex(noise);
                        writer.submit(1, contents);
                        assertThat(late.await(contents)).isEqualTo(early.await(contents))
                                .startsWith("42[\"op\"");
                        writer.op(op -> op.toJson().contains(contents));
                    }
                    assertThat(late.lastLength).as("bytes of an operation like the previous one").isLessThan(50);
                }
            }
        }
    }

    @Test
    void theLimitOfFramesAppliesToInflatedBytes() throws Exception {
        try (TestServer server = start(Limit.MAX_FRAME, MAX_FRAME)) {
            String document = server.create();
            for (int length : List.of(MAX_FRAME + 1, MAX_FRAME + 2, 1000 * MAX_FRAME)) {
                try (DeflateClient client = reader(server, document)) {
                    for (int i = 0; i < 3; i++) {
                        client.send(padded(MAX_FRAME));
                        client.await("nack");
                    }
                    client.send(padded(length));
                    assertThat(client.await("closed ")).startsWith("closed 1009 ").contains("10000");
                }
            }
            try (DeflateClient client = reader(server, document)) {
                byte[] payload = client.deflate(padded(MAX_FRAME + MAX_FRAME / 2));
                int half = payload.length - 8;
                client.send(COMPRESSED | TEXT, Arrays.copyOf(payload, half));
                client.send(FINAL, Arrays.copyOfRange(payload, half, payload.length));
                assertThat(client.await("closed ")).startsWith("closed 1009 ");
            }
        }
    }

    @Test
    void framesBeforeATokenCountTogether() throws Exception {
        try (TestServer server = start(Limit.MAX_FRAME, MAX_FRAME);
                DeflateClient client = new DeflateClient(server, OFFER)) {
            client.send("40");
            client.send(padded(MAX_FRAME / 2));
            client.await("nack");
            client.send(padded(MAX_FRAME / 2));
            assertThat(client.await("closed ")).isEqualTo(TOO_LARGE);
        }
    }

    @Test
    void aFrameThatCannotBeInflatedClosesTheSocket() throws Exception {
        try (TestServer server = TestServer.start(); DeflateClient client = new DeflateClient(server, OFFER)) {
            client.send(FINAL | COMPRESSED | TEXT, new byte[] {-1, -1, -1});
            assertThat(client.await("closed ")).isEqualTo("closed 1007 A compressed frame is invalid");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-other", OFFER + "; server_no_context_takeover", OFFER + "; server_max_window_bits=9",
        OFFER + "; client_max_window_bits=many"})
    void otherOffersAreDeclined(String offer) throws Exception {
        try (TestServer server = TestServer.start(); DeflateClient client = new DeflateClient(server, offer)) {
            assertThat(client.handshake).startsWith("HTTP/1.1 101").doesNotContain(OFFER);
            assertThat(client.await("sid")).hasSize(client.lastLength);
            client.send("40");
            assertThat(client.await("closed ")).startsWith("closed 1002 ");
        }
    }

    @Test
    void socketsBeyondTheMemoryAreNotCompressedUntilOneCloses() throws Exception {
        try (TestServer server = start(Limit.COMPRESSION_MEMORY, 48 * 1024)) {
            try (DeflateClient first = new DeflateClient(server, OFFER + "; client_max_window_bits");
                    DeflateClient second = new DeflateClient(server, OFFER)) {
                assertThat(first.handshake).containsPattern(OFFER + "; ?client_max_window_bits=12");
                assertThat(second.handshake).doesNotContain(OFFER);
                assertThat(second.await("sid")).hasSize(second.lastLength);
            }
            String handshake = "";
            for (int i = 0; i < 6000 && !handshake.contains(OFFER); i++) {
                Thread.sleep(10);
                try (DeflateClient next = new DeflateClient(server, OFFER)) {
                    handshake = next.handshake;
                }
            }
            assertThat(handshake).contains(OFFER);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP_1_1", "HTTP_2"})
    void documentsAreCompressedAndTokensAreNot(HttpClient.Version version, @TempDir Path folder) throws Exception {
        TestCertificate certificate = TestCertificate.create(folder, "EC");
        TlsFiles files = new TlsFiles(Files.writeString(folder.resolve("cert.pem"), certificate.certificatePem()),
                Files.writeString(folder.resolve("key.pem"), certificate.keyPem()));
        String text = "secret ".repeat(200);
        ServerOptions options = ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                .withEndpoint("/token", request -> JsonObject.of("token", JsonValue.of(text)));
        HttpClient http = HttpClient.newBuilder().version(version).sslContext(certificate.trusted()).build();
        try (ThalwegServer server = ThalwegServer.start(ServerSettings.of(options).withTls(files), new MemoryStore(),
                outcomes -> new MemoryJournal())) {
            HttpResponse<byte[]> created = http.send(request(server, "documents/tinylicious", "")
                    .POST(BodyPublishers.ofString("""
                            {"id":"a","sequenceNumber":0,"values":[],"generateToken":true,"summary":{"type":"tree",
                            "entries":[{"path":"note","type":"blob","value":{"type":"blob","content":"%s",
                            "encoding":"utf-8"}}]}}""".formatted(text))).build(), BodyHandlers.ofByteArray());
            HttpResponse<byte[]> token = http.send(request(server, "token", "").POST(BodyPublishers.ofString("{}"))
                    .build(), BodyHandlers.ofByteArray());
            HttpResponse<byte[]> health = http.send(request(server, "health", "").build(), BodyHandlers.ofByteArray());
            assertThat(List.of(created, token, health)).allSatisfy(response -> {
                assertThat(response.statusCode()).isBetween(200, 201);
                assertThat(response.headers().firstValue("content-encoding")).isEmpty();
            });
            assertThat(token.body()).asString(StandardCharsets.UTF_8).contains(text);

            HttpRequest.Builder summary = request(server, "repos/tinylicious/git/summaries/latest", "a");
            HttpResponse<byte[]> compressed = http.send(summary.build(), BodyHandlers.ofByteArray());
            HttpResponse<byte[]> plain = http.send(summary.setHeader("accept-encoding", "identity").build(),
                    BodyHandlers.ofByteArray());
            assertThat(compressed.version()).isEqualTo(version);
            assertThat(compressed.headers().allValues("content-encoding")).containsExactly("gzip");
            assertThat(compressed.headers().allValues("vary")).contains("accept-encoding");
            assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())).readAllBytes())
                    .isEqualTo(plain.body()).hasSizeGreaterThan(2 * compressed.body().length);
        }
    }

    private static HttpRequest.Builder request(ThalwegServer server, String path, String document) {
        return HttpRequest.newBuilder(URI.create(server.address() + path)).header("accept-encoding", "gzip")
                .header("authorization", "Basic " + TestTokens.of(document, Scopes.ALL));
    }
}
