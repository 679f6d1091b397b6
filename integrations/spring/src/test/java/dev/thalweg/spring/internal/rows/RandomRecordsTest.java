package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.internal.SchemaConflicts;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.internal.rows.RecordShape.Component;
import dev.thalweg.spring.internal.rows.RecordShape.Kind;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Deploys the second of two random records, and rolls it back, while a user has offline edits each time. Then the user
 * restores a random version. An application has one link for each seed. {@code -Dseeds=200} plays more of them.
 */
@Tag("slow")
class RandomRecordsTest {
    private record Page(SharedTree form, Comments comments) {}

    /**
     * An offline edit.
     *
     * @param isSaved tests the new value of its cell
     * @param isKept  whether the deployment has not touched its component, so that it must be saved
     */
    private record Intention(String cell, String description, Predicate<@Nullable Object> isSaved, boolean isKept) {}

    private record Version(int point, ExpectedRestore.State state) {}

    private static final DocumentType<Page> PAGE = DocumentType
            .of(parts -> new Page(parts.object("form", SharedTree.TYPE), Comments.in(parts, "comments")));

    private final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    /* How often each case of a restore has occurred. */
    private final Map<String, Integer> restores = new TreeMap<>();
    @TempDir
    private Path folder;
    private ClassLoader records;
    private ThalwegClient client;
    private int port;

    @Test
    @Timeout(900)
    void eachEditIsSavedOrReturned() throws Exception {
        List<Scenario> all = IntStream.range(0, Integer.getInteger("seeds", 20)).mapToObj(Scenario::new).toList();
        port = ChildProcess.freePort();
        try (URLClassLoader loader = compile(all);
                ThalwegClient ada = ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, "acme"),
                        new TokenIssuer("acme", Clinic.KEY).provider(JsonObject.of("id", JsonValue.of("ada")),
                                List.of(Scopes.READ, Scopes.WRITE)))) {
            records = loader;
            client = ada;
            deploy(all, 0, Scenario::create, Scenario::editOffline);
            deploy(all, 1, Scenario::reconnect, Scenario::check, Scenario::restoreSometimes, Scenario::editOffline);
            deploy(all, 0, Scenario::reconnect, Scenario::check, Scenario::restore);
        }
        assertThat(all.stream().mapToInt(each -> each.saved).sum()).as("saved edits").isGreaterThan(all.size());
        assertThat(all.stream().mapToInt(each -> each.lost).sum()).as("returned edits").isGreaterThan(all.size() / 2);
        System.out.println("Restores: " + restores);
        assertThat(restores).containsKeys("changed", "omitted", "a row has returned", "a row was removed");
    }

    private URLClassLoader compile(List<Scenario> all) throws Exception {
        Path source = Files.writeString(folder.resolve("Records.java"),
                "import java.math.*; import java.util.*; import dev.thalweg.jvm.tree.Identifier;\n"
                        + all.stream().map(Scenario::source).collect(Collectors.joining()));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                Path.of(TreeTypes.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString(),
                source.toString())).isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    @SafeVarargs
    private void deploy(List<Scenario> all, int version, Consumer<Scenario>... steps) throws Exception {
        ApplicationContextRunner runner = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withInitializer(
                        context -> LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.ERROR))
                .withBean(DocumentAuthorizer.class, () -> (user, id) -> Optional.empty())
                .withBean(PlatformTransactionManager.class,
                        () -> new DataSourceTransactionManager(new DriverManagerDataSource(database)))
                .withPropertyValues("thalweg.tenant=acme", "thalweg.key=" + Clinic.KEY, "thalweg.embedded.port=" + port,
                        "thalweg.embedded.data=" + folder.resolve("documents"));
        for (Scenario each : all) {
            RowLink link = each.deploy(version);
            runner = runner.withBean("link" + each.seed, RowLink.class, () -> link);
        }
        runner.run(context -> {
            assertThat(context).hasNotFailed();
            for (Consumer<Scenario> step : steps) {
                for (Scenario each : all) {
                    try {
                        step.accept(each);
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError("seed " + each.seed + " in version " + version + ":\n" + each.source(),
                                e);
                    }
                }
            }
        });
    }

    private final class Scenario {
        final int seed;
        int saved;
        int lost;
        private final Random random;
        private final List<RecordShape> shapes;
        private final ShapedTable table = new ShapedTable();
        private final List<Intention> intentions = new ArrayList<>();
        private final List<UnsentEdit> returned = new CopyOnWriteArrayList<>();
        private final List<Version> versions = new ArrayList<>();
        private Map<String, @Nullable Object> cellsBefore;
        private int version;
        private int number = 1000;
        private ShapedTable.Queries queries;
        private TreeType<?> type;
        private RowLink link;
        private SharedDocument<Page> page;

        Scenario(int seed) {
            this.seed = seed;
            // The first numbers of neighbouring seeds are similar.
            random = new Random(new Random(seed).nextLong());
            RecordShape.Generator generator = new RecordShape.Generator(random);
            RecordShape first = generator.root();
            shapes = List.of(first, generator.change(first));
        }

        String source() {
            return shapes.get(0).source("S" + seed + "V0") + shapes.get(1).source("S" + seed + "V1");
        }

        @SuppressWarnings("unchecked") // The queries return instances of the record.
        RowLink deploy(int next) throws ClassNotFoundException {
            version = next;
            RecordShape shape = shapes.get(version);
            queries = table.queries(shape, records.loadClass("S" + seed + "V" + version));
            Class<Object> record = (Class<Object>) queries.type(shape.name());
            TreeType<Object> root = TreeTypes.of("shop", record);
            type = root;
            link = RowLink.of("s" + seed + "-",
                    DocumentType.of(parts -> List.of(parts.tree("form", root), Comments.in(parts, "comments"))), record,
                    String.class, queries).allowDeleting(shape.lists().toArray(String[]::new))
                    .readOnly(readOnly().toArray(String[]::new));
            return link;
        }

        private Set<String> readOnly() {
            return shapes.get(version).components().stream().filter(each -> (each.column() + seed) % 7 == 0)
                    .map(Component::name).collect(Collectors.toSet());
        }

        void create() {
            page = result(client.openExisting(link.prepare(ShapedTable.ROOT).orElseThrow(), PAGE));
            page.onUnsentEdit(returned::add);
            page.onRejectedEdit(rejected -> returned.addAll(rejected.edits()));
            save(page, parts -> parts.comments().add(Target.DOCUMENT, "", new Author("ada", "ada"), "Final?"));
        }

        void editOffline() {
            versions.add(new Version(page.sequenceNumber(), state()));
            page.disconnect();
            cellsBefore = table.cells();
            edit(page.read(parts -> parts.form().root()), ShapedTable.ROOT, shapes.get(version),
                    shapes.get(1 - version));
        }

        private void edit(TreeNode node, String row, RecordShape shape, @Nullable RecordShape next) {
            for (Component each : shape.components()) {
                Component kept = shape.keptIn(next, each);
                TreeNode child = page.read(parts -> node.get(each.name()));
                if (readOnly().contains(each.name())) {
                    continue;
                } else if (each.kind() == Kind.ROWS && child != null) {
                    editRows(child, row, each, kept == null ? null : kept.inner());
                } else if (each.kind() == Kind.GROUP && child != null) {
                    edit(child, row, each.inner(), kept == null ? null : kept.inner());
                } else if (each.inner() == null && (child != null || each.kind().isSingle()) && random.nextBoolean()) {
                    editValue(node, child, row, each, kept != null);
                }
            }
        }

        private void editValue(TreeNode node, @Nullable TreeNode child, String row, Component component,
                boolean isKept) {
            Kind kind = component.kind();
            // Flags and enums show only whether it is odd.
            number += 2;
            int value = table.get(row, component) instanceof Integer old && old % 2 == 1 ? number : number + 1;
            TreeContent content = TreeContent.of(json(kind, value));
            String cell = ShapedTable.cell(row, component);
            if (kind.isSet()) {
                page.edit(parts -> child.add(content));
                intentions.add(new Intention(cell, "add " + value, now -> ((List<?>) now).contains(value), isKept));
            } else if (component.optional() && child != null && random.nextInt(3) == 0) {
                page.edit(parts -> node.remove(component.name()));
                intentions.add(new Intention(cell, "clear", Objects::isNull, isKept));
            } else if (child == null || !page.read(parts -> child.value()).equals(json(kind, value))) {
                page.edit(parts -> node.set(component.name(), content));
                intentions.add(new Intention(cell, "set " + value, now -> isSame(kind, now, value), isKept));
            }
        }

        private void editRows(TreeNode list, String row, Component component, @Nullable RecordShape next) {
            List<?> keys = (List<?>) table.get(row, component);
            String cell = ShapedTable.cell(row, component);
            int choice = random.nextInt(4);
            if (!keys.isEmpty()) {
                edit(page.read(parts -> list.get(0)), (String) keys.getFirst(), component.inner(), next);
            }
            if (choice == 0 && keys.size() > 1) {
                page.edit(parts -> list.remove(1, 2));
                intentions.add(new Intention(cell, "delete", now -> !((List<?>) now).contains(keys.get(1)), false));
            } else if (choice == 1) {
                int value = ++number;
                page.edit(parts -> list.add(TreeContent.of(newRow(component.inner(), value))));
                intentions.add(new Intention(cell, "insert " + value, now -> ((List<?>) now).size() > keys.size()
                        && hasAll((String) ((List<?>) now).getLast(), component.inner(), value), false));
            }
        }

        private boolean hasAll(String row, RecordShape shape, int value) {
            return shape.components().stream()
                    .allMatch(each -> each.kind() == Kind.GROUP ? hasAll(row, each.inner(), value)
                            : !each.kind().isSingle() || isSame(each.kind(), table.get(row, each), value));
        }

        void reconnect() {
            // Otherwise the edits arrive first, with a token from before the deployment.
            if (random.nextBoolean()) {
                assertThat(link.prepare(ShapedTable.ROOT)).isPresent();
            }
            page.connect();
        }

        void check() {
            soon().until(() -> !page.isDirty());
            Map<String, @Nullable Object> cells = table.cells();
            Map<String, @Nullable Object> untouched = new HashMap<>(cellsBefore);
            List<Intention> missing = new ArrayList<>();
            for (Intention each : intentions) {
                if (each.isSaved().test(cells.get(each.cell()))) {
                    untouched.remove(each.cell());
                } else {
                    missing.add(each);
                }
            }
            assertThat(cells).as("the other cells").containsAllEntriesOf(untouched);
            soon().untilAsserted(() -> assertThat(returned).as("for %s", missing).hasSameSizeAs(missing));
            assertThat(missing).as("returned: %s", returned).noneMatch(Intention::isKept);
            saved += intentions.size() - missing.size();
            lost += missing.size();
            intentions.clear();
            returned.clear();
            checkShown();
        }

        private void checkShown() {
            assertThat(link.prepare(ShapedTable.ROOT)).isPresent();
            String expected = withoutIdentifiers(queries.record());
            soon().ignoreExceptions()
                    .untilAsserted(() -> assertThat(page.<String>read(this::shown)).isEqualTo(expected));
            assertThat(result(client.read(page.id(), PAGE, this::shown))).isEqualTo(expected);
        }

        private ExpectedRestore.State state() {
            return new ExpectedRestore.State(shapes.get(version), table.cells());
        }

        /* Otherwise the only versions of another record would be later ones, from before a roll-back. */
        void restoreSometimes() {
            if (random.nextBoolean()) {
                restore();
                // A row that has returned has another key than in these.
                versions.clear();
            }
        }

        void restore() {
            RecordShape shape = shapes.get(version);
            Version chosen = versions.get(random.nextInt(versions.size()));
            // Other code changes values, also read-only ones. The document may not show that yet.
            shape.components().stream().filter(each -> each.kind().isSingle() && random.nextInt(3) == 0)
                    .forEach(each -> table.set(ShapedTable.ROOT, each, ++number));
            ExpectedRestore.State before = state();
            ExpectedRestore expected = new ExpectedRestore(chosen.state(), before, readOnly());
            List<String> omitted;
            try {
                omitted = result(client.restore(page.id(), chosen.point())).omitted();
            } catch (CompletionException e) {
                assertThat(expected.mustBeRejected).as("may be rejected with %s", e).isTrue();
                assertThat(((ServiceException) e.getCause()).failure().code()).isEqualTo(403);
                assertThat(table.cells()).isEqualTo(before.cells());
                count("rejected", true);
                checkShown();
                return;
            }
            assertThat(expected.mustBeRejected).as("must be rejected").isFalse();
            assertThat(state().shown()).as("from %s with %s", before.shown(), omitted).isEqualTo(expected.shown);
            Set<String> linked = shape.all().map(each -> "" + each.column()).collect(Collectors.toSet());
            Map<String, @Nullable Object> others = new HashMap<>(before.cells());
            others.keySet().removeIf(cell -> linked.contains(cell.substring(cell.lastIndexOf('/') + 1)));
            assertThat(table.cells()).as("the columns that the record lacks").containsAllEntriesOf(others);
            assertThat(omitted).allMatch(line -> line.matches("form: the field \\S+, which \\D+"));
            assertThat(omitted.stream().filter(line -> !line.endsWith("no longer has"))
                    .map(line -> line.replaceAll(".*[ .](\\w+), which .*", "$1")).collect(Collectors.toSet()))
                    .as("%s", omitted).isEqualTo(expected.omitted);
            count("changed", !expected.shown.equals(before.shown()));
            count("omitted", !omitted.isEmpty());
            count("a row has returned", expected.returnsRow);
            count("a row was removed", expected.removesRow);
            count("a row has stayed", expected.keepsRow);
            checkShown();
        }

        private void count(String outcome, boolean occurred) {
            if (occurred) {
                restores.merge(outcome, 1, Integer::sum);
            }
        }

        private String shown(Page parts) {
            assertThat(parts.comments().threads()).hasSize(1);
            assertThat(SchemaConflicts.of(type.schema(), parts.form().schema())).isEmpty();
            return withoutIdentifiers(type.read(parts.form().root()));
        }
    }

    private static String withoutIdentifiers(Object record) {
        return record.toString().replaceAll("(id|key)=[^,\\]]*", "");
    }

    private static boolean isSame(Kind kind, @Nullable Object stored, int value) {
        return stored instanceof Integer number
                && ShapedTable.value(kind, number).equals(ShapedTable.value(kind, value));
    }

    private static JsonValue json(Kind kind, int number) {
        Object value = ShapedTable.value(kind, number);
        return value instanceof Integer whole ? JsonValue.of(whole)
                : value instanceof Boolean flag ? JsonValue.of(flag) : JsonValue.of(value.toString());
    }

    private static JsonValue newRow(RecordShape shape, int number) {
        JsonObject.Builder row = JsonObject.builder();
        shape.components().forEach(each -> row.put(each.name(), each.kind() == Kind.GROUP ? newRow(each.inner(), number)
                : each.kind().isSingle() ? json(each.kind(), number) : JsonArray.EMPTY));
        return row.build();
    }
}
