package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.internal.CanonicalJson;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * The production service of this build starts with the settings, folder, database or backup, and exports of a release,
 * and devices continue with their stores. The entries of a service are checked in the order of the manifest.
 */
@Tag("gate")
class StoredProductionTest {
    private static final long LIMIT_SECONDS = 60;
    /** Times after which something expires, is deleted or is due, by table. */
    private static final Map<String, List<String>> TIMES = Map.of("account_session", List.of("expires"),
            "account_invitation", List.of("expires"), "account_webhook", List.of("former_expires", "failing"),
            "account_webhook_delivery", List.of("created", "finished"), "account_secret", List.of("expires"),
            "account_document_invitation", List.of("expires"), "feed", List.of("mark"), "feed_entry",
            List.of("mark", "since", "handled"), "account_webhook_repetition", List.of("requested"));

    private record Delivery(Headers headers, String body) {}

    private final Map<String, CompletableFuture<Delivery>> deliveries = new ConcurrentHashMap<>();
    /** The events whose deliveries fail. */
    private final Set<String> refused = ConcurrentHashMap.newKeySet();
    private final List<AutoCloseable> started = new ArrayList<>();
    /** Receives webhooks, and responds to all other requests like a service that is unavailable. */
    private String receiver;

    @TempDir
    Path directory;

    @BeforeEach
    void startReceiver() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            Headers headers = exchange.getRequestHeaders();
            String id = headers.getFirst("webhook-id");
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(id == null || refused.contains(id) ? 503 : 204, -1);
            exchange.close();
            if (id != null) {
                delivery(id).complete(new Delivery(headers, body));
            }
        });
        server.start();
        started.add(() -> server.stop(0));
        receiver = "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable part : started.reversed()) {
            part.close();
        }
    }

    @Tag("slow")
    @TestFactory
    List<DynamicTest> isReadCompletely() throws Exception {
        List<DynamicTest> tests = new ArrayList<>();
        for (Release release : Release.all()) {
            if (release.manifest().has("production") && release.isChosen()) {
                for (JsonObject stored : objects(release.manifest().array("production"))) {
                    // A list names copies of the same data.
                    for (String data : stored.get("data") instanceof JsonArray copies ? copies.strings()
                            : List.of(stored.string("data"))) {
                        ProductionService service = start(release, release.folder().resolve(data), stored);
                        for (JsonObject entry : objects(stored.array("entries"))) {
                            tests.add(DynamicTest.dynamicTest(release + " " + data + ": " + entry.string("about"),
                                    () -> check(release, service, entry)));
                        }
                    }
                }
            }
        }
        return tests;
    }

    private ProductionService start(Release release, Path data, JsonObject stored) throws Exception {
        Path folder = Release.copy(release.folder().resolve("settings"), directory);
        boolean sqlite = Files.isDirectory(data);
        String place = sqlite ? Release.copy(data, directory).toString() : restore(data);
        if (Files.exists(data.resolve("backup.json"))) {
            ProductionService.run(folder, "restore", place, "restored");
            place = folder.resolve("restored").toString();
        }
        // Before this build migrates the tables, so that they are those of the release.
        long ageMillis = System.currentTimeMillis() - Long.parseLong(stored.string("written"));
        try (Connection accounts = accounts(place, sqlite)) {
            moveTimes(accounts, ageMillis);
            redirectWebhooks(accounts);
        }
        if (sqlite) {
            try (Connection documents = DriverManager.getConnection("jdbc:sqlite:" + place + "/documents.sqlite")) {
                moveTimes(documents, ageMillis);
            }
        }
        for (JsonObject entry : objects(stored.array("entries"))) {
            if (entry.has("import")) {
                ProductionService.run(folder, "import", place,
                        release.folder().resolve(entry.string("import")).toString(), "--as",
                        entry.string("tenant") + "/" + entry.string("id"));
            }
            if (entry.has("refuse")) {
                refused.add(entry.string("refuse"));
            }
        }
        if (stored.has("console")) {
            // The start of the service replaces the stored address.
            assertThat(ProductionService.run(folder, "console-link", place)).startsWith(stored.string("console"));
        }
        String option = sqlite ? "--data" : "--database";
        if (stored.has("issuer")) {
            try (Connection accounts = accounts(place, sqlite); Statement statement = accounts.createStatement()) {
                // Only the issuer of a provider with accounts is kept, and the release has stored none.
                statement.execute("INSERT INTO account_identity SELECT 'github', 'added', min(id) FROM account_user");
                assertThat(ProductionService.refusal(folder, option, place, "--login", "github=client@" + receiver))
                        .contains("had the issuer " + stored.string("issuer"));
                statement.execute("DELETE FROM account_identity WHERE subject = 'added'");
            }
        }
        ProductionService service = new ProductionService(folder, option, place);
        started.add(service);
        return service;
    }

    private static Connection accounts(String place, boolean sqlite) throws SQLException {
        return sqlite ? DriverManager.getConnection("jdbc:sqlite:" + place + "/accounts.sqlite")
                : DriverManager.getConnection(place + "?currentSchema=thalweg", "postgres", "");
    }

    /** Returns the URL of a new database with the contents of a dump. */
    private String restore(Path dump) throws IOException, SQLException {
        EmbeddedPostgres server = PostgresServer.start();
        started.add(server);
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(dump));
        }
        return "jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres";
    }

    /** Makes the result independent of today's date. */
    static void moveTimes(Connection database, long ageMillis) throws SQLException {
        try (Statement statement = database.createStatement()) {
            for (Map.Entry<String, List<String>> table : TIMES.entrySet()) {
                // An earlier release lacks some of them.
                try (ResultSet found = database.getMetaData().getTables(null, null, table.getKey(), null)) {
                    if (!found.next()) {
                        continue;
                    }
                }
                for (String column : table.getValue()) {
                    statement.execute("UPDATE %s SET %s = %<s + %s".formatted(table.getKey(), column, ageMillis));
                }
            }
        }
    }

    private void redirectWebhooks(Connection accounts) throws SQLException {
        try (Statement statement = accounts.createStatement()) {
            statement.execute("UPDATE account_webhook_delivery SET next_attempt = 1 WHERE next_attempt IS NOT NULL");
            statement.execute("UPDATE account_webhook SET url = '" + receiver + "'");
        }
    }

    private void check(Release release, ProductionService service, JsonObject entry) throws Exception {
        JsonValue expected = entry.require("is");
        boolean online = entry.optionalBool("online", false);
        JsonValue read = switch (entry.string("kind")) {
            case "request" -> withMembersOf(expected, service.request(entry));
            case "delivery" -> delivered(entry);
            case "stored text" -> StoredText.read(store(release, entry), entry,
                    online ? service.address() : receiver, online);
            case "device" -> StoredDevice.read(store(release, entry), entry,
                    online ? service.address() : entry.string("address"), online);
            case "lease" -> StoredLease.read(service.address(), entry);
            case "lease on a device" -> StoredLease.send(store(release, entry), service.address(), entry);
            case "handover" -> StoredHandover.read(service.address(), entry);
            case "removed string" -> StoredLease.editRemoved(service.address(), entry);
            case "migration" -> StoredLease.migrate(service.address(), entry);
            case "yard" -> StoredYard.read(service.address(), entry);
            case "yard on a device" -> StoredYard.send(store(release, entry), service.address(), entry);
            case "board" -> StoredBoard.read(service.address(), entry);
            case "revert" -> StoredBoard.previewRevert(service.address(), entry);
            case "board on a device" -> StoredBoard.send(store(release, entry), service.address(), entry);
            case "repeated delivery" -> failedAgain(service, entry);
            case "review events" -> StoredYard.comments(service.address(), entry);
            case "owners" -> StoredDevice.owners(store(release, entry), service.address());
            case "audit" -> StoredAudit.closeConnection(service, entry);
            default -> ServiceDocuments.read(service.address(), entry);
        };
        assertThat(CanonicalJson.of(read)).as(entry.string("about")).isEqualTo(CanonicalJson.of(expected));
    }

    private Path store(Release release, JsonObject entry) throws Exception {
        return Release.copy(release.folder().resolve(entry.string("store")), directory);
    }

    /** Removes the members that are not expected: later versions may add some to a response. */
    private static JsonValue withMembersOf(JsonValue expected, JsonValue value) {
        if (expected instanceof JsonObject members && value instanceof JsonObject object) {
            JsonObject.Builder kept = JsonObject.builder();
            IntStream.range(0, object.size()).mapToObj(object::name).filter(members::has)
                    .forEach(name -> kept.put(name, withMembersOf(members.get(name), object.get(name))));
            return kept.build();
        }
        if (expected instanceof JsonArray elements && value instanceof JsonArray array
                && elements.size() == array.size()) {
            return new JsonArray(IntStream.range(0, array.size())
                    .mapToObj(i -> withMembersOf(elements.get(i), array.get(i))).toList());
        }
        return value;
    }

    /** Waits for an event that the release could not deliver, checks its signatures, and returns its body. */
    private JsonValue delivered(JsonObject entry) throws Exception {
        Delivery delivery = delivery(entry.string("event")).get(LIMIT_SECONDS, TimeUnit.SECONDS);
        String signed = entry.string("event") + "." + delivery.headers().getFirst("webhook-timestamp") + "."
                + delivery.body();
        List<String> signatures = new ArrayList<>();
        for (String secret : entry.array("secrets").strings()) {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret.substring("whsec_".length())), "HmacSHA256"));
            signatures.add(
                    "v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
        }
        assertThat(Stream.of(delivery.headers().getFirst("webhook-signature").split(" ")))
                .containsExactlyInAnyOrderElementsOf(signatures);
        return JsonValue.parse(delivery.body());
    }

    /**
     * Waits until a delivery that was sent again has failed once more. Returns the statuses of its attempts up to that one,
     * and whether the delays have begun anew.
     */
    private static JsonValue failedAgain(ProductionService service, JsonObject entry) throws Exception {
        int expected = entry.object("is").array("attempts").size();
        long start = System.nanoTime();
        while (true) {
            JsonObject delivery = objects(service.request(entry).object("body").array("deliveries")).getFirst();
            List<JsonObject> history = objects(delivery.array("history"));
            if (history.size() >= expected || System.nanoTime() - start > TimeUnit.SECONDS.toNanos(LIMIT_SECONDS)) {
                double delayMillis = delivery.number("nextAttempt") - history.getLast().number("started");
                return JsonObject.builder()
                        .put("attempts", JsonArray.ofStrings(history.stream().limit(expected)
                                .map(attempt -> attempt.get("number") + ": " + attempt.get("status")).toList()))
                        // Counted from the first attempt, it would be at least two hours.
                        .put("shortDelay", delayMillis < Duration.ofHours(1).toMillis()).build();
            }
            Thread.sleep(50);
        }
    }

    private CompletableFuture<Delivery> delivery(String event) {
        return deliveries.computeIfAbsent(event, id -> new CompletableFuture<>());
    }

    private static List<JsonObject> objects(JsonArray array) {
        return array.values().stream().map(JsonObject.class::cast).toList();
    }
}
