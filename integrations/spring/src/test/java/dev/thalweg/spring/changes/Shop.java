package dev.thalweg.spring.changes;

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
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Two releases of an application. The second changes a type of its products, and only the fields of its listings. */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class})
@EntityScan
@Import(TestClients.class)
class Shop {
    /** The keys of the rows for which a hook has run. */
    static final Queue<Long> HOOKED = new ConcurrentLinkedQueue<>();

    record Page<R>(TypedTree<R> form, SharedString body, Comments comments) {}

    @Entity(name = "Product")
    static class Product {
        @Id
        long id;
        @Version
        int version;
        String name;
        Long weight;
        String note;
        String colour;
        String body;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "product")
        @OrderBy("id")
        List<Part> parts;
    }

    @Entity(name = "Part")
    static class Part {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String label;
        String code;
    }

    static class First {
        record PartForm(@Identifier String id, String label, Optional<String> code) {}

        record ProductForm(String name, Long weight, List<PartForm> parts) {}

        record Listing(String name, String note, List<PartForm> parts) {}

        @Bean
        RowLink products() {
            return link("product-", ProductForm.class);
        }

        @Bean
        RowLink listings() {
            return link("listing-", Listing.class);
        }
    }

    static class Second {
        record PartForm(@Identifier String id, String label) {}

        record ProductForm(String name, String weight, List<PartForm> parts) {}

        record Listing(String name, Optional<String> colour, List<PartForm> parts) {}

        @Bean
        RowLink products() {
            return link("product-", ProductForm.class);
        }

        @Bean
        RowLink listings() {
            return link("listing-", Listing.class);
        }
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    static <R> DocumentType<Page<R>> type(Class<R> record) {
        return DocumentType.of(parts -> new Page<>(parts.tree("form", TreeTypes.of("shop", record)),
                parts.object("body", SharedString.TYPE), Comments.in(parts, "comments")));
    }

    private static RowLink link(String prefix, Class<?> record) {
        return RowLink.of(prefix, type(record), record, Product.class).html("body")
                .around(Product.class, (product, edit, write) -> {
                    HOOKED.add(product.id);
                    edit.run();
                });
    }

    static ConfigurableApplicationContext start(Class<?> release, Path documents, String database) {
        return new SpringApplicationBuilder(Shop.class, release).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "logging.level.dev.thalweg.spring.RowLink=info", "spring.jpa.hibernate.ddl-auto=update",
                        "thalweg.tenant=shop", "thalweg.embedded.port=0")
                .properties(Map.of("spring.datasource.url", database, "thalweg.embedded.data", documents.toString()))
                .run();
    }
}
