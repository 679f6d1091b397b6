package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.deferral;
import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.TenantQuota;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.Limit;
import dev.thalweg.spring.DocumentAuthorizer;
import dev.thalweg.spring.DocumentRole;
import dev.thalweg.spring.EmbeddedServiceCustomizer;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.Rows;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.ThalwegAutoConfiguration;
import dev.thalweg.spring.test.TestClients;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A link with the application's own queries, its failures, and its setup. */
class JdbcLinkTest {
    record Note(@Identifier String id, String text) {}

    record Customer(String city, String phone, List<Note> notes) {}

    private static final DocumentType<TypedTree<Customer>> TYPE = typeOf(Customer.class);

    private final HikariDataSource pool = new HikariDataSource();
    private final JdbcTemplate sql = new JdbcTemplate(pool);
    private final Customers customers = new Customers();
    private final RowLink link = RowLink.of("customer-", TYPE, Customer.class, Integer.class, customers);
    private final Queue<Consumer<Rows.Write<Integer>>> afterWrites = new ConcurrentLinkedQueue<>();
    private final List<Set<Integer>> loads = new CopyOnWriteArrayList<>();
    private final ApplicationContextRunner plain = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
            .withInitializer(
                    context -> LoggingSystem.get(getClass().getClassLoader()).setLogLevel(null, LogLevel.ERROR))
            .withUserConfiguration(TestClients.class)
            .withBean(DocumentAuthorizer.class, () -> (user, id) -> Optional.of(DocumentRole.EDITOR))
            .withBean(PlatformTransactionManager.class, () -> new DataSourceTransactionManager(pool))
            .withPropertyValues("thalweg.tenant=acme", "thalweg.key=" + Clinic.KEY, "thalweg.embedded.port=0",
                    "thalweg.embedded.in-memory=true");
    private final ApplicationContextRunner linked = plain.withBean("customers", RowLink.class, () -> link);

    private final class Customers implements Rows<Integer, Customer> {
        @Override
        public Map<Integer, Customer> load(Load<Integer> load) {
            loads.add(load.keys());
            String lock = load.forUpdate() ? " for update" : "";
            Map<Integer, Customer> found = new HashMap<>();
            JdbcClient.create(sql).sql("select * from customers where id in (:keys)" + lock).param("keys", load.keys())
                    .query(row -> {
                        found.put(row.getInt("id"),
                                new Customer(row.getString("city"), row.getString("phone"), new ArrayList<>()));
                    });
            JdbcClient.create(sql).sql("select * from notes where customer in (:keys) order by id" + lock)
                    .param("keys", load.keys()).query(row -> {
                        found.get(row.getInt("customer")).notes()
                                .add(new Note(row.getString("id"), row.getString("text")));
                    });
            return found;
        }

        @Override
        public void write(Customer before, Customer after, Write<Integer> write) {
            sql.update("update customers set city = ?, phone = ? where id = ?", after.city(), after.phone(),
                    write.key());
            for (Note note : after.notes()) {
                if (before.notes().stream().noneMatch(old -> old.id().equals(note.id()))) {
                    GeneratedKeyHolder key = new GeneratedKeyHolder();
                    JdbcClient.create(sql).sql("insert into notes (customer, text) values (?, ?)")
                            .params(write.key(), note.text()).update(key, "id");
                    write.inserted(note.id(), key.getKey());
                }
            }
            Optional.ofNullable(afterWrites.poll()).ifPresent(action -> action.accept(write));
        }
    }

    private static <R> DocumentType<TypedTree<R>> typeOf(Class<R> record) {
        return DocumentType.of(parts -> parts.tree("customer", TreeTypes.of("shop", record)));
    }

    @BeforeEach
    void createTables() {
        pool.setJdbcUrl("jdbc:h2:mem:" + UUID.randomUUID());
        pool.setMaximumPoolSize(2);
        sql.execute("create table customers (id int primary key, city text check (length(city) <= 30), phone text)");
        sql.execute("create table notes (id serial primary key, customer int, text text)");
        sql.execute("insert into customers values (1, 'Oldtown', '111'), (2, 'Elsewhere', '0')");
    }

    @AfterEach
    void dropTables() {
        pool.close();
    }

    private static SharedDocument<TypedTree<Customer>> open(ApplicationContext context, int key) {
        return result(context.getBean(TestClients.class).of("ada").open("customer-" + key, TYPE));
    }

    private static Consumer<TypedTree<Customer>> set(String field, String value) {
        return tree -> tree.root().set(field, value);
    }

    private static String shown(SharedDocument<TypedTree<Customer>> form) {
        return form.read(tree -> tree.root().value().city() + " " + tree.root().value().phone());
    }

    private String row() {
        return sql.queryForObject("select concat(city, ' ', phone) from customers where id = 1", String.class);
    }

    private ApplicationContextRunner impatient() {
        return linked.withBean(EmbeddedServiceCustomizer.class, () -> builder -> builder
                .settings(settings -> settings.withLimits(settings.limits().with(Limit.CHECK_TIME, 1500))));
    }

    @Test
    void anEditOfAnotherFieldKeepsAChangeInTheTableAndOnePollReadsAllForms() {
        linked.run(context -> {
            var form = open(context, 1);
            open(context, 2);
            sql.update("update customers set phone = '222'");
            save(form, set("city", "Newtown"));
            assertThat(row()).isEqualTo("Newtown 222");
            soon().until(() -> shown(form).equals("Newtown 222") && loads.contains(Set.of(1, 2)));
        });
    }

    @Test
    void aSavedEditIsInTheTableAndARefreshKeepsIt() {
        linked.run(context -> {
            var form = open(context, 1);
            save(form, set("city", "Newtown"));
            assertThat(row()).isEqualTo("Newtown 111");
            sql.update("update customers set phone = '222'");
            link.refresh(1);
            soon().until(() -> shown(form).equals("Newtown 222"));
        });
    }

    @Test
    void editsReachTheTableAfterRefusedOnesWhichShowNoSql() {
        linked.run(context -> {
            var form = open(context, 1);
            assertThat(rejection(form, set("city", "x".repeat(31))))
                    .isEqualTo("city row-invalid-value: The database does not accept this value");
            afterWrites.add(write -> sql.execute("select secret from nowhere"));
            assertThat(rejection(form, set("city", "A")))
                    .isEqualTo("city row-not-stored: This change could not be saved");
            afterWrites.add(write -> {
                throw write.rejection("phone", "Not in this city");
            });
            assertThat(rejection(form, set("city", "B"))).isEqualTo("phone row-invalid-value: Not in this city");
            save(form, set("phone", "222"));
            assertThat(row()).isEqualTo("Oldtown 222");
        });
    }

    @Test
    void theFormOfADeletedRowRejectsEditsAndCloses() {
        linked.run(context -> {
            context.getBean(RowLinks.class).stop();
            var form = open(context, 1);
            sql.update("delete from customers");
            assertThat(rejection(form, set("city", "Newtown"))).endsWith("row-missing: This record has been deleted");
            context.getBean(RowLinks.class).start();
            assertThatThrownBy(() -> result(form.closed())).hasMessageContaining("has been deleted");
        });
    }

    @Test
    void anInsertionThatIsRepeatedAfterItsCommitLeavesOneRow() {
        linked.run(context -> {
            context.getBean(RowLinks.class).stop();
            var form = open(context, 1);
            var deferred = deferral(form);
            afterWrites.add(write -> Commits.beforeTheLinkLearns(() -> {
                throw new QueryTimeoutException("the answer to the commit is lost");
            }));
            save(form, tree -> tree.root().array("notes", Note.class).add(new Note("n", "Call")));
            assertThat(deferred).isDone();
            assertThat(sql.queryForList("select text from notes", String.class)).containsExactly("Call");
            assertThat(open(context, 1).read(tree -> tree.root().value()).notes())
                    .containsExactly(new Note("n", "Call"));
        });
    }

    @Test
    @Tag("slow")
    void waitsEndBeforeTheCheckTimeAndAnAbandonedCallRollsBack() {
        impatient().run(context -> {
            context.getBean(RowLinks.class).stop();
            var form = open(context, 1);
            var slow = deferral(form);
            CompletableFuture<Boolean> resume = new CompletableFuture<>();
            afterWrites.add(write -> resume.join());
            form.edit(set("city", "Newtown"));
            assertThat(result(slow).reason()).isEqualTo(LinkedTables.UNAVAILABLE);
            form.disconnect();
            resume.complete(true);
            soon().until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
            assertThat(row()).isEqualTo("Oldtown 111");

            var other = open(context, 1);
            save(other, set("phone", "2"));
            var exhausted = deferral(other);
            try (Connection first = pool.getConnection(); Connection second = pool.getConnection()) {
                assertThat(first).isNotSameAs(second);
                other.edit(set("phone", "222"));
                assertThat(result(exhausted).reason()).isEqualTo(LinkedTables.UNAVAILABLE);
                soon().atMost(Duration.ofSeconds(20))
                        .until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 0);
            }
            form.connect();
            soon().until(() -> row().equals("Newtown 222"));
        });
    }

    @Test
    void theApplicationGetsItsOwnListWithTheAdditionsAndRemovalsOfAnEdit() {
        record Tagged(List<String> tags) {}
        Rows<Integer, Tagged> rows = new Rows<>() {
            @Override
            public Map<Integer, Tagged> load(Load<Integer> load) {
                return Map.of(1, new Tagged(List.of(
                        sql.queryForObject("select city from customers where id = 1", String.class).split(","))));
            }

            @Override
            public void write(Tagged before, Tagged after, Write<Integer> write) {
                sql.update("update customers set city = ?", String.join(",", after.tags()));
            }
        };
        var type = typeOf(Tagged.class);
        plain.withBean(RowLink.class, () -> RowLink.of("tagged-", type, Tagged.class, Integer.class, rows))
                .run(context -> {
                    context.getBean(RowLinks.class).stop();
                    var form = result(context.getBean(TestClients.class).of("ada").open("tagged-1", type));
                    sql.update("update customers set city = 'z,Oldtown,a,z'");
                    save(form, tree -> tree.root().set("tags", List.of("b", "a")));
                    assertThat(row()).isEqualTo("z,a,z,b 111");
                });
    }

    @Test
    void aDeletionThatTheApplicationDoesNotWriteIsNotSaved() {
        sql.update("insert into notes (customer, text) values (1, 'Call')");
        plain.withBean(RowLink.class, () -> link.allowDeleting("notes")).run(context -> assertThat(
                rejection(open(context, 1), tree -> tree.root().array("notes", Note.class).remove(0)))
                .contains("row-not-stored"));
    }

    @Test
    @Tag("slow")
    void eachTransactionRunsInTheScopeOfItsTenantAndAQuotaDecidesBeforeTheWrite() {
        ThreadLocal<String> current = new ThreadLocal<>();
        RowLink scoped = link.tenantScope((tenant, work) -> {
            assertThat(TransactionSynchronizationManager.isActualTransactionActive()).isFalse();
            current.set(tenant);
            work.run();
        });
        plain.withBean(RowLink.class, () -> scoped).withBean(TenantResolver.class, () -> user -> Optional.of("north"))
                .run(context -> {
                    Tenant north = context.getBean(ThalwegTenants.class).create("north");
                    var form = open(context, 1);
                    afterWrites.add(
                            write -> sql.update("update customers set phone = ?", current.get() + write.tenantId()));
                    save(form, set("city", "Newtown"));
                    assertThat(row()).isEqualTo("Newtown northnorth");

                    result(north.client().open("large", TYPE,
                            tree -> tree.initialize(new Customer(
                                    new Random(1).longs(100_000).boxed().toList().toString(), "", List.of()))))
                            .close();
                    north.setQuota(TenantQuota.DEFAULT.withBytes(100_000));
                    var _ = north.usage();
                    var deferred = deferral(form);
                    form.edit(set("city", "A longer name"));
                    assertThat(result(deferred).reason()).contains("quota");
                    assertThat(row()).startsWith("Newtown");
                    form.disconnect();
                    form.discardAndClose();

                    sql.update("update customers set city = 'A town with a long name'");
                    soon().until(() -> !context.getBean(RowLinks.class).problems().isEmpty());
                    north.setQuota(TenantQuota.DEFAULT);
                    soon().until(() -> result(north.client().read(form.id(), TYPE, tree -> tree.root().value())).city()
                            .startsWith("A town"));
                });
    }

    @Test
    void aLaterReleaseAddsAComponentWhichTheEarlierOneDoesNotReportAsSaved(@TempDir Path folder) {
        @TypeName("Customer")
        record Later(String city, String phone, List<Note> notes, @Nullable String mail) {}
        Rows<Integer, Later> rows = new Rows<>() {
            @Override
            public Map<Integer, Later> load(Load<Integer> load) {
                return Map.of(1, new Later("Oldtown", "111", List.of(), "a@example.org"));
            }

            @Override
            public void write(Later before, Later after, Write<Integer> write) {
                throw new UnsupportedOperationException();
            }
        };
        String[] stored = {"thalweg.embedded.in-memory=false", "thalweg.embedded.data=" + folder};
        Function<ApplicationContext, SharedDocument<TypedTree<Later>>> open = context -> result(
                context.getBean(TestClients.class).of("ada").open("customer-1", typeOf(Later.class)));
        linked.withPropertyValues(stored).run(context -> assertThat(link.prepare(1)).isPresent());
        plain.withPropertyValues(stored)
                .withBean(RowLink.class,
                        () -> RowLink.of("customer-", typeOf(Later.class), Later.class, Integer.class, rows))
                .run(context -> assertThat(open.apply(context).read(tree -> tree.root().value()).mail())
                        .isEqualTo("a@example.org"));
        linked.withPropertyValues(stored).run(context -> assertThat(rejection(open.apply(context), tree -> {
            // The roll-back has removed the field.
            tree.upgradeSchema();
            tree.root().set("mail", "b");
        })).startsWith("mail row-read-only"));
    }

    @Test
    @Tag("slow")
    void twoInstancesShareAFormThatOnlyItsOwnerPolls() throws IOException {
        try (DatabaseServer server = DatabaseServer.postgres()) {
            List<String> transactions = new CopyOnWriteArrayList<>();
            Function<String, ApplicationContextRunner> instance = name -> plain
                    .withPropertyValues("thalweg.embedded.in-memory=false",
                            "thalweg.embedded.database.url=" + server.url(),
                            "thalweg.embedded.cluster.host=127.0.0.1", "thalweg.embedded.cluster.heartbeat-pause=20s")
                    .withBean(RowLink.class, () -> link.tenantScope((tenant, work) -> {
                        transactions.add(name);
                        work.run();
                    }));
            instance.apply("first").run(first -> instance.apply("second").run(second -> {
                var forms = List.of(open(first, 1), open(second, 1));
                save(forms.getFirst(), set("city", "Newtown"));
                save(forms.getLast(), set("phone", "222"));
                assertThat(row()).isEqualTo("Newtown 222");
                // One of these refreshes passes through the other instance, and must keep its right.
                for (ApplicationContext context : List.of(first, second)) {
                    sql.update("insert into notes (customer, text) values (1, 'Call')");
                    assertThat(context.getBean(RowLink.class).prepare(1)).isPresent();
                }
                transactions.clear();
                sql.update("update customers set phone = '333'");
                soon().until(() -> transactions.size() > 2
                        && forms.stream().allMatch(form -> shown(form).equals("Newtown 333")));
                assertThat(Set.copyOf(transactions)).hasSize(1);
            }));
        }
    }

    @Test
    void anUnsafeSetupDoesNotStart() {
        linked.withBean(TenantResolver.class, () -> user -> Optional.of("acme")).run(context -> assertThat(context)
                .getFailure().hasMessageContainingAll("'customers'", "tenantAttribute or tenantScope"));
        linked.withBean(RowLink.class, () -> RowLink.of("customer-1", TYPE, Customer.class, Integer.class, customers))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("the prefix of 'customers'"));
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(ThalwegAutoConfiguration.class))
                .withBean(RowLink.class, () -> link)
                .withPropertyValues("thalweg.tenant=acme", "thalweg.key=" + Clinic.KEY,
                        "thalweg.url=http://127.0.0.1:1")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("selects a remote service"));
    }

    @Test
    void anApplicationWithoutALinkGetsNoTable() {
        plain.run(context -> {
            open(context, 1);
            assertThat(sql.queryForList("show tables")).hasSize(2);
        });
    }
}
