package dev.thalweg.spring.internal.rows.refresh;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog;
import dev.thalweg.spring.internal.rows.Catalog.Article;
import dev.thalweg.spring.internal.rows.Clinic;
import dev.thalweg.spring.internal.rows.RowLinks;
import dev.thalweg.spring.internal.rows.RunningLink;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Which tokens need a refresh. Polls are off, so that only tokens change the documents. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ComparisonTest {
    private static final String DATABASE = "jdbc:h2:mem:comparisons;DB_CLOSE_DELAY=-1";

    /** Each of its links changes in the next release. */
    static class Earlier {
        record Form(String name) {}

        @Bean
        RowLink upgraded() {
            return link("upgraded-", Form.class);
        }

        @Bean
        RowLink rebuilt() {
            return link("rebuilt-", Form.class);
        }

        @Bean
        RowLink extended() {
            return link("extended-", Form.class);
        }
    }

    static class Upgraded {
        record Form(String name, @Nullable String code) {}
    }

    static class Rebuilt {
        record Form(String name, String teaser) {}
    }

    static class Links {
        @Bean
        RowLink upgraded() {
            return link("upgraded-", Upgraded.Form.class);
        }

        @Bean
        RowLink rebuilt() {
            return link("rebuilt-", Rebuilt.Form.class);
        }

        @Bean
        RowLink extended() {
            return RowLink.of("extended-", DocumentType.of(parts -> List.of(
                    parts.tree("form", TreeTypes.of("catalog", Earlier.Form.class)),
                    parts.object("notes", SharedString.TYPE))), Earlier.Form.class, Article.class).text("notes");
        }

        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }
    }

    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient ada;
    private long key;

    private static <R extends Record> RowLink link(String prefix, Class<R> record) {
        return RowLink.of(prefix, DocumentType.of(parts -> parts.tree("form", TreeTypes.of("catalog", record))), record,
                Article.class);
    }

    @BeforeAll
    void deploy(@TempDir Path folder) {
        try (var earlier = Clinic.start(Earlier.class, DATABASE, "thalweg.embedded.data=" + folder)) {
            Catalog.insert(new JdbcTemplate(earlier.getBean(DataSource.class)), key, "", "");
            earlier.getBeansOfType(RowLink.class).values().forEach(link -> assertThat(link.prepare(key)).isPresent());
        }
        application = Clinic.start(Links.class, DATABASE, "thalweg.embedded.data=" + folder);
        application.getBean(RowLinks.class).stop();
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        ada = application.getBean(TestClients.class).of("ada");
    }

    @AfterAll
    void stop() {
        ada.close();
        application.close();
    }

    /* Returns null if a token would run a refresh. */
    private Refresher.Result compare(String id) {
        RunningLink link = application.getBean(RowLinks.class).linkOf(id);
        return link.comparison.compare(link.polls.form(new DocumentKey("acme", id)));
    }

    private String newArticle(String body) {
        Catalog.insert(sql, ++key, "Fragile", body);
        return application.getBean("articles", RowLink.class).prepare(key).orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAChangeOfTheRowNeedsARefresh(boolean isLoaded) {
        String id = newArticle("<P>Quiet</P>");
        if (isLoaded) {
            save(result(ada.openExisting(id, Catalog.TYPE)), page -> page.form().root().set("name", "Valve"));
        }
        for (String column : List.of("name", "notes", "body")) {
            // The second comparison of a loaded document uses what the first has found.
            assertThat(compare(id)).isInstanceOf(Refresher.Current.class);
            assertThat(compare(id)).isInstanceOf(Refresher.Current.class);
            sql.update("update article set " + column + " = ? where id = ?", "New " + column, key);
            assertThat(compare(id)).isNull();
            String shown = result(ada.read(id, Catalog.TYPE,
                    page -> page.form().root().value().name() + page.notes().getText() + page.body().getText()));
            assertThat(shown).contains("New " + column);
        }
        sql.update("delete from article where id = ?", key);
        assertThat(compare(id)).isInstanceOf(Refresher.Missing.class);
    }

    @Test
    void aTextThatAnEditWouldDamageIsFound() {
        String id = newArticle("<noscript><p title='</noscript><script>'></p></noscript><p>Quiet</p>");
        assertThat(compare(id)).isInstanceOfSatisfying(Refresher.Current.class,
                current -> assertThat(current.uneditable()).containsExactly("body"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgraded", "rebuilt", "extended"})
    void aNewReleaseRefreshesADocumentOnceAlthoughItsRowIsUnchanged(String link) {
        assertThat(compare(link + "-0")).isNull();
        assertThat(application.getBean(link, RowLink.class).prepare(0)).isPresent();
        assertThat(compare(link + "-0")).isInstanceOf(Refresher.Current.class);
    }
}
