package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.TypedArrayNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.DocumentTokens;
import dev.thalweg.spring.internal.rows.Quotes.LineRow;
import dev.thalweg.spring.internal.rows.Quotes.Quote;
import dev.thalweg.spring.internal.rows.Quotes.QuoteForm;
import dev.thalweg.spring.internal.rows.Quotes.RemarkRow;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.hibernate.Cache;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A link beside the application's own code: its hooks, mappings, locks and connections. */
abstract class ApplicationLinkTest extends JpaLinkTest {
    @BeforeAll
    void insertChoices() {
        sql.update("insert into label (id, tenant) values (1, 'acme'), (2, 'acme'), (3, 'acme'), (4, 'other')");
        sql.update("insert into supplier (id) values (1), (2)");
    }

    @BeforeEach
    void insertQuote() {
        insertQuote(key);
        around((quote, edit, write) -> edit.run());
    }

    private void insertQuote(long id) {
        sql.update("insert into quote (id, tenant, code, approved, total) values (?, 'acme', 'A', false, 0)", id);
    }

    private void around(RowLink.Around<Quote> hook) {
        application.getBean(Quotes.class).hook = hook;
    }

    private SharedDocument<TypedTree<QuoteForm>> openQuote(long id) {
        return result(client("ada").open("quote-" + id, Quotes.TYPE));
    }

    private QuoteForm refreshed() {
        return openQuote(key).read(tree -> tree.root().value());
    }

    private String quote(String column) {
        return sql.queryForObject("select " + column + " from quote where id = ?", String.class, key);
    }

    private List<String> select(String query) {
        return sql.queryForList("select " + query + " where quote_id = ? order by 1", String.class, key);
    }

    private static Consumer<TypedTree<QuoteForm>> set(String field, Object value) {
        return tree -> tree.root().set(field, value);
    }

    private static Consumer<TypedTree<QuoteForm>> tick(long label) {
        return tree -> tree.root().array("labels", Long.class).add(label);
    }

    private static TypedArrayNode<LineRow> lines(TypedTree<QuoteForm> tree) {
        return tree.root().array("lines", LineRow.class);
    }

    @Test
    void aHookSeesTheTableAndTheAuthorAndItsQueriesSeeTheEdit() {
        var form = openQuote(key);
        List<String> seen = new CopyOnWriteArrayList<>();
        save(form, tree -> lines(tree).add(new LineRow("l", 2, 0, List.of())));
        around((quote, edit, write) -> {
            seen.addAll(select("quantity from line"));
            edit.run();
            seen.addAll(select("quantity from line"));
        });
        save(form, tree -> lines(tree).get(0).set("quantity", 5));
        assertThat(seen).startsWith("2", "5");
        assertThat(quote("concat(total, clerk)")).isEqualTo("50ada");
        sql.update("update quote set approved = true where id = ?", key);
        assertThat(rejection(form, set("code", "B"))).isEqualTo("code row-invalid-value: This quote is approved");
        assertThat(refreshed()).returns(50L, QuoteForm::total).returns("A", QuoteForm::code);
    }

    @Test
    void nothingIsSavedUnlessAHookRunsTheEditOnceAndReturns() {
        var form = openQuote(key);
        around((quote, edit, write) -> quote.approved = true);
        assertThat(rejection(form, set("code", "B"))).startsWith("code row-not-stored");
        around((quote, edit, write) -> List.of(edit, edit).forEach(Runnable::run));
        assertThat(rejection(form, set("code", "B"))).startsWith("code row-not-stored");
        around((quote, edit, write) -> assertThat(catchThrowable(edit::run)).isNotNull());
        assertThat(rejection(form, set("code", "B").andThen(tick(4)))).endsWith("This choice is not available");
        around((quote, edit, write) -> {
            edit.run();
            throw new AccessDeniedException("secret");
        });
        assertThat(rejection(form, set("code", "B")))
                .isEqualTo("code row-access-denied: You are not permitted to make this change");
        assertThat(quote("code")).isEqualTo("A");
    }

    @Test
    void whatASetterOrHookHasMadeOfAnEditIsNoConflictButAChangeBySqlIs() {
        var form = openQuote(key);
        save(form, set("code", "b"));
        assertThat(rejection(form, set("code", "too long"))).contains("row-invalid-value");
        save(form, tree -> lines(tree).add(new LineRow("l", 2, 0, List.of())));
        save(form, tree -> lines(tree).get(0).set("quantity", 3));
        save(form, tree -> lines(tree).remove(0));
        save(form, set("code", "c"));
        assertThat(quote("concat(code, total)")).isEqualTo("C0");
        sql.update("update quote set code = 'JOB' where id = ?", key);
        save(form, tick(1));
        assertThat(rejection(form, set("code", "d"))).startsWith("code row-changed");
    }

    @Test
    void aHookThatRenumbersTheRowsReturnsNeitherOfTwoQuickRemovals() {
        var form = openQuote(key);
        save(form, tree -> List.of(1, 2, 3).forEach(n -> lines(tree).add(new LineRow("l" + n, n, 0, List.of()))));
        around((quote, edit, write) -> {
            edit.run();
            for (int i = 0; i < quote.lines.size(); i++) {
                quote.lines.get(i).quantity = i + 1;
            }
        });
        save(form, tree -> lines(tree).remove(0));
        form.disconnect();
        form.edit(tree -> lines(tree).remove(0));
        soon().until(() -> refreshed().total() == 30);
        form.connect();
        result(form.synced());
        assertThat(select("quantity from line")).containsExactly("1");
    }

    @Test
    void anOfflineValueReplacesWhatASetterHasMadeOfItsUsersValueButNotThatOfAJob() {
        var form = openQuote(key);
        save(form, set("code", "b"));
        form.disconnect();
        form.edit(enter("code", "c"));
        soon().until(() -> refreshed().code().equals("B"));
        form.connect();
        result(form.synced());
        assertThat(quote("code")).isEqualTo("C");

        form.disconnect();
        sql.update("update quote set code = 'JOB' where id = ?", key);
        soon().until(() -> refreshed().code().equals("JOB"));
        assertThat(rejection(form, enter("code", "d").andThen(tree -> form.connect()))).startsWith("null late-write");
        assertThat(quote("code")).isEqualTo("JOB");
    }

    /* Writes a field as a page's form does. */
    private static Consumer<TypedTree<QuoteForm>> enter(String field, Object value) {
        return tree -> {
            ChannelDriver.mark(tree.tree(), Marks.OF_FORM);
            tree.root().set(field, value);
            ChannelDriver.mark(tree.tree(), JsonObject.EMPTY);
        };
    }

    @Test
    void aMoveKeepsTheRootManagedAndLeavesNoOutdatedListInTheHookOrTheCache() {
        EntityManagerFactory factory = application.getBean(EntityManagerFactory.class);
        Supplier<String> counts = () -> {
            try (EntityManager entities = factory.createEntityManager()) {
                return entities.find(Clinic.Owner.class, key).visitCounts();
            }
        };
        var form = result(client("ada").open("counted-" + key, Clinic.TYPE));
        assertThat(counts.get()).isEqualTo("Leo1Max0");
        assertThat(factory.getCache().unwrap(Cache.class).containsCollection(Clinic.Pet.class.getName() + ".visits",
                Integer.valueOf(pets("id").getFirst()))).isTrue();
        save(form, content -> content.visits(1).move(0, content.visits(0).get(0)));
        assertThat(counts.get()).isEqualTo("Leo0Max1").isEqualTo(owner("unmapped"));
        save(form, content -> {
            content.pets().add(Clinic.pet("Ida"));
            content.visits(2).move(0, content.visits(1).get(0));
            content.pets().remove(1);
        });
        assertThat(counts.get()).isEqualTo("Ida1Leo0").isEqualTo(owner("unmapped"));
        assertThat(visits("v.unmapped")).containsExactly("paid");
    }

    @Test
    void theLabelsOfTwoUsersAndOfSqlAddUp() {
        var first = openQuote(key);
        var second = openQuote(key);
        second.disconnect();
        second.edit(tick(1).andThen(tick(2)));
        save(first, tick(1));
        second.connect();
        result(second.synced());
        assertThat(select("labels_id from quote_labels")).containsExactly("1", "2");
        assertThat(refreshed().labels()).containsExactlyInAnyOrder(1L, 1L, 2L);
        soon().until(() -> first.read(tree -> tree.root().value()).labels().stream().sorted().toList()
                .equals(List.of(1L, 1L, 2L)));
        sql.update("insert into quote_labels (quote_id, labels_id) values (?, 3)", key);
        save(first, set("labels", List.of(2L)));
        assertThat(select("labels_id from quote_labels")).containsExactly("2", "3");
        assertThat(sql.queryForList("select id from label")).hasSize(4);
    }

    @Test
    void aKeyIsAddedOnlyIfItsCheckPermitsThat() {
        var form = openQuote(key);
        assertThat(rejection(form, tick(4))).isEqualTo("labels row-invalid-value: This choice is not available")
                .isEqualTo(rejection(form, tick(99)));
        var unchecked = result(client("ada").open("draft-" + key, Quotes.TYPE));
        assertThat(rejection(unchecked, tick(1))).startsWith("labels row-read-only");
        assertThat(rejection(unchecked, tree -> lines(tree).add(new LineRow("l", 1, 0, List.of("1")))))
                .startsWith("lines.0.suppliers row-read-only");
        save(unchecked, tree -> lines(tree).add(new LineRow("l", 1, 0, List.of())));
        assertThat(select("labels_id from quote_labels")).isEmpty();
    }

    @Test
    void anElementCollectionKeepsUntouchedDuplicatesAndIsValidated() {
        List.of("a", "a", "b")
                .forEach(tag -> sql.update("insert into quote_tags (quote_id, tags) values (?, ?)", key, tag));
        var form = openQuote(key);
        save(form, set("tags", List.of("c", "a", "a", "c")));
        assertThat(rejection(form, set("tags", List.of("too long"))))
                .isEqualTo("tags row-invalid-value: Use at most 5 letters");
        assertThat(select("tags from quote_tags")).containsExactly("a", "a", "c");
    }

    @Test
    void aChoiceThatTwoUsersHaveTickedIsStoredOnce() {
        var form = openQuote(key);
        save(form, tree -> tree.root().array("tags", String.class).add("a"));
        save(form, tree -> tree.root().array("tags", String.class).add("a"));
        assertThat(select("tags from quote_tags")).containsExactly("a");
    }

    @Test
    void anInverseSideIsWrittenThroughItsOwnerAlsoForNewAndDeletedRows() {
        var form = openQuote(key);
        String offers = "concat(quantity, suppliers_id) from supplier_offers join line on id = offers_id";
        save(form, tree -> {
            lines(tree).add(new LineRow("l", 7, 0, List.of("1")));
            lines(tree).add(new LineRow("m", 8, 0, List.of("1", "1")));
        });
        save(form, tree -> lines(tree).get(0).set("suppliers", List.of("2")));
        assertThat(select(offers)).containsExactly("72", "81");
        assertThat(rejection(form, tree -> lines(tree).get(0).set("suppliers", List.of("x"))))
                .endsWith("not available");
        save(form, tree -> lines(tree).remove(1));
        assertThat(select(offers)).containsExactly("72");
        assertThat(sql.queryForList("select id from supplier")).hasSize(2);
    }

    @Test
    void datesAndLargeNumbersAreConverted() {
        var form = openQuote(key);
        Instant sent = Instant.parse("2030-03-04T05:06:07.089Z");
        LocalDate due = LocalDate.of(2030, 1, 2);
        save(form, set("sent", sent).andThen(set("due", due)).andThen(set("account", "9007199254740993")));
        assertThat(quote("concat(due, ' ', account)")).isEqualTo("2030-01-02 9007199254740993");
        assertThat(refreshed()).extracting(QuoteForm::sent, QuoteForm::due, QuoteForm::account).containsExactly(sent,
                due, "9007199254740993");
        assertThat(rejection(form, set("account", "12x"))).startsWith("account row-invalid-value: '12x' is not");
        assertThat(rejection(form, set("due", LocalDate.MAX))).endsWith("is not in the years 1 to 9999");
    }

    @Test
    void messagesComeFromTheBundlesOfTheApplication() {
        var form = openQuote(key);
        assertThat(rejection(form, set("code", "too long"))).endsWith(": Use at most 5 letters");
        assertThat(rejection(form, set("code", ""))).endsWith(": Enter a code");
    }

    @Test
    void aListWithSoftDeletionCanBeEmpty() {
        var form = openQuote(key);
        save(form, tree -> tree.root().array("remarks", RemarkRow.class).add(new RemarkRow("r", "Call")));
        save(form, tree -> tree.root().array("remarks", RemarkRow.class).remove(0));
        assertThat(refreshed().remarks()).isEmpty();
        assertThat(select("title from remark")).containsExactly("Call");
    }

    @Test
    void linksTakeHalfOfThePool() {
        var forms = LongStream.range(0, 7).map(index -> 1000 * key + index).mapToObj(id -> {
            insertQuote(id);
            return openQuote(id);
        }).toList();
        CompletableFuture<Boolean> resume = new CompletableFuture<>();
        around((quote, edit, write) -> {
            result(resume);
            edit.run();
        });
        try {
            var deferrals = forms.stream().map(Edits::deferral).toList();
            forms.forEach(form -> form.edit(set("code", "B")));
            deferrals.forEach(Edits::result);
            assertThat(application.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections())
                    .isEqualTo(5);
        } finally {
            resume.complete(true);
        }
        forms.forEach(form -> result(form.synced()));
    }

    @Test
    void aLockedRootDefersOnlyItsOwnForm() throws SQLException {
        var form = openQuote(key);
        try (Connection job = sql.getDataSource().getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("update quote set account = 7 where id = " + key);
            var deferred = Edits.deferral(form);
            form.edit(set("code", "B"));
            save(ada, other -> other.owner().set("city", "Newtown"));
            assertThat(result(deferred).reason()).isEqualTo(LinkedTables.UNAVAILABLE);
            job.commit();
        }
        result(form.synced());
        assertThat(quote("concat(code, account)")).isEqualTo("B7");
    }

    @Test
    void aRequestForATokenGivesUpTheLastConnectionOfThePool() throws Exception {
        EntityManagerFactory factory = application.getBean(EntityManagerFactory.class);
        List<Connection> others = new ArrayList<>();
        try (EntityManager inView = factory.createEntityManager()) {
            TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(inView));
            assertThat(inView.createQuery("select id from Label", Long.class).getResultList()).hasSize(4);
            while (others.size() < 9) {
                others.add(sql.getDataSource().getConnection());
            }
            assertThat(application.getBean(DocumentTokens.class)
                    .issue(new TestingAuthenticationToken("ada", "", "ROLE_VET"), "acme", "quote-" + key)).isNotEmpty();
            assertThat(inView.createQuery("select id from Label", Long.class).getResultList()).hasSize(4);
        } finally {
            TransactionSynchronizationManager.unbindResource(factory);
            others.forEach(JdbcUtils::closeConnection);
        }
    }

    /** Returns a query for the settings of a session that must be the same inside the link's transactions. */
    abstract String sessionSettings();

    @Test
    void aTransactionChangesNoSettingOfItsSession() {
        var form = openQuote(key);
        CompletableFuture<String> inside = new CompletableFuture<>();
        around((quote, edit, write) -> {
            edit.run();
            inside.complete(sql.queryForObject(sessionSettings(), String.class));
        });
        save(form, set("code", "B"));
        JdbcTemplate fresh = new JdbcTemplate(application.getBean(DataSourceProperties.class)
                .initializeDataSourceBuilder().type(SimpleDriverDataSource.class).build());
        assertThat(result(inside)).isEqualTo(fresh.queryForObject(sessionSettings(), String.class));
    }

    @Test
    void aSetOrHookThatDoesNotFitIsNamed() {
        record Ordered(List<String> steps) {}
        record Children(List<Long> lines) {}
        Map.of("'steps' has an @OrderColumn", RowLink.of("x-", Quotes.TYPE, Ordered.class, Quote.class),
                "'lines' needs a list or set", RowLink.of("x-", Quotes.TYPE, Children.class, Quote.class),
                "'around' is for", Clinic.link("x-").around(Quote.class, (quote, edit, write) -> edit.run()))
                .forEach((message, wrong) -> assertThatThrownBy(
                        () -> new LinkedTables(LinkDefinition.of(wrong), application, new LinkThreads(1), 1000))
                        .hasMessageContaining(message));
    }
}
