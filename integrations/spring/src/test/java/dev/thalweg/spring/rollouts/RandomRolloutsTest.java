package dev.thalweg.spring.rollouts;

import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Edits;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkedScope;
import dev.thalweg.spring.rollouts.Release.Column;
import dev.thalweg.spring.rollouts.Release.Use;
import dev.thalweg.testkit.process.ChildProcess;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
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
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Deploys four random links of one entity, forwards and back, while pages of earlier deployments have pending values,
 * Saves and words. Then a user restores a random version.
 *
 * <p>An application has one link and one row for each seed. {@code -Dseeds=200} plays more of them, and
 * {@code -DfirstSeed=7 -Dseeds=1} a single one.
 */
@Tag("slow")
class RandomRolloutsTest {
    /**
     * A value or a word that a user has entered.
     *
     * @param content what its operation has
     * @param edit    a number that the values of one Save share
     */
    private record Intention(Column column, JsonValue content, Predicate<Object> isIn, int edit) {}

    private record Version(int point, Release release, Map<Column, Object> row) {}

    private static final int RELEASES = 4;
    private static final List<Integer> DEPLOYMENTS = List.of(0, 1, 2, 1, 3);
    private static final DocumentType<Comments> COMMENTS = DocumentType.of(parts -> Comments.in(parts, "comments"));

    private final Installation installation = new Installation();
    /* The pages of one deployment share a client. */
    private final List<ThalwegClient> clients = new ArrayList<>();
    private final Map<Integer, String> failures = new TreeMap<>();
    @TempDir
    private Path folder;
    private int saved;
    private int returned;
    private int restored;

    @Test
    @Timeout(900)
    void eachRowOpensAndEachEditIsSavedOrReturned() throws Exception {
        int first = Integer.getInteger("firstSeed", 0);
        List<Scenario> all = IntStream.range(first, first + Integer.getInteger("seeds", 20)).mapToObj(Scenario::new)
                .toList();
        int port = ChildProcess.freePort();
        try (URLClassLoader records = compile(all)) {
            for (int release : DEPLOYMENTS) {
                deploy(all, release, records, port);
            }
        } finally {
            clients.forEach(ThalwegClient::close);
        }
        assertThat(String.join("\n", failures.values())).isEmpty();
        assertThat(saved).as("saved edits").isGreaterThan(all.size());
        assertThat(returned).as("returned edits").isGreaterThanOrEqualTo(all.size() / 2);
        assertThat(restored).as("restored columns").isGreaterThanOrEqualTo(all.size() / 2);
    }

    private URLClassLoader compile(List<Scenario> all) throws Exception {
        Path source = Files.writeString(folder.resolve("Records.java"), "import java.time.*; import java.util.*;\n"
                + all.stream().flatMap(each -> each.releases.stream()).map(Release::source)
                        .collect(Collectors.joining()));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", folder.toString(),
                source.toString())).isZero();
        return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
    }

    private void deploy(List<Scenario> all, int release, ClassLoader records, int port) throws Exception {
        ApplicationContextRunner runner = installation.application(folder.resolve("documents"), port);
        Map<String, RowLink> links = new ConcurrentHashMap<>();
        for (Scenario each : all) {
            RowLink link = each.deploy(release, records);
            links.put(link.documentId(each.seed), link);
            runner = runner.withBean("link" + each.seed, RowLink.class, () -> link);
        }
        clients.add(ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, "acme"),
                (request, outcome) -> outcome.succeeded(token(request.documentId(), links.get(request.documentId())))));
        runner.run(context -> {
            assertThat(context).hasNotFailed();
            List<Scenario> visited = all.stream().filter(Scenario::isVisited).toList();
            // Each step is begun for all rows, so that their waits overlap.
            for (Consumer<Scenario> step : List.<Consumer<Scenario>>of(Scenario::reconnect, Scenario::check,
                    Scenario::open, Scenario::editInNewPage, Scenario::check, Scenario::editInOldPage, Scenario::check,
                    clients.size() < DEPLOYMENTS.size() ? Scenario::editOffline : Scenario::restore)) {
                visited.forEach(each -> each.attempt(step));
            }
        });
    }

    /* The tag keeps naming the parts that its own release links. */
    private static String token(String id, RowLink link) {
        return new TokenIssuer("acme", Installation.KEY).sign(id, JsonObject.of("id", JsonValue.of("ada")),
                List.of(Scopes.READ, Scopes.WRITE, LinkedScope.of(LinkDefinition.of(link)).scope()));
    }

    private final class Scenario {
        final int seed;
        final List<Release> releases = new ArrayList<>();
        private final Random random;
        private final List<String> story = new ArrayList<>();
        private final List<Intention> intentions = new ArrayList<>();
        private final List<Version> versions = new ArrayList<>();
        /* The row at the last check. */
        private Map<Column, Object> before = Map.of();
        private Release.Built deployed;
        private @Nullable TagPage oldPage;
        private TagPage newPage;
        private TagPage author;
        private boolean mustBeSaved;
        private int comments;
        private int number;

        Scenario(int seed) {
            this.seed = seed;
            // The first numbers of neighbouring seeds are similar.
            random = new Random(new Random(seed).nextLong());
            for (int i = 0; i < RELEASES; i++) {
                releases.add(Release.random("S" + seed + "R" + i, i == 0 ? null : releases.getLast(), random));
            }
        }

        RowLink deploy(int release, ClassLoader records) throws ClassNotFoundException {
            deployed = releases.get(release).build("s" + seed + "-", records);
            return deployed.link();
        }

        /** Returns false if the row skips this deployment. */
        boolean isVisited() {
            return clients.size() == DEPLOYMENTS.size() || random.nextInt(4) > 0;
        }

        void attempt(Consumer<Scenario> step) {
            try {
                if (!failures.containsKey(seed)) {
                    step.accept(this);
                }
            } catch (RuntimeException | AssertionError e) {
                failures.put(seed, "seed " + seed + ": " + e + "\n  " + String.join("\n  ", story));
            }
        }

        void reconnect() {
            story.add("deployed: " + deployed.release());
            if (oldPage == null) {
                List<Object> values = new ArrayList<>(List.of(seed));
                List.of(Column.values()).forEach(column -> values.add(column.stored(++number)));
                installation.sql.update("insert into item (id, version, title, amount, due, notes, body)"
                        + " values (?, 0, ?, ?, ?, ?, ?)", values.toArray());
                before = row();
                return;
            }
            // Otherwise the edits arrive first, with a token from before the deployment.
            if (random.nextBoolean()) {
                story.add("prepared");
                assertThat(deployed.link().prepare(seed)).isPresent();
            }
            oldPage.document.connect();
        }

        void open() {
            String id = deployed.link().prepare(seed).orElseThrow();
            newPage = new TagPage(clients.getLast(), id, deployed);
            newPage.assertShows(before);
            versions.add(new Version(newPage.document.sequenceNumber(), deployed.release(), before));
            if (deployed.release().hasComments()) {
                assertThat(newPage.document.<Integer>read(now -> COMMENTS.in(now).threads().size())).as("comments")
                        .isEqualTo(comments++);
                Edits.save(newPage.document,
                        now -> COMMENTS.in(now).add(Target.DOCUMENT, "", new Author("ada", "ada"), "Final?"));
            }
        }

        void editInNewPage() {
            edit(newPage, true);
        }

        void editInOldPage() {
            if (oldPage != null) {
                int current = newPage.document.sequenceNumber();
                soon().until(() -> oldPage.document.sequenceNumber() >= current);
                edit(oldPage, false);
            }
        }

        /** Leaves one of the pages open, with pending edits. */
        void editOffline() {
            boolean keepsOld = oldPage != null && random.nextInt(3) == 0;
            if (oldPage != null) {
                (keepsOld ? newPage : oldPage).document.close();
            }
            oldPage = keepsOld ? oldPage : newPage;
            oldPage.document.disconnect();
            story.add("offline");
            edit(oldPage, false);
        }

        private void edit(TagPage page, boolean isOfThisRelease) {
            author = page;
            mustBeSaved = isOfThisRelease;
            if (!page.isEditable()) {
                return;
            }
            List<Column> fields = new ArrayList<>(page.release.fields());
            Collections.shuffle(fields, random);
            int together = random.nextInt(fields.size() + 1);
            save(fields.subList(0, together));
            fields.stream().skip(together).filter(field -> random.nextBoolean()).forEach(field -> save(List.of(field)));
            for (Column text : page.release.texts()) {
                if (random.nextInt(3) > 0) {
                    String word = "word" + ++number + "s";
                    story.add(page.release.name() + " types " + word + " in " + text);
                    page.type(text, word);
                    intentions.add(
                            new Intention(text, JsonValue.of(word), now -> ((String) now).contains(word), number));
                }
            }
        }

        private void save(List<Column> fields) {
            Map<Column, Object> values = new EnumMap<>(Column.class);
            fields.forEach(field -> values.put(field, field.stored(++number)));
            if (!values.isEmpty()) {
                story.add(author.release.name() + " saves " + values);
                author.save(values);
            }
            values.forEach((field, value) -> intentions
                    .add(new Intention(field, author.release.shown(field, value), value::equals, number)));
        }

        void check() {
            if (author != null) {
                author.awaitDecisions();
            }
            Map<Column, Object> now = row();
            Map<Column, Object> untouched = new EnumMap<>(before);
            List<Intention> missing = new ArrayList<>();
            for (Intention each : intentions) {
                if (each.isIn().test(now.get(each.column()))) {
                    untouched.remove(each.column());
                } else {
                    missing.add(each);
                }
            }
            assertThat(now).as("the columns that nobody has edited").containsAllEntriesOf(untouched);
            for (Intention each : missing) {
                assertThat(mustBeSaved).as("%s of the deployed release is not saved: %s", each.content(),
                        author.reasons()).isFalse();
                soon().alias(each.content() + " is neither saved nor returned")
                        .until(() -> author.hasReturned(each.content()));
                assertThat(intentions).as("the Save of %s is returned whole", each.content())
                        .allMatch(other -> other.edit() != each.edit() || missing.contains(other));
            }
            saved += intentions.size() - missing.size();
            returned += missing.size();
            intentions.clear();
            before = now;
        }

        void restore() {
            Version version = versions.get(random.nextInt(versions.size()));
            story.add("restores " + version);
            Release then = version.release();
            Release now = deployed.release();
            // Only the two types of an amount can be equal, as numbers.
            boolean fieldsStay = now.fields().stream()
                    .anyMatch(field -> then.use(field).isField() && !isReadable(version, field)
                            && (field != Column.amount || !version.row().get(field).equals(before.get(field))));
            Map<Column, Object> expected = new EnumMap<>(before);
            for (Column column : Column.values()) {
                Use use = now.use(column);
                if (use != Use.ABSENT && (use.isText() || !fieldsStay) && isReadable(version, column)) {
                    expected.put(column, version.row().get(column));
                    restored += expected.get(column).equals(before.get(column)) ? 0 : 1;
                }
            }
            List<String> omitted = Edits.result(clients.getLast().restore(newPage.document.id(), version.point()))
                    .omitted();
            assertThat(row()).as("the row %s after a restore without %s", before, omitted).isEqualTo(expected);
            for (Column column : Column.values()) {
                if (now.use(column) != Use.ABSENT && !expected.get(column).equals(version.row().get(column))) {
                    assertThat(omitted).anyMatch(line -> line.startsWith(
                            now.use(column).isText() ? column + ": " : "form: the field " + column + ", "));
                }
            }
        }

        /* Returns whether the deployed release can write the value that a column had in a version. */
        private boolean isReadable(Version version, Column column) {
            Use then = version.release().use(column);
            Use now = deployed.release().use(column);
            if (hasSameType(then, now)) {
                return true;
            } else if (hasSameType(then, Use.STRING)) {
                return now == Use.TEXT
                        || (now == Use.HTML && version.row().get(column).toString().matches("<p>[^<]*</p>"));
            }
            return hasSameType(now, Use.STRING)
                    && (then == Use.TEXT || (hasSameType(then, Use.NUMBER) && wasMigrated(version, column)));
        }

        /* Only a deployment that changes the type of a linked field shows that its value has stayed equal. */
        private boolean wasMigrated(Version version, Column column) {
            List<Use> uses = versions.stream().skip(versions.indexOf(version)).map(each -> each.release().use(column))
                    .toList();
            return IntStream.range(1, uses.size()).anyMatch(
                    i -> uses.get(i - 1).isField() && uses.get(i).isField()
                            && !hasSameType(uses.get(i - 1), uses.get(i)));
        }

        private static boolean hasSameType(Use first, Use second) {
            return first.name().replace("OPTIONAL_", "").equals(second.name().replace("OPTIONAL_", ""));
        }

        private Map<Column, Object> row() {
            Map<Column, Object> row = new EnumMap<>(Column.class);
            Map<String, Object> stored = installation.sql.queryForMap("select * from item where id = ?", seed);
            List.of(Column.values()).forEach(column -> row.put(column, stored.get(column.name())));
            return row;
        }
    }
}
