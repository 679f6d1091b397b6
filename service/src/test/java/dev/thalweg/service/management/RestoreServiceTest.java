package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.MANAGER;
import static dev.thalweg.service.management.Setting.code;
import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.RestoreResult;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore is an edit of its caller. */
class RestoreServiceTest {
    private static final DocumentType<Container> TYPE = DocumentType.of(
            ContainerSchema.builder().object("plan", SharedMap.TYPE).object("approval", SharedMap.TYPE).build());

    @TempDir
    Path folder;

    private static SharedMap part(Container container, String name) {
        return container.object(name, SharedMap.TYPE);
    }

    /* Returns the point after the edit. */
    private static int set(SharedDocument<Container> document, String part, String key) {
        document.edit(container -> part(container, part).set(key, JsonValue.of(true)));
        get(document.synced());
        return document.sequenceNumber();
    }

    private static List<String> keys(ThalwegClient client, String part) {
        return get(client.read("trip", TYPE, container -> part(container, part).keys()));
    }

    @Test
    void rulesTokensAndLocksApply() throws Exception {
        EditRule<Container> rule = EditRule.of(TYPE, id -> true, edit -> {
            if (edit.userId().equals("eve")) {
                edit.reject("plan.boat", "Eve may not");
            }
        });
        try (EmbeddedService service = Setting.MEMORY_EMBEDDED.builders(folder).get().rule(rule).start();
                ThalwegClient ada = remote(service.address(), "ada", MANAGER);
                ThalwegClient eve = remote(service.address(), "eve", MANAGER);
                ThalwegClient viewer = remote(service.address(), "viewer", List.of(Scopes.READ));
                ThalwegClient planner = remote(service.address(), "planner", List.of(Scopes.READ, "part:write:plan"))) {
            SharedDocument<Container> trip = get(ada.open("trip", TYPE));
            int point = set(trip, "plan", "tent");
            set(trip, "plan", "boat");
            int before = set(trip, "approval", "signed");

            assertThatThrownBy(() -> get(eve.restore("trip", point))).hasMessageContainingAll("403", "Eve may not")
                    .cause().isInstanceOfSatisfying(ServiceException.class,
                            refused -> assertThat(refused.failure().field()).isEqualTo("plan.boat"));
            assertThatThrownBy(() -> get(planner.restore("trip", point))).hasMessageContainingAll("403", "approval");
            assertThat(code(viewer.restore("trip", point))).isEqualTo(403);
            assertThat(code(ada.restore("trip", 1_000_000))).isEqualTo(400);
            assertThat(code(ada.restore("other", 0))).isEqualTo(404);
            get(ada.lock("trip"));
            assertThatThrownBy(() -> get(ada.restore("trip", point))).hasMessageContainingAll("403", "locked");
            get(ada.unlock("trip"));
            assertThat(keys(ada, "plan")).containsExactly("tent", "boat");

            RestoreResult result = get(planner.restore("trip", point, List.of("plan")));
            assertThat(result.omitted()).isEmpty();
            until(() -> trip.sequenceNumber() >= result.sequenceNumber());
            assertThat(trip.<List<String>>read(container -> part(container, "plan").keys())).containsExactly("tent");
            assertThat(keys(ada, "approval")).containsExactly("signed");
            assertThat(get(viewer.changes("trip", before, result.sequenceNumber()))).singleElement()
                    .satisfies(edit -> assertThat(edit.user().id()).isEqualTo("planner"));
            EditingPeriod latest = get(viewer.history("trip")).periods().getFirst();
            assertThat(latest.restore()).isTrue();
            assertThat(latest.sequenceNumber()).isEqualTo(result.sequenceNumber());
        }
    }

    @Test
    @Tag("slow")
    void restoresThroughTwoNodesTakeEffectOneAfterTheOther() throws Exception {
        DocumentType<SharedCounter> type = DocumentType.of(parts -> parts.object("boats", SharedCounter.TYPE));
        Supplier<EmbeddedService.Builder> builders = Setting.POSTGRESQL_EMBEDDED.builders(folder);
        try (EmbeddedService first = builders.get().cluster("127.0.0.1", ChildProcess.freePort()).start();
                EmbeddedService second = builders.get().cluster("127.0.0.1", ChildProcess.freePort()).start();
                ThalwegClient here = remote(first.address(), "ada", MANAGER);
                ThalwegClient there = remote(second.address(), "bob", MANAGER)) {
            SharedDocument<SharedCounter> fleet = get(here.open("fleet", type, boats -> boats.increment(2)));
            for (int round = 0; round < 10; round++) {
                fleet.edit(boats -> boats.increment(5));
                get(fleet.synced());
                for (var restore : List.of(here.restore("fleet", 0), there.restore("fleet", 0))) {
                    int after = get(restore).sequenceNumber();
                    until(() -> fleet.sequenceNumber() >= after);
                }
                assertThat(fleet.<Long>read(SharedCounter::value)).isEqualTo(2);
            }
        }
    }

    @Test
    void theInMemoryServiceRestoresToo() {
        try (InMemoryService service = ThalwegClient.inMemory()) {
            ThalwegClient ada = service.client("ada");
            SharedDocument<Container> trip = get(ada.open("trip", TYPE));
            int point = set(trip, "plan", "tent");
            int before = set(trip, "plan", "boat");
            assertThat(code(service.client(Setting.user("viewer"), List.of(Scopes.READ)).restore("trip", point)))
                    .isEqualTo(403);
            int after = get(service.client("bob").restore("trip", point)).sequenceNumber();
            assertThat(keys(ada, "plan")).containsExactly("tent");
            assertThat(get(ada.changes("trip", before, after))).singleElement()
                    .satisfies(edit -> assertThat(edit.user().id()).isEqualTo("bob"));
        }
    }
}
