package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** A release links a column as plain text that the one before it has linked as HTML. */
@Tag("slow")
class ChangedFormatTest {
    static class Html {
        @Bean
        RowLink articles() {
            return Catalog.link("article-");
        }
    }

    static class Plain {
        @Bean
        RowLink articles() {
            return RowLink.of("article-", Catalog.TYPE, Catalog.ArticleForm.class, Catalog.Article.class).text("body");
        }
    }

    @TempDir
    Path folder;

    @Test
    void aConvertedValueHasNoMarkersOfItsFormerBlocks() {
        bodyIn(Html.class, sql -> Catalog.insert(sql, 1, "", "<h1>Pump</h1><p>Quiet</p>"));
        assertThat(bodyIn(Plain.class, sql -> sql.update("update article set body = ?", "PUMP\nQuiet")))
                .allMatch(Segment.Text.class::isInstance).map(segment -> ((Segment.Text) segment).text())
                .satisfies(runs -> assertThat(String.join("", runs)).isEqualTo("PUMP\nQuiet"));
    }

    private List<Segment> bodyIn(Class<?> release, Consumer<JdbcTemplate> migration) {
        try (var application = Clinic.start(release, "jdbc:h2:mem:formats;DB_CLOSE_DELAY=-1",
                "thalweg.embedded.data=" + folder); var user = application.getBean(TestClients.class).of("ada")) {
            migration.accept(new JdbcTemplate(application.getBean(DataSource.class)));
            soon().ignoreExceptions().until(() -> application.getBean(RowLink.class).prepare(1L).isPresent());
            return result(user.openExisting("article-1", Catalog.TYPE))
                    .read(page -> page.body().getSegments(0, page.body().getLength()));
        }
    }
}
