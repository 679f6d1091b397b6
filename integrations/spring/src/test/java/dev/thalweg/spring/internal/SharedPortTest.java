package dev.thalweg.spring.internal;

import static dev.thalweg.spring.internal.TestApplication.get;
import static dev.thalweg.spring.internal.TestApplication.json;
import static dev.thalweg.spring.internal.TestApplication.request;
import static dev.thalweg.spring.internal.TestApplication.send;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import dev.thalweg.spring.test.ThalwegTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.CookieManager;
import java.net.Socket;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.test.annotation.DirtiesContext;

/** The service on the port of an application with a context path, and with Spring Security's default rules. */
@ThalwegTest(classes = {TestApplication.class,
    SharedPortTest.Origins.class}, webEnvironment = WebEnvironment.RANDOM_PORT, properties = {
        "thalweg.embedded.shared-port=true", "server.servlet.context-path=/app"})
@DirtiesContext
@Timeout(180)
class SharedPortTest {
    private static final String PATH = "/app/thalweg";

    static final class Origins {
        @Bean
        EmbeddedServiceCustomizer origins() {
            return builder -> builder.origins(List.of("https://app.example.org"));
        }
    }

    @LocalServerPort
    int port;
    @Autowired
    TestApplication application;
    @Autowired
    EmbeddedService service;

    @Test
    void aLoginLeadsToThePageAlthoughTheRoutesWerePreloaded() throws Exception {
        try (HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
                .cookieHandler(new CookieManager()).build()) {
            assertThat(visit(browser, "/app/orders", "text/html").statusCode()).isEqualTo(302);
            for (String route : List.of("/service", "/token?document=plan")) {
                assertThat(visit(browser, PATH + route, "*/*").statusCode()).isEqualTo(401);
            }
            String csrf = visit(browser, "/app/login", "text/html").body()
                    .replaceFirst("(?s).*name=\"_csrf\"[^>]* value=\"([^\"]+)\".*", "$1");
            HttpResponse<String> login = browser.send(TestApplication.request(port, "/app/login")
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(HttpRequest.BodyPublishers.ofString("username=ada&password=secret&_csrf=" + csrf)).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(login.headers().firstValue("Location").orElseThrow()).contains("/app/orders");
            assertThat(visit(browser, PATH + "/service", "*/*").body()).contains("\"tenant\"");
        }
    }

    private HttpResponse<String> visit(HttpClient browser, String path, String accepted) throws Exception {
        return browser.send(TestApplication.request(port, path).setHeader("Accept", accepted).build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void pagesLearnThePathAndOnlyTheRoutesOfTheStarterNeedALogin() throws Exception {
        assertThat(json(get(port, "ada", PATH + "/service").body()).string("url")).isEqualTo(PATH);
        assertThat(send(request(port, PATH + "/token?document=plan")).statusCode()).isEqualTo(401);
        assertThat(send(request(port, PATH + "/health")).body()).isEqualTo("{\"status\":\"ok\"}");
        assertThat(send(request(port, PATH + "/health").HEAD()).body()).isEmpty();
        assertThat(send(request(port, PATH + "/../actuator/metrics")).statusCode()).isEqualTo(404);
        assertThat(send(request(port, PATH + "x/health")).statusCode()).isEqualTo(401);
    }

    @Test
    void staffOpenAnInternalDocument() throws Exception {
        String route = PATH + "/token?document=thalweg%23internal%3Aoffer";
        try (ThalwegClient ada = client("ada", "offer")) {
            ada.open("offer").get();
        }
        assertThat(get(port, "ada", route).statusCode()).isEqualTo(403);
        application.roles.put("ada beside offer", DocumentRole.EDITOR);
        String token = json(get(port, "ada", route).body()).string("token");
        DocumentType<SharedMap> type = DocumentType.of(parts -> parts.object("costs", SharedMap.TYPE));
        try (ThalwegClient ada = ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port + PATH, "test"),
                (request, outcome) -> outcome.succeeded(token))) {
            var internal = Internal.open(ada, "offer", type).get();
            internal.edit(costs -> costs.set("tent", JsonValue.of(700)));
            internal.synced().get();
            assertThat(Internal.read(ada, "offer", type, SharedMap::keys).get()).containsExactly("tent");
        }
    }

    @Test
    void clientsShareDocumentsOfBothKinds() throws Exception {
        // Larger than the buffers between the two servers, also when it is compressed.
        String large = Base64.getEncoder().encodeToString(random(300_000));
        try (ThalwegClient ada = client("ada", "a&b+c"); ThalwegClient bob = client("bob", "a&b+c")) {
            var hers = ada.open("a&b+c").get();
            var his = bob.open("a&b+c").get();
            for (int i = 0; i < 2; i++) {
                String key = "key" + i;
                hers.edit(map -> map.set(key, JsonValue.of(large + key)));
            }
            var text = ada.openText("a&b+c").get();
            var same = bob.openText("a&b+c").get();
            text.edit(letters -> letters.insert(0, "Agreed"));

            await().atMost(120, SECONDS).until(() -> his.<Boolean>read(map -> map.has("key1")));
            assertThat(his.<JsonValue>read(map -> map.get("key1"))).isEqualTo(JsonValue.of(large + "key1"));
            await().atMost(60, SECONDS).until(() -> same.read(letters -> letters.text()).equals("Agreed"));

            var period = bob.history("a&b+c").get().periods().getFirst();
            var edits = bob.changes("a&b+c", 0, period.sequenceNumber()).get();
            assertThat(edits).extracting(edit -> edit.user().id()).containsOnly("ada");
            try (var earlier = bob.openAt("a&b+c", period.from(), DocumentType.of(parts -> parts.object("root",
                    SharedMap.TYPE))).get()) {
                assertThat(earlier.<Integer>read(SharedMap::size)).isZero();
            }
        }
        await().atMost(60, SECONDS).until(() -> service.server().clients() == 0);
    }

    @Test
    void largeBodiesPassInBothDirectionsWithAndWithoutALength() throws Exception {
        try (ThalwegClient ada = client("ada", "files")) {
            ada.open("files").get();
        }
        String content = Base64.getEncoder().encodeToString(random(1_000_000));
        byte[] body = ("{\"encoding\":\"base64\",\"content\":\"" + content + "\"}").getBytes(UTF_8);
        String bearer = "Bearer " + token("ada", "files");
        String blobs = PATH + "/repos/test/git/blobs";

        for (HttpRequest.BodyPublisher publisher : new HttpRequest.BodyPublisher[] {BodyPublishers.ofByteArray(body),
            BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body))}) {
            var created = send(request(port, blobs).header("Authorization", bearer).POST(publisher));
            var read = send(request(port, blobs + "/" + json(created.body()).string("sha"))
                    .header("Authorization", bearer));

            assertThat(json(read.body()).string("content").equals(content)).isTrue();
            var bytes = HttpClient.newHttpClient().send(HttpRequest.newBuilder(read.uri())
                    .headers("Authorization", bearer, "Accept", "application/octet-stream").build(),
                    BodyHandlers.ofByteArray());
            assertThat(bytes.body()).isEqualTo(Base64.getDecoder().decode(content));
        }
    }

    @Test
    void operationsAreAlsoAtThePathOfFloodgatesClient() throws Exception {
        try (ThalwegClient ada = client("ada", "log")) {
            var log = ada.open("log").get();
            log.edit(map -> map.set("depth", JsonValue.of(12)));
            log.synced().get();
        }
        assertThat(send(request(port, PATH + "/documents/test/log/deltas").header("Authorization",
                "Bearer " + token("ada", "log"))).body()).contains("depth");
    }

    @Test
    void theServiceChecksOriginsAndCompresses() throws Exception {
        assertThat(send(request(port, PATH + "/health").header("Origin", "https://other.example.org")).statusCode())
                .isEqualTo(403);
        var preflight = send(request(port, PATH + "/documents/test").header("Origin", "https://app.example.org")
                .method("OPTIONS", BodyPublishers.noBody()));
        assertThat(preflight.headers().allValues("Access-Control-Allow-Origin"))
                .containsExactly("https://app.example.org");
        try (Socket foreign = handshake("Origin: https://other.example.org\r\n");
                Socket compressed = handshake("Sec-WebSocket-Extensions: permessage-deflate\r\n")) {
            assertThat(head(foreign)).startsWith("HTTP/1.1 403");
            assertThat(head(compressed)).startsWith("HTTP/1.1 101").contains("permessage-deflate");
        }
    }

    @Test
    void theServiceCanCloseTheSocketOfAClientThatDoesNotRespond() throws Exception {
        try (Socket socket = handshake("")) {
            assertThat(head(socket)).startsWith("HTTP/1.1 101");
            // A frame without a mask is invalid.
            socket.getOutputStream().write(new byte[] {(byte) 0x81, 0});

            assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1)).contains("pingInterval");
        }
        await().atMost(60, SECONDS).until(() -> service.server().clients() == 0);
    }

    @Test
    void clientsCanPoll() throws Exception {
        String polling = PATH + "/socket.io/?EIO=4&transport=polling";
        String session = polling + "&sid=" + json(send(request(port, polling)).body().substring(1)).string("sid");

        assertThat(send(request(port, session).POST(BodyPublishers.ofString("40"))).statusCode()).isEqualTo(200);
        assertThat(send(request(port, session)).body()).startsWith("40");
        assertThat(send(request(port, session).POST(BodyPublishers.ofString("1"))).statusCode()).isEqualTo(200);
    }

    private Socket handshake(String headers) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(120_000);
        socket.getOutputStream().write(("GET " + PATH + "/socket.io/?EIO=4&transport=websocket HTTP/1.1\r\n"
                + "Host: 127.0.0.1\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n"
                + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n" + headers + "\r\n").getBytes(ISO_8859_1));
        return socket;
    }

    private static String head(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as(head.toString()).isNotNegative();
            head.append((char) next);
        }
        return head.toString();
    }

    private String token(String user, String document) throws Exception {
        application.roles.put(user + " " + document, DocumentRole.EDITOR);
        return json(get(port, user, PATH + "/token?document=" + URLEncoder.encode(document, UTF_8)).body())
                .string("token");
    }

    private ThalwegClient client(String user, String document) throws Exception {
        String token = token(user, document);
        return ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port + PATH, "test"),
                (request, outcome) -> outcome.succeeded(token));
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(1).nextBytes(bytes);
        return bytes;
    }
}
