package dev.thalweg.spring.released;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;

/**
 * The application with which release 399b4e500 has stored notices, written batches and the documents of a lost row. Keep its
 * link, its entity and its records as they are.
 */
@EnableAutoConfiguration
@Import(TestClients.class)
class Nursery {
    static final String TENANT = "nursery";
    static final String PASSWORD = "only for this test";

    @Entity(name = "Delivery")
    static class Delivery {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @Version
        int version;
        String customer;
        String notes;
    }

    record DeliveryForm(String customer) {}

    record Slip(TypedTree<DeliveryForm> form, SharedString notes, Comments comments) {
        static final DocumentType<Slip> TYPE = DocumentType.of(parts -> new Slip(
                parts.tree("form", TreeTypes.of("nursery", DeliveryForm.class)),
                parts.object("notes", SharedString.TYPE), Comments.in(parts, "comments")));
    }

    record Bed(@Identifier String id, String plant, Handle care) {}

    record Beds(List<Bed> beds) {}

    /** The document {@code garden}, which has no link. */
    record Garden(TypedTree<Beds> tree, DocumentObjects objects) {
        static final DocumentType<Garden> TYPE = DocumentType
                .of(parts -> new Garden(parts.tree("garden", TreeTypes.of("nursery", Beds.class)), parts.objects()));

        SharedString care(int bed) {
            return objects.find(tree.root().value().beds().get(bed).care(), SharedString.TYPE).orElseThrow();
        }
    }

    /** The last run of the release lacked it, so the inbox has not yet read the copy of a bed. */
    static class Bell {
        @Bean
        Inbox inbox() {
            return Inbox.of("comments", (_, id) -> Optional.of(new Inbox.Page(id, "/" + id)))
                    .nodes((_, _, bed) -> Optional.of(new Inbox.Page(bed.text("plant"), "/beds/" + bed.id())))
                    .notices(notice -> Optional.of("Please " + notice.key()).filter(_ -> !notice.key().equals("sow")));
        }
    }

    @Bean
    RowLink deliveries() {
        return RowLink.of("delivery-", Slip.TYPE, DeliveryForm.class, Delivery.class).text("notes");
    }

    @Bean
    DocumentAuthorizer access() {
        return (_, _) -> Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    UserDetailsService users() {
        return name -> User.withUsername(name).password("{noop}" + PASSWORD).build();
    }

    static ConfigurableApplicationContext start(Path documents, String database, Class<?>... configurations) {
        return new SpringApplicationBuilder(Nursery.class).sources(configurations)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "server.address=127.0.0.1", "server.port=0", "server.shutdown=immediate",
                        "spring.jpa.hibernate.ddl-auto=none", "thalweg.tenant=" + TENANT,
                        "thalweg.key=the key of the nursery, only for this test")
                .properties(Map.of("spring.datasource.url", database, "thalweg.embedded.data", documents.toString()))
                .run();
    }
}
