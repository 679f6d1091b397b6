package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Catalog.append;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Versions in which a linked text was empty. {@link LinkedTextTest} has one from before the text was linked. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinkedTextRestoreTest {
    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }
    }

    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient user;
    private long key;

    @BeforeAll
    void start(@TempDir Path folder) {
        application = Clinic.start(Links.class, "jdbc:h2:mem:restored;DB_CLOSE_DELAY=-1",
                "thalweg.embedded.data=" + folder);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        user = application.getBean(TestClients.class).of("ada");
    }

    @AfterAll
    void stop() {
        user.close();
        application.close();
    }

    private SharedDocument<Page> create(String notes, String body) {
        Catalog.insert(sql, ++key, notes, body);
        soon().ignoreExceptions().until(() -> application.getBean(RowLink.class).prepare(key).isPresent());
        return result(user.openExisting("article-" + key, Catalog.TYPE));
    }

    private String columns() {
        return sql.queryForObject("select concat(teaser, '|', notes, '|', body) from article where id = ?",
                String.class, key);
    }

    @Test
    void textsThatWereEmptyAreEmptied() {
        try (var ada = create("", "")) {
            int point = ada.sequenceNumber();
            save(ada, page -> List.of(page.teaser(), page.notes(), page.body()).forEach(text -> append(text, "er")));
            assertThat(result(user.restore(ada.id(), point)).omitted()).isEmpty();
            assertThat(columns()).isEqualTo("New||");
        }
    }

    @Test
    void aTextThatIsStillEmptyIsNotReported() {
        try (var ada = create("", "<p>Seal</p>")) {
            int point = ada.sequenceNumber();
            save(ada, page -> append(page.body(), "ed"));
            assertThat(result(user.restore(ada.id(), point)).omitted()).isEmpty();
            assertThat(columns()).isEqualTo("New||<p>Seal</p>");
        }
    }

    @Test
    void soIsOneThatOtherCodeHasFilledWhileItWasLinked() {
        try (var ada = create("", "<p>Seal</p>")) {
            sql.update("update article set notes = 'Ordered' where id = ?", key);
            assertThat(result(user.restore(ada.id(), ada.sequenceNumber())).omitted()).isEmpty();
            assertThat(columns()).isEqualTo("New||<p>Seal</p>");
        }
    }
}
