package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.Limit;
import dev.thalweg.testkit.history.RandomDocument;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Records the state of a client at every sequence number, and finds each again by opening that point, by applying the
 * changes to an earlier state, and by restoring it. {@code -Dthalweg.history.cases} sets the number of seeds.
 */
class RandomHistoryTest {
    private static final DocumentType<Container> TYPE = DocumentType.of(RandomDocument.SCHEMA);
    private static final int CASES = Integer.getInteger("thalweg.history.cases", 1);
    private static final int ROUNDS = 4;

    private record Recorded(JsonObject state, PlainDocument plain) {
        static Recorded of(Container container) {
            return new Recorded(RandomDocument.state(container), PlainDocument.of(container));
        }
    }

    @TempDir
    Path folder;

    @Test
    void everyStateIsFoundAgainInSqlite() throws Exception {
        play(Setting.SQLITE_REMOTE);
    }

    @Test
    @Tag("slow")
    void everyStateIsFoundAgainInPostgresql() throws Exception {
        play(Setting.POSTGRESQL_EMBEDDED);
    }

    private void play(Setting setting) throws Exception {
        try (EmbeddedService service = summarizing(setting.builders(folder).get()).start();
                ThalwegClient backend = setting.backend(service)) {
            for (int seed = 0; seed < CASES; seed++) {
                play(setting + "-" + seed, service, List.of(backend));
            }
        }
    }

    @Test
    @Tag("slow")
    @Tag("deep")
    void everyNodeOfAClusterFindsThem() throws Exception {
        Supplier<EmbeddedService.Builder> builders = Setting.POSTGRESQL_EMBEDDED.builders(folder);
        try (EmbeddedService first = summarizing(builders.get()).cluster("127.0.0.1", ChildProcess.freePort()).start();
                EmbeddedService second = summarizing(builders.get()).cluster("127.0.0.1", ChildProcess.freePort())
                        .start();
                ThalwegClient here = Setting.remote(first.address(), "backend", Setting.MANAGER);
                ThalwegClient there = Setting.remote(second.address(), "backend", Setting.MANAGER)) {
            for (int seed = 0; seed < CASES; seed++) {
                // One of the two is not at the owner of the document.
                play("cluster-" + seed, first, List.of(here, there));
            }
        }
    }

    /* The points then lie before, between and after summaries. */
    private static EmbeddedService.Builder summarizing(EmbeddedService.Builder builder) {
        return builder.settings(settings -> settings.withLimits(settings.limits().with(Limit.SUMMARY_IDLE_TIME, 20)));
    }

    /* The id of the document is the seed. */
    private static void play(String id, EmbeddedService service, List<ThalwegClient> backends) {
        Random random = new Random(id.hashCode());
        Map<Integer, Recorded> recorded = new ConcurrentHashMap<>();
        try (ThalwegClient adas = service.client("ada");
                ThalwegClient bobs = service.client("bob");
                ThalwegClient cys = service.client("cy")) {
            // Cy never edits, so her client shows only what is sequenced.
            SharedDocument<Container> cy = get(cys.open(id, TYPE, RandomDocument::initialize));
            int first = cy.read(container -> {
                recorded.put(container.sequenceNumber(), Recorded.of(container));
                var unused = container.subscribe(event -> {
                    if (event instanceof ContainerEvent.Sequenced sequenced) {
                        recorded.put(sequenced.message().sequenceNumber(), Recorded.of(container));
                    }
                });
                return container.sequenceNumber();
            });
            int last = edit(get(adas.open(id, TYPE)), get(bobs.open(id, TYPE)), random);
            until(() -> recorded.containsKey(last));

            for (int point = first; point <= last; point++) {
                ThalwegClient backend = backends.get(point % backends.size());
                String where = id + " at " + point;
                JsonObject state = recorded.get(point).state();
                try (SharedDocument<Container> opened = get(backend.openAt(id, point, TYPE))) {
                    assertThat(opened.<JsonObject>read(RandomDocument::state)).as(where).isEqualTo(state);
                }
                assertChanges(backend, id, recorded, first + random.nextInt(point - first + 1), point);
            }

            List<Integer> points = new ArrayList<>(IntStream.rangeClosed(first, last).boxed().toList());
            Collections.shuffle(points, random);
            int restored = last;
            for (int i = 0; i < points.size(); i++) {
                JsonObject state = recorded.get(points.get(i)).state();
                int after = get(backends.get(i % backends.size()).restore(id, points.get(i))).sequenceNumber();
                until(() -> recorded.containsKey(after));
                assertThat(RandomDocument.comparable(recorded.get(after).state(), state))
                        .as("%s restored to %d", id, points.get(i)).isEqualTo(RandomDocument.comparable(state, state));
                restored = after;
            }
            assertChanges(backends.getLast(), id, recorded, last, restored);
        }
    }

    /* Returns the last sequence number. */
    private static int edit(SharedDocument<Container> ada, SharedDocument<Container> bob, Random random) {
        bob.onReturnedWork(work -> {});
        List<String> codes = new CopyOnWriteArrayList<>();
        bob.onRejectedEdit(edit -> codes.add(edit.code()));
        for (int round = 0; round < ROUNDS; round++) {
            bob.disconnect();
            for (int step = 0; step < 7; step++) {
                (step % 3 == 0 ? bob : ada).edit(container -> {
                    RandomDocument.edit(container, random);
                    RandomDocument.edit(container, random);
                });
            }
            get(ada.synced());
            bob.connect();
            until(() -> !bob.isDirty());
            int reached = Math.max(ada.sequenceNumber(), bob.sequenceNumber());
            until(() -> Math.min(ada.sequenceNumber(), bob.sequenceNumber()) >= reached);
        }
        assertThat(codes).allMatch(code -> code.startsWith("late-"));
        return bob.sequenceNumber();
    }

    private static void assertChanges(ThalwegClient backend, String id, Map<Integer, Recorded> recorded, int from,
            int to) {
        PlainDocument plain = recorded.get(from).plain().copy();
        get(backend.changes(id, from, to)).forEach(edit -> edit.changes().forEach(plain::apply));
        assertThat(plain).as("%s from %d to %d", id, from, to).isEqualTo(recorded.get(to).plain());
    }
}
