package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.set;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedMetrics;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Projections keep a table equal to the documents. */
class ProjectionTest {
    private final Map<String, Integer> table = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> users = new ConcurrentHashMap<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();

    @TempDir
    Path folder;

    private Projection<SharedMap> sizes(String name) {
        return Projection.of(name, Setting.MAP, id -> id.startsWith("plan-"), state -> {
            calls.add(state.documentId());
            if (failing.contains(state.documentId())) {
                throw new IllegalStateException("the handler of the test fails");
            } else if (state.deleted()) {
                table.remove(state.documentId());
            } else {
                users.put(state.documentId(), state.users());
                table.put(state.documentId(), state.read(SharedMap::size));
            }
        }).withPause(Duration.ZERO);
    }

    @ParameterizedTest
    @EnumSource
    void followsEditsAndDeletionsAndContinuesWhereItStopped(Setting setting) throws Exception {
        try (EmbeddedService service = setting.builders(folder).get().start();
                ThalwegClient backend = setting.backend(service);
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            SharedDocument<SharedMap> first = get(ada.open("plan-1"));
            set(first, "a");
            set(get(ada.open("other")), "a");
            RunningProjection running = backend.project(sizes("sizes"));
            until(() -> table.equals(Map.of("plan-1", 1)));
            assertThat(users).containsEntry("plan-1", Set.of("ada"));

            get(ada.open("plan-2")).close();
            SharedDocument<SharedMap> third = get(ada.open("plan-3"));
            set(get(backend.open("plan-1")), "b");
            until(() -> table.equals(Map.of("plan-1", 2, "plan-2", 0, "plan-3", 0)) && running.backlog() == 0);
            running.close();

            calls.clear();
            set(first, "c");
            third.close();
            get(backend.delete("plan-2"));
            try (RunningProjection again = backend.project(sizes("sizes"))) {
                until(() -> table.equals(Map.of("plan-1", 3, "plan-3", 0)) && again.backlog() == 0);
            }
            assertThat(calls).as("leaving a document is no edit").doesNotContain("plan-3");
            assertThat(users.get("plan-1")).contains("ada");

            table.clear();
            assertThat(get(backend.deleteProjection("sizes"))).isTrue();
            assertThat(get(backend.deleteProjection("sizes"))).isFalse();
            var unused = backend.project(sizes("sizes"));
            until(() -> table.equals(Map.of("plan-1", 3, "plan-3", 0)));
        }
    }

    @Test
    void callsThatHangHoldBackNoOtherDocumentAndAreReported() throws Exception {
        Semaphore destination = new Semaphore(0);
        Projection<SharedMap> projection = Projection.of("sizes", Setting.MAP, id -> true, state -> {
            calls.add(state.documentId());
            if (state.documentId().startsWith("stuck-") && !table.containsKey(state.documentId())) {
                // Like a read from a socket, this ignores interrupts.
                destination.acquireUninterruptibly();
            }
            table.put(state.documentId(), 0);
        }).withPause(Duration.ZERO).withTimeLimit(Duration.ofSeconds(1));
        try (EmbeddedService service = Setting.SQLITE_REMOTE.builders(folder).get().projection(projection).start()) {
            MeterRegistry meters = new SimpleMeterRegistry();
            new EmbeddedMetrics(service).bindTo(meters);
            ThalwegClient backend = service.client("backend");
            for (int i = 1; i <= 4; i++) {
                get(backend.open("stuck-" + i)).close();
            }
            until(() -> Set.copyOf(calls).size() == 4);
            get(backend.open("plan")).close();
            until(() -> table.containsKey("plan") && service.warnings()
                    .equals(List.of("The projection sizes makes no progress with the document stuck-1 and 3 more")));
            assertThat(meters.get("thalweg.projection.stalled").gauge().value()).isEqualTo(1);
            assertThat(service.health().up()).isTrue();

            destination.release(4);
            until(() -> table.size() == 5 && service.warnings().isEmpty());
        }
    }

    @Test
    void aCallIsInterruptedAtItsTimeLimitAndRepeated() throws Exception {
        Projection<SharedMap> projection = Projection.of("sizes", Setting.MAP, id -> true, state -> {
            calls.add(state.documentId());
            if (calls.size() == 1) {
                new Semaphore(0).acquire();
            }
            table.put(state.documentId(), 0);
        }).withPause(Duration.ZERO).withTimeLimit(Duration.ofSeconds(1));
        try (EmbeddedService service = Setting.SQLITE_REMOTE.builders(folder).get().projection(projection).start()) {
            get(service.client("backend").open("plan")).close();
            until(() -> table.containsKey("plan"));
            assertThat(calls).hasSizeGreaterThan(1);
        }
    }

    @Test
    void aFailingDocumentHoldsBackNoOtherAndIsRetriedAfterARestart() throws Exception {
        var builders = Setting.SQLITE_REMOTE.builders(folder);
        failing.add("plan-1");
        try (EmbeddedService service = builders.get().projection(sizes("sizes")).start()) {
            MeterRegistry meters = new SimpleMeterRegistry();
            new EmbeddedMetrics(service).bindTo(meters);
            ThalwegClient backend = service.client("backend");
            set(get(backend.open("plan-1")), "a");
            until(() -> calls.contains("plan-1"));
            set(get(backend.open("plan-2")), "a");
            until(() -> table.equals(Map.of("plan-2", 1)));
            until(() -> meters.get("thalweg.projection.failures").functionCounter().count() >= 2
                    && meters.get("thalweg.projection.backlog").gauge().value() == 1);
        }
        failing.clear();
        try (EmbeddedService service = builders.get().projection(sizes("sizes")).start()) {
            until(() -> table.equals(Map.of("plan-1", 1, "plan-2", 1)));
            assertThat(service.health().up()).isTrue();
        }
    }
}
