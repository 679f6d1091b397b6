package dev.thalweg.teavm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ThalwegClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Java pages that get their tokens from a web server. */
@Tag("slow")
class BackendTest {
    private static final String BASE = "/scripted/";
    private static final JsonValue TRUE = JsonValue.of(true);
    private static final List<HttpExchange> REQUESTS = new CopyOnWriteArrayList<>();
    private static volatile @Nullable JsonValue response;

    @AutoClose
    private static Site site;

    @BeforeAll
    static void start() throws Exception {
        site = new Site();
        site.route(BASE, BackendTest::respond);
    }

    private static void respond(HttpExchange exchange) throws IOException {
        REQUESTS.add(exchange);
        if (response instanceof JsonObject given) {
            if (given.get("headers") instanceof JsonObject headers) {
                for (int i = 0; i < headers.size(); i++) {
                    exchange.getResponseHeaders().set(headers.name(i), text(headers.value(i)));
                }
            }
            TestBackend.send(exchange, given.has("status") ? Integer.parseInt(text(given.get("status"))) : 200,
                    text(given.get("body")));
        } else if (!JsonValue.of("silent").equals(response)) {
            exchange.close();
        }
    }

    private static String text(@Nullable JsonValue value) {
        return value == null ? "" : value instanceof JsonString text ? text.value() : value.toJson();
    }

    @TestFactory
    Stream<DynamicTest> theCasesOfBothLanguages() throws Exception {
        var table = (JsonObject) JsonValue.parse(Files.readString(Path.of(System.getProperty("thalweg.root"),
                "integrations/spring/src/test/installation/backend-cases.json")));
        JsonObject cases = table.object("cases");
        return IntStream.range(0, cases.size()).mapToObj(
                i -> dynamicTest(cases.name(i), () -> play((JsonArray) cases.value(i), table.object("headers"))));
    }

    private static void play(JsonArray steps, JsonObject headers) throws ProtocolException {
        try (BrowserContext device = site.device()) {
            CommandedPage commanded = CommandedPage.open(site, device, BASE);
            Page page = commanded.tab().page();
            page.evaluate(
                    """
                    globalThis.events = [];
                    ["thalweg-pause", "thalweg-resume"].forEach(type => addEventListener(type, () => events.push(type)))""");
            for (JsonValue value : steps.values()) {
                JsonObject step = (JsonObject) value;
                if (step.has("ask")) {
                    ask(commanded, step, headers);
                } else if (step.has("use")) {
                    page.keyboard().press("Shift");
                } else if (step.has("keepAlive")) {
                    page.evaluate("document.head.innerHTML += '<meta name=thalweg-session content=keep-alive>'");
                } else {
                    page.evaluate("seconds => { const now = Date.now; Date.now = () => now() + seconds * 1000; }",
                            step.integer("seconds", 1, 10_000));
                }
                if (step.has("events")) {
                    assertThat(page.evaluate("new Promise(done => setTimeout(done, 0, events))"))
                            .isEqualTo(step.array("events").strings());
                }
            }
        }
    }

    private static void ask(CommandedPage page, JsonObject step, JsonObject headers) throws ProtocolException {
        REQUESTS.clear();
        response = step.get("response");
        JsonObject reply = page.run(step);
        if (step.get("failure") instanceof JsonObject expected) {
            JsonObject failure = reply.object("failure");
            assertThat(failure.string("message")).contains(text(expected.get("message")));
            for (String member : List.of("status", "retryable", "key", "userId")) {
                assertThat(failure.get(member)).as("%s after %s", member, step).isEqualTo(expected.get(member));
            }
        } else {
            assertThat(reply).as("after %s", step).isEqualTo(JsonObject.of("result", step.require("result")));
        }
        // A browser repeats a request whose connection has broken.
        assertThat(REQUESTS.stream().map(HttpExchange::getRequestURI).distinct()).hasSize(step.has("response") ? 1 : 0)
                .allMatch(uri -> !step.has("request") || uri.toString().equals(BASE + text(step.get("request"))));
        for (HttpExchange request : REQUESTS) {
            for (int i = 0; i < headers.size(); i++) {
                assertThat(request.getRequestHeaders().get(headers.name(i))).containsExactly(text(headers.value(i)));
            }
        }
    }

    @Test
    void anExpiredLoginLosesNothing() throws Exception {
        TestBackend backend = new TestBackend(site, "/expiring");
        try (BrowserContext device = site.device(); ThalwegClient reader = site.service.client("Bob")) {
            CommandedPage page = CommandedPage.open(site, device, backend.path);
            page.ask("open", "document", "expiring", "store", "");
            page.ask("disconnect");
            page.ask("set", "key", "before");
            backend.status = 302;
            page.ask("connect");
            assertThat(page.failure("closed").get("status")).isEqualTo(JsonValue.of(401));

            page.reload();
            assertThat(page.failure("open", "document", "expiring", "store", "").get("status"))
                    .isEqualTo(JsonValue.of(401));
            assertThat(reader.read("expiring", map -> map.get("before")).join()).isNull();

            backend.status = 200;
            page.reload();
            page.ask("open", "document", "expiring", "store", "");
            page.ask("synced");
            assertThat(reader.read("expiring", map -> map.get("before")).join()).isEqualTo(TRUE);
        }
    }

    @Test
    void aStoredDocumentOpensWithoutTheBackend() throws Exception {
        TestBackend backend = new TestBackend(site, "/failing");
        try (BrowserContext device = site.device(); ThalwegClient reader = site.service.client("Bob")) {
            CommandedPage page = CommandedPage.open(site, device, backend.path);
            page.ask("open", "document", "offline", "store", "");
            page.ask("set", "key", "online");
            page.ask("stored");

            backend.status = 0;
            page.reload();
            page.ask("open", "document", "offline", "store", "");
            assertThat(page.ask("get", "key", "online")).isEqualTo(TRUE);
            page.ask("set", "key", "offline");

            backend.status = 200;
            page.ask("synced");
            assertThat(reader.read("offline", map -> map.get("offline")).join()).isEqualTo(TRUE);
        }
    }

    @Test
    void anotherOriginGetsTheHeadersAndCookiesThatThePageChooses() throws Exception {
        try (BrowserContext device = site.device()) {
            CommandedPage page = CommandedPage.open(site, device, BASE);
            String origin = (String) page.tab().page().evaluate("document.cookie = 'session=ada'; location.origin");
            // Cookies belong to a host, and origins differ by their ports, too.
            var other = HttpServer
                    .create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                        Map.of("Origin", origin, "Credentials", "true", "Headers", "Authorization, X-Requested-With")
                                .forEach((name, value) -> exchange.getResponseHeaders()
                                        .set("Access-Control-Allow-" + name, value));
                        var headers = exchange.getRequestHeaders();
                        TestBackend.send(exchange, 200, JsonObject.builder()
                                .put("token", headers.getFirst("Authorization") + " " + headers.getFirst("Cookie"))
                                .build().toJson());
                    });
            other.start();
            try {
                String url = "http://localhost:" + other.getAddress().getPort() + "/thalweg";
                assertThat(token(page.ask("token", "url", url, "authorization", "Bearer a")))
                        .isEqualTo("Bearer a null");
                assertThat(token(page.ask("token", "url", url, "credentials", ""))).isEqualTo("null session=ada");
                JsonObject failure = page.failure("token", "url", url, "authorization", "");
                assertThat(failure.get("retryable")).isEqualTo(TRUE);
                assertThat(failure.string("message")).contains("no access token");
            } finally {
                other.stop(0);
            }
        }
    }

    @Test
    void aPageLogsInToAServiceWithAccounts() throws Exception {
        site.route("/api/accounts/login", exchange -> {
            boolean right = new String(exchange.getRequestBody().readAllBytes(), UTF_8).contains("\"right\"");
            TestBackend.send(exchange, right ? 200 : 401, right ? "{\"session\":\"s\"}" : "{\"code\":401}");
        });
        site.route("/api/accounts/tenants/acme/token", exchange -> TestBackend.send(exchange, 200,
                JsonObject.builder().put("token", exchange.getRequestHeaders().getFirst("Authorization")).build()
                        .toJson()));
        try (BrowserContext device = site.device()) {
            CommandedPage page = CommandedPage.open(site, device, BASE);
            assertThat(token(page.ask("login", "password", "right"))).isEqualTo("Bearer s");
            assertThat(page.failure("login", "password", "wrong").get("status")).isEqualTo(JsonValue.of(401));
        }
    }

    private static String token(@Nullable JsonValue result) throws ProtocolException {
        return ((JsonObject) Objects.requireNonNull(result)).string("token");
    }
}
