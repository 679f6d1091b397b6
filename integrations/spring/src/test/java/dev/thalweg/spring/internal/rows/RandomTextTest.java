package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.server.Limit;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Two clients type in a plain and a rich text, also offline, while SQL changes the same columns, a hook sanitizes or
 * refuses, and the application is killed between its two writes. Each word is unique.
 */
@Tag("processes")
@Timeout(900)
class RandomTextTest {
    private static final int STEPS = 90;
    private static final String FATAL = "fatal";

    /** The application. In a process of its own, it halts when it has committed the fatal word. */
    static class Application {
        private static volatile boolean forked;

        @Bean
        RowLink articles() {
            return Catalog.hooked("article-").around(Catalog.Article.class, (article, edit, write) -> {
                edit.run();
                if (forked && (article.notes + article.body).contains(FATAL)) {
                    Commits.beforeTheLinkLearns(() -> Runtime.getRuntime().halt(9));
                }
            });
        }

        /* A commit that outlasts the check would interrupt a burst as a kill does. */
        @Bean
        EmbeddedServiceCustomizer patience() {
            return builder -> builder
                    .settings(settings -> settings.withLimits(settings.limits().with(Limit.CHECK_TIME, 60_000)));
        }

        static ConfigurableApplicationContext start(List<String> arguments) {
            return Clinic.start(Application.class, arguments.getFirst(),
                    arguments.stream().skip(1).toArray(String[]::new));
        }

        public static void main(String[] arguments) throws IOException {
            forked = true;
            var context = start(List.of(arguments));
            Catalog.insert(new JdbcTemplate(context.getBean(DataSource.class)), 1, "TOP of\r\nthe END",
                    "<h2>TOP of</h2><p><b>the</b> END</p>");
            soon().ignoreExceptions().until(() -> context.getBean(RowLink.class).prepare(1).isPresent());
            System.out.println("started");
            System.in.read();
            Runtime.getRuntime().halt(9);
        }
    }

    @TempDir
    Path folder;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<SharedDocument<Page>> pages = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private final Queue<String> returned = new ConcurrentLinkedQueue<>();
    private final Queue<String> reasons = new ConcurrentLinkedQueue<>();
    private Random random;
    private JdbcTemplate sql;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
    }

    @Test
    void oneInstance() throws IOException {
        play(1, DatabaseServer.postgres(), 1);
    }

    @Test
    void twoInstances() throws IOException {
        play(2, DatabaseServer.postgres(), 2);
    }

    @Tag("deep")
    @ParameterizedTest
    @CsvSource({"3, 1", "4, 2"})
    void furtherSeeds(int seed, int instances) throws IOException {
        play(seed, instances == 1 ? DatabaseServer.mariaDb(folder) : DatabaseServer.postgres(), instances);
    }

    private void play(int seed, DatabaseServer server, int instances) throws IOException {
        resources.push(server);
        random = new Random(seed);
        sql = new JdbcTemplate(new DriverManagerDataSource(server.url()));
        int first = ChildProcess.freePort();
        int second = instances == 1 ? first : ChildProcess.freePort();
        ChildProcess process = ProcessCommand
                .java(Stream.concat(Stream.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
                        Application.class.getName()), arguments(server, first, instances).stream()).toList())
                .log(folder.resolve("application.log")).limit(Duration.ofMinutes(10)).start();
        resources.push(process);
        process.awaitLine("started");
        if (instances == 2) {
            resources.push(Application.start(arguments(server, second, instances)));
        }
        open("ada", first);
        open("ben", second);
        work();

        // The process ends by itself if it owns the document.
        type(pages.getFirst(), FATAL);
        soon().until(() -> !process.isAlive() || !pages.getFirst().isDirty());
        if (instances == 2 && process.isAlive()) {
            process.writeLine("");
        }
        assertThat(process.awaitExit()).isEqualTo(9);
        for (int step = 0; step < 10; step++) {
            act();
        }
        resources.push(Application.start(arguments(server, first, instances)));
        work();
        verify();
        pages.forEach(SharedDocument::close);
    }

    private List<String> arguments(DatabaseServer server, int port, int instances) {
        return Stream.concat(
                Stream.of(server.url(), "thalweg.embedded.port=" + port),
                instances == 1 ? Stream.of("thalweg.embedded.data=" + folder.resolve("data"))
                        : Stream.of("thalweg.embedded.database.url=" + server.url(),
                                "thalweg.embedded.cluster.host=127.0.0.1",
                                "thalweg.embedded.cluster.heartbeat-pause=15s"))
                .toList();
    }

    private void open(String user, int port) {
        ThalwegClient client = ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, "acme"),
                new TokenIssuer("acme", Clinic.KEY).provider(JsonObject.of("id", JsonValue.of(user)), Scopes.ALL));
        resources.push(client);
        SharedDocument<Page> document = result(client.openExisting("article-1", Catalog.TYPE));
        document.edit(page -> page.setTypingInterval(100));
        document.onReturnedWork(work -> work.edits().forEach(edit -> returned.add(edit.operation().toJson())));
        document.onRejectedEdit(rejected -> reasons.add(rejected.reason()));
        pages.add(document);
    }

    private void work() {
        type(pages.getLast(), "secret");
        for (int step = 1; step <= STEPS; step++) {
            act();
            if (step % 15 == 0) {
                pages.forEach(SharedDocument::connect);
                soon().atMost(Duration.ofMinutes(3)).until(() -> pages.stream().noneMatch(SharedDocument::isDirty));
            }
        }
    }

    private void act() {
        SharedDocument<Page> page = pages.get(random.nextInt(2));
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> changeWithSql(random.nextBoolean() ? "notes" : "body");
            case 4 -> page.disconnect();
            case 5 -> page.connect();
            case 6 -> type(page, "secret");
            case 7, 8 -> type(page, "darn " + word());
            default -> type(page, word());
        }
    }

    private String word() {
        words.add("w" + words.size() + "x");
        return words.getLast();
    }

    /* Before a space, or at the end, where the hook trims. */
    private void type(SharedDocument<Page> document, String word) {
        boolean plain = random.nextBoolean();
        double place = 1.2 * random.nextDouble();
        document.edit(page -> {
            SharedString text = plain ? page.notes() : page.body();
            int end = Catalog.end(text);
            int position = Math.min(end, (int) (place * end));
            while (position < end && !text.getText(position, position + 1).equals(" ")) {
                position++;
            }
            text.insertText(position, " " + word + (position == end ? " " : ""));
        });
    }

    private void changeWithSql(String column) {
        String anchor = random.nextBoolean() ? "TOP" : "END";
        sql.update("update article set " + column + " = replace(" + column + ", ?, ?)", anchor, word() + " " + anchor);
    }

    private String column(String name) {
        return sql.queryForObject("select " + name + " from article", String.class);
    }

    private void verify() {
        // Editors keep what the hook has trimmed until a job writes.
        changeWithSql("notes");
        changeWithSql("body");
        HtmlText html = new HtmlText();
        String stored = column("notes") + html.normalize(column("body"));
        // A column with kept markup lacks the spaces that a browser collapses.
        soon().untilAsserted(() -> pages.forEach(document -> assertThat(document.<String>read(page -> page.notes()
                .getText() + html.normalize(html.export(page.body()).replace(" style=\"white-space: pre-wrap\"", ""))))
                .isEqualTo(stored)));
        assertThat(stored).contains("****").doesNotContain("secret", "darn");
        assertThat(reasons).containsOnly("No secrets here");
        String refused = returned.toString();
        words.forEach(word -> assertThat(stored.split(word, -1).length - 1).as("%s in %s", word, stored)
                .isEqualTo(refused.contains(word) ? 0 : 1));
        assertThat(stored.split(FATAL, -1).length - 1).isEqualTo(1);
        assertThat(words).filteredOn(refused::contains).hasSizeLessThan(words.size() / 4);
    }
}
