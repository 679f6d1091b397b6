package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Clinic.Kind;
import dev.thalweg.spring.internal.rows.Clinic.Owner;
import dev.thalweg.spring.internal.rows.Clinic.PetRow;
import dev.thalweg.spring.internal.rows.Clinic.VisitRow;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Two clients edit the forms of two owners while SQL changes, moves and deletes their rows, the database pauses, and the
 * application is killed between its two writes. Each change writes a value of its own, and triggers record all writes.
 * Both sides also change two sets. A hook counts the edits in a column of the form. It also locks a row that the owners
 * share, and then gives the edit the next number, which is unique only if its query sees all earlier edits.
 */
@Tag("processes")
class RandomLinkTest {
    private static final int STEPS = 60;
    private static final int KINDS_OF_EDITS = 9;
    private static final DocumentType<Form> TYPE = DocumentType
            .of(parts -> new Form(parts.tree("owner", TreeTypes.of("clinic", OwnerForm.class))));

    record OwnerForm(String city, String phone, @Nullable BigDecimal balance, List<String> kinds, List<String> tags,
            List<PetRow> pets) {}

    record Form(TypedTree<OwnerForm> tree) {
        TypedNode<OwnerForm> owner() {
            return tree.root();
        }

        TypedArrayNode<VisitRow> visits(int pet) {
            return owner().array("pets", PetRow.class).get(pet).array("visits", VisitRow.class);
        }
    }

    /** The application. After a line on its input, it halts when it has committed the next edit. */
    static class Application {
        private static volatile boolean armed;

        @Bean
        RowLink owners(DataSource source) {
            return RowLink.of("owner-", TYPE, OwnerForm.class, Owner.class).allowDeleting("pets.visits")
                    .readOnly("balance").allowReference("kinds", Kind.class, (kind, write) -> true)
                    .around(Owner.class, (owner, edit, write) -> {
                        edit.run();
                        JdbcTemplate sql = new JdbcTemplate(source);
                        sql.queryForList("select id from ledger for update");
                        sql.update("insert into hooks values (?, ?)", owner.id,
                                sql.queryForObject("select count(*) from hooks", Integer.class));
                        owner.balance = owner.balance == null ? BigDecimal.ONE : owner.balance.add(BigDecimal.ONE);
                        if (armed) {
                            Commits.beforeTheLinkLearns(() -> Runtime.getRuntime().halt(9));
                        }
                    });
        }

        static ConfigurableApplicationContext start(String... arguments) {
            var context = Clinic.start(Application.class, arguments[0], "thalweg.embedded.port=" + arguments[1],
                    "thalweg.embedded.data=" + arguments[2], "spring.jpa.hibernate.ddl-auto=" + arguments[3]);
            for (int owner = 1; owner <= 2 && arguments[3].equals("update"); owner++) {
                Clinic.insert(new JdbcTemplate(context.getBean(DataSource.class)), owner);
                int key = owner;
                // On a busy machine, Hibernate's first query can take longer than the link waits.
                soon().ignoreExceptions().until(() -> context.getBean(RowLink.class).prepare(key).isPresent());
            }
            return context;
        }

        public static void main(String[] arguments) throws IOException {
            start(arguments);
            System.out.println("started");
            while (System.in.read() >= 0) {
                armed = true;
                System.out.println("armed");
            }
            Runtime.getRuntime().halt(0);
        }
    }

    @TempDir
    Path folder;
    private final List<ThalwegClient> clients = new ArrayList<>();
    private final List<SharedDocument<Form>> forms = new ArrayList<>();
    private final Queue<String> returned = new ConcurrentLinkedQueue<>();
    private final AtomicInteger deferrals = new AtomicInteger();
    /* The place for which each value is meant: a column or set of an owner, or the code of a visit. */
    private final Map<String, String> places = new HashMap<>();
    /* By the value that was written in the same transaction: the pet that a visit gets, or the code of a deleted one. */
    private final Map<String, String> destinations = new HashMap<>();
    private final Map<String, String> deletions = new HashMap<>();
    private final Set<String> movedBySql = new HashSet<>();
    private final Set<String> deletedBySql = new HashSet<>();
    /* By the value that was written in the same transaction: the element that has left its set. */
    private final Map<String, String> removals = new HashMap<>();
    private long nextValue = 7_000_000_000_000L;
    private Random random;
    private JdbcTemplate sql;

    @Test
    void postgres() throws Exception {
        try (DatabaseServer server = DatabaseServer.postgres()) {
            play(server, 1, 1);
        }
    }

    @Test
    void mariaDb() throws Exception {
        try (DatabaseServer server = DatabaseServer.mariaDb(folder)) {
            play(server, 2, 0);
        }
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6})
    void furtherSeeds(int seed) throws Exception {
        try (DatabaseServer server = seed % 2 == 1 ? DatabaseServer.postgres() : DatabaseServer.mariaDb(folder)) {
            play(server, seed, 2);
        }
    }

    private void play(DatabaseServer server, int seed, int kills) throws Exception {
        random = new Random(seed);
        int port = ChildProcess.freePort();
        try (Connection connection = DriverManager.getConnection(server.url())) {
            sql = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
            for (int life = 0; life <= kills; life++) {
                String[] arguments = {server.url(), "" + port, folder.resolve("data").toString(),
                    life == 0 ? "update" : "none"};
                // The last one is not killed, and starts faster in this process.
                try (AutoCloseable application = life < kills ? fork(arguments) : Application.start(arguments)) {
                    if (life == 0) {
                        recordWrites(server.url().contains("postgres"));
                        openForms(port);
                    }
                    work();
                    if (application instanceof ChildProcess process) {
                        pause(server);
                        kill(process);
                    } else {
                        verify();
                        clients.forEach(ThalwegClient::close);
                    }
                }
            }
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        } finally {
            clients.forEach(ThalwegClient::close);
        }
    }

    private ChildProcess fork(String[] arguments) throws IOException {
        ChildProcess process = ProcessCommand.java(Stream.concat(Stream.of("-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), Application.class.getName()), Stream.of(arguments)).toList())
                .log(Files.createTempFile(folder, "application", ".log")).limit(Duration.ofMinutes(3)).start();
        process.awaitLine("started");
        return process;
    }

    private void recordWrites(boolean postgres) {
        sql.execute("create table writes (place text, earlier text, later text, source int, destination int)");
        sql.execute("create table hooks (owner_id int, serial_number int)");
        sql.execute("create table ledger as select 1 as id");
        // Each value can be a key. Edits are also made while the database pauses.
        sql.execute("insert into kind (id) values " + LongStream.range(nextValue, nextValue + 500)
                .mapToObj(value -> "('" + value + "')").collect(Collectors.joining(", ")));
        Map.of("update on owner", "(concat('city', new.id), old.city, new.city, 0, 0),"
                + " (concat('phone', new.id), old.phone, new.phone, 0, 0)",
                "insert on owner_kinds", "(concat('kinds', new.owner_id), '', new.kinds_id, 0, 0)",
                "insert on owner_tags", "(concat('tags', new.owner_id), '', new.tags, 0, 0)",
                "insert on visit", "(new.code, '', new.note, 0, new.pet_id)",
                "update on visit", "(new.code, old.note, new.note, old.pet_id, new.pet_id)",
                "delete on visit", "(old.code, old.note, null, 0, 0)").forEach((event, values) -> {
                    String name = event.replace(' ', '_');
                    String insert = "insert into writes values " + values;
                    if (postgres) {
                        sql.execute("create function " + name + "() returns trigger language plpgsql as $$ begin "
                                + insert + "; return null; end $$");
                    }
                    sql.execute("create trigger " + name + " after " + event + " for each row "
                            + (postgres ? "execute function " + name + "()" : insert));
                });
    }

    private void openForms(int port) {
        for (String user : List.of("ada", "ben")) {
            clients.add(ThalwegClient.at(ServiceEndpoint.at("http://127.0.0.1:" + port, "acme"),
                    new TokenIssuer("acme", Clinic.KEY).provider(JsonObject.of("id", JsonValue.of(user)), Scopes.ALL)));
            for (String id : List.of("owner-1", "owner-2")) {
                SharedDocument<Form> form = result(clients.getLast().openExisting(id, TYPE));
                form.onReturnedWork(work -> work.edits().forEach(edit -> returned.add(edit.operation().toJson())));
                form.onRejectedEdit(rejected -> returned.add(String.valueOf(rejected.code())));
                form.onDeferredEdit(deferred -> deferrals.addAndGet(deferred == null ? 0 : 1));
                forms.add(form);
            }
        }
    }

    private void work() {
        for (int step = 0; step < STEPS; step++) {
            if (step % 6 == 0) {
                settle();
            }
            if (random.nextInt(4) == 0) {
                changeWithSql();
            } else {
                edit(random.nextInt(KINDS_OF_EDITS));
            }
        }
        settle();
    }

    private void settle() {
        soon().until(() -> forms.stream().noneMatch(SharedDocument::isDirty));
    }

    private void pause(DatabaseServer server) throws IOException {
        int before = deferrals.get();
        edit(0);
        server.signal("STOP");
        IntStream.range(0, KINDS_OF_EDITS).forEach(this::edit);
        soon().until(() -> deferrals.get() > before);
        server.signal("CONT");
        settle();
    }

    private void kill(ChildProcess process) throws IOException {
        process.writeLine("");
        process.awaitLine("armed");
        edit(0);
        assertThat(process.awaitExit()).isEqualTo(9);
        assertThat(sql.queryForList("select note from visit", String.class)).contains("" + nextValue);
        assertThat(forms).anyMatch(SharedDocument::isDirty);
        for (int step = 0; step < KINDS_OF_EDITS; step++) {
            edit(step);
            changeWithSql();
        }
    }

    private String value(String place) {
        places.put("" + ++nextValue, place);
        return "" + nextValue;
    }

    private String value(String code, int pet) {
        String value = value(code);
        destinations.put(value, "" + pet);
        return value;
    }

    private void edit(int kind) {
        int index = random.nextInt(forms.size());
        int owner = 1 + index % 2;
        int pet = random.nextInt(2);
        int choice = random.nextInt(1000);
        forms.get(index).edit(form -> {
            TypedArrayNode<VisitRow> visits = form.visits(pet);
            if (kind <= 1 || visits.size() == 0) {
                String code = "c" + nextValue % 100_000;
                visits.add(new VisitRow(null, code, value(code, 2 * owner - 1 + pet), null));
                return;
            }
            TypedNode<VisitRow> visit = visits.get(choice % visits.size());
            String code = visit.value().code();
            switch (kind) {
                case 2 -> form.owner().set("phone", value("phone" + owner));
                case 3 -> {
                    form.visits(1 - pet).move(form.visits(1 - pet).size(), visit);
                    visit.set("note", value(code, 2 * owner - pet));
                }
                case 4 -> {
                    visits.remove(choice % visits.size());
                    form.owner().set("city", value("city" + owner));
                    deletions.put("" + nextValue, code);
                }
                case 5, 6 -> {
                    String name = kind == 5 ? "kinds" : "tags";
                    TypedArrayNode<String> set = form.owner().array(name, String.class);
                    String added = value(name + owner);
                    if (pet == 0 && set.size() > 0) {
                        removals.put(added, set.get(choice % set.size()).value());
                        set.remove(choice % set.size());
                    }
                    set.add(added);
                }
                default -> visit.set("note", value(code));
            }
        });
    }

    private void changeWithSql() {
        List<String> codes = sql.queryForList("select code from visit order by id", String.class);
        int choice = random.nextInt(1000);
        String code = codes.isEmpty() ? "" : codes.get(choice % codes.size());
        String fresh = "s" + nextValue % 100_000;
        int pet = 1 + random.nextInt(4);
        int owner = (pet + 1) / 2;
        long earlier = nextValue;
        int count;
        try {
            count = switch (random.nextInt(7)) {
                case 0 -> sql.update("update owner set phone = ? where id = ?", value("phone" + owner), owner);
                case 1 -> sql.update("update visit set note = ? where code = ?", value(code), code);
                case 2 -> sql.update("insert into visit (pet_id, code, note) values (?, ?, ?)", pet, fresh,
                        value(fresh, pet));
                case 3 -> {
                    movedBySql.add(code);
                    yield sql.update("update visit set pet_id = ?, note = ? where code = ?", pet, value(code, pet),
                            code);
                }
                case 4 -> sql.update("insert into owner_kinds (owner_id, kinds_id) values (?, ?)", owner,
                        value("kinds" + owner));
                case 5 -> sql.update("insert into owner_tags (owner_id, tags) values (?, ?)", owner,
                        value("tags" + owner));
                default -> {
                    deletedBySql.add(code);
                    yield sql.update("delete from visit where code = ?", code);
                }
            };
        } catch (ConcurrencyFailureException deadlock) {
            count = 0;
        }
        if (count == 0 && nextValue > earlier) {
            places.remove("" + nextValue);
        }
    }

    private boolean isReturned(String value) {
        return returned.stream().anyMatch(operation -> operation.contains(value));
    }

    private void verify() {
        soon().untilAsserted(() -> forms.forEach(form -> {
            int owner = form.id().endsWith("1") ? 1 : 2;
            OwnerForm shown = form.read(content -> content.owner().value());
            assertThat(shown.city() + shown.phone())
                    .isEqualTo(sql.queryForObject("select concat(city, phone) from owner where id = ?", String.class,
                            owner));
            assertThat(shown.balance()).isEqualByComparingTo(
                    sql.queryForObject("select count(*) from hooks where owner_id = ?", BigDecimal.class, owner));
            assertThat(shown.kinds()).containsExactlyInAnyOrderElementsOf(
                    sql.queryForList("select kinds_id from owner_kinds where owner_id = ?", String.class, owner));
            assertThat(shown.tags()).containsExactlyInAnyOrderElementsOf(
                    sql.queryForList("select tags from owner_tags where owner_id = ?", String.class, owner));
            assertThat(shown.pets().stream()
                    .flatMap(pet -> pet.visits().stream().map(visit -> pet.name() + visit.code() + visit.note()))
                    .toList())
                    .isEqualTo(
                            sql.queryForList("select concat(name, code, note) from visit v join pet p on p.id = pet_id"
                                    + " where owner_id = ? order by p.id, v.id", String.class, owner));
        }));
        assertThat(sql.queryForList("select code from visit", String.class)).doesNotHaveDuplicates();
        assertThat(sql.queryForList("select serial_number from hooks", Integer.class)).doesNotHaveDuplicates();
        assertThat(returned).doesNotContain(Rejected.NOT_STORED, Rejected.INVALID);

        Set<String> written = new HashSet<>();
        sql.query("select * from writes where earlier <> later or source <> destination", row -> {
            String value = row.getString("later");
            assertThat(written.add(value)).as("%s is written once, so it reverts nothing", value).isTrue();
            assertThat(row.getString("place")).as("the place of %s", value).isEqualTo(places.get(value));
            assertThat(row.getString("destination")).as("the pet of %s", value)
                    .isEqualTo(destinations.getOrDefault(value, row.getString("source")));
        });
        assertThat(places.keySet()).allMatch(value -> written.contains(value) || isReturned(value),
                "written or returned");
        assertThat(written).hasSizeGreaterThan(places.size() / 2);

        removals.keySet().retainAll(written);
        assertThat(sql.queryForList("select kinds_id from owner_kinds union all select tags from owner_tags",
                String.class)).isNotEmpty().containsExactlyInAnyOrderElementsOf(written.stream()
                        .filter(value -> places.get(value).matches("(kinds|tags).") && !removals.containsValue(value))
                        .toList());

        List<String> deleted = sql.queryForList("select place from writes where later is null", String.class);
        deletions.keySet().retainAll(written);
        assertThat(deleted).allMatch(code -> deletedBySql.contains(code) || deletions.containsValue(code));
        // The deletion of a row that has left its form has no effect.
        assertThat(deletions.values()).allMatch(code -> deleted.contains(code) || movedBySql.contains(code));
    }
}
