package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.MAP;
import static dev.thalweg.service.internal.retention.VersionedPlan.PLAN;
import static dev.thalweg.service.internal.retention.VersionedPlan.age;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertFails;
import static dev.thalweg.service.internal.retention.VersionedPlan.assertHas;
import static dev.thalweg.service.internal.retention.VersionedPlan.at;
import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static dev.thalweg.service.internal.retention.VersionedPlan.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.internal.Place;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.NamedVersion;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.replication.MemoryJournal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.Tenants;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.service.internal.copy.DocumentReader;
import dev.thalweg.service.internal.postgres.TestDatabase;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Named versions together with retention, garbage collection, locks and each other. */
class NamedVersionsTest {
    private static final List<String> MANAGER = List.of(Scopes.READ, Scopes.WRITE, Scopes.MANAGE);

    @TempDir
    Path folder;

    private Place place(String kind) throws Exception {
        return switch (kind) {
            case "memory" -> null;
            case "sqlite" -> new Place.Folder(folder);
            default -> new Place.Database(TestDatabase.create());
        };
    }

    private static List<String> objects(ManagedStore store) throws Exception {
        return new DocumentReader(store, PLAN).ids();
    }

    @ParameterizedTest
    @ValueSource(strings = {"memory", "sqlite", "postgresql"})
    void outliveTheirOperationsUntilTheyAreDeleted(String kind) throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(place(kind)))) {
            int unnamed = plan.write("sketch");
            NamedVersion draft = plan.save("draft");
            NamedVersion review = plan.save("review");
            plan.write("final");
            assertThat(draft.user()).isEqualTo(new Author("ada", "Ada"));
            age(plan.store);

            assertFails(plan.ada.openAt("plan", unnamed, MAP), 410, "oldest available point");
            assertFails(plan.ada.saveVersion("plan", "late", unnamed), 410, "oldest available point");
            plan.assertVersions("plan", review, draft);
            assertThat(get(plan.ada.history("plan")).periods()).flatExtracting(EditingPeriod::versions)
                    .containsExactly(review, draft);
            assertHas(plan.backend.openVersion("plan", draft.id(), MAP), "draft");
            get(plan.ada.copy("plan", draft.id(), "copy"));
            assertHas(plan.ada.openExisting("copy", MAP), "draft");
            assertThat(get(plan.ada.namedVersions("copy"))).isEmpty();

            // A second name keeps what both need.
            NamedVersion sent = get(plan.ada.saveVersion("plan", "sent", draft.sequenceNumber()));
            assertThat(sent.time()).isEqualTo(draft.time());
            get(plan.backend.deleteVersion("plan", draft.id()));
            age(plan.store);
            sent = get(plan.backend.renameVersion("plan", sent.id(), "draft"));
            plan.assertVersions("plan", review, sent);

            long before = plan.store.usage("acme").bytes();
            get(plan.backend.deleteVersion("plan", sent.id()));
            get(plan.backend.deleteVersion("plan", review.id()));
            assertFails(plan.backend.deleteVersion("plan", review.id()), 404, review.id());
            assertFails(plan.ada.openAt("plan", draft.sequenceNumber(), MAP), 410, "oldest available point");
            long deleted = plan.store.usage("acme").bytes();
            assertThat(deleted).isLessThan(before);
            // Their summaries are freed at once, so the retention finds nothing more.
            var unused = new DocumentCleaner(plan.store, Duration.ofDays(30),
                    new Pause()).clean(PLAN, System.currentTimeMillis());
            assertThat(plan.store.usage("acme").bytes()).isEqualTo(deleted);
            assertThat(plan.store.commits(PLAN)).as("the latest summary and the empty list").hasSize(2);
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();

            get(plan.ada.saveVersion("plan", "last"));
            get(plan.backend.delete("plan"));
            assertThat(objects(plan.store)).isEmpty();
            assertFails(plan.backend.namedVersions("plan"), 404, "plan");
            get(plan.backend.open("plan", MAP)).close();
            assertThat(get(plan.backend.namedVersions("plan"))).isEmpty();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void keepAttachmentsThatWereCollected(String kind) throws Exception {
        Place place = place(kind);
        NamedVersion draft;
        try (VersionedPlan plan = new VersionedPlan(at(place).collectAfter(Duration.ofSeconds(1)))) {
            draft = plan.save("draft");
            plan.write("sketch");
            plan.write("final");
            until(() -> attachments(plan.store) == 1);
        }
        try (VersionedPlan plan = new VersionedPlan(at(place))) {
            age(plan.store);
            assertThat(plan.hasAttachment("sketch")).isFalse();
            plan.assertVersions("plan", draft);

            assertThat(get(plan.ada.restore("plan", draft.sequenceNumber())).omitted()).isEmpty();
            get(plan.backend.deleteVersion("plan", draft.id()));
            until(() -> !ServerAccess.replicas(plan.service.server()).editedAfter(PLAN,
                    Version.latest(plan.store, PLAN).sequenceNumber()));
            age(plan.store);
            assertHas(plan.ada.openExisting("plan", MAP), "draft");
        }
    }

    /* Returns the number of attachments in the latest summary. */
    private static long attachments(ManagedStore store) throws Exception {
        return new SummaryStore(new StagedObjects(store, PLAN)).list(Version.latest(store, PLAN).commit().tree(), true)
                .stream().filter(entry -> SummaryNode.Attachment.standsAt(entry.path())).count();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql"})
    void simultaneousChangesAreAllStored(String kind) throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(place(kind)))) {
            NamedVersion first = plan.save("draft");
            NamedVersion second = get(plan.ada.saveVersion("plan", "second"));
            List<CompletableFuture<?>> changes = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                changes.add(plan.ada.saveVersion("plan", "name " + i / 2, first.sequenceNumber()));
            }
            changes.add(plan.backend.deleteVersion("plan", first.id()));
            changes.add(plan.backend.renameVersion("plan", second.id(), "renamed"));
            changes.forEach(VersionedPlan::get);

            assertThat(get(plan.ada.namedVersions("plan"))).extracting(NamedVersion::name)
                    .containsExactlyInAnyOrder("renamed", "name 0", "name 1", "name 2", "name 3");
            assertThat(get(changes.get(0))).isEqualTo(get(changes.get(1)));
            assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
        }
    }

    @Test
    void haveLimitsAndIgnoreLocks() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null));
                ThalwegClient manager = VersionedPlan.remote(plan.service.address(), MANAGER)) {
            int edited = plan.write("draft");
            List<String> before = objects(plan.store);
            get(plan.backend.lock("plan"));
            assertFails(plan.ada.saveVersion("plan", "x".repeat(201)), 400, "201", "200");
            assertFails(plan.ada.saveVersion("plan", " "), 400, "blank");
            assertFails(plan.ada.saveVersion("plan", "future", 9999), 400, "9999");
            assertFails(plan.ada.saveVersion("other", "draft"), 404, "other");

            String odd = "<b>\"Zoë\"\n\u0000\ud800 🚣";
            NamedVersion named = get(plan.ada.saveVersion("plan", odd, edited));
            NamedVersion empty = get(plan.ada.saveVersion("plan", "empty", 0));
            assertThat(get(plan.ada.saveVersion("plan", odd, edited))).isEqualTo(named);
            assertThat(get(plan.ada.namedVersions("plan"))).extracting(NamedVersion::name).containsExactly(odd,
                    "empty");
            assertFails(plan.ada.renameVersion("plan", named.id(), "mine"), 403, Scopes.MANAGE);
            assertFails(plan.ada.deleteVersion("plan", named.id()), 403, Scopes.MANAGE);
            assertFails(manager.renameVersion("plan", named.id(), "x".repeat(201)), 400, "201", "200");
            assertThat(get(manager.renameVersion("plan", named.id(), "signed")).id()).isEqualTo(named.id());

            get(manager.deleteVersion("plan", named.id()));
            get(manager.deleteVersion("plan", empty.id()));
            // Without retention, only the commit and the tree of the empty list remain.
            assertThat(objects(plan.store)).containsAll(before).hasSizeLessThanOrEqualTo(before.size() + 2);
        }
    }

    @Test
    void theirNumberHasALimit() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.save("draft");
            // Saving that many takes too long.
            NamedVersions one = NamedVersions.read(plan.store, PLAN);
            var first = one.all().getFirst();
            List<GitObject> list = one.next(IntStream.range(1, 1000)
                    .mapToObj(i -> new dev.thalweg.server.storage.internal.NamedVersion("v" + i, "name", 0, 0,
                            first.user(), first.tree()))
                    .toList());
            plan.store.write(List.of(new StoreWrite.Put(PLAN, list),
                    new StoreWrite.SetRef(PLAN, NamedVersions.REF, list.getFirst().id())));
            get(plan.ada.saveVersion("plan", "last"));
            assertFails(plan.ada.saveVersion("plan", "more"), 409, "has 1000", "limit is 1000");
        }
    }

    @Test
    void aFullStoreOnlyDeletesThem() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null)
                .settings(settings -> settings.withLimits(settings.limits().with(Limit.MEMORY_STORE, 200_000))));
                ThalwegClient manager = VersionedPlan.remote(plan.service.address(), MANAGER)) {
            NamedVersion draft = plan.save("draft");
            plan.store.write(List.of(new StoreWrite.Put(PLAN, List.of(new GitBlob(new byte[200_000])))));
            assertFails(plan.backend.saveVersion("plan", "more"), 507, "200000");
            get(manager.deleteVersion("plan", draft.id()));
            plan.assertVersions("plan");
        }
    }

    @Tag("slow")
    @Test
    void theOperationsOfOneThatTheServiceCannotReadHaveALimit() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            plan.write("draft");
            int next = plan.store.header(PLAN).headSequenceNumber() + 1;
            String large = JsonObject.builder().put("clientId", "ada").put("sequenceNumber", next)
                    .put("minimumSequenceNumber", 0).put("clientSequenceNumber", 1).put("referenceSequenceNumber", 0)
                    .put("type", "op").put("compression", "of another program")
                    .put("contents", JsonObject.of("packedContents", JsonValue.of("x".repeat(32 << 20))))
                    .put("timestamp", 1).build().toJson();
            plan.store.write(
                    List.of(new StoreWrite.Append(PLAN, List.of(new LoggedMessage(next, false, large)), null, null)));
            assertFails(plan.ada.saveVersion("plan", "large"), 413, " to " + next + " have ", "limit is 33554432");
            plan.assertVersions("plan");
        }
    }

    @Test
    void aChangeThatOvertakesSavingDamagesNothing() throws Exception {
        try (VersionedPlan plan = new VersionedPlan(at(null))) {
            int sketch = plan.write("sketch");
            NamedVersion draft = plan.save("draft");
            plan.write("final");
            // A second service has the same store, and runs a task before the next call of a method.
            Map<String, Callable<?>> before = new ConcurrentHashMap<>();
            ManagedStore shared = (ManagedStore) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {ManagedStore.class, RefChange.Store.class}, (proxy, method, arguments) -> {
                        Callable<?> task = before.remove(method.getName());
                        if (task != null) {
                            task.call();
                        }
                        return method.invoke(plan.store, arguments);
                    });
            try (ThalwegServer other = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0)
                    .withTenants(Tenants.of(Map.of("acme", VersionedPlan.KEY))), shared,
                    outcomes -> new MemoryJournal());
                    ThalwegClient ben = VersionedPlan.remote(other.address(), MANAGER)) {
                before.put("change", () -> get(plan.backend.deleteVersion("plan", draft.id())));
                NamedVersion again = get(ben.saveVersion("plan", "again", draft.sequenceNumber()));
                assertThat(before).isEmpty();
                assertHas(plan.ada.openVersion("plan", again.id(), MAP), "draft");

                before.put("write", () -> {
                    age(plan.store);
                    return null;
                });
                assertFails(ben.saveVersion("plan", "late", sketch), 410, "is not stored");
                assertThat(get(ben.namedVersions("plan"))).containsExactly(again);
                assertThat(new DocumentReader(plan.store, PLAN).verify()).isEmpty();
            }
        }
    }
}
