package dev.thalweg.spring.orders;

import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.Rows;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.CascadeType;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * An application whose hook does what services commonly do: an audit entry in a transaction of its own, a lock with a
 * check, a total over all rows, renumbering, and an event for a listener. It uses only the API of release 44f21930.
 */
@EnableAutoConfiguration
@Import({TestClients.class, Orders.Audit.class, Orders.Sales.class, Orders.Shop.class})
class Orders {
    static final DocumentType<TypedTree<OrderForm>> TYPE = DocumentType
            .of(parts -> parts.tree("order", TreeTypes.of("orders", OrderForm.class)));

    /* Tests let other transactions run at these points. */
    static volatile Consumer<Purchase> beforeEdit;
    static volatile Consumer<Purchase> afterEdit;
    static volatile Consumer<Revised> beforeSending;
    static volatile Consumer<String> beforeStatement;

    record OrderForm(int seats, int total, List<String> tags, List<LineRow> lines) {}

    record LineRow(@Identifier String id, int place, int price, int percent, int shipped) {}

    record Revised(long order, int total) {}

    @Entity(name = "Purchase")
    static class Purchase {
        @Id
        long id;
        @Version
        int version;
        long course;
        int seats;
        int total;
        @ElementCollection
        List<String> tags;
        @OneToMany(mappedBy = "purchase", cascade = CascadeType.ALL, orphanRemoval = true)
        @OrderBy("id")
        List<Line> lines;
    }

    @Embeddable
    record Parcel(Integer width, Integer height, @ManyToOne Course course) {}

    @Entity(name = "Line")
    static class Line {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @Version
        int version;
        @ManyToOne
        Purchase purchase;
        int place;
        int price;
        int percent;
        int shipped;
        Parcel parcel;
        /* The column has two decimals. */
        BigDecimal weight = new BigDecimal("0.125");
    }

    @Entity(name = "Course")
    static class Course {
        @Id
        long id;
        int seats;
    }

    @Entity(name = "AuditEntry")
    static class AuditEntry {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @ManyToOne
        Purchase purchase;
    }

    static class Audit {
        @PersistenceContext
        EntityManager entities;

        /** Also records attempts that are refused. */
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public void record(long order) {
            AuditEntry entry = new AuditEntry();
            entry.purchase = entities.getReference(Purchase.class, order);
            entities.persist(entry);
        }
    }

    static class Sales {
        @PersistenceContext
        EntityManager entities;
        private final ApplicationEventPublisher events;

        Sales(ApplicationEventPublisher events) {
            this.events = events;
        }

        @Transactional
        public void revise(Purchase order, Rows.Write<?> write) {
            Course course = entities.find(Course.class, order.course, LockModeType.PESSIMISTIC_WRITE,
                    Map.of("jakarta.persistence.lock.timeout", 3000));
            if (entities.createQuery("select sum(seats) from Purchase where course = ?1", Long.class)
                    .setParameter(1, course.id).getSingleResult() > course.seats) {
                throw write.rejection("seats", "This course is full");
            }
            order.total = order.lines.stream().mapToInt(line -> line.price).sum();
            for (int i = 0; i < order.lines.size(); i++) {
                Line line = order.lines.get(i);
                line.place = i + 1;
                line.percent = 100 * line.price / order.total;
            }
            events.publishEvent(new Revised(order.id, order.total));
        }
    }

    static class Shop {
        final List<Revised> received = new CopyOnWriteArrayList<>();

        @TransactionalEventListener
        public void send(Revised event) {
            beforeSending.accept(event);
            received.add(event);
        }
    }

    /** Public for Hibernate. */
    public static class Inspector implements StatementInspector {
        private static final long serialVersionUID = 1L;

        @Override
        public String inspect(String sql) {
            beforeStatement.accept(sql);
            return sql;
        }
    }

    @Bean
    RowLink orderLink(Audit audit, Sales sales) {
        return RowLink.of("order-", TYPE, OrderForm.class, Purchase.class).readOnly("total", "lines.place")
                .allowDeleting("lines").around(Purchase.class, (order, edit, write) -> {
                    audit.record(order.id);
                    beforeEdit.accept(order);
                    edit.run();
                    afterEdit.accept(order);
                    sales.revise(order, write);
                });
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    static void reset() {
        beforeEdit = order -> {};
        afterEdit = order -> {};
        beforeSending = event -> {};
        beforeStatement = sql -> {};
    }

    static ConfigurableApplicationContext start(String database) {
        reset();
        return new SpringApplicationBuilder(Orders.class).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "logging.level.dev.thalweg.spring.RowLink=warn", "spring.flyway.enabled=false",
                        "spring.datasource.url=" + database, "spring.jpa.hibernate.ddl-auto=update",
                        "spring.jpa.properties.hibernate.jdbc.batch_size=20",
                        "spring.jpa.properties.hibernate.session_factory.statement_inspector="
                                + Inspector.class.getName(),
                        "thalweg.tenant=acme", "thalweg.embedded.port=0", "thalweg.embedded.in-memory=true")
                .run();
    }
}
