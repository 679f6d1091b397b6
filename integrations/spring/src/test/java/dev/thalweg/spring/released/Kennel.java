package dev.thalweg.spring.released;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.nio.file.Path;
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
 * The application with which release be4556f3 has stored forms whose parts and fields have changed. It ran first with
 * {@link Before}, and then with {@link After}. Keep its links and its entity as they are.
 */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class})
@EntityScan
@Import(TestClients.class)
class Kennel {
    @Entity(name = "Dog")
    static class Dog {
        @Id
        String id;
        @Version
        int version;
        String name;
        String breed;
        String gateCode;
        String memo;
        String diet;
    }

    static class Before {
        record DogForm(String name, String gateCode) {}

        record Card(TypedTree<DogForm> form, SharedString memo) {}

        static final DocumentType<Card> TYPE = DocumentType.of(parts -> new Card(
                parts.tree("form", TreeTypes.of("kennel", DogForm.class)), parts.object("memo", SharedString.TYPE)));

        @Bean
        RowLink dogs() {
            return RowLink.of("dog-", TYPE, DogForm.class, Dog.class).text("memo");
        }
    }

    static class After {
        record DogForm(String name, Optional<String> breed) {}

        record Card(TypedTree<DogForm> form, SharedString diet, Comments comments) {}

        static final DocumentType<Card> TYPE = DocumentType.of(parts -> new Card(
                parts.tree("form", TreeTypes.of("kennel", DogForm.class)), parts.object("diet", SharedString.TYPE),
                Comments.in(parts, "comments")));

        @Bean
        RowLink dogs() {
            return RowLink.of("dog-", TYPE, DogForm.class, Dog.class).text("diet");
        }
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    static ConfigurableApplicationContext start(Class<?> release, Path documents, String database,
            String... properties) {
        return new SpringApplicationBuilder(Kennel.class, release).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "spring.jpa.hibernate.ddl-auto=none", "thalweg.tenant=kennel",
                        "thalweg.key=the key of the kennel, only for this test", "thalweg.embedded.port=0")
                .properties(Map.of("spring.datasource.url", database, "thalweg.embedded.data", documents.toString()))
                .properties(properties).run();
    }
}
