package dev.thalweg.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.BinaryHttp;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.internal.GitJson;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Attachments as bytes: their headers, their limit, and the memory that they occupy. */
class AttachmentRoutesTest {
    private static final String REPOSITORY = "/repos/tinylicious/";
    private static final String BLOBS = REPOSITORY + "git/blobs";
    private static final String TOKEN = TestTokens.of("report", Scopes.ALL);

    private static TestServer start(ResourceLimits limits) throws Exception {
        TestServer server = TestServer.start(new MemoryStore(),
                ServerSettings.of(ServerOptions.DEFAULT).withLimits(limits));
        server.create("report");
        return server;
    }

    private static byte[] photo(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private static HttpResponse<String> upload(TestServer server, String token, BodyPublisher body) throws Exception {
        return TestServer.HTTP.send(HttpRequest.newBuilder(server.uri(BLOBS)).header("Authorization", "Basic " + token)
                .header("Content-Type", BinaryHttp.TYPE).POST(body).build(), BodyHandlers.ofString());
    }

    private static String upload(TestServer server, byte[] bytes) throws Exception {
        HttpResponse<String> response = upload(server, TOKEN, BodyPublishers.ofByteArray(bytes));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return BLOBS + "/" + new GitBlob(bytes).id();
    }

    private static HttpResponse<byte[]> download(TestServer server, String path, String token) throws Exception {
        return TestServer.HTTP.send(HttpRequest.newBuilder(server.uri(path)).headers("Authorization", "Basic " + token,
                "Accept", BinaryHttp.TYPE, "Accept-Encoding", "gzip").build(), BodyHandlers.ofByteArray());
    }

    @Test
    void bytesAndJsonHaveTheSameContentAndChecks() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT)) {
            String foreign = TestTokens.of(server.create(), Scopes.ALL);
            for (int size : new int[] {0, 1000, 512 * 1024, 3_000_000}) {
                String path = upload(server, photo(size));
                HttpResponse<byte[]> read = download(server, path, TOKEN);
                assertThat(read.body()).isEqualTo(photo(size));
                assertThat(read.headers().map()).containsEntry("content-type", List.of(BinaryHttp.TYPE))
                        .containsEntry("x-content-type-options", List.of("nosniff"))
                        .containsEntry("cache-control", List.of("no-store"));
                assertThat(read.headers().allValues("content-encoding")).doesNotContain("gzip");
                assertThat(GitJson.readBlob((JsonObject) JsonValue.parse(server.get(path, TOKEN).body())))
                        .isEqualTo(photo(size));
                assertThat(download(server, path, foreign).statusCode()).isEqualTo(404);
            }
            assertThat(upload(server, TestTokens.of("report", List.of(Scopes.READ)), BodyPublishers.ofString("x"))
                    .statusCode()).isEqualTo(403);
        }
    }

    @Test
    void noPartOfASummaryIsCached() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT)) {
            JsonObject commit = (JsonObject) ((JsonArray) JsonValue
                    .parse(server.get(REPOSITORY + "commits", TOKEN).body())).get(0);
            for (String path : List.of("commits?contents=1", "git/commits/" + commit.string("sha"),
                    "git/summaries/" + commit.string("sha"),
                    "git/trees/" + commit.object("commit").object("tree").string("sha") + "?recursive=1&blobs=1")) {
                HttpResponse<String> response = server.get(REPOSITORY + path, TOKEN);
                assertThat(response.statusCode()).as(path).isEqualTo(200);
                assertThat(response.headers().allValues("cache-control")).as(path).containsExactly("no-store");
            }
        }
    }

    @Test
    void aLargerAttachmentIsRefusedBeforeItIsRead() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT.with(Limit.MAX_ATTACHMENT, 1000));
                RawHttp announced = new RawHttp(server)) {
            upload(server, photo(1000));
            assertThat(announced.post(BLOBS, TOKEN, 1001, "Content-Type: " + BinaryHttp.TYPE).response())
                    .startsWith("HTTP/1.1 413").contains("1001 bytes", "limit of 1000");
            assertThat(upload(server, TOKEN, BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(photo(1001))))
                    .statusCode()).isEqualTo(413);
            String json = "{\"content\":\"" + "A".repeat(2000) + "\",\"encoding\":\"";
            assertThat(server.post(BLOBS, TOKEN, json + "base64\"}").statusCode()).isEqualTo(413);
            assertThat(server.post(BLOBS, TOKEN, json + "utf-8\"}").statusCode()).as("of a summary").isEqualTo(201);
        }
    }

    @Test
    void slowReadersOccupyOnlyTheSizeAndReleaseItWhenTheyLeave() throws Exception {
        try (TestServer server = start(ResourceLimits.DEFAULT.with(Limit.REQUEST_MEMORY, 50_000_000))) {
            String path = upload(server, photo(8_000_000));
            List<Socket> readers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                Socket reader = new Socket();
                readers.add(reader);
                reader.setReceiveBufferSize(4096);
                reader.connect(new InetSocketAddress("127.0.0.1", server.uri("/").getPort()));
                reader.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: test\r\nAuthorization: Basic "
                        + TOKEN + "\r\nAccept: " + BinaryHttp.TYPE + "\r\n\r\n").getBytes(US_ASCII));
                assertThat(reader.getInputStream().readNBytes(12)).asString(US_ASCII).isEqualTo("HTTP/1.1 200");
            }
            upload(server, photo(3_000_000));
            for (Socket reader : readers) {
                reader.close();
            }
            upload(server, photo(10_000_000));
        }
    }
}
