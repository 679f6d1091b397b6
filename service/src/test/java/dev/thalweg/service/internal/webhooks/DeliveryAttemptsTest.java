package dev.thalweg.service.internal.webhooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonObject;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.service.internal.accounts.Database;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.testkit.schema.JsonType;
import dev.thalweg.testkit.schema.Mismatch;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** A delivery keeps its attempts, and a webhook its state, whatever is changed while they are under way. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"SQLite", "PostgreSQL"})
class DeliveryAttemptsTest {
    private final String product;

    @TempDir
    Path folder;

    private DataSource tables;
    private Receiver first;
    private Receiver second;
    private WebhookService service;
    private String path;

    DeliveryAttemptsTest(String product) {
        this.product = product;
    }

    /* Each test begins with the tables of 0.1.0, and with a delivery that has failed there. */
    @BeforeEach
    void start() throws Exception {
        SQLiteDataSource file = new SQLiteDataSource();
        file.setUrl("jdbc:sqlite:" + folder.resolve("accounts.sqlite"));
        tables = product.equals("SQLite") ? file : TestDatabase.plain(TestDatabase.create());
        first = new Receiver();
        second = new Receiver();
        migrate("account_history", "accounts");
        migrate("account_addition_history", "access");
        long now = System.currentTimeMillis();
        try (Connection connection = tables.getConnection(); Statement sql = connection.createStatement()) {
            sql.execute("INSERT INTO account_tenant VALUES ('old', 'Old', 'one key', 'other key', 1, NULL)");
            sql.execute(
                    "INSERT INTO account_webhook (id, tenant_id, url, events, secret, created) VALUES ('w', 'old', '"
                            + url(second) + "', 'document.idle ', '" + Signature.secret() + "', 1)");
            sql.execute("INSERT INTO account_webhook_delivery VALUES ('w', 'e', 'webhook.test', '{}', " + now
                    + ", 3, NULL, " + now + ", 500, 'The receiver responded 500')");
        }
        service = new WebhookService(tables, new MemoryStore(), WebhookService.OPTIONS);
        service.stopClock();
        path = "/acme/webhooks/" + service.register(url(first)).string("id");
    }

    private void migrate(String history, String scripts) {
        Flyway.configure().dataSource(tables).table(history).locations("classpath:dev/thalweg/service/" + scripts)
                .baselineOnMigrate(true).baselineVersion("0").target("3").load().migrate();
    }

    @AfterEach
    void stop() throws Exception {
        first.close();
        second.close();
        service.close();
    }

    private static String url(Receiver receiver) {
        return receiver.url("127.0.0.1");
    }

    private JsonObject change(String body) throws Exception {
        return service.call("PATCH", path, body);
    }

    private JsonObject delivery() throws Exception {
        return (JsonObject) service.call("GET", path + "/deliveries", "").array("deliveries").get(0);
    }

    private void sendAgain() throws Exception {
        service.call("POST", path + "/deliveries/" + delivery().string("id"), "");
    }

    /* Waits for some results, and returns the number, URL and status of each. */
    private List<String> awaitAttempts(int count) throws Exception {
        await().until(() -> delivery().array("history").size() == count);
        JsonObject delivery = delivery();
        assertThat(Mismatch.of(delivery, JsonType.ref("Delivery"))).isEmpty();
        List<String> attempts = new ArrayList<>();
        for (var value : delivery.array("history").values()) {
            JsonObject attempt = (JsonObject) value;
            attempts.add(attempt.get("number").toJson() + " " + attempt.string("url") + " "
                    + attempt.get("status").toJson());
        }
        return attempts;
    }

    private void sendFailingTest() throws Exception {
        first.status = 500;
        service.call("POST", path + "/test", "");
        awaitAttempts(1);
    }

    @Test
    void aWebhookFailsUntilASuccessAnotherUrlOrASwitchToOn() throws Exception {
        sendFailingTest();
        for (String body : List.of("{'events':['document.idle']}", "{'enabled':true}", "{'users':true}",
                "{'url':'" + url(first) + "'}", "{'enabled':false}")) {
            assertThat(change(body).has("failingSince")).as(body).isTrue();
        }
        assertThat(change("{'enabled':true}").has("failingSince")).isFalse();

        sendAgain();
        awaitAttempts(2);
        assertThat(service.call("GET", path, "").has("failingSince")).isTrue();
        assertThat(change("{'url':'" + url(second) + "'}").has("failingSince")).isFalse();
    }

    @Test
    void attemptsOutlastARepetitionAndAnotherUrlForSevenDays() throws Exception {
        sendFailingTest();
        JsonObject before = delivery();
        service.advance(WebhookService.OPTIONS.retryTime().multipliedBy(2));
        awaitAttempts(2);
        assertThat(delivery().string("state")).isEqualTo("failed");

        sendAgain();
        awaitAttempts(3);
        assertThat(delivery().string("state")).as("it has new time for attempts").isEqualTo("waiting");
        change("{'url':'" + url(second) + "'}");
        // The delays begin anew, too.
        service.advance(Duration.ofSeconds(5));

        assertThat(awaitAttempts(4)).containsExactly("1 " + url(first) + " 500", "2 " + url(first) + " 500",
                "3 " + url(first) + " 500", "4 " + url(second) + " 204");
        assertThat(delivery().toJson()).contains("\"state\":\"delivered\"", "\"attempts\":4");
        assertThat(delivery().get("created")).isEqualTo(before.get("created"));
        assertThat(delivery().array("history").get(0)).isEqualTo(before.array("history").get(0));

        service.advance(Duration.ofDays(7).plusSeconds(1));
        await().until(() -> Database.open(tables).run(work -> work.list(row -> 1, "SELECT event_id FROM"
                + " account_webhook_attempt UNION SELECT event_id FROM account_webhook_repetition")).isEmpty());
    }

    @Test
    void aWebhookThatIsOffKeepsTheCountAndTheReason() throws Exception {
        sendFailingTest();
        change("{'enabled':false}");
        service.advance(Duration.ofMinutes(1));

        await().until(() -> delivery().string("state").equals("failed"));
        assertThat(delivery().toJson()).contains("\"attempts\":1,", "\"status\":500").doesNotContain("switched off");
        assertThat(first.calls()).hasSize(1);
    }

    @Test
    void aLateFailureUndoesNoSuccess() throws Exception {
        first.status = 410;
        first.held = new CompletableFuture<>();
        service.call("POST", path + "/test", "");
        await().until(() -> first.calls().size() == 1);
        change("{'url':'" + url(second) + "'}");
        sendAgain();
        awaitAttempts(1);

        first.held.complete(null);

        assertThat(awaitAttempts(2)).containsExactly("1 " + url(first) + " 410", "2 " + url(second) + " 204");
        assertThat(delivery().string("state")).isEqualTo("delivered");
        assertThat(delivery().has("nextAttempt")).isFalse();
        assertThat(service.call("GET", path, "").toJson()).contains("\"enabled\":true").doesNotContain("failingSince");
        assertThat(second.calls()).hasSize(1);
    }

    @Test
    void aLateSuccessEndsNeitherARepetitionNorTheFailureOfAnotherUrl() throws Exception {
        first.held = new CompletableFuture<>();
        second.status = 500;
        service.call("POST", path + "/test", "");
        await().until(() -> first.calls().size() == 1);
        change("{'url':'" + url(second) + "'}");
        sendAgain();
        awaitAttempts(1);

        first.held.complete(null);

        awaitAttempts(2);
        assertThat(delivery().string("state")).isEqualTo("waiting");
        assertThat(service.call("GET", path, "").has("failingSince")).isTrue();
    }

    @Test
    void aDeliveryOfAnEarlierReleaseContinuesItsCount() throws Exception {
        path = "/old/webhooks/w";
        assertThat(delivery().toJson()).contains("\"attempts\":3", "responded 500", "\"history\":[]");
        sendAgain();
        assertThat(awaitAttempts(1)).containsExactly("4 " + url(second) + " 204");
    }
}
