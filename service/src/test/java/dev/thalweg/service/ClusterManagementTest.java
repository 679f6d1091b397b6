package dev.thalweg.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Locks, deletions, projections, named versions and erasures do not depend on the node that receives the request. */
@Tag("processes")
@Timeout(300)
@Tag("deep")
class ClusterManagementTest {
    private static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));

    private static ThalwegClient client(TestCluster.Node node) {
        return ThalwegClient.at(node.address(), new TokenIssuer(ServiceEndpoint.DEVELOPMENT_TENANT, "12345").provider(
                JsonObject.of("id", JsonValue.of("backend")), List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE)));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition);
    }

    @Test
    void holdOnEveryNode() throws Exception {
        Map<String, Integer> table = new ConcurrentHashMap<>();
        Projection<SharedMap> sizes = Projection.of("sizes", MAP, id -> true, state -> table
                .compute(state.documentId(), (id, old) -> state.deleted() ? null : state.read(SharedMap::size)));
        try (TestCluster cluster = TestCluster.withoutRebalancing(2);
                ThalwegClient first = client(cluster.nodes.get(0));
                ThalwegClient second = client(cluster.nodes.get(1))) {
            SharedDocument<SharedMap> plan = first.open("plan").get();
            // One of them is not at the owner of the document.
            for (ThalwegClient backend : List.of(first, second)) {
                var unused = backend.project(sizes);
                int seen = plan.sequenceNumber();
                plan.edit(map -> map.set("key " + map.size(), JsonValue.of(true)));
                plan.synced().get();
                assertThatThrownBy(() -> backend.lock("plan", seen).get()).hasMessageContaining("409");
                backend.lock("plan", plan.sequenceNumber()).get();
                until(plan::isReadOnly);
                backend.unlock("plan").get();
                until(() -> !plan.isReadOnly());
            }
            until(() -> table.equals(Map.of("plan", 2)));
            second.delete("plan").get();
            until(() -> table.isEmpty() && plan.closed().isDone());
            nameVersionsAtOnce(first, second);
            eraseThroughEachNode(first, second);
        }
    }

    private static void eraseThroughEachNode(ThalwegClient first, ThalwegClient second) {
        SharedDocument<SharedMap> safe = first.open("safe").join();
        for (ThalwegClient backend : List.of(first, second)) {
            safe.edit(map -> map.set("code", JsonValue.of("4-8-15")));
            safe.synced().join();
            NamedVersion leaky = backend.saveVersion("safe", "leaky").join();
            safe.edit(SharedMap::clear);
            safe.synced().join();
            assertThat(backend.eraseHistory("safe").join().deletedVersions()).containsExactly(leaky);

            int from = safe.sequenceNumber();
            safe.edit(map -> map.set("code", JsonValue.of("none")));
            safe.synced().join();
            Author former = new Author("former", "Former user");
            assertThat(backend.replaceUser("backend", former).join()).contains("safe");
            for (ThalwegClient reader : List.of(first, second)) {
                assertThatThrownBy(() -> reader.openAt("safe", leaky.sequenceNumber(), MAP).join())
                        .hasMessageContaining("410");
                assertThat(reader.changes("safe", from, safe.sequenceNumber()).join().getLast().user())
                        .isEqualTo(former);
            }
        }
    }

    private static void nameVersionsAtOnce(ThalwegClient first, ThalwegClient second) {
        SharedDocument<SharedMap> offer = first.open("offer").join();
        offer.edit(map -> map.set("price", JsonValue.of(900)));
        offer.synced().join();
        List<CompletableFuture<NamedVersion>> saving = IntStream.range(0, 10)
                .mapToObj(i -> (i % 2 == 0 ? first : second).saveVersion("offer", "name " + i)).toList();
        List<NamedVersion> saved = saving.stream().map(CompletableFuture::join).toList();
        offer.edit(SharedMap::clear);
        offer.synced().join();
        assertThat(second.namedVersions("offer").join()).containsExactlyInAnyOrderElementsOf(saved);
        second.deleteVersion("offer", saved.get(0).id()).join();
        NamedVersion renamed = first.renameVersion("offer", saved.get(1).id(), "sent").join();
        for (ThalwegClient client : List.of(first, second)) {
            assertThat(client.namedVersions("offer").join()).hasSize(9).contains(renamed);
            assertThat(client.openVersion("offer", renamed.id(), MAP).join().<Integer>read(SharedMap::size)).isOne();
        }
    }
}
