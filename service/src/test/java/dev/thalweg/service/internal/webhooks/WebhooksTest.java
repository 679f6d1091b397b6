package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Internal;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.SqliteStore;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.PostgresStore;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.Mismatch;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.File;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/** Registers webhooks at a running service and edits documents. */
class WebhooksTest {
    private static final DocumentType<SharedCounter> TYPE = DocumentType
            .of(parts -> parts.object("count", SharedCounter.TYPE));

    @TempDir
    Path folder;

    private DataSource tables() {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        return source;
    }

    private WebhookService service(WebhookOptions options) throws Exception {
        return new WebhookService(tables(), SqliteStore.open(folder), options);
    }

    private static void increment(SharedDocument<SharedCounter> document, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            document.edit(counter -> counter.increment(1));
        }
        document.synced().get(60, TimeUnit.SECONDS);
    }

    private static SharedDocument<SharedCounter> open(ThalwegClient client, String id) throws Exception {
        return client.open(id, TYPE).get(60, TimeUnit.SECONDS);
    }

    @Tag("slow")
    @Test
    void aTenantOfTheConfigurationHasWebhooksButNoMembers() throws Exception {
        try (Receiver receiver = new Receiver();
                WebhookService service = service(WebhookService.OPTIONS);
                ThalwegClient client = service.client("configured")) {
            JsonObject webhook = service.call("POST", "/configured/webhooks",
                    "{'url':'" + receiver.url("hooks.example.org") + "'}");
            new WebhookStore(Database.open(tables())).clean(0);
            increment(open(client, "plan"), 1);

            await().atMost(60, TimeUnit.SECONDS).until(() -> !receiver.calls(EventType.EDITED).isEmpty());
            assertThat(service.call("GET", "/configured/webhooks", "").toJson()).contains(webhook.string("id"));
            assertThat(service.call("GET", "/configured/keys", "").string("message")).contains("--tenant");
            assertThat(service.call("GET", "", "").toJson()).doesNotContain("configured");
        }
    }

    @Test
    void anInternalDocumentCausesNoEvents() throws Exception {
        try (Receiver receiver = new Receiver();
                WebhookService service = service(WebhookService.OPTIONS);
                ThalwegClient staff = service.staff()) {
            service.register(receiver.url("hooks.example.org"));
            SharedDocument<SharedCounter> shared = open(staff, "plan");
            increment(Internal.open(staff, "plan", TYPE).get(60, TimeUnit.SECONDS), 1);
            increment(shared, 1);

            await().atMost(60, TimeUnit.SECONDS).until(() -> !receiver.calls(EventType.EDITED).isEmpty());
            service.awaitResults();
            assertThat(receiver.calls()).noneMatch(call -> call.body().contains("internal"));
        }
    }

    @Test
    void reportsWhatHappensToADocument() throws Exception {
        SqliteStore store = SqliteStore.open(folder);
        try (Receiver receiver = new Receiver();
                WebhookService service = new WebhookService(tables(), store, WebhookService.OPTIONS);
                ThalwegClient client = service.client()) {
            JsonObject webhook = service.register(receiver.url("hooks.example.org"));
            SharedDocument<SharedCounter> document = open(client, "plan");
            increment(document, 1);
            // Events can arrive in another order.
            await().until(() -> receiver.calls().size() == 2);
            Receiver.Call created = receiver.calls(EventType.CREATED).get(0);
            assertThat(created.data().toJson()).isEqualTo("{\"tenant\":\"acme\",\"document\":\"plan\"}");
            assertThat(created.signature()).isEqualTo(Signature.header(List.of(webhook.string("secret")), created.id(),
                    Long.parseLong(created.timestamp()), created.body()));
            int first = receiver.calls(EventType.EDITED).get(0).data().integer("sequenceNumber", 1, 100);
            // Enough for a summary.
            increment(document, 1200);
            await().atMost(60, TimeUnit.SECONDS).until(() -> !receiver.calls(EventType.SUMMARIZED).isEmpty());
            // An event has the last number of its write, which can be that of the summarizer's join. This edit is alone.
            increment(document, 1);
            // Clients receive an operation before the service notes its time, from which the idle time counts.
            DocumentKey plan = new DocumentKey("acme", "plan");
            JsonValue last = JsonValue
                    .of(LastEdit.find(store, plan, 0, store.header(plan).headSequenceNumber()).sequenceNumber());
            await().until(() -> receiver.calls(EventType.EDITED).stream()
                    .anyMatch(call -> last.equals(call.data().get("sequenceNumber"))));
            assertThat(receiver.calls(EventType.IDLE)).isEmpty();
            service.advance(Duration.ofHours(2));
            await().until(() -> receiver.calls(EventType.IDLE).size() == 1);
            Receiver.Call idle = receiver.calls(EventType.IDLE).get(0);
            assertThat(idle.data().get("sequenceNumber")).isEqualTo(last);
            assertThat(receiver.calls(EventType.EDITED)).extracting(Receiver.Call::data).contains(idle.data());
            assertThat(idle.data().integer("sequenceNumber", 1, 10_000)).isGreaterThan(first + 1000);
            assertThat(receiver.calls(EventType.CREATED)).hasSize(1);
            assertThat(receiver.calls()).extracting(Receiver.Call::id).doesNotHaveDuplicates();
            for (Receiver.Call call : receiver.calls()) {
                assertThat(Mismatch.of(JsonValue.parse(call.body()), JsonType.ref("WebhookEvent"))).isEmpty();
            }
        }
    }

    @Tag("slow")
    @Test
    void limitsEventsAboutEdits() throws Exception {
        WebhookOptions hourly = new WebhookOptions(Duration.ofHours(1), Duration.ofHours(9), Duration.ofHours(1),
                Duration.ofDays(5), true);
        try (Receiver receiver = new Receiver();
                WebhookService service = service(hourly);
                ThalwegClient client = service.client()) {
            service.register(receiver.url("hooks.example.org"));
            SharedDocument<SharedCounter> document = open(client, "plan");
            increment(document, 1);
            await().until(() -> receiver.calls(EventType.EDITED).size() == 1);
            increment(document, 30);
            service.call("POST", "/acme/webhooks", "{'url':'" + receiver.url("other.example.org") + "'}");
            service.advance(Duration.ofMinutes(59));
            increment(document, 1);
            assertThat(receiver.calls(EventType.EDITED)).hasSize(1);
            service.advance(Duration.ofMinutes(1));
            await().until(() -> receiver.calls(EventType.EDITED).size() == 3);
            assertThat(receiver.calls(EventType.EDITED).subList(1, 3)).extracting(Receiver.Call::id)
                    .as("one event for both webhooks").containsOnly(receiver.calls(EventType.EDITED).get(1).id());
        }
    }

    @Tag("slow")
    @Test
    void reportsIdleDocumentsAfterARestart() throws Exception {
        try (Receiver receiver = new Receiver()) {
            try (WebhookService service = service(WebhookService.OPTIONS); ThalwegClient client = service.client()) {
                service.register(receiver.url("hooks.example.org"));
                increment(open(client, "plan"), 1);
                await().until(() -> receiver.calls(EventType.EDITED).size() == 1);
            }
            try (WebhookService service = service(WebhookService.OPTIONS)) {
                service.advance(Duration.ofHours(2));
                await().until(() -> receiver.calls(EventType.IDLE).size() == 1);
            }
            // A delivery is repeated if the service stopped before it had stored the response.
            assertThat(receiver.calls(EventType.EDITED).stream().map(Receiver.Call::id).distinct()).hasSize(1);
        }
    }

    @Tag("slow")
    @Test
    void repeatsFailedDeliveriesAndShowsThem() throws Exception {
        try (Receiver receiver = new Receiver(); WebhookService service = service(WebhookService.OPTIONS)) {
            service.stopClock();
            receiver.status = 302;
            JsonObject webhook = service.register(receiver.url("hooks.example.org"));
            String path = "/acme/webhooks/" + webhook.string("id");
            String id = service.call("POST", path + "/test", "").string("id");
            await().until(
                    () -> service.call("GET", path + "/deliveries?failed=true", "").array("deliveries").size() == 1);
            JsonObject failed = (JsonObject) service.call("GET", path + "/deliveries", "").array("deliveries").get(0);
            assertThat(List.of(failed.string("id"), failed.string("state"), failed.string("error"))).containsExactly(id,
                    "waiting", "The receiver responded 302; redirects are not followed");
            assertThat(service.call("GET", path, "").has("failingSince")).isTrue();

            receiver.status = 200;
            String secret = service.call("POST", path + "/secret", "").string("secret");
            service.advance(Duration.ofSeconds(6));
            await().until(() -> receiver.calls().size() == 2);
            Receiver.Call second = receiver.calls().get(1);
            assertThat(second.id()).isEqualTo(id);
            assertThat(second.signature()).isEqualTo(Signature.header(List.of(secret, webhook.string("secret")), id,
                    Long.parseLong(second.timestamp()), second.body()));
            await().until(() -> !service.call("GET", path, "").has("failingSince"));

            service.advance(Duration.ofHours(25));
            service.call("POST", path + "/deliveries/" + id, "");
            await().until(() -> receiver.calls().size() == 3);
            assertThat(receiver.calls().get(2).signature()).as("only the new secret").doesNotContain(" ");
        }
    }

    @Tag("slow")
    @Test
    void listsDeliveriesOfOneMomentInPagesAndGivesThemUpInTime() throws Exception {
        try (Receiver receiver = new Receiver(); WebhookService service = service(WebhookService.OPTIONS)) {
            service.stopClock();
            receiver.status = 500;
            String path = "/acme/webhooks/" + service.register(receiver.url("hooks.example.org")).string("id");
            for (int i = 0; i < 103; i++) {
                service.call("POST", path + "/test", "");
            }
            JsonObject next = service.call("GET", path + "/deliveries", "").object("next");
            String rest = path + "/deliveries?before=" + next.get("before").toJson() + "&after=" + next.string("after");
            assertThat(service.call("GET", rest, "").array("deliveries").values()).hasSize(3);
            assertThat(service.call("GET", rest, "").has("next")).isFalse();

            service.advance(WebhookService.OPTIONS.retryTime());

            await().untilAsserted(() -> assertThat(service.call("GET", rest, "").array("deliveries").values())
                    .allSatisfy(delivery -> assertThat(delivery.toJson())
                            .contains("\"state\":\"failed\"", "\"attempts\":2").doesNotContain("nextAttempt")));
        }
    }

    @Tag("slow")
    @Test
    @Tag("deep")
    void switchesOffAWebhookThatFailsForDays() throws Exception {
        try (Receiver receiver = new Receiver(); WebhookService service = service(WebhookService.OPTIONS)) {
            service.stopClock();
            receiver.status = 500;
            String path = "/acme/webhooks/" + service.register(receiver.url("hooks.example.org")).string("id");
            service.call("POST", path + "/test", "");
            await().until(() -> service.call("GET", path, "").has("failingSince"));
            service.advance(Duration.ofDays(6));
            await().until(() -> service.call("GET", path, "").has("reason"));
            assertThat(service.call("GET", path, "").string("reason")).startsWith("Every delivery has failed since 2")
                    .endsWith("The receiver responded 500");
            assertThat(service.call("POST", path + "/test", "").string("message"))
                    .startsWith("The webhook is switched");
            receiver.status = 410;
            assertThat(service.call("PATCH", path, "{'enabled':true}").has("reason")).isFalse();
            service.call("POST", path + "/test", "");
            await().until(() -> service.call("GET", path, "").has("reason"));
            assertThat(service.call("GET", path, "").string("reason")).isEqualTo("The receiver responded 410 (Gone)");
        }
    }

    /** The name has a public address when it is registered, and an internal one when the event is sent. */
    @Tag("slow")
    @Test
    void checksTheAddressOfEachConnection() throws Exception {
        AtomicReference<String> address = new AtomicReference<>("9.9.9.9");
        TargetPolicy policy = new TargetPolicy(false,
                host -> new InetAddress[] {InetAddress.getByName(address.get())});
        try (Receiver receiver = new Receiver();
                WebhookService service = new WebhookService(tables(), SqliteStore.open(folder), WebhookOptions.DEFAULT,
                        policy, new HttpClientOptions())) {
            String path = "/acme/webhooks/"
                    + service.register("https://hooks.example.org:" + receiver.port() + "/").string("id");
            address.set("127.0.0.1");
            service.call("POST", path + "/test", "");
            await().until(
                    () -> service.call("GET", path + "/deliveries?failed=true", "").array("deliveries").size() == 1);
            assertThat(service.call("GET", path + "/deliveries", "").toJson())
                    .contains("The host 'hooks.example.org' has an address that is not public");
            assertThat(receiver.calls()).isEmpty();
            assertThat(service.call("POST", "/acme/webhooks", "{'url':'https://hooks.example.org/'}").string("message"))
                    .startsWith("The host 'hooks.example.org' has an address that is not public");
            assertThat(service.call("POST", "/acme/webhooks", "{'url':'http://hooks.example.org/'}").string("message"))
                    .startsWith("url must begin with https://").endsWith("--webhook-internal");
        }
    }

    /** The connection goes to the address that was checked, and the certificate must be that of the name. */
    @Tag("slow")
    @Test
    void requiresACertificateOfTheHost() throws Exception {
        String store = folder.resolve("store.p12").toString();
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        assertThat(new ProcessBuilder(keytool, "-J-XX:TieredStopAtLevel=1", "-genkeypair", "-alias", "a", "-keyalg",
                "EC", "-dname", "CN=test", "-ext", "san=dns:hooks.example.org", "-storetype", "PKCS12", "-storepass",
                "password", "-keystore", store).inheritIO().start().waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance(new File(store), "password".toCharArray());
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, "password".toCharArray());
        SSLContext encryption = SSLContext.getInstance("TLS");
        encryption.init(managers.getKeyManagers(), null, null);
        PemTrustOptions trusted = new PemTrustOptions().addCertValue(Buffer.buffer("-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(keys.getCertificate("a").getEncoded())
                + "\n-----END CERTIFICATE-----\n"));
        TargetPolicy policy = new TargetPolicy(true, host -> new InetAddress[] {InetAddress.getLoopbackAddress()});
        try (Receiver receiver = new Receiver(encryption);
                WebhookService service = new WebhookService(tables(), SqliteStore.open(folder), WebhookService.OPTIONS,
                        policy, new HttpClientOptions().setTrustOptions(trusted))) {
            service.call("POST", "/acme/webhooks/" + service.register(receiver.url("hooks.example.org")).string("id")
                    + "/test", "");
            await().until(() -> receiver.calls().size() == 1);
            String path = "/acme/webhooks/" + service.register(receiver.url("other.example.org")).string("id");
            service.call("POST", path + "/test", "");
            await().until(() -> service.call("GET", path, "").has("failingSince"));
            assertThat(service.call("GET", path + "/deliveries", "").toJson()).contains("cannot be reached");
            assertThat(receiver.calls()).hasSize(1);
        }
    }

    /** The events of both services are stored once, and each is sent once. */
    @Tag("slow")
    @Test
    void servicesShareTheWork() throws Exception {
        try (Receiver receiver = new Receiver();
                PostgresDatabase database = PostgresDatabase.open(TestDatabase.create());
                WebhookService first = new WebhookService(database.pool(), new PostgresStore(database),
                        WebhookService.OPTIONS);
                WebhookService second = new WebhookService(database.pool(), new PostgresStore(database),
                        WebhookService.OPTIONS);
                ThalwegClient one = first.client();
                ThalwegClient other = second.client()) {
            first.stopClock();
            second.stopClock();
            receiver.status = 503;
            String path = "/acme/webhooks/" + first.register(receiver.url("hooks.example.org")).string("id");
            second.call("PATCH", path, "{'enabled':true}");
            for (int i = 0; i < 5; i++) {
                increment(open(one, "a" + i), 1);
                increment(open(other, "b" + i), 1);
            }
            // Clients of both edit the same document, which belongs to one service after the other.
            increment(open(other, "a0"), 1);
            await().until(
                    () -> first.call("GET", path + "/deliveries?failed=true", "").array("deliveries").size() >= 21);
            first.awaitResults();
            receiver.status = 200;
            int failed = receiver.calls().size();
            first.advance(Duration.ofMinutes(1));
            second.advance(Duration.ofMinutes(1));
            await().until(
                    () -> first.call("GET", path + "/deliveries?failed=true", "").array("deliveries").size() == 0);
            List<Receiver.Call> delivered = receiver.calls().subList(failed, receiver.calls().size());
            assertThat(delivered).extracting(Receiver.Call::id).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo(21);
            assertThat(delivered.stream().filter(call -> call.type().equals("document.created"))).hasSize(10);
        }
    }
}
