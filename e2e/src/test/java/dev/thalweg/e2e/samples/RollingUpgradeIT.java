package dev.thalweg.e2e.samples;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static dev.thalweg.e2e.samples.Articles.body;
import static dev.thalweg.e2e.samples.Articles.status;
import static dev.thalweg.e2e.samples.CustomersSampleIT.button;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import dev.thalweg.e2e.support.ResettingProxy;
import dev.thalweg.e2e.support.TestBrowser;
import dev.thalweg.testkit.process.ChildProcess;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Replaces the last release's {@code e2e/articles} with this build's on one PostgreSQL, while pages of that release edit
 * a linked form and its texts. {@code tools/scripts/test-rolling-upgrade} runs it.
 */
@Tag("interop")
@Timeout(600)
@EnabledIfSystemProperty(named = RollingUpgradeIT.RELEASED, matches = ".+")
class RollingUpgradeIT {
    static final String RELEASED = "thalweg.released.articles";

    private static final int PAUSE_MILLIS = 1500;
    private static final Pattern WORD = Pattern.compile("w\\d+x");
    /* No other code writes, so a refresh can only bring an edit that was committed and not stored. */
    private static final String REFRESHED = """
            async () => {
                const { client, container } = document.querySelector("thalweg-history");
                const edits = await client.changes(container.id, 0, container.sequenceNumber);
                return JSON.stringify(edits.filter(({ user, changes }) => user.id === "thalweg#database"
                    && changes.some(({ part }) => part === "teaser" || part === "body")));
            }""";

    /** One row, its open pages, and what their users have entered. */
    private static final class Article {
        final String id;
        final List<Page> pages = new ArrayList<>();
        final List<String> words = new ArrayList<>();
        final List<String> sources = new ArrayList<>();
        int round;

        Article(String id) {
            this.id = id;
        }

        /* Only one user changes the title, because a late value is rightly asked about. */
        void edit() {
            round++;
            for (Page page : pages) {
                words.add("w" + words.size() + "x");
                body(page).focus();
                page.keyboard().press("Control+End");
                page.keyboard().insertText(" " + words.getLast());
            }
            Articles.rename(pages.getFirst(), "Title " + round);
            Page other = pages.get(round % pages.size());
            other.locator("[name=teaser]").press("t");
            if (round % 3 == 0) {
                sources.add("Source " + round);
                other.getByLabel("New source").fill(sources.getLast());
                button(other, "Add source").click();
            }
        }

        void awaitSaved() {
            pages.forEach(page -> assertThat(status(page)).hasText("Saved"));
        }

        void verify(Articles instance) {
            String[] row = instance.row(id).split("\\|", -1);
            assertThat(row[0]).isEqualTo("Title " + round);
            assertThat(row[1]).startsWith("t".repeat(round));
            assertThat(WORD.matcher(row[2]).results().map(MatchResult::group)).containsAll(words);
            assertThat(row[3].split(",")).containsAll(sources);
            assertThat(pages.getFirst().evaluate(REFRESHED)).as("nothing is lost, but an edit was repeated")
                    .isEqualTo("[]");
            assertThat(row[1]).isEqualTo("t".repeat(round));
            assertThat(WORD.matcher(row[2]).results().map(MatchResult::group))
                    .containsExactlyInAnyOrderElementsOf(words);
            assertThat(row[3].split(",")).containsExactlyInAnyOrderElementsOf(sources);
            for (Page page : pages) {
                // The element also has the names at other users' cursors.
                page.waitForCondition(() -> body(page).evaluate("element => element.editor.state.doc.textContent")
                        .equals(row[2].replaceAll("<[^>]*>", "")));
                assertThat(Articles.title(page)).hasValue(row[0]);
                page.navigate("about:blank");
            }
            System.out.println("Saved " + round + " titles, " + words.size() + " words, " + sources.size() + " rows");
        }
    }

    @RegisterExtension
    final TestBrowser browser = new TestBrowser();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<Articles> serving = new CopyOnWriteArrayList<>();
    private final List<Article> articles = new ArrayList<>();
    private EmbeddedPostgres postgres;
    private ResettingProxy balancer;

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    @Test
    void inAClusterTheTableGetsEachEditOnce() throws Exception {
        upgrade(true);
    }

    @Test
    void withoutAClusterItDoesSoToo() throws Exception {
        upgrade(false);
    }

    private void upgrade(boolean inCluster) throws Exception {
        browser.expect("Failed to load resource|WebSocket connection");
        postgres = EmbeddedPostgres.builder().setPort(ChildProcess.freePort()).setPGStartupWait(Duration.ofMinutes(3))
                .start();
        open.push(postgres);
        Articles earlier = deploy(Path.of(System.getProperty(RELEASED)), inCluster, "always");
        serving.add(earlier);
        AtomicInteger turn = new AtomicInteger();
        balancer = new ResettingProxy(() -> {
            List<Articles> now = List.copyOf(serving);
            return now.get(turn.incrementAndGet() % now.size()).port();
        });
        open.push(balancer);
        Article first = new Article(earlier.create());
        articles.add(first);
        join(first, "ada");
        join(first, "bob");

        Articles later = whileEditing(() -> deploy(Articles.JAR, inCluster, "never"));
        if (inCluster) {
            // A new document goes to the node that has none.
            articles.add(new Article(earlier.create()));
            join(articles.getLast(), "dee");
        }
        serving.add(later);
        editOverNewConnections();
        editOverNewConnections();
        serving.remove(earlier);
        int unusedStatus = whileEditing(earlier.process()::terminate);
        join(first, "cy");
        editOverNewConnections();

        articles.forEach(article -> article.verify(later));
    }

    private Articles deploy(Path jar, boolean inCluster, String createTables) throws Exception {
        Articles instance = Articles.start(jar, "org.example.articles.Application", ChildProcess.freePort(),
                "--spring.main.sources=org.springframework.session.jdbc.config.annotation.web.http"
                        + ".JdbcHttpSessionConfiguration",
                "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + postgres.getPort() + "/postgres",
                "--spring.datasource.username=postgres", "--spring.jpa.hibernate.ddl-auto=update",
                "--spring.sql.init.mode=" + createTables,
                "--spring.sql.init.schema-locations=classpath:org/springframework/session/jdbc/schema-postgresql.sql",
                "--thalweg.embedded.in-memory=false", "--thalweg.embedded.database.url=${spring.datasource.url}",
                "--thalweg.embedded.database.username=postgres", "--thalweg.embedded.cluster.enabled=" + inCluster,
                "--thalweg.embedded.cluster.heartbeat-pause=1m",
                "--thalweg.embedded.cluster.port=" + ChildProcess.freePort());
        open.push(instance);
        // Only the logs tell why an edit was repeated.
        open.push(() -> System.out.println(instance.process().log()));
        return instance;
    }

    private void join(Article article, String name) {
        Articles balanced = new Articles(serving.getFirst().process(), balancer.url() + "/press");
        article.pages.add(balanced.open(browser, name, "plain", article.id));
    }

    private <T> T whileEditing(Callable<T> step) throws Exception {
        FutureTask<T> task = new FutureTask<>(step);
        Thread.ofPlatform().daemon().start(task);
        do {
            articles.forEach(Article::edit);
            articles.getFirst().pages.getFirst().waitForTimeout(PAUSE_MILLIS);
        } while (!task.isDone());
        return task.get();
    }

    /* The balancer chooses another instance for each connection. */
    private void editOverNewConnections() throws IOException {
        articles.forEach(Article::edit);
        balancer.cut();
        articles.forEach(Article::edit);
        articles.forEach(Article::awaitSaved);
    }
}
