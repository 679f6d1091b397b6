package dev.thalweg.spring.internal.rows;

import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.Version;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.data.annotation.LastModifiedBy;
import org.springframework.data.domain.AuditorAware;
import org.springframework.data.jpa.domain.support.AuditingEntityListener;
import org.springframework.data.jpa.repository.config.EnableJpaAuditing;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.core.context.SecurityContextHolder;

/** An application with JPA entities and a second-level cache. Tests add its links. */
@ImportAutoConfiguration({ThalwegAutoConfiguration.class, DataSourceAutoConfiguration.class,
    HibernateJpaAutoConfiguration.class, ValidationAutoConfiguration.class})
@EntityScan
@EnableJpaAuditing
@Import(TestClients.class)
public class Clinic {
    static final String KEY = "k".repeat(32);
    public static final DocumentType<Form> TYPE = DocumentType.of(parts -> new Form(
            parts.tree("owner", TreeTypes.of("clinic", OwnerForm.class)), Comments.in(parts, "comments")));

    enum Status { ACTIVE, CLOSED }

    @Embeddable
    record Address(@Nullable String street, @Nullable String zip) {}

    record OwnerForm(String city, String phone, @Nullable BigDecimal balance, @Nullable Status status,
            @Nullable Address address, @Nullable String tenant, List<PetRow> pets) {}

    record PetRow(@Identifier String id, @Size(max = 20) String name, @Nullable String kind, List<VisitRow> visits,
            List<TaskRow> tasks) {}

    record VisitRow(@Identifier String id, String code, String note, @Nullable LocalDate due) {}

    record TaskRow(@Identifier String id, String title) {}

    public record Form(TypedTree<OwnerForm> tree, Comments comments) {
        public TypedNode<OwnerForm> owner() {
            return tree.root();
        }

        TypedArrayNode<PetRow> pets() {
            return owner().array("pets", PetRow.class);
        }

        TypedArrayNode<VisitRow> visits(int pet) {
            return pets().get(pet).array("visits", VisitRow.class);
        }

        TypedArrayNode<TaskRow> tasks(int pet) {
            return pets().get(pet).array("tasks", TaskRow.class);
        }
    }

    @Entity(name = "Owner")
    @EntityListeners(AuditingEntityListener.class)
    static class Owner {
        @Id
        long id;
        String tenant;
        @NotBlank
        @Column(length = 30)
        String city;
        @Pattern(regexp = "\\d+", message = "needs digits")
        String phone;
        @Column(precision = 8, scale = 2)
        BigDecimal balance;
        @Enumerated(EnumType.STRING)
        @Column(columnDefinition = "varchar(20)")
        Status status;
        Address address;
        String unmapped;
        @Version
        int version;
        @LastModifiedBy
        String editor;
        @OneToMany(mappedBy = "owner", cascade = CascadeType.ALL, orphanRemoval = true, fetch = FetchType.EAGER)
        List<Pet> pets;
        @ManyToMany
        Set<Kind> kinds;
        @ElementCollection
        Set<String> tags;

        String visitCounts() {
            return pets.stream().map(pet -> pet.name + pet.visits.size()).sorted().collect(Collectors.joining());
        }
    }

    @Entity(name = "Pet")
    static class Pet {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Integer id;
        @ManyToOne(fetch = FetchType.LAZY)
        Owner owner;
        String tenant;
        @NotBlank
        String name;
        String unmapped;
        @ManyToOne
        Kind kind;
        @OneToMany(mappedBy = "pet", cascade = CascadeType.ALL, orphanRemoval = true)
        @Cache(usage = CacheConcurrencyStrategy.READ_WRITE)
        Set<Visit> visits;
        @OneToMany(cascade = CascadeType.ALL)
        @JoinColumn(name = "pet_id")
        @OrderColumn(name = "place")
        List<Task> tasks;
    }

    @Entity(name = "Visit")
    static class Visit {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @ManyToOne(optional = false)
        @org.hibernate.annotations.OnDelete(action = org.hibernate.annotations.OnDeleteAction.CASCADE)
        Pet pet;
        String code;
        String note;
        LocalDate due;
        String unmapped;
    }

    @Entity(name = "Task")
    static class Task {
        @Id
        @GeneratedValue
        UUID id;
        String title;
    }

    @Entity(name = "Kind")
    static class Kind {
        @Id
        String id;
        String label;
    }

    @Bean
    DocumentAuthorizer access() {
        return (user, id) -> user.getName().equals("stranger") ? Optional.empty() : Optional.of(DocumentRole.EDITOR);
    }

    @Bean
    AuditorAware<String> auditor() {
        return () -> Optional.ofNullable(SecurityContextHolder.getContext().getAuthentication())
                .map(user -> user.getName() + user.getAuthorities());
    }

    public static RowLink link(String prefix) {
        return RowLink.of(prefix, TYPE, OwnerForm.class, Owner.class);
    }

    public static ConfigurableApplicationContext start(Class<?> links, String database, String... properties) {
        return new SpringApplicationBuilder(Clinic.class, links).web(WebApplicationType.NONE)
                .properties("spring.config.name=none", "spring.main.banner-mode=off", "logging.level.root=error",
                        "logging.level.org.hibernate=off", "spring.datasource.url=" + database,
                        "spring.jpa.hibernate.ddl-auto=update",
                        "spring.jpa.properties.jakarta.persistence.sharedCache.mode=ALL",
                        "spring.jpa.properties.hibernate.cache.region.factory_class=" + MapCache.class.getName(),
                        "thalweg.tenant=acme", "thalweg.key=" + KEY, "thalweg.embedded.port=0")
                .properties(properties).run();
    }

    /** Inserts an owner with the pets Leo and Max. Leo has one visit. */
    public static void insert(JdbcTemplate sql, long owner) {
        sql.update("insert into owner (id, tenant, city, phone, version) values (?, 'acme', 'Oldtown', '111', 0)",
                owner);
        sql.update("insert into pet (owner_id, name) values (?, 'Leo'), (?, 'Max')", owner, owner);
        sql.update("insert into visit (pet_id, code, note, unmapped) select min(id), ?, ?, 'paid' from pet"
                + " where owner_id = ?", "first" + owner, "shots" + owner, owner);
    }

    static PetRow pet(String name) {
        return new PetRow(UUID.randomUUID().toString(), name, null, List.of(), List.of());
    }
}
