package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.hotel.Hotel;
import dev.thalweg.spring.hotel.Hotel.Booking;
import dev.thalweg.spring.hotel.Hotel.Room;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.LockModeType;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.hibernate.Session;
import org.hibernate.SessionEventListener;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transaction in which a hook runs: its isolation, its locks, the cache, and what follows the commit. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class HookTransactionsTest {
    record BookingForm(long room, int night, List<String> wishes) {}

    record Page(TypedTree<BookingForm> form, SharedString notes) {}

    record Named(@Nullable String name) {}

    record WingForm(@Nullable String name, List<FixtureRow> fixtures) {}

    record FixtureRow(@Identifier String id, String name, @Nullable Integer place) {}

    record BeforeCommit(Runnable action) {}

    record AfterCommit(Runnable action) {}

    private static final DocumentType<Page> BOOKING = DocumentType.of(parts -> new Page(
            parts.tree("form", TreeTypes.of("hotel", BookingForm.class)), parts.object("notes", SharedString.TYPE)));
    private static final DocumentType<TypedTree<Named>> NAMED = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("hotel", Named.class)));
    private static final DocumentType<TypedTree<WingForm>> WING = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("hotel", WingForm.class)));

    static class Links {
        volatile RowLink.Around<Booking> hook;
        volatile Consumer<Hotel.Wing> afterWingEdit;

        @Bean
        RowLink bookings() {
            return RowLink.of("booking-", BOOKING, BookingForm.class, Booking.class).text("notes")
                    .allowReference("room", Room.class, (room, write) -> true)
                    .around(Booking.class, (booking, edit, write) -> hook.write(booking, edit, write));
        }

        @Bean
        RowLink guests() {
            return RowLink.of("guest-", NAMED, Named.class, Hotel.Guest.class);
        }

        @Bean
        RowLink fixtures() {
            return RowLink.of("fixture-", NAMED, Named.class, Hotel.Fixture.class);
        }

        @Bean
        RowLink wings() {
            return RowLink.of("wing-", WING, WingForm.class, Hotel.Wing.class).allowDeleting("fixtures")
                    .readOnly("fixtures.place").around(Hotel.Wing.class, (wing, edit, write) -> {
                        edit.run();
                        afterWingEdit.accept(wing);
                    });
        }

        @Bean
        static TransactionalEventListenerFactory listeners() {
            return new TransactionalEventListenerFactory();
        }

        @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
        void before(BeforeCommit event) {
            event.action.run();
        }

        @TransactionalEventListener
        void after(AfterCommit event) {
            event.action.run();
        }
    }

    JdbcTemplate sql;
    long key;
    private DatabaseServer server;
    private ConfigurableApplicationContext application;
    private EntityManager entities;
    private ThalwegClient client;
    private CompletableFuture<Boolean> resume;

    /** Returns null for H2. */
    abstract DatabaseServer startServer(Path folder) throws IOException;

    String[] properties() {
        return new String[0];
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = startServer(folder);
        application = HotelApplication.start(Links.class, server == null ? "jdbc:h2:mem:hotel" : server.url(),
                properties());
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        entities = SharedEntityManagerCreator
                .createSharedEntityManager(application.getBean(EntityManagerFactory.class));
    }

    @AfterAll
    void stop() throws IOException {
        try {
            application.close();
        } finally {
            if (server != null) {
                server.close();
            }
        }
    }

    /* Each test has two rooms, and a booking of each with the same key. */
    @BeforeEach
    void insertRows() {
        key += 2;
        for (long id : List.of(key, key + 1)) {
            sql.update("insert into room (id) values (?)", id);
            sql.update("insert into booking (id, room_id, night, notes) values (?, ?, 1, 'Late')", id, id);
        }
        client = application.getBean(TestClients.class).of("ada");
        resume = new CompletableFuture<>();
        application.getBean(Links.class).afterWingEdit = wing -> {};
        around((booking, edit, write) -> edit.run());
    }

    @AfterEach
    void closeForms() {
        resume.complete(true);
        client.close();
        if (!application.getBean(RowLinks.class).isRunning()) {
            application.getBean(RowLinks.class).start();
        }
    }

    void around(RowLink.Around<Booking> hook) {
        application.getBean(Links.class).hook = hook;
    }

    private void afterEdit(Runnable action) {
        around((booking, edit, write) -> {
            edit.run();
            action.run();
        });
    }

    SharedDocument<Page> open(long booking) {
        return result(client.open("booking-" + booking, BOOKING));
    }

    static Consumer<Page> set(String field, Object value) {
        return page -> page.form().root().set(field, value);
    }

    private String value(String query) {
        return sql.queryForObject(query, String.class);
    }

    private String notes() {
        return value("select notes from booking where id = " + key);
    }

    @Test
    void aHookThatLocksAndChecksSeesWhatWasCommittedBeforeItsLock() {
        CountDownLatch begun = new CountDownLatch(2);
        around((booking, edit, write) -> {
            begun.countDown();
            soon().until(() -> begun.getCount() == 0);
            edit.run();
            entities.find(Room.class, key, LockModeType.PESSIMISTIC_WRITE);
            if (entities.createQuery("select count(*) from Booking where night = ?1", Long.class)
                    .setParameter(1, booking.night).getSingleResult() > 1) {
                throw write.rejection("night", "This night is taken");
            }
        });
        List<String> reasons = new CopyOnWriteArrayList<>();
        var forms = List.of(open(key), open(key + 1));
        forms.forEach(form -> form.onRejectedEdit(rejected -> reasons.add(rejected.reason())));
        forms.forEach(form -> form.edit(set("night", 99)));
        soon().until(() -> forms.stream().noneMatch(SharedDocument::isDirty));
        assertThat(value("select count(*) from booking where night = 99")).isEqualTo("1");
        soon().untilAsserted(() -> assertThat(reasons).containsExactly("This night is taken"));
    }

    @Test
    void anElementThatIsCommittedWhileHibernateRewritesItsListStays() throws SQLException {
        sql.update("insert into booking_wishes (booking_id, wishes) values (?, 'view')", key);
        var form = open(key);
        CompletableFuture<Boolean> loaded = new CompletableFuture<>();
        around((booking, edit, write) -> {
            loaded.complete(booking.wishes.isEmpty());
            result(resume);
            edit.run();
        });
        try (Connection job = sql.getDataSource().getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("insert into booking_wishes (booking_id, wishes) values (" + key + ", 'cot')");
            var deferred = Edits.deferral(form);
            form.edit(page -> page.form().root().array("wishes", String.class).add("quiet"));
            soon().until(() -> loaded.isDone() || deferred.isDone());
            job.commit();
        }
        resume.complete(true);
        result(form.synced());
        assertThat(wishes()).containsExactlyInAnyOrder("view", "cot", "quiet");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"select 1 | view | 1",
        "update booking_wishes set wishes = 'cot' where booking_id = KEY | cot | 2"})
    void aHookThatAddsToAListRevertsNoElementOfAJob(String job, String element, int attempts) {
        sql.update("insert into booking_wishes (booking_id, wishes) values (?, 'view')", key);
        var form = open(key);
        AtomicInteger calls = new AtomicInteger();
        around((booking, edit, write) -> {
            edit.run();
            if (!booking.wishes.isEmpty() && calls.incrementAndGet() == 1) {
                result(inAnotherThread(job.replace("KEY", "" + key)));
            }
            booking.wishes.add("quiet");
        });
        save(form, set("night", 2));
        assertThat(wishes()).containsExactlyInAnyOrder(element, "quiet");
        assertThat(calls).hasValue(attempts);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHookThatAddsToAListOfEntitiesIsRepeatedOnlyAfterAJob(boolean jobRuns) {
        sql.update("insert into alternative (booking, room) values (?, ?)", key, key);
        var form = open(key);
        AtomicInteger calls = new AtomicInteger();
        around((booking, edit, write) -> {
            edit.run();
            if (!booking.alternatives.isEmpty() && calls.incrementAndGet() == 1 && jobRuns) {
                result(inAnotherThread("update alternative set room = room + 1 where booking = " + key));
            }
            booking.alternatives.add(entities.getReference(Room.class, key));
        });
        save(form, set("night", 2));
        assertThat(sql.queryForList("select room from alternative where booking = ?", Long.class, key))
                .containsExactlyInAnyOrder(key, jobRuns ? key + 1 : key);
        assertThat(calls).hasValue(jobRuns ? 2 : 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"select 1 | bar5 spa | 1",
        "update booking_charges set cents = 7 where item = 'bar' and booking_id = KEY | bar7 spa | 2",
        "delete from booking_charges where item = 'spa' and booking_id = KEY | bar5 | 2",
        "insert into booking_charges (booking_id, item) values (KEY, 'spa') | bar5 spa spa | 2"})
    void aHookThatAddsToAListOfEmbeddablesRevertsNoElementOfAJob(String job, String elements, int attempts) {
        sql.update("insert into booking_charges (booking_id, item, cents, place_id) values (?, 'bar', 5, ?),"
                + " (?, 'spa', null, null)", key, key + 1, key);
        var form = open(key);
        AtomicInteger calls = new AtomicInteger();
        // In MariaDB, the lock of the owner keeps the job out.
        assumeTrue(!job.startsWith("insert") || server == null || server.url().contains("postgres"));
        around((booking, edit, write) -> {
            edit.run();
            if (!booking.charges.isEmpty() && calls.incrementAndGet() == 1) {
                result(inAnotherThread(job.replace("KEY", "" + key)));
            }
            Hotel.Charge fee = new Hotel.Charge();
            fee.item = "fee";
            booking.charges.add(fee);
        });
        save(form, set("night", 2));
        assertThat(sql.query("select item, cents from booking_charges where booking_id = ?",
                (row, index) -> row.getString(1) + Objects.toString(row.getObject(2), ""), key))
                .containsExactlyInAnyOrder((elements + " fee").split(" ", -1));
        assertThat(calls).hasValue(attempts);
    }

    @Test
    void noJobDeletesAnElementUnnoticedWhileHibernateRewritesItsList() {
        sql.update("insert into booking_wishes (booking_id, wishes) values (?, 'view'), (?, 'cot')", key, key);
        var form = open(key);
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        around((booking, edit, write) -> {
            failure.complete(catchThrowable(() -> result(inAnotherThread(
                    "select 1 from booking_wishes where booking_id = " + key + " for update nowait"))));
            edit.run();
        });
        save(form, page -> page.form().root().array("wishes", String.class).add("quiet"));
        assertThat(result(failure)).as("the elements are locked").hasCauseInstanceOf(DataAccessException.class);
        assertThat(wishes()).containsExactlyInAnyOrder("view", "cot", "quiet");
    }

    private CompletableFuture<Void> inAnotherThread(String statement) {
        return CompletableFuture.runAsync(() -> sql.execute(statement), work -> new Thread(work).start());
    }

    private List<String> wishes() {
        return sql.queryForList("select wishes from booking_wishes where booking_id = ?", String.class, key);
    }

    @Test
    void aSlowListenerDoesNotDelayItsEditAndIsReported(CapturedOutput log) {
        var form = open(key);
        var deferred = Edits.deferral(form);
        afterEdit(() -> application.publishEvent(new AfterCommit(() -> result(resume))));
        save(form, page -> Catalog.append(page.notes(), " arrival"));
        save(form, page -> Catalog.append(page.notes(), ", dog"));
        RowLinks links = application.getBean(RowLinks.class);
        soon().untilAsserted(() -> {
            assertThat(links.problems()).singleElement().asString().contains("Slow code", "'booking-'");
            assertThat(log).contains("Slow code after a commit of the link 'booking-'", "Links.after(");
        });
        resume.complete(true);
        soon().until(() -> links.problems().isEmpty());
        assertThat(deferred).isNotDone();
        assertThat(notes()).isEqualTo("Late arrival, dog").isEqualTo(form.read(page -> page.notes().getText()));
    }

    @Test
    void aFailureAfterTheCommitIsLoggedAndNeitherRejectsNorRepeatsTheEdit(CapturedOutput log) {
        var form = open(key);
        afterEdit(() -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public int getOrder() {
                return HIGHEST_PRECEDENCE;
            }

            @Override
            public void afterCommit() {
                throw new ConcurrencyFailureException("no mail server");
            }
        }));
        save(form, page -> Catalog.append(page.notes(), " arrival"));
        afterEdit(() -> entities.unwrap(Session.class).addEventListeners(new SessionEventListener() {
            private static final long serialVersionUID = 1L;

            @Override
            public void transactionCompletion(boolean successful) {
                throw new IllegalStateException("no search index");
            }
        }));
        save(form, page -> Catalog.append(page.notes(), ", dog"));
        assertThat(notes()).isEqualTo("Late arrival, dog");
        soon().untilAsserted(() -> assertThat(log).contains("after a commit of the link 'booking-' has failed",
                "no mail server", "no search index"));
    }

    @Test
    void anEditThatIsDeferredDuringAListenerBeforeTheCommitIsRolledBack() {
        var form = open(key);
        var deferred = Edits.deferral(form);
        CompletableFuture<Integer> outcome = new CompletableFuture<>();
        afterEdit(() -> {
            around((booking, edit, write) -> edit.run());
            application.publishEvent(new BeforeCommit(() -> result(deferred)));
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    outcome.complete(status);
                }
            });
        });
        save(form, page -> Catalog.append(page.notes(), " arrival"));
        assertThat(result(outcome)).isEqualTo(TransactionSynchronization.STATUS_ROLLED_BACK);
        assertThat(notes()).isEqualTo("Late arrival");
    }

    @Test
    void aHookThatDoesNotReturnLosesItsLocksAndItsConnectionAndCannotWrite(CapturedOutput log) {
        var form = open(key);
        CompletableFuture<List<Throwable>> lateWrites = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        afterEdit(() -> {
            around((booking, edit, write) -> edit.run());
            waitForEver();
            interrupted.complete(Thread.currentThread().isInterrupted());
            String update = "update booking set night = 13 where id = " + (key + 1);
            lateWrites.complete(Arrays.asList(catchThrowable(() -> sql.update(update)),
                    catchThrowable(() -> entities.unwrap(Session.class)
                            .doWork(connection -> connection.createStatement().execute(update)))));
        });
        save(form, page -> Catalog.append(page.notes(), " arrival"));
        soon().untilAsserted(() -> assertThat(log).contains("The link 'booking-' has ended the transaction",
                "booking-" + key, "waitForEver("));
        assertWholePoolWorks();
        resume.complete(true);
        assertThat(result(interrupted)).isFalse();
        assertThat(result(lateWrites)).doesNotContainNull();
        assertWholePoolWorks();
        assertThat(value("select night from booking where id = " + (key + 1))).isEqualTo("1");
        assertThat(notes()).isEqualTo("Late arrival");
    }

    private void waitForEver() {
        result(resume);
    }

    private void assertWholePoolWorks() {
        HikariDataSource pool = application.getBean(HikariDataSource.class);
        List<Connection> connections = new ArrayList<>();
        try {
            while (connections.size() < pool.getMaximumPoolSize()) {
                connections.add(pool.getConnection());
                connections.getLast().createStatement().execute("select 1");
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        } finally {
            connections.forEach(JdbcUtils::closeConnection);
        }
    }

    @Test
    void aStatementWithoutATimeoutEndsWithItsTransaction() {
        assumeTrue(server != null, "H2 cannot sleep");
        var form = open(key);
        afterEdit(() -> {
            around((booking, edit, write) -> edit.run());
            entities.unwrap(Session.class).doWork(connection -> connection.createStatement()
                    .execute(server.url().contains("postgres") ? "select pg_sleep(600)" : "select sleep(600)"));
        });
        save(form, page -> Catalog.append(page.notes(), " arrival"));
        assertThat(notes()).isEqualTo("Late arrival");
    }

    @Test
    void aHookRevertsNoColumnOfARowThatTheEditHasNotTouched() {
        UUID wing = insertWing();
        var form = result(client.open("wing-" + wing, WING));
        AtomicInteger calls = new AtomicInteger();
        application.getBean(Links.class).afterWingEdit = edited -> {
            Hotel.Fixture lamp = entities.find(Hotel.Fixture.class, key);
            if (calls.incrementAndGet() == 1) {
                result(CompletableFuture.runAsync(() -> sql.update("update lamp set name = 'job' where id = ?", key),
                        work -> new Thread(work).start()));
            }
            lamp.place = 5;
        };
        save(form, tree -> tree.root().set("name", "East"));
        assertThat(value("select concat(name, place) from lamp where id = " + key)).isEqualTo("job5");
        assertThat(calls).hasValue(2);
    }

    @Test
    void whatAHookHasWrittenIsNoConflictButWhatAJobHasWrittenMeanwhileIs() {
        UUID wing = insertWing();
        var form = result(client.open("wing-" + wing, WING));
        // The form must stay outdated.
        application.getBean(RowLinks.class).stop();
        application.getBean(Links.class).afterWingEdit = edited -> {
            application.getBean(Links.class).afterWingEdit = later -> {};
            result(CompletableFuture.runAsync(() -> sql.update("update sauna set name = 'job' where id = ?", key + 1),
                    work -> new Thread(work).start()));
            sql.update("update lamp set place = 1 where id = ?", key);
            entities.find(Hotel.Fixture.class, key).name = "hook";
            entities.find(Hotel.Fixture.class, key + 1).place = 2;
        };
        save(form, tree -> tree.root().set("name", "East"));
        assertThat(rejection(form, tree -> tree.root().array("fixtures", FixtureRow.class).remove(1)))
                .contains("row-changed");
        save(form, tree -> tree.root().array("fixtures", FixtureRow.class).remove(0));
        assertThat(sql.queryForList("select id from lamp where id = ?", key)).isEmpty();
    }

    private UUID insertWing() {
        UUID wing = UUID.randomUUID();
        sql.update("insert into wing (id, version) values (?, 0)", wing.toString());
        sql.update("insert into lamp (id, version, wing_id, name) values (?, 0, ?, 'a')", key, wing.toString());
        sql.update("insert into sauna (id, version, wing_id, name) values (?, 0, ?, 'b')", key + 1, wing.toString());
        return wing;
    }

    @Test
    void theStartWarnsOnceOfARootThatOtherCodeWouldRevert(CapturedOutput log) {
        assertThat(log.getAll().lines().filter(line -> line.contains("neither @Version nor @DynamicUpdate")))
                .singleElement().asString().contains(Booking.class.getName());
    }

    @Test
    void theCacheHasNothingOfARefusedEditAndNothingFromBeforeASavedOne() {
        var form = open(key);
        around((booking, edit, write) -> {
            edit.run();
            if (booking.room.bookings.size() > 1) {
                throw write.rejection("room", "This room is taken");
            }
        });
        assertThat(rejection(form, set("room", key + 1))).endsWith("This room is taken");
        assertThat(nightsOfRoom(key + 1)).containsExactly(1);
        assertThat(nightsOfRoom(key)).containsExactly(1);
        save(form, set("night", 2));
        assertThat(nightsOfRoom(key)).containsExactly(2);
    }

    private List<Integer> nightsOfRoom(long room) {
        try (EntityManager page = application.getBean(EntityManagerFactory.class).createEntityManager()) {
            return page.find(Room.class, room).bookings.stream().map(booking -> booking.night).toList();
        }
    }

    @Test
    void entitiesWithASecondaryTableOrATableForEachClassAreEdited() {
        UUID wing = insertWing();
        save(result(client.open("fixture-" + key, NAMED)), tree -> tree.root().set("name", "Desk"));
        var form = result(client.open("wing-" + wing, WING));
        save(form, tree -> tree.root().set("name", "East"));
        save(form, tree -> tree.root().array("fixtures", FixtureRow.class).get(1).set("name", "Steam"));
        assertThat(value("select concat(d.name, w.version, l.name, s.name) from wing w, wing_details d, lamp l, sauna s"
                + " where w.id = '" + wing + "' and w.id = d.id and w.id = l.wing_id and w.id = s.wing_id"))
                .isEqualTo("East2DeskSteam");
        save(form, tree -> tree.root().array("fixtures", FixtureRow.class).remove(1));
        assertThat(sql.queryForList("select id from sauna where id = ?", key + 1)).isEmpty();
    }

    @Test
    void anEditWaitsForTheLockOfAnyTableOfItsEntity() throws SQLException {
        sql.update("insert into guest (id, version, name) values (?, 0, 'a')", key);
        sql.update("insert into company (id) values (?)", key);
        var form = result(client.open("guest-" + key, NAMED));
        try (Connection job = sql.getDataSource().getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("update company set vat = 'job' where id = " + key);
            var deferred = Edits.deferral(form);
            form.edit(tree -> tree.root().set("name", "Inn"));
            assertThat(result(deferred).reason()).isEqualTo(LinkedTables.UNAVAILABLE);
            job.commit();
        }
        result(form.synced());
        assertThat(value("select concat(name, vat) from guest, company")).isEqualTo("Innjob");
    }
}
