package dev.thalweg.e2e.manual;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.tree.StoredKey;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows each row of docs/schema-changes.md with a rule, a migration and pages with generated schemas. A page of the
 * second release edits before the migration, and one of the first release returns with an offline edit after it.
 */
@Tag("interop")
class ReleaseGuideIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));
    private static final String KEY = "k".repeat(32);

    enum Status { OPEN }

    sealed interface Event {}

    record Note(String text) implements Event {}

    record Incident(String title, String owner, String severity, Status status, List<Event> events) {}

    record Review(String state, List<String> actions) {}

    interface AddedField {
        record Incident(String title, String owner, String severity, Status status, List<Event> events,
                @Nullable String summary) {}
    }

    interface AddedType {
        sealed interface Event {}

        record Note(String text) implements Event {}

        record Alert(String text) implements Event {}

        record Incident(String title, String owner, String severity, Status status, List<Event> events) {}
    }

    @TypeName("Incident")
    record Outage(String title, @StoredKey("owner") String commander, String severity, Status status,
            List<Event> events) {}

    interface ChangedType {
        record Incident(String title, String owner, @Nullable String severity, Status status, List<Event> events,
                @Nullable Integer level) {}
    }

    interface RemovedField {
        record Incident(String title, @Nullable String owner, String severity, Status status, List<Event> events) {}
    }

    interface AddedConstant {
        enum Status { OPEN, REVIEWED }

        record Incident(String title, String owner, String severity, Status status, List<Event> events) {}
    }

    private record Parts<R, X>(TypedTree<R> incident, X other) {}

    private record Maps(SharedMap notes, SharedMap remarks) {}

    /**
     * @param field    one that the pages or the migration change, and that the rule asks for
     * @param expected is checked at the end
     */
    private record Row<R, X>(String id, Class<R> root, DocumentType<Parts<R, X>> type, String field,
            Consumer<Parts<R, X>> migration, Consumer<Parts<R, X>> expected) {
        EditRule<?> rule(Set<String> seen) {
            return EditRule.of(type, id::equals, edit -> {
                if (!edit.creates() && !edit.changed(root, field, Object.class).isEmpty()) {
                    seen.add(id);
                }
                // Its first edit would be rejected if it appeared to set the whole initial value.
                if (id.equals("add-part") && !edit.changed(Review.class, "state", String.class).isEmpty()) {
                    edit.reject("The state stays");
                }
            });
        }

        void migrate(ThalwegClient backend) {
            assertThat(backend.migrate(Migration.of(id, type, id::equals, (name, parts) -> {
                parts.incident().upgradeSchema();
                migration.accept(parts);
            })).join().failed()).as(id).isEmpty();
        }

        void check(ThalwegClient backend) {
            backend.read(id, type, parts -> {
                assertThat(requireNonNull(parts.incident().root().get("title", String.class)).value()).as(id)
                        .isEqualTo("Offline");
                expected.accept(parts);
                return true;
            }).join();
        }
    }

    private static final BiFunction<DocumentType.Parts, String, SharedMap> MAP = (parts, key) -> parts.object(key,
            SharedMap.TYPE);
    private static final DocumentType<Parts<Incident, SharedMap>> FIRST = DocumentType
            .of(parts -> new Parts<>(parts.tree("incident", TreeTypes.of("ops", Incident.class)),
                    MAP.apply(parts, "notes")))
            .release(1);

    private static final List<Row<?, ?>> ROWS = List.of(
            field("add-field", AddedField.Incident.class, "summary", tree -> {},
                    value -> assertThat(value.summary()).isEqualTo("Disk full")),
            field("add-type", AddedType.Incident.class, "events",
                    tree -> tree.root().update(old -> new AddedType.Incident(old.title(), old.owner(), old.severity(),
                            old.status(), old.events().stream().<AddedType.Event>map(
                                    event -> event instanceof AddedType.Note note ? new AddedType.Alert(note.text())
                                            : event)
                                    .toList())),
                    value -> assertThat(value.events()).containsExactly(new AddedType.Alert("Began"),
                            new AddedType.Alert("Paged"))),
            field("rename-field", Outage.class, "commander", tree -> {
                if (requireNonNull(tree.root().get("commander", String.class)).value().equals("ben")) {
                    tree.root().set("commander", "Ben");
                }
            }, value -> assertThat(value.commander()).isEqualTo("Ben")),
            field("change-type", ChangedType.Incident.class, "level", tree -> {
                String severity = tree.root().value().severity();
                if (severity != null) {
                    tree.root().set("level", Integer.valueOf(severity));
                    tree.root().set("severity", null);
                }
            }, value -> assertThat(value.level() + " " + value.severity()).isEqualTo("5 null")),
            field("remove-field", RemovedField.Incident.class, "owner", tree -> tree.root().set("owner", null),
                    value -> assertThat(value).isEqualTo(new RemovedField.Incident("Offline", null, "2", Status.OPEN,
                            List.of(new Note("Began"), new Note("ada"))))),
            field("add-constant", AddedConstant.Incident.class, "status", tree -> {},
                    value -> assertThat(value.status()).isEqualTo(AddedConstant.Status.REVIEWED)),
            row("add-part", Incident.class,
                    parts -> parts.tree("review", TreeTypes.of("ops", Review.class),
                            new Review("open", List.of("declared"))),
                    "title", parts -> {
                        var actions = parts.other().root().array("actions", String.class);
                        if (!actions.values().contains("migrated")) {
                            actions.add("migrated");
                        }
                    }, parts -> assertThat(parts.other().root().value().actions())
                            .containsExactlyInAnyOrder("declared", "online", "migrated", "offline")),
            row("move-part", Incident.class, parts -> new Maps(MAP.apply(parts, "notes"), MAP.apply(parts, "remarks")),
                    "title", parts -> {
                        for (String key : List.copyOf(parts.other().notes().keys())) {
                            parts.other().remarks().set(key, requireNonNull(parts.other().notes().get(key)));
                            parts.other().notes().delete(key);
                        }
                    }, parts -> assertThat(parts.other().remarks().keys()).containsExactlyInAnyOrder("first", "new",
                            "late")),
            row("remove-part", Incident.class, parts -> "none", "owner", parts -> {},
                    parts -> assertThat(parts.incident().root().value().owner()).isEqualTo("ben")));

    @Test
    void everyRowKeepsAllEdits(@TempDir Path folder) throws Exception {
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("node_modules")).resolve("thalweg"),
                ROOT.resolve("browser/target/module").toAbsolutePath());
        Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
        TypeScriptSchema.of(FIRST).asJavaScript().write(folder.resolve("first.js"));
        Set<String> seen = ConcurrentHashMap.newKeySet();
        var builder = EmbeddedService.builder().inMemory().port(0).tenant("acme", KEY);
        for (Row<?, ?> row : ROWS) {
            TypeScriptSchema.of(row.type()).asJavaScript().write(folder.resolve(row.id() + ".js"));
            builder.rule(row.rule(seen));
        }
        try (EmbeddedService service = builder.start()) {
            ThalwegClient backend = service.client("backend");
            for (Row<?, ?> row : ROWS) {
                backend.open(row.id(), FIRST, parts -> {
                    parts.incident()
                            .initialize(new Incident("Outage", "ada", "2", Status.OPEN, List.of(new Note("Began"))));
                    parts.other().set("first", JsonValue.of("backend"));
                }).join().close();
            }
            try (ChildProcess pages = ProcessCommand.of("node", ROOT.resolve("e2e/module/release-guide.mjs").toString(),
                    service.address(), KEY).folder(folder).startPiped()) {
                assertThat(pages.readLine()).as(pages::log).isEqualTo("edited");
                ROWS.forEach(row -> row.migrate(backend));
                pages.writeLine("migrated");
                assertThat(pages.readLine()).as(pages::log).isEqualTo("returned");
            }
            for (Row<?, ?> row : ROWS) {
                row.migrate(backend);
                row.check(backend);
            }
            assertThat(seen).hasSameSizeAs(ROWS);
        }
    }

    private static <R> Row<R, SharedMap> field(String id, Class<R> root, String field, Consumer<TypedTree<R>> migration,
            Consumer<R> expected) {
        return row(id, root, parts -> MAP.apply(parts, "notes"), field, parts -> migration.accept(parts.incident()),
                parts -> expected.accept(parts.incident().root().value()));
    }

    private static <R, X> Row<R, X> row(String id, Class<R> root, Function<DocumentType.Parts, X> other, String field,
            Consumer<Parts<R, X>> migration, Consumer<Parts<R, X>> expected) {
        return new Row<>(id, root, DocumentType
                .of(parts -> new Parts<>(parts.tree("incident", TreeTypes.of("ops", root)), other.apply(parts)))
                .release(2), field, migration, expected);
    }
}
