package dev.thalweg.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.service.internal.postgres.PostgresDatabase;
import dev.thalweg.service.internal.postgres.TestDatabase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Named versions during a rolling upgrade. */
@Tag("processes")
@Timeout(400)
class UpgradeVersionsTest {
    private static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    private static ThalwegClient client(TestCluster.Node node) {
        return ThalwegClient.at(node.address(), new TokenIssuer(ServiceEndpoint.DEVELOPMENT_TENANT, "12345").provider(
                JsonObject.of("id", JsonValue.of("backend")),
                List.of(Scopes.READ, Scopes.WRITE, Scopes.SUMMARY_WRITE, Scopes.MANAGE)));
    }

    private static void attach(SharedDocument<SharedMap> plan, String text) {
        Handle file = plan.uploadBlob(text.getBytes(UTF_8)).join();
        plan.edit(map -> map.set("file", file.toJson()));
        plan.synced().join();
    }

    private static String attachment(ThalwegClient client, NamedVersion version) {
        try (SharedDocument<SharedMap> then = client.openAt("plan", version.sequenceNumber(), MAP).join()) {
            return new String(then.readBlob(then.read(map -> Handle.read(map.get("file")))).join(), UTF_8);
        }
    }

    /** The property names the jar of a release without named versions. */
    @Test
    @EnabledIfSystemProperty(named = "thalweg.cluster.released", matches = ".+")
    void theRetentionOfAnEarlierReleaseKeepsThem() throws Exception {
        String released = System.getProperty("thalweg.cluster.released");
        try (TestCluster cluster = new TestCluster(0)) {
            TestCluster.Node earlier = cluster.add(released, "--retention", "1s");
            TestCluster.Node later = cluster.add(null);
            try (ThalwegClient writer = client(earlier);
                    ThalwegClient backend = client(later);
                    PostgresDatabase database = PostgresDatabase.open(cluster.database)) {
                NamedVersion draft;
                int edited;
                try (SharedDocument<SharedMap> plan = writer.open("plan", MAP).join()) {
                    attach(plan, "draft");
                    draft = backend.saveVersion("plan", "Draft").join();
                    attach(plan, "final");
                    edited = plan.sequenceNumber();
                }
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> backend.history("plan").join().oldest() >= edited);
                // Uploads are kept for a day. They are forgotten when the retention has deleted all unused objects.
                TestDatabase.query(database.pool(), "UPDATE upload SET time = 0");
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> TestDatabase.query(database.pool(), "SELECT 1 FROM upload") == null);

                assertThat(backend.namedVersions("plan").join()).containsExactly(draft);
                assertThat(attachment(backend, draft)).isEqualTo("draft");
            }
        }
    }
}
