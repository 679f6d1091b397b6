package dev.thalweg.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.s3.internal.S3Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Responses that S3 documents, but that a healthy server does not send. */
class S3AttachmentStoreTest {
    private final Queue<HttpHandler> responses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private S3Client client;
    private S3AttachmentStore store;

    @BeforeEach
    void start() throws IOException {
        System.setProperty("aws.disableEc2Metadata", "true");
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestURI() + " " + exchange.getRequestHeaders().getFirst("Content-MD5") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                // The last response is repeated.
                (responses.size() > 1 ? responses.remove() : responses.element()).handle(exchange);
            }
        });
        server.start();
        client = new S3Settings("http://127.0.0.1:" + server.getAddress().getPort(), "us-east-1", "test", "secret")
                .client();
        store = new S3AttachmentStore(client, "files", "app");
    }

    @AfterEach
    void stop() {
        client.close();
        server.stop(0);
    }

    private void respond(int status, String body) {
        respond(status, body, body.length());
    }

    private void respond(int status, String body, int length) {
        responses.add(exchange -> {
            exchange.sendResponseHeaders(status, length);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
            exchange.getResponseBody().flush();
        });
    }

    private static String error(String code) {
        return "<Error><Code>" + code + "</Code><Message>Details of the account</Message></Error>";
    }

    @Test
    void aThrottledUploadIsRepeatedWithItsChecksum() throws Exception {
        respond(503, error("SlowDown"));
        respond(200, "");
        byte[] bytes = "weir".getBytes(UTF_8);
        store.put("a", bytes);
        String checksum = Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
        assertThat(requests).hasSize(2).containsOnly("/files/app/a " + checksum + " weir");
    }

    @Test
    void theClientOfAnApplicationSendsNoChecksumAfterTheBytes() throws Exception {
        respond(503, error("SlowDown"));
        respond(200, "");
        byte[] bytes = "weir".getBytes(UTF_8);
        try (S3Client own = S3Client.builder().region(Region.US_EAST_1).forcePathStyle(true)
                .endpointOverride(URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "secret")))
                .build()) {
            new S3AttachmentStore(own, "files", "app").put("a", bytes);
        }
        String checksum = Base64.getEncoder().encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
        assertThat(requests).hasSize(2).allSatisfy(
                request -> assertThat(request).contains(checksum, "weir").doesNotContain("x-amz-checksum"));
    }

    @Test
    void aRefusalHasItsCodeButNoDetails() {
        respond(403, error("AccessDenied"));
        assertThatThrownBy(() -> store.put("a", new byte[9])).hasMessage("S3 has answered 403 AccessDenied");
        assertThatThrownBy(() -> store.open("a")).hasMessage("S3 has answered 403 AccessDenied");
    }

    @Test
    void onlyNoSuchKeyMeansThatBytesAreMissing() throws IOException {
        respond(404, error("NoSuchKey"));
        respond(404, "<html>Not found</html>");
        assertThat(store.open("a")).isNull();
        assertThatThrownBy(() -> store.open("a")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store.copy("a", "b")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store.delete("a")).isInstanceOf(IOException.class);
    }

    @Test
    void anIncompleteDownloadIsRepeated() throws IOException {
        respond(200, "we", 4);
        respond(200, "weir");
        assertThat(store.open("a")).hasContent("weir");
    }

    @Test
    void aCopyCanFailWithTheStatus200() {
        for (String body : List.of(error("InternalError"), "")) {
            responses.clear();
            respond(200, body);
            assertThatThrownBy(() -> store.copy("a", "b")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aRefusedCopyIsReadAndWritten() throws IOException {
        respond(403, error("AccessDenied"));
        respond(200, "weir");
        respond(200, "");
        assertThat(store.copy("a", "b")).isTrue();
        assertThat(requests.getLast()).startsWith("/files/app/b ").endsWith(" weir");
    }

    private void respondWithMarker() {
        responses.add(exchange -> {
            exchange.getResponseHeaders().add("x-amz-delete-marker", "true");
            exchange.sendResponseHeaders(204, -1);
        });
    }

    @Test
    void anErasureReportsVersionsThatItMayNotList() throws IOException {
        respondWithMarker();
        respond(403, error("AccessDenied"));
        assertThat(store.erase("a")).isFalse();
    }

    @Test
    void aLockedVersionKeepsItsDeleteMarker() throws IOException {
        respondWithMarker();
        respond(200, "<ListVersionsResult><DeleteMarker><Key>app/a</Key><VersionId>2</VersionId></DeleteMarker>"
                + "<Version><Key>app/ab</Key><VersionId>7</VersionId></Version>"
                + "<Version><Key>app/a</Key><VersionId>1</VersionId></Version></ListVersionsResult>");
        respond(403, error("AccessDenied"));
        assertThat(store.erase("a")).isFalse();
        assertThat(requests).hasSize(3).last().asString().startsWith("/files/app/a?versionId=1 ");
    }

    @Test
    void anEmptyPageIsNotTheEndOfAList() throws IOException {
        respond(200, "<ListBucketResult><IsTruncated>true</IsTruncated>"
                + "<NextContinuationToken>next</NextContinuationToken></ListBucketResult>");
        respond(200, "<ListBucketResult><Contents><Key>app/b</Key></Contents></ListBucketResult>");
        assertThat(store.list("a")).containsExactly("b");
    }

    @Test
    void invalidNamesAreRefused() {
        for (String prefix : List.of("", "/", "/app", "a//b", "a/../b", "${PREFIX}", "a".repeat(901))) {
            assertThatThrownBy(() -> new S3AttachmentStore(client, "files", prefix))
                    .hasMessageContaining("'" + prefix + "'");
        }
        assertThatThrownBy(() -> new S3AttachmentStore(client, "s3://files", "app")).hasMessageContaining("s3://files");
    }
}
