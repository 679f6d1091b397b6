package dev.thalweg.spring.released;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * The application with which release 4bc8fcc7 has stored rebuilt forms. It ran first with {@link Before}, and then with
 * {@link After}. Keep its links and its entities as they are.
 */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class})
@EntityScan
@Import(TestClients.class)
class Depot {
    static final String KEY = "the key of the depot, only for this test";

    record Card<R>(TypedTree<R> form, SharedString body, Comments comments) {}

    record LotRow(@Identifier String id, String label) {}

    @Entity(name = "Article")
    static class Article {
        @Id
        String id;
        @Version
        int version;
        char grade;
        Long weight;
        @Column(length = 1000)
        String body;
        @ElementCollection
        List<Integer> shelves;
        @OneToMany(cascade = CascadeType.ALL, orphanRemoval = true)
        @JoinColumn(name = "article")
        @OrderBy("id")
        List<Lot> lots;
    }

    @Entity(name = "Lot")
    static class Lot {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String label;
    }

    static class Before {
        record ArticleForm(char grade, Long weight, List<Integer> shelves, List<LotRow> lots) {}

        @Bean
        RowLink articles() {
            return link(ArticleForm.class);
        }
    }

    static class After {
        record ArticleForm(char grade, String weight, List<LotRow> lots) {}

        @Bean
        RowLink articles() {
            return link(ArticleForm.class);
        }
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    static <R> DocumentType<Card<R>> type(Class<R> record) {
        return DocumentType.of(parts -> new Card<>(parts.tree("form", TreeTypes.of("depot", record)),
                parts.object("body", SharedString.TYPE), Comments.in(parts, "comments")));
    }

    private static RowLink link(Class<?> record) {
        return RowLink.of("article-", type(record), record, Article.class).encodeKeys().html("body")
                .allowDeleting("lots");
    }

    static ConfigurableApplicationContext start(Class<?> release, Path documents, String database,
            String... properties) {
        return new SpringApplicationBuilder(Depot.class, release).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "spring.jpa.hibernate.ddl-auto=none", "thalweg.tenant=depot", "thalweg.key=" + KEY,
                        "thalweg.embedded.port=0")
                .properties(Map.of("spring.datasource.url", database, "thalweg.embedded.data", documents.toString()))
                .properties(properties).run();
    }
}
