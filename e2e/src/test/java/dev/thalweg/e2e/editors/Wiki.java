package dev.thalweg.e2e.editors;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.rules.Edit;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.ServerException;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The service and the backend of the application in {@code e2e/pages}. A test changes its network, its login and its
 * documents. Each piece of work has a mark such as {@code m12z}, whose author the service records.
 */
final class Wiki implements AutoCloseable {
    /** The service rejects the marks that begin with this letter. */
    static final String FORBIDDEN = "x";
    private static final String TENANT = "tinylicious";
    private static final String KEY = "a key for tests, with at least 32 bytes";
    private static final Pattern MARK = Pattern.compile("[mx]\\d+z");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "js", "text/javascript", "css",
            "text/css");

    record Parts(SharedString text, SharedMap fields, SharedMap comments) {}

    private record Photo(String document, String path) {}

    private static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.object("text", SharedString.TYPE), parts.object("fields", SharedMap.TYPE),
            parts.object("comments", SharedMap.TYPE)));
    private static Path pages;

    /** The documents for which the backend has no tokens. */
    final Set<String> withdrawn = ConcurrentHashMap.newKeySet();
    private final Map<String, String> authors = new ConcurrentHashMap<>();
    private final Map<Photo, String> photos = new ConcurrentHashMap<>();
    private final Set<Photo> read = ConcurrentHashMap.newKeySet();
    // A client asks for a new token for each connection if the last one expires within 30 seconds.
    private final TokenIssuer issuer = new TokenIssuer(TENANT, KEY).withLifetime(Duration.ofSeconds(29));
    private final EmbeddedService service;
    private final ThalwegClient backend;
    private final ResettingProxy network;
    private final HttpServer web;
    private volatile String user = "Ada";
    private volatile boolean online = true;

    Wiki() throws IOException, ServerException {
        prepare();
        service = EmbeddedService.builder().inMemory().tenant(TENANT, KEY).port(0)
                .rule(EditRule.of(TYPE, id -> id.startsWith("page-"), this::check)).start();
        backend = service.client("backend");
        network = new ResettingProxy(service.port());
        web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/", this::answer);
        web.start();
    }

    private static void prepare() throws IOException {
        if (pages == null) {
            Path project = Samples.install("e2e/pages");
            ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString()).run();
            pages = project.resolve("target");
        }
    }

    /** @param options those of the client, as a query */
    Page open(TestBrowser browser, String framework, String options, String id) {
        browser.expect("WebSocket|net::ERR_|status of (40[134]|502)|beforeunload|was not added");
        return browser.visit("http://127.0.0.1:" + web.getAddress().getPort() + "/" + framework + ".html?url="
                + network.url() + "&" + options + "#" + id, new Browser.NewContextOptions());
    }

    /** Runs {@code e2e/editors/NAME.test.mjs} with this service. Throws if it fails. */
    void runInNode(String name) throws IOException {
        Path project = Samples.install("e2e/editors");
        ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString()).run();
        ProcessCommand.of("node", "--preserve-symlinks", name + ".test.mjs")
                .folder(project).environment(Map.of("SERVICE_URL", service.address(), "SERVICE_KEY", KEY))
                .limit(Duration.ofMinutes(5)).run();
    }

    void setOnline(boolean online) throws IOException {
        this.online = online;
        network.refuse(!online);
        if (!online) {
            network.cut();
        }
    }

    /** Sets whose cookie the browser has, or with an empty name none, and makes the page ask for tokens. */
    void logIn(String name) throws IOException {
        user = name;
        network.cut();
    }

    void withdraw(String id) throws IOException {
        withdrawn.add(id);
        network.cut();
    }

    void create(String id) {
        backend.open(id, TYPE).join().close();
    }

    void delete(String id) {
        // No photo arrives after the last ones were read.
        backend.lock(id).join();
        readPhotos();
        backend.delete(id).join();
    }

    /** Returns the users under whose names the marks were stored. */
    Map<String, String> authors() {
        readPhotos();
        return Map.copyOf(authors);
    }

    static List<String> marksIn(String text) {
        return MARK.matcher(text).results().map(MatchResult::group).toList();
    }

    private void check(Edit<Parts> edit) {
        Parts parts = edit.after();
        List<String> marks = marksIn(
                parts.text().getText() + parts.fields().snapshot().toJson() + parts.comments().snapshot().toJson());
        if (marks.stream().anyMatch(mark -> mark.startsWith(FORBIDDEN))) {
            edit.reject("This word is not allowed");
            return;
        }
        marks.forEach(mark -> authors.putIfAbsent(mark, edit.userId()));
        RichTexts.attachments(parts.text().collaborative())
                .forEach(path -> photos.putIfAbsent(new Photo(edit.documentId(), path), edit.userId()));
    }

    private void readPhotos() {
        photos.forEach((photo, author) -> {
            if (read.add(photo)) {
                try (SharedDocument<Parts> document = backend.openExisting(photo.document(), TYPE).join()) {
                    byte[] bytes = document.readBlob(new Handle(photo.path())).join();
                    authors.put(marksIn(new String(bytes, StandardCharsets.ISO_8859_1)).getLast(), author);
                }
            }
        });
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String name = exchange.getRequestURI().getPath().substring(1);
            int status = 404;
            byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
            if (name.equals("thalweg/token")) {
                String id = exchange.getRequestURI().getQuery().replaceAll("document=|&.*", "");
                String login = user;
                status = !online ? 502 : login.isEmpty() ? 401 : withdrawn.contains(id) ? 403 : 200;
                if (status == 200) {
                    body = JsonObject.of("token", JsonValue.of(issuer.sign(id,
                            JsonObject.of("id", JsonValue.of(login), "name", JsonValue.of(login)), Scopes.ALL)))
                            .toJson().getBytes(StandardCharsets.UTF_8);
                }
            } else if (name.matches("\\w+\\.(html|js|css)")) {
                status = 200;
                body = Files.readAllBytes(pages.resolve(name));
                exchange.getResponseHeaders().set("Content-Type", TYPES.get(name.substring(name.indexOf('.') + 1)));
            }
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() throws IOException, ServerException {
        web.stop(0);
        network.close();
        service.close();
    }
}
