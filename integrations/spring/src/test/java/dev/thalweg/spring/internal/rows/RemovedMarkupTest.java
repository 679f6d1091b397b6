package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Deletions of content whose markup only the column has. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemovedMarkupTest {
    private static final String PAGE = "<p class=lead>Pump</p><h2 id=top>Motor ${size!\"S\"}</h2>";

    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }
    }

    private Path folder;
    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient user;
    private long lastKey;

    @BeforeAll
    void start(@TempDir Path data) {
        folder = data;
        application = Clinic.start(Links.class, "jdbc:h2:mem:removed;DB_CLOSE_DELAY=-1",
                "thalweg.embedded.data=" + folder);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        user = application.getBean(TestClients.class).of("ada");
    }

    @AfterAll
    void stop() {
        user.close();
        application.close();
    }

    private SharedDocument<Page> create(String body) {
        Catalog.insert(sql, ++lastKey, "", body);
        return open(lastKey);
    }

    private SharedDocument<Page> open(long key) {
        soon().ignoreExceptions().until(() -> application.getBean(RowLink.class).prepare(key).isPresent());
        return result(user.openExisting("article-" + key, Catalog.TYPE));
    }

    private String column(long key) {
        return sql.queryForObject("select body from article where id = ?", String.class, key);
    }

    private static void setBody(SharedDocument<Page> document, String html) {
        save(document, page -> RichTexts.setHtml(page.body().collaborative(), html));
    }

    private boolean isStored(long key) throws StoreException {
        EmbeddedService service = application.getBean(EmbeddedService.class);
        return service.server().replicas().store()
                .header(new DocumentKey(service.tenant(), ReservedIds.FILES + "article-" + key)) != null;
    }

    /** Each block has four positions: its marker, two letters and a line feed. */
    @ParameterizedTest
    @CsvSource({"0, 4, bc", "1, 5, bc", "3, 7, ac", "4, 8, ac", "8, 12, ab", "0, 8, c", "4, 12, a"})
    void ofEqualBlocksTheDeletedOneLosesItsMarkup(int from, int to, String remaining) {
        try (var ada = create("<p class=a>Go</p><p class=b>Go</p><p class=c>Go</p><p>Got it</p>")) {
            save(ada, page -> page.body().removeText(from, to));
            assertThat(column(lastKey)).isEqualTo(remaining.replaceAll(".", "<p class=$0>Go</p>") + "<p>Got it</p>");
        }
    }

    @Test
    void aRestoreBringsItBackAfterARestartUnlessOtherCodeHasChangedTheColumn() {
        long kept = lastKey + 1;
        long sanitized = lastKey + 2;
        Map<Long, Integer> points = Map.of(kept, deleteHeading(), sanitized, deleteHeading());
        stop();
        start(folder);
        sql.update("update article set body = '<p>Pump</p>' where id = ?", sanitized);
        points.forEach((key, point) -> {
            open(key).close();
            var unused = result(user.restore("article-" + key, point));
        });
        assertThat(column(kept)).isEqualTo(PAGE);
        assertThat(column(sanitized)).contains("Motor").doesNotContain("top");
    }

    /* Returns the point before that. */
    private int deleteHeading() {
        try (var ada = create(PAGE)) {
            int point = ada.sequenceNumber();
            setBody(ada, "<p>Pump</p>");
            setBody(ada, "<p>Pumps</p>");
            return point;
        }
    }

    @Test
    void onlyRemovedMarkupIsStoredAndAnErasureDeletesIt() throws StoreException {
        try (var ada = create(PAGE)) {
            save(ada, page -> page.body().insertText(2, "l"));
        }
        var unusedPoint = deleteHeading();
        soon().until(() -> isStored(lastKey));
        assertThat(isStored(lastKey - 1)).isFalse();
        var unused = result(application.getBean(ThalwegClient.class).eraseHistory("article-" + lastKey));
        assertThat(isStored(lastKey)).isFalse();
    }
}
