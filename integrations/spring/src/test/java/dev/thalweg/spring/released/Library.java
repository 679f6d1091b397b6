package dev.thalweg.spring.released;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.Column;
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

/** The application with which release 7fbaaf8b has stored its linked HTML. Keep its links and its entity as they are. */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class})
@EntityScan
@Import(TestClients.class)
class Library {
    static final DocumentType<Sheet> TYPE = DocumentType.of(parts -> new Sheet(
            parts.tree("form", TreeTypes.of("library", LeafletForm.class)), parts.object("body", SharedString.TYPE)));

    record LeafletForm(String title) {}

    record Sheet(TypedTree<LeafletForm> form, SharedString body) {}

    @Entity(name = "Leaflet")
    static class Leaflet {
        @Id
        long id;
        @Version
        int version;
        String title;
        @Column(length = 100_000)
        String body;
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    RowLink kept() {
        return link("kept-").around(Leaflet.class, (leaflet, edit, write) -> {
            edit.run();
            leaflet.body = leaflet.body.replace("blasted", "old");
        });
    }

    @Bean
    RowLink standard() {
        return link("standard-");
    }

    private static RowLink link(String prefix) {
        return RowLink.of(prefix, TYPE, LeafletForm.class, Leaflet.class).html("body");
    }

    static ConfigurableApplicationContext start(Path documents, String database, String... properties) {
        return new SpringApplicationBuilder(Library.class).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "spring.jpa.hibernate.ddl-auto=none", "thalweg.tenant=library", "thalweg.embedded.port=0")
                .properties(Map.of("spring.datasource.url", database, "thalweg.embedded.data", documents.toString()))
                .properties(properties).run();
    }
}
