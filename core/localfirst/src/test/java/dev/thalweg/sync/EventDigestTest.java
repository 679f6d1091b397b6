package dev.thalweg.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventDocument;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.replication.MemoryJournal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EventDigestTest {
    private static int digest(EventDocument<?> document, Map<String, Integer> vector) {
        return new EventDigest(SyncDocument.of(document)).of(vector);
    }

    @ParameterizedTest
    @EnumSource(names = {"TEXT", "LIST", "TABLES"})
    void dependsOnlyOnTheEventsInTheVector(DocumentKind kind) {
        Random random = new Random(1);
        SyncHub hub = HubFixture.open(new MemoryJournal());
        List<SyncReplica<?>> replicas = List.of(SyncReplica.of(kind, "a"), SyncReplica.of(kind, "b"),
                SyncReplica.of(kind, "c"));
        List<Map<String, Integer>> vectors = new ArrayList<>();
        List<Integer> digests = new ArrayList<>();
        for (int step = 0; step < 200; step++) {
            SyncReplica<?> replica = replicas.get(random.nextInt(replicas.size()));
            replica.edit(random);
            if (random.nextInt(5) == 0) {
                replica.sync(hub, new SyncLimits(3, 3, 5)).get();
            }
            vectors.add(replica.document().versionVector());
            digests.add(digest(replica.document(), replica.document().versionVector()));
        }
        replicas.forEach(replica -> replica.sync(hub, HubFixture.LIMITS).get());
        SyncReplica<?> last = SyncReplica.of(kind, "d");
        last.sync(hub, HubFixture.LIMITS).get();
        assertThat(vectors.stream().map(vector -> digest(last.document(), vector))).isEqualTo(digests);
        assertThat(new HashSet<>(digests)).hasSameSizeAs(new HashSet<>(vectors));
    }

    @Test
    void differsInContentsAndPositionsOfLongTexts() {
        Set<Integer> digests = new HashSet<>();
        for (String start : List.of("Aa", "BB", "aA")) {
            for (int position = 0; position < 2; position++) {
                TextDocument text = new TextDocument("ann");
                text.insert(0, start);
                text.delete(position, 1);
                int early = digest(text, text.versionVector());
                text.insert(0, "\ud83c\udf0a".repeat(15_000));
                assertThat(digest(text, Map.of("ann", 3))).isEqualTo(early);
                digests.add(digest(text, text.versionVector()));
            }
        }
        assertThat(digests).hasSize(6);
    }
}
