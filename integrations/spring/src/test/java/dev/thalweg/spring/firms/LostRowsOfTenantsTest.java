package dev.thalweg.spring.firms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.internal.rows.HotelApplication;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** A new row moves only the document of its own tenant. With a schema for each, others have live rows with its key. */
@Tag("slow")
class LostRowsOfTenantsTest {
    @Entity(name = "Ticket")
    static class Ticket {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @Version
        int version;
        String firm = TENANT.orElse("none");
        String name = "New";
    }

    @Entity(name = "Memo")
    static class Memo {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
        @Version
        int version;
        @TenantId
        String firm;
        String name = "New";
    }

    record Named(String name) {}

    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();
    private static final DocumentType<?> TYPE = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("firm", Named.class)));

    public static class Tenants implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return TENANT.orElse("none");
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @EntityScan(basePackageClasses = LostRowsOfTenantsTest.class)
    static class Links {
        @Bean
        TenantResolver tenants() {
            return _ -> Optional.empty();
        }

        @Bean
        RowLink ticket() {
            return RowLink.of("ticket-", TYPE, Named.class, Ticket.class).tenantAttribute("firm");
        }

        @Bean
        RowLink memo() {
            return RowLink.of("memo-", TYPE, Named.class, Memo.class)
                    .tenantScope((tenant, work) -> ScopedValue.where(TENANT, tenant).run(work));
        }
    }

    @Test
    void theAttributeOrHibernateTellsTheTenant() throws StoreException {
        try (var application = HotelApplication.start(Links.class, "jdbc:h2:mem:firms",
                "spring.jpa.properties.jakarta.persistence.sharedCache.mode=NONE",
                "spring.jpa.properties.hibernate.tenant_identifier_resolver=" + Tenants.class.getName())) {
            JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));
            List.of("north", "south", "west").forEach(application.getBean(EmbeddedService.class).tenants()::create);
            for (String tenant : List.of("north", "south", "north")) {
                ScopedValue.where(TENANT, tenant).run(() -> {
                    List.of("ticket", "memo")
                            .forEach(table -> sql.execute("truncate table " + table + " restart identity"));
                    application.getBean(EntityManagerFactory.class).runInTransaction(entities -> {
                        entities.persist(new Ticket());
                        entities.persist(new Memo());
                    });
                });
                for (RowLink link : application.getBeansOfType(RowLink.class).values()) {
                    assertThat(link.forTenant(tenant).prepare(1)).isPresent();
                    assertThat(link.forTenant("west").prepare(1)).isEmpty();
                }
            }
            var store = ServerAccess.replicas(application.getBean(EmbeddedService.class).server()).store().managed();
            assertThat(store.documents(null, 100)).map(key -> key.toString().replaceFirst("#\\d+", ""))
                    .containsExactlyInAnyOrder("north/memo-1", "north/ticket-1", "north/thalweg#lost:memo-1",
                            "north/thalweg#lost:ticket-1", "south/memo-1", "south/ticket-1");
        }
    }
}
