package dev.thalweg.spring.internal.inbox;

import static dev.thalweg.spring.internal.inbox.Office.edit;
import static dev.thalweg.spring.internal.inbox.Office.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.Notifier;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.internal.inbox.Office.Plan;
import jakarta.persistence.EntityManager;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.security.core.Authentication;

/** An inbox with tenants, with several instances and a remote service, and in applications that lack something. */
@Tag("slow")
@Timeout(240)
class InboxInstallationsTest {
    private static final Inbox INBOX = Inbox.of("comments", (tenant, id) -> Optional.empty());

    private final Office.Settings settings = new Office.Settings();

    static class Tenants {
        @Bean
        TenantResolver resolver() {
            return new TenantResolver() {
                @Override
                public Optional<String> tenantOf(Authentication user) {
                    return Optional.of("north");
                }

                @Override
                public boolean permits(Authentication user, String tenantId) {
                    return tenantId.equals("north") || !user.getName().equals("cem");
                }
            };
        }

        @Bean
        DocumentAuthorizer access(Office.Settings settings) {
            return DocumentAuthorizer.perTenant(tenant -> settings.authorizer(tenant + " "));
        }
    }

    @Test
    void tenantsHaveInboxesOfTheirOwn(@TempDir Path folder) throws Exception {
        settings.options = inbox -> inbox.notices(notice -> Optional.of("In the " + notice.tenantId()));
        try (Office office = new Office(settings, Tenants.class, "jdbc:h2:mem:tenants", "thalweg.embedded.port=0",
                "thalweg.embedded.data=" + folder)) {
            ThalwegTenants tenants = office.context.getBean(ThalwegTenants.class);
            for (String id : List.of("north", "south")) {
                edit(tenants.create(id).client().open("plan", Plan.TYPE).join(),
                        now -> now.start("ada", "@bo @cem @dan In the " + id));
            }
            until(() -> office.rows("true") == 6);
            settings.refused.add("south dan plan");
            Tenant south = tenants.get("south");

            assertThat(office.list("bo")).containsExactly("* mention Ada @bo @cem @dan In the north");
            assertThat(office.list("bo", "tenant=south")).containsExactly("* mention Ada @bo @cem @dan In the south");
            assertThat(office.list("dan", "tenant=south")).isEmpty();
            assertThat(office.get("cem", "/inbox?tenant=south").statusCode()).isEqualTo(403);
            assertThat(office.markRead("cem", "tenant=south&upTo=9999999999999")).isEqualTo(403);
            for (String user : List.of("bo", "cem", "dan")) {
                assertThat(office.markRead(user, "upTo=9999999999999")).isEqualTo(204);
            }

            south.suspend();
            assertThat(office.get("bo", "/inbox?tenant=south").statusCode()).isEqualTo(503);
            office.remindNow();
            assertThat(settings.reminders).isEmpty();
            south.resume();
            office.remindNow();
            assertThat(settings.reminded()).containsExactly("bo[@bo @cem @dan In the south]");
            assertThat(settings.reminders.getFirst().tenantId()).isEqualTo("south");

            Notifier notifier = office.context.getBean(Notifier.class);
            notifier.send(new Inbox.Notice("south", "bo", "plan", "", "assigned"));
            assertThat(office.list("bo", "tenant=south")).contains("* notice  In the south");
            assertThatThrownBy(() -> notifier.send("bo", "plan", "", "assigned"))
                    .hasMessageContaining("TenantResolver");
            assertThatThrownBy(() -> notifier.send(new Inbox.Notice("east", "bo", "plan", "", "assigned")))
                    .hasMessageContaining("east");

            ByteArrayOutputStream export = new ByteArrayOutputStream();
            tenants.get("north").exportTo(export);
            south.delete();
            until(() -> office.rows("tenant_id = 'south'") == 0);
            tenants.create("west").importFrom(new ByteArrayInputStream(export.toByteArray()));
            until(() -> office.list("bo", "tenant=west").equals(List.of("* mention Ada @bo @cem @dan In the north")));
            assertThat(office.list("bo")).containsExactly("mention Ada @bo @cem @dan In the north");
        }
    }

    static class AccessByJpa {
        @Bean
        DocumentAuthorizer access(EntityManager entities) {
            return (user, id) -> Optional.of(entities.createNativeQuery("select 1").getSingleResult())
                    .map(row -> DocumentRole.VIEWER);
        }
    }

    @Test
    void aRequestNeedsOneConnectionAlthoughOpenInViewKeepsThatOfTheAuthorizer() throws Exception {
        try (Office office = new Office(settings, AccessByJpa.class, "jdbc:h2:mem:pool", "thalweg.embedded.port=0",
                "thalweg.embedded.in-memory=true", "spring.datasource.hikari.maximum-pool-size=1")) {
            edit(office.context.getBean(ThalwegClient.class).open("plan", Plan.TYPE).join(),
                    now -> now.start("ada", "@bo Look"));
            until(() -> office.rows("true") == 1);
            assertThat(office.list("bo")).containsExactly("* mention Ada @bo Look");
        }
    }

    @Test
    void aDataSourceThatRoutesByTenantHasTheTableInItsDefaultTarget() {
        ThreadLocal<String> tenant = new InheritableThreadLocal<>();
        AbstractRoutingDataSource routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return tenant.get();
            }
        };
        routing.setTargetDataSources(Map.of("north", database("north")));
        routing.setDefaultTargetDataSource(database("common"));
        routing.afterPropertiesSet();
        tenant.set("north");
        try (InboxDatabase database = new InboxDatabase(routing)) {
            database.createTable();
        } finally {
            tenant.remove();
        }
        assertThat(new JdbcTemplate(database("common")).queryForList("select * from thalweg_inbox")).isEmpty();
    }

    @Test
    void twoInstancesOfARemoteServiceNotifyAndRemindOnce() throws Exception {
        settings.delay = Duration.ZERO;
        try (var service = EmbeddedService.builder().inMemory().port(0).tenant("acme", Office.KEY).start();
                Office first = instance(service);
                Office second = instance(service)) {
            SharedDocument<Plan> plan = service.client("ada").open("plan", Plan.TYPE).join();
            edit(plan, now -> now.start("ada", "@bo @cem Look"));
            until(() -> first.rows("remind_at is null") == 2);
            assertThat(second.list("bo")).containsExactly("* mention Ada @bo @cem Look");
            assertThat(second.markRead("bo", "upTo=9999999999999")).isEqualTo(204);

            // The next instance gets all events again, as after a kill before any progress was stored.
            first.close();
            second.context.stop();
            second.context.getBean(ThalwegClient.class).deleteProjection("thalweg-inbox").join();
            try (Office third = instance(service)) {
                edit(plan, now -> now.start("ada", "@dan Last"));
                until(() -> third.rows("user_id = 'dan' and remind_at is null") == 1);
                assertThat(third.list("bo")).containsExactly("mention Ada @bo @cem Look");
                assertThat(third.rows("true")).isEqualTo(3);
            }
        }
        assertThat(settings.reminded()).containsExactlyInAnyOrder("bo[@bo @cem Look]", "cem[@bo @cem Look]",
                "dan[@dan Last]");
    }

    private Office instance(EmbeddedService service) {
        return new Office(settings, Office.OneTenant.class, "jdbc:h2:mem:instances",
                "thalweg.url=" + service.address());
    }

    @Test
    void eventsOfTheLastWeekCountButOnlyThoseOfTheLastDayCauseReminders() throws Exception {
        DataSource source = database("ages");
        AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
        InstantSource clock = () -> Instant.now().plus(ahead.get());
        JdbcTemplate sql = new JdbcTemplate(source);
        try (var database = new InboxDatabase(source);
                var service = EmbeddedService.builder().inMemory().port(0).tenant("acme", Office.KEY).start()) {
            database.createTable();
            Inbox inbox = INBOX.remind(Duration.ZERO, (tenant, id) -> Optional.empty(), reminder -> {});
            InboxWriter writer = new InboxWriter(InboxDefinition.of(inbox), new InboxTable(database), "backend", clock);
            Projection<?> projection = writer.projection("ages", "comments", id -> true).withPause(Duration.ZERO);
            ThalwegClient ada = service.client("ada");
            SharedDocument<Plan> plan = ada.open("plan", Plan.TYPE).join();
            for (int days : List.of(0, 2, 8)) {
                ahead.set(Duration.ofDays(days));
                edit(plan, now -> now.start("ada", "@after" + days));
                try (var running = ada.project(projection)) {
                    until(() -> running.backlog() == 0);
                }
            }
        }
        assertThat(
                sql.queryForList("select concat(user_id, ' ', remind_at is not null) from thalweg_inbox", String.class))
                .containsExactlyInAnyOrder("after0 TRUE", "after2 FALSE");
    }

    @Test
    void anApplicationWithoutTheBeanGetsNothing() {
        DataSource source = database("without");
        application().withBean(DataSource.class, () -> source).run(context -> {
            assertThat(context).doesNotHaveBean(RunningInbox.class).doesNotHaveBean(Projection.class);
            assertThatThrownBy(() -> new JdbcTemplate(source).execute("select 1 from thalweg_inbox"))
                    .hasMessageContaining("bad SQL");
        });
        application().withBean(Inbox.class, () -> INBOX)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining("one DataSource"));
    }

    @Test
    void theManualHasTheStatementsForADatabaseUserWhoCannotCreateTables() throws Exception {
        JdbcTemplate owner = new JdbcTemplate(database("managed"));
        owner.execute("create user app password 'secret'");
        WebApplicationContextRunner application = application().withBean(Inbox.class, () -> INBOX)
                .withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:managed", "app", "secret"));
        String statements = InboxDatabase.TABLE + ";\n" + String.join(";\n", InboxDatabase.INDEXES) + ";";
        application.run(context -> assertThat(context).getFailure().hasMessageContaining(statements));

        assertThat(Files.readString(Path.of(System.getProperty("thalweg.root"), "docs/specifications/inbox.md")))
                .contains(statements, InboxDatabase.MARIADB_OPTIONS.strip());
        owner.execute(statements + "grant select, insert, update, delete on thalweg_inbox to app");
        application.run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void aPageHasAPathOrAWebAddress() {
        for (String url : List.of("plans/7", "//example.org", "/\\example.org", "javascript:alert(1)", "")) {
            assertThatIllegalArgumentException().isThrownBy(() -> new Inbox.Page("Plan", url))
                    .withMessageEndingWith(url);
        }
        assertThat(new Inbox.Page("Plan", "https://example.org/7").url()).isEqualTo("https://example.org/7");
    }

    private static DataSource database(String name) {
        return new DriverManagerDataSource("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1");
    }

    private static WebApplicationContextRunner application() {
        return new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withPropertyValues("thalweg.tenant=acme", "thalweg.embedded.in-memory=true",
                        "thalweg.embedded.port=0");
    }
}
