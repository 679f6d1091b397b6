package org.example.orders;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** The backend of the pages with {@code thalweg-document} in {@code ./dev bench first-edit}. */
@SpringBootApplication
@RestController
class Orders {
    @Entity(name = "Purchase")
    static class Purchase {
        @Id
        long id;
        String article = "";
        int amount = 1;
        @Column(length = 100_000)
        String text = "";
    }

    record Order(String article, int amount) {}

    private final EntityManager entities;

    Orders(EntityManager entities) {
        this.entities = entities;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Orders.class, arguments);
    }

    @Bean
    static RowLink form() {
        return RowLink.of("form-", DocumentType.of(parts -> parts.tree("order", TreeTypes.of("shop", Order.class))),
                Order.class, Purchase.class);
    }

    @Bean
    static RowLink editor() {
        var type = DocumentType.of(parts -> List.of(parts.tree("order", TreeTypes.of("shop", Order.class)),
                parts.object("text", SharedString.TYPE)));
        return RowLink.of("editor-", type, Order.class, Purchase.class).html("text");
    }

    @Bean
    static DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    /** Returns a row, which the first call creates. */
    @GetMapping("/rows/{id}")
    @Transactional
    Map<String, Object> row(@PathVariable long id) {
        Purchase row = entities.find(Purchase.class, id);
        if (row == null) {
            row = new Purchase();
            row.id = id;
            entities.persist(row);
        }
        return Map.of("article", row.article, "amount", row.amount, "html", row.text);
    }
}
