package dev.thalweg.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.auth.TestTokens;
import dev.thalweg.server.internal.http.quota.Budgets;
import dev.thalweg.server.internal.http.quota.TenantRates;
import dev.thalweg.server.internal.session.TenantLimits;
import dev.thalweg.server.storage.internal.MemoryStore;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Clients of a tenant that has reached a quota receive the reason and a time to wait. */
class TenantQuotaTest {
    private static TestServer start(Limit limit, long value) throws Exception {
        return TestServer.start(new MemoryStore(), ServerSettings.of(ServerOptions.DEFAULT)
                .withLimits(ResourceLimits.DEFAULT.with(TestServer.TENANT, limit, value)));
    }

    private static HttpResponse<String> create(TestServer server) throws Exception {
        return server.post("/documents/" + TestServer.TENANT, TestTokens.of("", Scopes.ALL),
                "{\"summary\":{\"type\":\"tree\",\"entries\":[]}}");
    }

    @Test
    void limitsSockets() throws Exception {
        try (TestServer server = start(Limit.TENANT_SOCKETS, 1)) {
            String id = server.create();
            try (RawClient first = RawClient.write(server, id); RawClient second = RawClient.open(server)) {
                second.connect(id, "write", TestTokens.of(id, Scopes.ALL), true, null);
                JsonObject error = (JsonObject) second.await("connect_document_error").get(1);
                assertThat(error.string("message")).isEqualTo("Too many connections: the limit is 1");
                assertThat(error.number("retryAfter")).isEqualTo(30);
                assertThat(first.isOpen()).isTrue();
            }
        }
    }

    @Test
    void limitsDocuments() throws Exception {
        try (TestServer server = start(Limit.TENANT_DOCUMENTS, 2)) {
            server.create();
            server.create();
            await().until(() -> create(server).statusCode() == 429);
            HttpResponse<String> response = create(server);
            assertThat(response.body()).contains("has stored").contains("documents; its quota is 2")
                    .contains("\"retryAfter\":60");
            assertThat(response.headers().firstValue("retry-after")).contains("60");
        }
    }

    @Test
    void limitsBytes() throws Exception {
        try (TestServer server = start(Limit.TENANT_BYTES, 100_000)) {
            String id = server.create();
            try (RawClient client = RawClient.write(server, id)) {
                client.submit(1, "x".repeat(100_000));
                client.ops(2);
                // Edits have a margin.
                client.submit(1, "y");
                client.ops(3);
                client.submit(1, "z".repeat(300_000));
                JsonObject nack = client.nack();
                assertThat(nack.string("message")).contains("bytes; its quota is 100,000");
                assertThat(nack.number("retryAfter")).isPositive();
            }
            assertThat(create(server).statusCode()).isEqualTo(429);
        }
    }

    @Test
    void limitsMessagesOfAllClientsTogether() throws Exception {
        try (TestServer server = start(Limit.TENANT_RATE, 1)) {
            String id = server.create();
            try (RawClient first = RawClient.write(server, id); RawClient second = RawClient.write(server, id)) {
                // More than the quota, but accepted at once, because a client may have been offline.
                JsonValue[] many = new JsonValue[50];
                for (int i = 0; i < many.length; i++) {
                    many[i] = RawClient.message("op", i + 1, 1, JsonValue.of("a"));
                }
                await().until(() -> server.post("/api/push", TestTokens.of(id, Scopes.ALL), "{}").statusCode() != 429);
                Thread.sleep(1100);
                first.submit(many);
                first.ops(52);
                second.submit(1, "b");
                JsonObject nack = second.nack();
                assertThat(nack.string("message")).isEqualTo("The clients of tenant 'tinylicious' send too many"
                        + " messages: its quota is 1 per second");
                assertThat(nack.number("retryAfter")).isBetween(40.0, 51.0);
                assertThat(server.post("/api/push", TestTokens.of(id, Scopes.ALL), "{}").statusCode()).isEqualTo(429);
            }
        }
    }

    @Test
    void aChangedRateAppliesAtOnce() {
        TenantLimits quotas = new TenantLimits(ResourceLimits.DEFAULT);
        TenantRates rates = new Budgets(ResourceLimits.DEFAULT, quotas, true).rates();
        quotas.set("a", Map.of(Limit.TENANT_RATE, 1L));
        assertThat(rates.take("a", 1000)).isZero();
        assertThat(rates.take("a", 1)).isPositive();
        assertThat(rates.take("b", 1)).isZero();
        quotas.set("a", Map.of(Limit.TENANT_RATE, 100L));
        assertThat(rates.take("a", 1)).isZero();
    }

    @Test
    void otherTenantsAndLimitsAreNotAffected() {
        ResourceLimits limits = ResourceLimits.DEFAULT.with("a", Limit.TENANT_RATE, 1);
        assertThat(limits.get(Limit.TENANT_RATE, "a")).isEqualTo(1);
        assertThat(limits.get(Limit.TENANT_RATE, "b")).isEqualTo(Limit.NONE);
        assertThat(limits.with(Limit.TENANT_RATE, 5).get(Limit.TENANT_RATE, "b")).isEqualTo(5);
        assertThatThrownBy(() -> limits.with("a", Limit.MAX_BODY, 1))
                .hasMessage("max-body is the same for all tenants");
    }
}
