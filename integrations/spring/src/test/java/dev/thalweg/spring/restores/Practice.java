package dev.thalweg.spring.restores;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Version;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.SoftDelete;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Two releases of a veterinary practice. The second renames the telephone, widens the fee and the weight, gives pets a chip,
 * and links the notes.
 */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class})
@EntityScan
@Import(TestClients.class)
class Practice {
    /** How often the hook has run. */
    static final AtomicInteger WRITES = new AtomicInteger();

    record Page(SharedTree form, SharedString notes, SharedString report) {}

    static final DocumentType<Page> PAGE = DocumentType
            .of(parts -> new Page(parts.object("form", SharedTree.TYPE), parts.object("notes", SharedString.TYPE),
                    parts.object("report", SharedString.TYPE)));

    @Entity(name = "Client")
    static class Client {
        @Id
        long id;
        @Version
        int version;
        String tenant;
        String city;
        @Column(name = "number")
        String telephone;
        @Column(name = "number", insertable = false, updatable = false)
        String phone;
        Long fee;
        int petCount;
        String notes;
        @Column(length = 10_000)
        String report;
        @ManyToOne
        Breed favourite;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "client")
        @OrderColumn(name = "place")
        List<Animal> pets;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "client")
        Set<Scan> scans;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "client")
        Set<Bill> bills;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "client")
        Set<Reminder> reminders;
    }

    @Entity(name = "Breed")
    static class Breed {
        @Id
        long id;
        String tenant;
    }

    @Entity(name = "Animal")
    static class Animal {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @Version
        int version;
        String tenant;
        @CreationTimestamp
        Instant created;
        String name;
        Long weight;
        String chip;
        LocalDate registered;
        int rank = 5;
        @ManyToOne
        Breed breed;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "animal")
        Set<Treatment> treatments;
    }

    @Entity(name = "Treatment")
    static class Treatment {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String name;
    }

    /** The form lacks its finding. */
    @Entity(name = "Scan")
    static class Scan {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String name;
        String finding;
    }

    @Entity(name = "Bill")
    static class Bill {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String name;
        @ManyToOne
        Breed breed;
    }

    @Entity(name = "Reminder")
    @SoftDelete
    static class Reminder {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        String name;
        @Column(nullable = false)
        String channel;
    }

    record Named(@Identifier String id, String name) {}

    record BillRow(@Identifier String id, String name, Optional<Long> breed) {}

    static class First {
        record Pet(@Identifier String id, String name, Optional<Long> weight, Optional<LocalDate> registered, int rank,
                Optional<Long> breed, List<Named> treatments) {}

        record Form(String city, String telephone, Long fee, int petCount, Optional<Long> favourite, List<Pet> pets,
                List<Named> scans, List<BillRow> bills, List<Named> reminders) {}

        @Bean
        RowLink clients() {
            return link(Form.class);
        }
    }

    static class Second {
        record Pet(@Identifier String id, String name, Optional<String> weight, Optional<String> chip,
                Optional<LocalDate> registered, int rank, Optional<Long> breed, List<Named> treatments) {}

        record Form(String city, String phone, String fee, int petCount, Optional<Long> favourite, List<Pet> pets,
                List<Named> scans, List<BillRow> bills, List<Named> reminders) {}

        @Bean
        RowLink clients() {
            return link(Form.class).text("notes");
        }
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> Optional.of(DocumentRole.EDITOR);
    }

    /* Both releases have the notes, but only the second links them. */
    private static RowLink link(Class<?> record) {
        DocumentType<?> type = DocumentType.of(parts -> List.of(parts.tree("form", TreeTypes.of("practice", record)),
                parts.object("notes", SharedString.TYPE), parts.object("report", SharedString.TYPE)));
        return RowLink.of("client-", type, record, Client.class).tenantAttribute("tenant").html("report")
                .allowDeleting("pets", "pets.treatments", "scans", "reminders")
                .readOnly("petCount", "pets.registered", "pets.rank")
                .allowReference("favourite", Breed.class, (breed, write) -> true)
                .around(Client.class, (client, edit, write) -> {
                    WRITES.incrementAndGet();
                    edit.run();
                    client.petCount = client.pets.size();
                    client.city = client.city.strip();
                });
    }

    static ConfigurableApplicationContext start(Class<?> release, Path folder) {
        return new SpringApplicationBuilder(Practice.class, release).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "logging.level.dev.thalweg.spring.RowLink=warn",
                        "spring.jpa.hibernate.ddl-auto=" + (release == First.class ? "update" : "none"),
                        "thalweg.tenant=acme", "thalweg.embedded.port=0")
                .properties(
                        Map.of("spring.datasource.url", "jdbc:h2:mem:" + folder.getFileName() + ";DB_CLOSE_DELAY=-1",
                                "thalweg.embedded.data", folder.toString()))
                .run();
    }

    /** Inserts a client with two pets, of which the first has a treatment, and one row in each other list. */
    static void insert(JdbcTemplate sql, long key) {
        sql.update("merge into breed (id, tenant) values (1, null), (2, 'acme'), (3, 'rival')");
        sql.update("insert into client (id, version, tenant, city, number, fee, pet_count, notes)"
                + " values (?, 0, 'acme', 'Bath', '555', 4, 2, null)", key);
        sql.update("insert into animal (client, place, version, name, weight, registered, rank, breed_id, created)"
                + " values (?, 0, 0, 'Ari', 7, '2021-05-04', 0, 1, now()), (?, 1, 0, 'Bo', 9, null, 2, null, now())",
                key, key);
        sql.update("insert into treatment (animal, name) select id, 'Shot' from animal where client = ? and place = 0",
                key);
        sql.update("insert into scan (client, name, finding) values (?, 'Leg', 'Broken')", key);
        sql.update("insert into bill (client, name, breed_id) values (?, 'May', 1)", key);
        sql.update("insert into reminder (client, name, channel, deleted) values (?, 'June', 'mail', false)", key);
    }
}
