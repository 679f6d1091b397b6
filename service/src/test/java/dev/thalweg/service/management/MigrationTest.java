package dev.thalweg.service.management;

import static dev.thalweg.service.management.Setting.MAP;
import static dev.thalweg.service.management.Setting.code;
import static dev.thalweg.service.management.Setting.get;
import static dev.thalweg.service.management.Setting.remote;
import static dev.thalweg.service.management.Setting.set;
import static dev.thalweg.service.management.Setting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.MigrationProgress;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A backend runs a function over all documents of a type. */
class MigrationTest {
    private static final Migration<SharedMap> RENAME = Migration.of("rename", MAP, id -> id.startsWith("plan-"),
            (id, map) -> rename(map));

    interface First {
        record Site(String name) {}
    }

    record Site(String name, Optional<String> river) {}

    interface Third {
        record Site(Optional<String> name) {}
    }

    sealed interface State {}

    record Planned(String by) implements State {}

    record Surveyed(String by) implements State {}

    record Survey(State state) {}

    @TempDir
    Path folder;

    private static void rename(SharedMap map) {
        if (map.has("old")) {
            map.set("new", map.get("old"));
            map.delete("old");
        }
    }

    private EmbeddedService.Builder inMemory() throws Exception {
        return Setting.MEMORY_EMBEDDED.builders(folder).get();
    }

    private static void create(ThalwegClient client, String... ids) {
        for (String id : ids) {
            get(client.open(id, MAP, map -> map.set("old", JsonValue.of(id)))).close();
        }
    }

    private static String json(ThalwegClient client, String id) {
        return get(client.<String>read(id, map -> map.snapshot().toJson()));
    }

    private static boolean migrated(ThalwegClient client, String id) {
        return get(client.<Boolean>read(id, map -> !map.has("old") && map.has("new")));
    }

    @ParameterizedTest
    @EnumSource
    void migratesEachDocumentAndThenOnlyThoseThatHaveFailedOrChanged(Setting setting) throws Exception {
        try (EmbeddedService service = setting.builders(folder).get().start();
                ThalwegClient backend = setting.backend(service);
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            create(backend, "plan-1", "plan-2", "plan-locked", "other");
            get(backend.open("plan-current")).close();
            get(backend.lock("plan-locked"));
            SharedDocument<SharedMap> locked = get(ada.open("plan-locked"));
            until(locked::isLocked);
            List<Boolean> rights = new CopyOnWriteArrayList<>();
            locked.onReadOnlyChanged(rights::add);

            List<MigrationProgress> steps = new CopyOnWriteArrayList<>();
            MigrationProgress first = get(backend.migrate(RENAME.withProgress(steps::add)));
            assertThat(first).hasToString("2 changed, 1 unchanged, 1 failed, 0 remaining");
            assertThat(first.failed()).containsEntry("plan-locked", "The document is locked");
            assertThat(steps).last().hasToString(first.toString());
            assertThat(List.of("plan-1", "plan-2")).allMatch(id -> migrated(backend, id));
            assertThat(List.of("plan-locked", "other")).noneMatch(id -> migrated(backend, id));

            assertThat(get(backend.migrate(RENAME.includingLocked())))
                    .hasToString("1 changed, 2 unchanged, 0 failed, 0 remaining");
            until(() -> locked.read(map -> map.has("new")));
            assertThat(rights).isEmpty();
            assertThat(locked.isLocked()).isTrue();

            // A page of the earlier release returns.
            set(get(ada.open("plan-2")), "old");
            assertThat(get(backend.migrate(RENAME)).changed()).isOne();
            assertThat(get(backend.<JsonValue>read("plan-2", map -> map.get("new")))).isEqualTo(JsonValue.of(true));

            assertThat(code(ada.migrate(RENAME))).isEqualTo(403);
            assertThat(get(backend.deleteMigration("rename"))).isTrue();
            assertThat(get(backend.migrate(RENAME)).unchanged()).isEqualTo(4);
        }
    }

    @Test
    void anEditDuringTheFunctionIsNotOverwritten() throws Exception {
        try (EmbeddedService service = inMemory().start();
                ThalwegClient ada = remote(service.address(), "ada", Scopes.ALL)) {
            ThalwegClient backend = service.client("backend");
            create(backend, "plan-1");
            SharedDocument<SharedMap> plan = get(ada.open("plan-1"));
            AtomicInteger edits = new AtomicInteger();
            MigrationProgress result = get(backend.migrate(Migration.of("rename", MAP, id -> true, (id, map) -> {
                if (map.has("old")) {
                    rename(map);
                    if (edits.get() < 2) {
                        plan.edit(hers -> hers.set("old", JsonValue.of(edits.incrementAndGet())));
                        get(plan.synced());
                    }
                }
            })));
            assertThat(result.failed()).isEmpty();
            assertThat(get(backend.<JsonValue>read("plan-1", map -> map.get("new")))).isEqualTo(JsonValue.of(2));
            assertThat(migrated(backend, "plan-1")).isTrue();
        }
    }

    @Test
    void aDocumentThatFailsKeepsItsContent() throws Exception {
        var rule = EditRule.of(MAP, "plan-rejected"::equals, edit -> {
            if (edit.after().has("new")) {
                edit.reject("Not yet");
            }
        });
        try (EmbeddedService service = inMemory().rule(rule).start()) {
            ThalwegClient backend = service.client("backend");
            List<String> ids = List.of("plan-throws", "plan-rejected", "plan-endless");
            ids.forEach(id -> create(backend, id));
            get(backend.open("plan-foreign", DocumentType.of(parts -> parts.object("items", SharedMap.TYPE)))).close();
            List<String> before = ids.stream().map(id -> json(backend, id)).toList();
            MigrationProgress result = get(backend.migrate(Migration.of("rename", MAP, id -> true, (id, map) -> {
                rename(map);
                if (id.equals("plan-throws")) {
                    throw new IllegalArgumentException("no such river");
                } else if (id.equals("plan-endless")) {
                    map.set("key " + map.size(), JsonValue.of(1));
                }
            })));
            assertThat(result.failed()).hasSize(4);
            assertThat(result.failed().get("plan-throws")).contains("no such river");
            assertThat(result.failed().get("plan-rejected")).isEqualTo("The edit was rejected: Not yet");
            assertThat(result.failed().get("plan-endless")).contains("changes a document that it has migrated");
            assertThat(result.failed().get("plan-foreign")).contains("no initial object root");
            assertThat(ids.stream().map(id -> json(backend, id))).isEqualTo(before);
            assertThatThrownBy(() -> Migration.of("a:b", MAP, id -> true, (id, map) -> {})).hasMessageContaining("a:b");
        }
    }

    @Test
    void addsPartsAndUpgradesTreesOfLockedDocuments() throws Exception {
        DocumentType<TypedTree<Site>> second = DocumentType.of(parts -> {
            var unusedNotes = parts.object("notes", SharedMap.TYPE);
            var unusedVotes = parts.object("votes", SharedMap.TYPE);
            return parts.tree("site", TreeTypes.of("survey", Site.class));
        });
        try (EmbeddedService service = inMemory().start()) {
            ThalwegClient backend = service.client("backend");
            get(backend.open("site", DocumentType.of(parts -> parts.tree("site",
                    TreeTypes.of("survey", First.Site.class))), tree -> tree.initialize(new First.Site("Weir"))))
                    .close();
            get(backend.lock("site"));
            var upgrade = Migration.of("upgrade", second, id -> true, (id, tree) -> tree.upgradeSchema());
            assertThat(get(backend.migrate(upgrade.includingLocked())))
                    .hasToString("1 changed, 0 unchanged, 0 failed, 0 remaining");
            assertThat(
                    get(backend.<TypedTree<Site>, String>read("site", second, tree -> tree.tree().schema().toString())))
                    .contains("river");
            assertThat(get(backend.migrate(upgrade)).unchanged()).isOne();
        }
    }

    @Test
    void storesAChangeOfOnlyTheTypeOfANode() throws Exception {
        var type = DocumentType.of(parts -> parts.tree("survey", TreeTypes.of("survey", Survey.class)));
        try (EmbeddedService service = inMemory().start()) {
            ThalwegClient backend = service.client("backend");
            get(backend.open("weir", type, tree -> tree.initialize(new Survey(new Planned("Ada"))))).close();
            assertThat(get(backend.migrate(Migration.of("state", type, id -> true,
                    (id, tree) -> tree.root().update(old -> new Survey(new Surveyed("Ada")))))).changed()).isOne();
            assertThat(get(backend.<TypedTree<Survey>, State>read("weir", type, tree -> tree.root().value().state())))
                    .isEqualTo(new Surveyed("Ada"));
        }
    }

    @Test
    void storesTheEditsOfAFunctionThatCatchesExceptions() throws Exception {
        try (EmbeddedService service = inMemory().start()) {
            ThalwegClient backend = service.client("backend");
            create(backend, "plan-1");
            List<RuntimeException> caught = new CopyOnWriteArrayList<>();
            assertThat(get(backend.migrate(Migration.of("rename", MAP, id -> true, (id, map) -> {
                try {
                    rename(map);
                } catch (RuntimeException e) {
                    caught.add(e);
                }
            }))).changed()).as("after %s", caught).isOne();
            assertThat(json(backend, "plan-1")).contains("new").doesNotContain("old");
        }
    }

    @Test
    void movesAFieldIntoAnAddedTreeUnderARule() throws Exception {
        record Trees(TypedTree<Third.Site> site, TypedTree<First.Site> label) {}
        DocumentType<Trees> third = DocumentType.of(parts -> new Trees(
                parts.tree("site", TreeTypes.of("survey", Third.Site.class)),
                parts.tree("label", TreeTypes.of("label", First.Site.class))));
        var rule = EditRule.of(third, id -> true, edit -> {});
        try (EmbeddedService service = inMemory().rule(rule).start()) {
            ThalwegClient backend = service.client("backend");
            get(backend.open("site", DocumentType.of(parts -> parts.tree("site",
                    TreeTypes.of("survey", First.Site.class))), tree -> tree.initialize(new First.Site("Weir"))))
                    .close();
            MigrationProgress result = get(backend.migrate(Migration.of("label", third, id -> true, (id, trees) -> {
                trees.site().upgradeSchema();
                if (!trees.label().tree().initialized()) {
                    trees.label().initialize(new First.Site(trees.site().root().value().name().orElseThrow()));
                    trees.site().root().update(site -> new Third.Site(Optional.empty()));
                }
            })));
            assertThat(result.failed()).isEmpty();
            assertThat(get(backend.<Trees, List<?>>read("site", third,
                    trees -> List.of(trees.site().root().value(), trees.label().root().value()))))
                    .isEqualTo(List.of(new Third.Site(Optional.empty()), new First.Site("Weir")));
        }
    }

    @Test
    void anotherProcessContinuesAfterACancellation() throws Exception {
        try (EmbeddedService service = inMemory().start()) {
            ThalwegClient backend = service.client("backend");
            for (int i = 0; i < 20; i++) {
                create(backend, "plan-" + i);
            }
            CompletableFuture<CompletableFuture<?>> running = new CompletableFuture<>();
            Set<String> seen = ConcurrentHashMap.newKeySet();
            running.complete(backend.migrate(Migration.of("rename", MAP, id -> {
                if (seen.add(id) && seen.size() > 8) {
                    running.join().cancel(false);
                }
                return true;
            }, (id, map) -> rename(map))));
            until(running.join()::isCancelled);
            MigrationProgress rest = get(service.client("other").migrate(RENAME));
            assertThat(rest.changed()).isBetween(1L, 15L);
            for (int i = 0; i < 20; i++) {
                assertThat(migrated(backend, "plan-" + i)).isTrue();
            }
        }
    }
}
