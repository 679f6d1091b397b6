package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.set;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.MigrationProgress;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.ReviewEvent;
import dev.thalweg.jvm.comments.ReviewEvents;
import dev.thalweg.rules.EditRule;
import dev.thalweg.service.management.ReviewEventsTest.Page;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules, projections, events and migrations in a service with several tenants, whose documents have equal ids. */
class TenantProjectionsTest {
    private final Map<String, Integer> table = new ConcurrentHashMap<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final List<ReviewEvent> events = new CopyOnWriteArrayList<>();
    private final CountDownLatch repaired = new CountDownLatch(1);
    private final Projection<SharedMap> sizes = Projection.of("sizes", Setting.MAP, id -> id.startsWith("plan"),
            this::project).withPause(Duration.ZERO);

    @TempDir
    Path folder;

    private void project(Projection.State<SharedMap> state) throws InterruptedException {
        String key = state.tenantId() + "/" + state.documentId();
        calls.add(key);
        if (state.tenantId().equals("busy")) {
            repaired.await();
        } else if (state.tenantId().equals("failing") && repaired.getCount() > 0) {
            throw new IllegalStateException("the handler of the test fails");
        }
        if (state.deleted()) {
            table.remove(key);
        } else {
            table.put(key, state.read(SharedMap::size));
        }
    }

    private Projection<?> comments(String name) {
        return ReviewEvents.of(name, "comments", "page"::equals).since(Instant.EPOCH).onComment(events::add)
                .projection()
                .withPause(Duration.ZERO);
    }

    private static void write(ThalwegClient client, String id, String... keys) {
        try (SharedDocument<SharedMap> document = get(client.open(id))) {
            Stream.of(keys).forEach(key -> set(document, key));
        }
    }

    private static ByteArrayInputStream export(Tenant tenant) throws Exception {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        tenant.exportTo(zip);
        return new ByteArrayInputStream(zip.toByteArray());
    }

    private EmbeddedService.Builder inMemory() throws Exception {
        return Setting.MEMORY_EMBEDDED.builders(folder).get().multiTenant();
    }

    @ParameterizedTest
    @EnumSource
    void followsTenantsThatAreCreatedDeletedAndImported(Setting setting) throws Exception {
        try (EmbeddedService service = setting.builders(folder).get().multiTenant().projection(sizes).start()) {
            ThalwegTenants tenants = service.tenants();
            write(tenants.get("acme").client(), "plan", "a");
            write(tenants.create("globex").client(), "plan", "a", "b");
            write(tenants.create("initech").client(), "plan", "a", "b", "c");
            until(() -> table.equals(Map.of("acme/plan", 1, "globex/plan", 2, "initech/plan", 3)));

            tenants.get("globex").delete();
            assertThat(table).containsOnlyKeys("acme/plan", "initech/plan");

            tenants.create("globex").importFrom(export(tenants.get("initech")));
            until(() -> table.getOrDefault("globex/plan", 0) == 3);
            write(tenants.get("globex").client(), "plan", "d");
            until(() -> table.equals(Map.of("acme/plan", 1, "globex/plan", 4, "initech/plan", 3)));
        }
    }

    @Test
    void anotherInstanceContinuesAndHearsOfATenantThatWasDeletedMeanwhile() throws Exception {
        var builders = Setting.POSTGRESQL_EMBEDDED.builders(folder);
        try (EmbeddedService first = builders.get().multiTenant().start()) {
            write(first.tenants().create("globex").client(), "plan", "a");
            write(first.tenants().create("initech").client(), "plan", "a");
            try (RunningProjection running = first.tenants().project(sizes)) {
                until(() -> table.size() == 2 && running.backlog() == 0);
            }
            first.tenants().get("globex").delete();
        }
        calls.clear();
        try (EmbeddedService second = builders.get().multiTenant().start();
                RunningProjection running = second.tenants().project(sizes)) {
            until(() -> running.backlog() == 0);
            assertThat(table).containsOnlyKeys("initech/plan");
            assertThat(calls).containsExactly("globex/plan");
        }
    }

    @Test
    void theFirstTenantKeepsItsPositionsAndEventIdsAndACopyHasOthers() throws Exception {
        var builders = Setting.SQLITE_REMOTE.builders(folder);
        try (EmbeddedService before = builders.get().start()) {
            ThalwegClient client = before.client("ada");
            SharedDocument<Page> page = get(client.open("page", Page.TYPE));
            page.edit(now -> now.comment(new Author("ada", "ada"), "Too high"));
            get(page.synced());
            RunningProjection running = client.project(comments("comments"));
            until(() -> events.size() == 1 && running.backlog() == 0);
        }
        try (EmbeddedService after = builders.get().multiTenant().start()) {
            ThalwegTenants tenants = after.tenants();
            tenants.create("globex").importFrom(export(tenants.get("acme")));
            RunningProjection running = tenants.project(comments("comments"));
            until(() -> running.backlog() == 0);
            assertThat(events).extracting(ReviewEvent::tenantId).containsExactly("acme", "globex");
            List<String> ids = events.stream().map(ReviewEvent::id).toList();
            assertThat(ids).doesNotHaveDuplicates();

            events.clear();
            RunningProjection renamed = tenants.project(comments("renamed"));
            until(() -> renamed.backlog() == 0);
            assertThat(events).extracting(ReviewEvent::id).containsExactlyInAnyOrderElementsOf(ids);
        }
    }

    @Test
    void aProjectionThatIsStartedAgainUsesItsNewHandlers() throws Exception {
        try (EmbeddedService service = inMemory().start()) {
            SharedDocument<Page> page = get(service.tenants().create("globex").client().open("page", Page.TYPE));
            page.edit(now -> now.comment(new Author("ada", "ada"), "Too high"));
            try (RunningProjection failing = service.tenants()
                    .project(ReviewEvents.of("comments", "comments", id -> true).since(Instant.EPOCH)
                            .onComment(event -> {
                                throw new IllegalStateException("the handler of the test fails");
                            }).projection())) {
                until(() -> failing.failures() > 0);
            }
            RunningProjection running = service.tenants().project(comments("comments"));
            until(() -> running.backlog() == 0 || running.failures() > 0);
            assertThat(events).hasSize(1);
        }
    }

    @Test
    void continuesWhenTheApplicationClosesTheClientOfATenant() throws Exception {
        try (EmbeddedService service = inMemory().start()) {
            try (ThalwegClient client = service.tenants().create("globex").client()) {
                write(client, "plan", "a");
            }
            RunningProjection running = service.tenants().project(sizes);
            until(() -> running.backlog() == 0 || running.failures() > 0);
            assertThat(table).containsOnlyKeys("globex/plan");
        }
    }

    @Test
    void aBusyAndAFailingTenantDoNotHoldUpAnother() throws Exception {
        try (EmbeddedService service = inMemory().start()) {
            ThalwegTenants tenants = service.tenants();
            for (int i = 0; i < 100; i++) {
                write(tenants.create("busy").client(), "plan-" + i);
                write(tenants.create("failing").client(), "plan-" + i);
            }
            RunningProjection running = tenants.project(sizes);
            until(() -> running.failures() >= 100);
            write(tenants.create("small").client(), "plan-1", "a");
            until(() -> table.equals(Map.of("small/plan-1", 1)));
            assertThat(calls).filteredOn(key -> key.startsWith("busy/")).hasSizeBetween(1, 8);
            assertThat(running.backlog()).isGreaterThanOrEqualTo(200);

            repaired.countDown();
            until(() -> table.size() == 201 && running.backlog() == 0);
        }
    }

    @Test
    void tenantsTakeTurnsInAListener() throws Exception {
        Semaphore listener = new Semaphore(0);
        try (EmbeddedService service = inMemory().onEdit(event -> {
            listener.acquireUninterruptibly();
            calls.add(event.tenantId());
        }).start()) {
            for (int i = 0; i < 10; i++) {
                write(service.tenants().create("busy").client(), "plan-" + i, "a");
            }
            write(service.tenants().create("small").client(), "plan-1", "a", "b");
            listener.release(100);
            until(() -> calls.contains("small"));
            assertThat(calls.indexOf("small")).isLessThan(3);
        }
    }

    @Test
    void theClientsOfTenantsNeedNoPlatformThreads() throws Exception {
        try (EmbeddedService service = inMemory().projection(sizes).start()) {
            int before = Thread.getAllStackTraces().size();
            for (int i = 0; i < 200; i++) {
                write(service.tenants().create("tenant-" + i).client(), "plan");
            }
            until(() -> table.size() == 200);
            assertThat(Thread.getAllStackTraces().size() - before).isLessThan(150);
        }
    }

    @Test
    void rulesAndMigrationsKnowTheirTenant() throws Exception {
        EditRule<SharedMap> rule = EditRule.of(Setting.MAP, id -> true, edit -> {
            if (edit.creates()) {
                calls.add(edit.tenantId());
            } else if (edit.tenantId().equals("globex")) {
                edit.reject("Globex is frozen");
            }
        });
        Migration<SharedMap> owner = Migration.ofTenants("owner", Setting.MAP, id -> true, (tenant, id, map) -> {
            if (!map.has("owner")) {
                map.set("owner", JsonValue.of(tenant));
            }
        });
        try (EmbeddedService service = inMemory().rule(rule).start()) {
            ThalwegTenants tenants = service.tenants();
            write(tenants.get("acme").client(), "plan");
            write(tenants.create("globex").client(), "plan");
            write(tenants.create("initech").client(), "plan");
            assertThat(calls).containsExactly("acme", "globex", "initech");

            MigrationProgress result = get(tenants.migrate(owner));
            assertThat(result.changed()).isEqualTo(2);
            assertThat(result.failed()).containsOnlyKeys("globex/plan");
            for (String tenant : List.of("acme", "initech")) {
                JsonValue stored = get(tenants.get(tenant).client().read("plan", map -> map.get("owner")));
                assertThat(stored).isEqualTo(JsonValue.of(tenant));
            }
            assertThat(get(tenants.deleteMigration("owner"))).isTrue();
            assertThat(get(tenants.get("initech").client().deleteMigration("owner"))).isFalse();
        }
    }
}
