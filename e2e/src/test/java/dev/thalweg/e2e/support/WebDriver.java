package dev.thalweg.e2e.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A WebDriver server for the installed Firefox or WebKit. Playwright controls only its own builds of these. */
public final class WebDriver implements BrowserControl, AutoCloseable {
    private static final Map<String, String> KEYS = Map.ofEntries(Map.entry("Tab", "\uE004"),
            Map.entry("Backspace", "\uE003"), Map.entry("Enter", "\uE006"),
            Map.entry("Shift", "\uE008"), Map.entry("Control", "\uE009"), Map.entry("Alt", "\uE00A"),
            Map.entry("Escape", "\uE00C"), Map.entry("End", "\uE010"), Map.entry("Home", "\uE011"),
            Map.entry("ArrowLeft", "\uE012"), Map.entry("ArrowRight", "\uE014"), Map.entry("ArrowDown", "\uE015"),
            Map.entry("F10", "\uE03A"));

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ChildProcess process;
    private final int port;
    private String session = "";

    private WebDriver(ChildProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Starts {@code geckodriver} or {@code WebKitWebDriver}, or skips the test if that is not installed. */
    public static WebDriver start(String program) throws Exception {
        InstalledProgram.find("xvfb-run");
        if (program.equals("geckodriver")) {
            // Debian does not have it.
            InstalledProgram.findOptional(program);
        } else {
            InstalledProgram.find(program);
        }
        int port = ChildProcess.freePort();
        return new WebDriver(ProcessCommand.of("xvfb-run", "-a", program, "--port=" + port).start(), port);
    }

    /** Waits until the server listens, and returns its address. */
    public String address() throws Exception {
        process.awaitPort(port);
        return "http://127.0.0.1:" + port;
    }

    /** Shows a page. The first call starts the browser. */
    @Override
    public void open(String url) throws Exception {
        if (session.isEmpty()) {
            String sessions = address() + "/session";
            session = sessions + "/" + send("POST", sessions, Map.of("capabilities", Map.of())).getAsJsonObject()
                    .get("sessionId").getAsString();
        }
        send("POST", session + "/url", Map.of("url", url));
    }

    @Override
    public String evaluate(String expression) {
        return send("POST", session + "/execute/sync", Map.of("script", "return " + expression, "args", List.of()))
                .getAsString();
    }

    @Override
    public void press(String combination) {
        List<String> keys = Stream.of(combination.split("\\+")).map(key -> KEYS.getOrDefault(key, key)).toList();
        var actions = Stream.concat(keys.stream().map(key -> Map.of("type", "keyDown", "value", key)),
                keys.reversed().stream().map(key -> Map.of("type", "keyUp", "value", key))).toList();
        send("POST", session + "/actions",
                Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", actions))));
    }

    @Override
    public void click(int x, int y) {
        var actions = List.of(Map.of("type", "pointerMove", "x", x, "y", y), Map.of("type", "pointerDown", "button", 0),
                Map.of("type", "pointerUp", "button", 0));
        send("POST", session + "/actions",
                Map.of("actions", List.of(Map.of("type", "pointer", "id", "mouse", "actions", actions))));
    }

    @Override
    public byte[] screenshot() {
        return Base64.getDecoder().decode(send("GET", session + "/screenshot", Map.of()).getAsString());
    }

    private JsonElement send(String method, String url, Map<String, ?> body) {
        HttpResponse<String> response = http.sendAsync(HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofMinutes(3)).header("Content-Type", "application/json")
                .method(method,
                        HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : new Gson().toJson(body)))
                .build(),
                HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response::body).isEqualTo(200);
        return JsonParser.parseString(response.body()).getAsJsonObject().get("value");
    }

    @Override
    public void close() {
        try (process; http) {
            if (!session.isEmpty()) {
                send("DELETE", session, Map.of());
            }
        }
    }
}
