package dev.thalweg.spring.orders;

import static dev.thalweg.spring.internal.rows.Edits.deferral;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.internal.rows.DatabaseServer;
import dev.thalweg.spring.orders.Orders.LineRow;
import dev.thalweg.spring.orders.Orders.OrderForm;
import dev.thalweg.spring.orders.Orders.Revised;
import dev.thalweg.spring.test.TestClients;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** The services of {@link Orders} keep working in a hook, with PostgreSQL and beside other writers. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OrdersTest {
    private final List<String> rejections = new CopyOnWriteArrayList<>();
    private DatabaseServer server;
    private ConfigurableApplicationContext application;
    private HikariDataSource pool;
    private JdbcTemplate sql;
    private ThalwegClient client;
    private SharedDocument<TypedTree<OrderForm>> form;
    private CompletableFuture<Boolean> resume;
    private long key;

    @BeforeAll
    void start() throws IOException {
        server = DatabaseServer.postgres();
        application = Orders.start(server.url());
        pool = application.getBean(HikariDataSource.class);
        sql = new JdbcTemplate(pool);
    }

    @AfterAll
    void stop() throws IOException {
        try {
            application.close();
        } finally {
            server.close();
        }
    }

    /* Each test has a course with one seat, and two orders for it with four lines and one tag. */
    @BeforeEach
    void insertRows() {
        key += 2;
        sql.update("insert into course (id, seats) values (?, 1)", key);
        for (long id : List.of(key, key + 1)) {
            sql.update("insert into purchase (id, version, course, seats, total) values (?, 0, ?, 0, 100)", id, key);
            sql.update("insert into purchase_tags (purchase_id, tags) values (?, 'old')", id);
            sql.update("insert into line (version, purchase_id, place, price, percent, shipped, width)"
                    + " select 0, ?, i, 25, 25, 0, nullif(i, 2) from generate_series(1, 4) i order by i", id);
        }
        sql.update("update line set course_id = ? where purchase_id = ? and place = 3", key, key);
        rejections.clear();
        resume = new CompletableFuture<>();
        client = application.getBean(TestClients.class).of("ada");
        form = open(key);
    }

    @AfterEach
    void closeForms() {
        Orders.reset();
        resume.complete(true);
        client.close();
    }

    private SharedDocument<TypedTree<OrderForm>> open(long id) {
        var opened = result(client.open("order-" + id, Orders.TYPE));
        opened.onRejectedEdit(rejected -> rejections.add(rejected.reason()));
        return opened;
    }

    private static TypedArrayNode<LineRow> lines(TypedTree<OrderForm> order) {
        return order.root().array("lines", LineRow.class);
    }

    private static Consumer<TypedTree<OrderForm>> price(int price) {
        return order -> lines(order).get(0).set("price", price);
    }

    private static Consumer<TypedTree<OrderForm>> tag(String tag) {
        return order -> order.root().array("tags", String.class).add(tag);
    }

    private List<Integer> column(String name) {
        return sql.queryForList("select " + name + " from line where purchase_id = ? order by id", Integer.class, key);
    }

    private List<String> tags() {
        return sql.queryForList("select tags from purchase_tags where purchase_id = ?", String.class, key);
    }

    private int attempts() {
        return sql.queryForObject("select count(*) from audit_entry where purchase_id = ?", Integer.class, key);
    }

    private List<Integer> sentTotals() {
        return application.getBean(Orders.Shop.class).received.stream().filter(event -> event.order() == key)
                .map(Revised::total).toList();
    }

    /* Commits in another transaction, also if a hook calls it. */
    private void job(String statement) {
        result(CompletableFuture.runAsync(() -> sql.update(statement, key), work -> new Thread(work).start()));
    }

    private static <T> Consumer<T> once(Consumer<T> action) {
        AtomicBoolean first = new AtomicBoolean(true);
        return value -> {
            if (first.getAndSet(false)) {
                action.accept(value);
            }
        };
    }

    @Test
    void eachKindOfEditTakesOneTransactionWithItsAuditEntry() {
        save(form, tag("new"));
        save(form, price(125));
        save(form, order -> lines(order).add(new LineRow("added", 0, 50, 0, 0)));
        save(form, order -> lines(order).remove(1));
        assertThat(tags()).containsExactlyInAnyOrder("old", "new");
        save(form, order -> order.root().set("tags", List.of()));
        assertThat(tags()).isEmpty();
        assertThat(column("place")).containsExactly(1, 2, 3, 4);
        assertThat(column("percent")).containsExactly(55, 11, 11, 22);
        assertThat(attempts()).isEqualTo(5);
        soon().untilAsserted(() -> assertThat(sentTotals()).containsExactly(100, 200, 250, 225, 225));
    }

    @Test
    void theLastSeatIsBookedOnce() {
        CountDownLatch begun = new CountDownLatch(2);
        Orders.afterEdit = order -> {
            begun.countDown();
            soon().until(() -> begun.getCount() == 0);
        };
        var forms = List.of(form, open(key + 1));
        forms.forEach(each -> each.edit(order -> order.root().set("seats", 1)));
        soon().untilAsserted(() -> assertThat(rejections).containsExactly("This course is full"));
        soon().until(() -> forms.stream().noneMatch(SharedDocument::isDirty));
        assertThat(sql.queryForObject("select sum(seats) from purchase where course = ?", Integer.class, key)).isOne();
    }

    @Test
    void aTagThatAJobAddsAfterTheListWasLoadedStays() {
        Orders.beforeEdit = once(order -> {
            assertThat(order.tags).containsExactly("old");
            job("insert into purchase_tags (purchase_id, tags) values (?, 'job')");
        });
        save(form, tag("new"));
        assertThat(tags()).containsExactlyInAnyOrder("old", "job", "new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTagThatAJobAddsJustBeforeHibernateDeletesTheListStays(boolean hookChangesList) {
        Consumer<String> insert = once(
                statement -> job("insert into purchase_tags (purchase_id, tags) values (?, 'job')"));
        Orders.beforeStatement = statement -> {
            if (statement.startsWith("delete from purchase_tags")) {
                insert.accept(statement);
            }
        };
        if (hookChangesList) {
            Orders.afterEdit = order -> order.tags.add("new");
        }
        save(form, hookChangesList ? price(30) : tag("new"));
        assertThat(tags()).containsExactlyInAnyOrder("old", "job", "new");
    }

    @Test
    void aTagThatAJobIsDeletingDoesNotComeBack() throws SQLException {
        try (Connection job = pool.getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("delete from purchase_tags where purchase_id = " + key);
            var deferred = deferral(form);
            form.edit(tag("new"));
            result(deferred);
            job.commit();
        }
        result(form.synced());
        assertThat(tags()).containsExactly("new");
    }

    @Test
    void aListWithARowThatHibernateDoesNotLoadIsWrittenByTheEditAndByTheHook() {
        String hidden = "insert into purchase_tags (purchase_id, tags) values (?, null)";
        job(hidden);
        Orders.afterEdit = order -> order.tags.add("hook");
        save(form, tag("new"));
        assertThat(attempts()).isOne();
        job(hidden);
        save(form, price(30));
        assertThat(tags()).containsExactlyInAnyOrder("old", "new", "hook", "hook");
    }

    @Test
    void theHookRevertsNoColumnOfTheOtherLinesAndRunsOnceMoreForAllOfThem() {
        Orders.afterEdit = once(order -> {
            assertThat(order.lines).hasSize(4);
            job("update line set shipped = 7 where purchase_id = ? and place in (3, 4)");
            job("update line set height = 9 where purchase_id = ? and place = 2");
        });
        save(form, price(125));
        assertThat(column("shipped")).containsExactly(0, 0, 7, 7);
        assertThat(column("height")).containsExactly(null, 9, null, null);
        assertThat(column("percent")).containsExactly(62, 12, 12, 12);
        assertThat(attempts()).isEqualTo(2);
        soon().untilAsserted(() -> assertThat(sentTotals()).containsExactly(200));
    }

    @Test
    void aBusyJobLosesNoUpdate() {
        AtomicBoolean editing = new AtomicBoolean(true);
        CompletableFuture<Integer> updates = CompletableFuture.supplyAsync(() -> {
            int count = 0;
            while (editing.get()) {
                count += sql.update("update line set shipped = shipped + 1 where purchase_id = ? and place = 2", key);
            }
            return count;
        }, work -> new Thread(work).start());
        try {
            for (int edit = 0; edit < 20; edit++) {
                save(form, price(edit % 2 == 0 ? 125 : 25));
            }
        } finally {
            editing.set(false);
        }
        int count = result(updates);
        assertThat(column("shipped")).containsExactly(0, count, 0, 0);
    }

    @Test
    void aLineThatNeitherTheEditNorTheHookChangesIsNotLocked() throws SQLException {
        try (Connection job = pool.getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("update line set shipped = 7 where purchase_id = " + key);
            save(form, tag("new"));
            job.commit();
        }
        assertThat(column("shipped")).containsOnly(7);
    }

    @Test
    void aHookCanChangeALoadedLineBothWithSqlAndAsAnEntity() {
        Orders.afterEdit = order -> {
            assertThat(order.lines).hasSize(4);
            sql.update("update line set percent = 0 where purchase_id = ? and place > 1", key);
        };
        save(form, price(125));
        assertThat(column("percent")).containsExactly(62, 12, 12, 12);
    }

    @Test
    void linesThatTheHookHasRenumberedAreRemovedAndEditedOffline() {
        form.disconnect();
        form.edit(order -> lines(order).remove(0));
        form.edit(order -> lines(order).remove(0));
        form.edit(order -> lines(order).get(1).set("percent", 99));
        form.edit(order -> lines(order).remove(0));
        form.connect();
        result(form.synced());
        assertThat(column("place")).containsExactly(1);
        assertThat(rejections).isEmpty();
    }

    @Test
    void listenersRunInTheOrderOfTheEditsAndOneOrderHoldsTwoConnections() {
        Orders.beforeSending = once(event -> result(resume));
        save(form, price(19));
        save(form, price(190));
        assertThat(column("price")).startsWith(190);
        var deferred = deferral(form);
        form.edit(price(191));
        form.edit(price(192));
        result(deferred);
        // A poll may have a further one for a moment.
        soon().until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 2);
        save(open(key + 1), price(30));
        assertThat(sentTotals()).isEmpty();
        resume.complete(true);
        result(form.synced());
        soon().untilAsserted(() -> assertThat(sentTotals()).containsExactly(94, 265, 266, 267));
        assertThat(rejections).isEmpty();
    }
}
