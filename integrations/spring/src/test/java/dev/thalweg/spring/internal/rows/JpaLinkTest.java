package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedNode;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.TenantResolver;
import dev.thalweg.spring.internal.rows.Clinic.Address;
import dev.thalweg.spring.internal.rows.Clinic.Form;
import dev.thalweg.spring.internal.rows.Clinic.Kind;
import dev.thalweg.spring.internal.rows.Clinic.Owner;
import dev.thalweg.spring.internal.rows.Clinic.OwnerForm;
import dev.thalweg.spring.internal.rows.Clinic.PetRow;
import dev.thalweg.spring.internal.rows.Clinic.Status;
import dev.thalweg.spring.internal.rows.Clinic.TaskRow;
import dev.thalweg.spring.internal.rows.Clinic.VisitRow;
import dev.thalweg.spring.test.TestClients;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The safe defaults of a link. Polls are off unless a test starts them, so that forms stay outdated. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JpaLinkTest {
    record KindForm(@Identifier String id, String label) {}

    private static final DocumentType<TypedTree<KindForm>> KIND = DocumentType
            .of(parts -> parts.tree("kind", TreeTypes.of("clinic", KindForm.class)));

    @Import(Quotes.class)
    static class Links {
        @Bean
        RowLink owners() {
            return Clinic.link("owner-").tenantAttribute("tenant").allowDeleting("pets", "pets.visits", "pets.tasks")
                    .allowReference("pets.kind", Kind.class, (kind, write) -> kind.label.equals(write.tenantId()));
        }

        @Bean
        RowLink strict() {
            return Clinic.link("strict-").tenantAttribute("tenant").readOnly("phone", "pets.tasks")
                    .allowDeleting("pets");
        }

        @Bean
        RowLink counted() {
            return Clinic.link("counted-").tenantAttribute("tenant").allowDeleting("pets").around(Owner.class,
                    (owner, edit, write) -> {
                        owner.unmapped = owner.visitCounts();
                        edit.run();
                        owner.unmapped = owner.visitCounts();
                    });
        }

        @Bean
        RowLink kinds() {
            return RowLink.of("kind-", KIND, KindForm.class, Kind.class).tenantAttribute("label");
        }

        @Bean
        TenantResolver tenants() {
            return user -> Optional.of(user.getName().endsWith("@other") ? "other" : "acme");
        }

        @Bean
        EditRule<Form> noAtlantis() {
            return EditRule.of(Clinic.TYPE, id -> id.startsWith("owner-"), edit -> {
                if (edit.after().owner().value().city().equals("Atlantis")) {
                    edit.reject("city", "No such city");
                }
            });
        }
    }

    ConfigurableApplicationContext application;
    JdbcTemplate sql;
    long key;
    SharedDocument<Form> ada;
    private DatabaseServer server;
    private RowLink link;
    private ThalwegClient backend;
    private final List<ThalwegClient> clients = new ArrayList<>();

    /** Returns null for H2. */
    abstract DatabaseServer startServer(Path folder) throws IOException;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = startServer(folder);
        application = Clinic.start(Links.class, server == null ? "jdbc:h2:mem:clinic" : server.url(),
                "thalweg.embedded.in-memory=true");
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        sql.execute("alter table owner drop constraint if exists owner_status_check");
        sql.update("insert into kind (id, label) values ('cat', 'acme'), ('secret', 'other')");
        link = application.getBean("owners", RowLink.class).forTenant("acme");
        backend = application.getBean(ThalwegTenants.class).get("acme").client();
        application.getBean(ThalwegTenants.class).create("other");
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

    @BeforeEach
    void openForm() {
        application.getBean(RowLinks.class).stop();
        Clinic.insert(sql, ++key);
        ada = open("ada", "owner-" + key);
    }

    @AfterEach
    void closeForms() {
        clients.forEach(ThalwegClient::close);
        clients.clear();
    }

    ThalwegClient client(String user) {
        clients.add(application.getBean(TestClients.class).of(user, "ROLE_VET"));
        return clients.getLast();
    }

    private SharedDocument<Form> open(String user, String id) {
        return result(client(user).open(id, Clinic.TYPE));
    }

    private void poll() {
        application.getBean(RowLinks.class).start();
    }

    private void refresh() {
        assertThat(link.prepare(key)).contains(ada.id());
        OwnerForm stored = result(backend.read(ada.id(), Clinic.TYPE, form -> form.owner().value()));
        soon().until(() -> shown().equals(stored));
    }

    private OwnerForm shown() {
        return ada.read(form -> form.owner().value());
    }

    private void set(String assignments) {
        sql.update("update owner set " + assignments + " where id = ?", key);
    }

    String owner(String column) {
        return sql.queryForObject("select " + column + " from owner where id = ?", String.class, key);
    }

    List<String> pets(String column) {
        return sql.queryForList("select " + column + " from pet where owner_id = ? order by id", String.class, key);
    }

    List<String> visits(String column) {
        return sql.queryForList("select " + column + " from visit v join pet p on p.id = pet_id where owner_id = ?"
                + " order by v.id", String.class, key);
    }

    private List<String> tasks() {
        return sql.queryForList("select concat(name, place, title) from task join pet p on p.id = pet_id"
                + " where owner_id = ? order by p.id, place", String.class, key);
    }

    @Test
    void eachEditOfAChildRaisesTheVersionOfTheRoot() {
        save(ada, form -> form.visits(0).get(0).set("note", "done"));
        assertThat(owner("concat(city, version)")).isEqualTo("Oldtown1");
        save(ada, form -> form.visits(0).remove(0));
        assertThat(owner("concat(city, version)")).isEqualTo("Oldtown2");
    }

    @Test
    void anEditKeepsWhatSqlHasWrittenAlthoughTheEntitiesAreCached() {
        save(ada, form -> form.pets().get(0).set("name", "Lea"));
        assertThat(application.getBean(EntityManagerFactory.class).getCache().contains(Owner.class, key)).isTrue();
        set("phone = '222', unmapped = 'job'");
        sql.update("update pet set unmapped = 'job' where owner_id = ?", key);
        save(ada, form -> {
            form.owner().set("city", "Newtown");
            form.pets().get(0).set("name", "Lia");
            form.visits(0).get(0).set("note", "done");
        });
        assertThat(owner("concat(city, phone, unmapped, version, editor)")).isEqualTo("Newtown222job2ada[ROLE_VET]");
        assertThat(pets("concat(name, unmapped)")).containsExactly("Liajob", "Maxjob");
    }

    @Test
    void anEditGivesWayToTheLockOfAChildAndKeepsThatTransactionsChange() throws SQLException {
        try (Connection job = sql.getDataSource().getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute("update pet set unmapped = 'job' where id = " + pets("id").getFirst());
            save(ada, form -> form.pets().get(1).set("name", "Mia"));
            var deferred = Edits.deferral(ada);
            ada.edit(form -> form.pets().get(0).set("name", "Lea"));
            soon().failFast(this::waitsForLock).until(deferred::isDone);
            statement.execute("update owner set unmapped = 'job' where id = " + key);
            job.commit();
        }
        result(ada.synced());
        assertThat(pets("concat(name, unmapped)")).startsWith("Leajob");
    }

    abstract boolean waitsForLock();

    @Test
    void aDeletionDoesNotCascadeToAChildThatIsCommittedMeanwhile() throws SQLException {
        assumeTrue(server != null, "H2 does not lock the parent of a new row");
        CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
        ada.onRejectedEdit(rejected::complete);
        try (Connection job = sql.getDataSource().getConnection(); Statement statement = job.createStatement()) {
            job.setAutoCommit(false);
            statement.execute(
                    "insert into visit (pet_id, code, note) values (" + pets("id").getLast() + ", 'b', 'booked')");
            var deferred = Edits.deferral(ada);
            ada.edit(form -> form.pets().remove(1));
            soon().until(() -> waitsForLock() || deferred.isDone());
            job.commit();
        }
        assertThat(result(rejected).code()).isEqualTo("row-changed");
        assertThat(visits("note")).contains("booked");
    }

    @Test
    void aColumnWithAThirdValueRejectsAnEditAndOneWithTheNewValueIsSkipped() {
        set("city = 'Jobtown'");
        assertThat(rejection(ada, form -> form.owner().set("city", "Newtown"))).startsWith("city row-changed");
        save(ada, form -> form.owner().set("city", "Jobtown"));
        assertThat(owner("concat(city, version)")).isEqualTo("Jobtown0");
    }

    @Test
    void constraintsRejectAValueAtItsField() {
        assertThat(rejection(ada, form -> form.owner().set("phone", "x")))
                .isEqualTo("phone row-invalid-value: needs digits");
        assertThat(rejection(ada, form -> form.owner().set("city", "x".repeat(31))))
                .isEqualTo("city row-invalid-value: This value is too long");
        assertThat(rejection(ada, form -> form.pets().get(1).set("name", "x".repeat(21))))
                .startsWith("pets.1.name row-invalid-value");
        assertThat(rejection(ada, form -> {
            form.owner().set("city", "Newtown");
            form.pets().add(Clinic.pet(""));
        })).startsWith("pets.2.name row-invalid-value");
        assertThat(owner("concat(city, phone)")).isEqualTo("Oldtown111");
    }

    @Test
    void twoInvalidColumnsAreCorrectedTogether() {
        set("city = '', phone = 'none'");
        refresh();
        assertThat(rejection(ada, form -> form.owner().set("city", "Newtown")))
                .isEqualTo("city row-invalid: phone: needs digits");
        save(ada, form -> {
            form.owner().set("city", "Newtown");
            form.owner().set("phone", "5");
        });
        assertThat(owner("concat(city, phone)")).isEqualTo("Newtown5");
    }

    @Test
    void enumsDatesAndEmbeddablesAreWrittenAndDecimalsComeBackRounded() {
        save(ada, form -> {
            form.owner().set("status", Status.CLOSED);
            form.owner().set("address", new Address("Quay", "1"));
            form.owner().set("balance", new BigDecimal("1.5"));
            form.visits(0).get(0).set("due", LocalDate.of(2030, 1, 2));
        });
        set("zip = '2'");
        save(ada, form -> form.owner().get("address", Address.class).set("street", "Pier"));
        assertThat(owner("concat(status, street, zip)")).isEqualTo("CLOSEDPier2");
        assertThat(visits("due")).containsExactly("2030-01-02");
        refresh();
        assertThat(shown().balance()).hasToString("1.5");
        save(ada, form -> form.owner().set("balance", new BigDecimal("2.345")));
        save(ada, form -> form.owner().set("balance", new BigDecimal("3.456")));
        refresh();
        assertThat(shown().balance()).hasToString("3.46");
    }

    @Test
    void aNewRowKeepsItsNodeAndComments() {
        PetRow pet = new PetRow("new", "Ida", "cat", List.of(new VisitRow("visit", "c", "first", null)), List.of());
        Target target = Target.of("owner", "new", "name");
        save(ada, form -> form.pets().add(pet));
        save(ada, form -> form.comments().add(target, "Ida", new Author("ada", "ada"), "Spelling?"));
        TypedNode<PetRow> node = ada.read(form -> form.pets().get(2));
        sql.update("update pet set name = 'Ada' where name = 'Ida' and owner_id = ?", key);
        refresh();
        assertThat(ada.<String>read(form -> node.value().name() + form.comments().threads(target).size()))
                .isEqualTo("Ada1");
        assertThat(visits("concat(tenant, kind_id, note)")).hasSize(2).endsWith("acmecatfirst");
        assertThat(rejection(ada, form -> form.pets().add(pet))).startsWith("pets row-exists");
    }

    @Test
    void readOnlyComponentsTheTenantAndUncheckedReferencesAreNotWritten() {
        SharedDocument<Form> strict = open("ada", "strict-" + key);
        assertThat(rejection(strict, form -> form.owner().set("phone", "2"))).startsWith("phone row-read-only");
        assertThat(rejection(strict, form -> form.owner().set("tenant", "other"))).startsWith("tenant row-read-only");
        assertThat(rejection(strict, form -> form.tasks(0).add(new TaskRow("t", "t"))))
                .startsWith("pets.0.tasks row-read-only");
        assertThat(rejection(strict, form -> form.pets().get(0).set("kind", "cat")))
                .startsWith("pets.0.kind row-read-only");
        assertThat(rejection(strict, form -> form.pets().add(new PetRow("p", "Ida", "cat", List.of(), List.of()))))
                .startsWith("pets.2.kind row-read-only");
        assertThat(rejection(ada, form -> form.pets().get(0).set("kind", "secret")))
                .isEqualTo(rejection(ada, form -> form.pets().get(0).set("kind", "unknown")));
        save(ada, form -> form.pets().get(1).set("kind", "cat"));
        assertThat(pets("kind_id")).containsExactly(null, "cat");
    }

    @Test
    void deletingIsAnOptionOfEachList() {
        SharedDocument<Form> strict = open("ada", "strict-" + key);
        assertThat(rejection(strict, form -> form.visits(0).remove(0))).startsWith("pets.0.visits row-read-only");
        assertThat(rejection(strict, form -> form.pets().remove(0))).startsWith("pets.0.visits row-read-only");
        save(strict, form -> form.pets().remove(1));
        assertThat(pets("name")).containsExactly("Leo");
    }

    @Test
    void aDeletionIsRejectedIfTheRowOrItsChildrenDiffer() {
        sql.update("insert into visit (pet_id, code, note) values (" + pets("id").getLast() + ", 'b', 'booked')");
        sql.update("update visit set note = 'changed' where code = ?", "first" + key);
        assertThat(rejection(ada, form -> form.pets().remove(1))).startsWith("pets.1 row-changed");
        assertThat(rejection(ada, form -> form.pets().remove(0))).startsWith("pets.0.visits.0 row-changed");
        assertThat(visits("note")).containsExactly("changed", "booked");
    }

    @Test
    void undoInsertsADeletedRowAgain() {
        PetRow leo = shown().pets().getFirst();
        save(ada, form -> form.pets().remove(0));
        assertThat(visits("note")).isEmpty();
        assertThat(ada.undo()).isTrue();
        result(ada.synced());
        refresh();
        assertThat(shown().pets()).hasSize(2).contains(leo);
        assertThat(visits("name")).containsExactly("Leo");
    }

    @Test
    void aRestoreWritesValuesButNeitherDeletesUnmappedDataNorRevivesRowsThatSqlHasDeleted() {
        save(ada, form -> form.owner().set("city", "First"));
        int point = ada.sequenceNumber();
        save(ada, form -> form.owner().set("city", "Second"));
        result(backend.restore(ada.id(), point));
        assertThat(owner("city")).isEqualTo("First");
        sql.update("delete from pet where name = 'Max' and owner_id = ?", key);
        refresh();
        save(ada, form -> form.pets().add(Clinic.pet("Ida")));
        assertThat(result(backend.restore(ada.id(), point)).omitted()).containsExactlyInAnyOrder(
                "owner: the field pets, which lacks a row that other code has deleted or moved away",
                "owner: the field pets.1, which was added since, and would take data with it that the form lacks");
        assertThat(pets("name")).containsExactly("Leo", "Ida");
    }

    @Test
    void aMoveKeepsTheKeyAndUnmappedColumnsAlsoIfTheFormerParentIsDeleted() {
        List<String> before = visits("concat(v.id, v.unmapped)");
        save(ada, form -> {
            form.visits(1).move(0, form.visits(0).get(0));
            form.pets().remove(0);
        });
        assertThat(visits("name")).containsExactly("Max");
        assertThat(visits("concat(v.id, v.unmapped)")).isEqualTo(before);
    }

    @Test
    void onlyAListWithAnOrderColumnIsReordered() {
        assertThat(rejection(ada, form -> form.pets().move(0, form.pets().get(1)))).startsWith("pets row-read-only");
        List.of("c", "b", "a").forEach(id -> save(ada, form -> form.tasks(0).add(0, new TaskRow(id, id))));
        save(ada, form -> form.tasks(0).move(0, form.tasks(0).get(2)));
        assertThat(tasks()).containsExactly("Leo0c", "Leo1a", "Leo2b");
        save(ada, form -> form.tasks(1).move(0, form.tasks(0).get(1)));
        save(ada, form -> form.tasks(0).remove(0));
        assertThat(tasks()).containsExactly("Leo0b", "Max0a");
        save(ada, form -> form.tasks(0).move(0, form.tasks(1).get(0)));
        assertThat(tasks()).containsExactly("Leo0a", "Leo1b");
    }

    @Test
    void aRowThatSqlHasMovedToAnotherOwnerIsNotWritten() {
        Clinic.insert(sql, -key);
        sql.update("update pet set owner_id = ? where owner_id = ?", -key, key);
        assertThat(rejection(ada, form -> form.pets().get(0).set("name", "Lea"))).startsWith("pets.0.name row-missing");
        assertThat(rejection(ada, form -> form.pets().remove(1))).contains("row-missing");
        assertThat(sql.queryForList("select name from pet where owner_id = ? order by id", String.class, -key))
                .containsExactly("Leo", "Max", "Leo", "Max");
    }

    @Test
    void rulesRunFirstAndOnlyRefreshesSkipThem() {
        for (SharedDocument<Form> document : List.of(result(backend.open(ada.id(), Clinic.TYPE)),
                open("thalweg#database", ada.id()))) {
            assertThat(rejection(document, form -> form.owner().set("city", "Atlantis"))).endsWith("No such city");
            save(document, form -> form.pets().add(Clinic.pet("Ida")));
            document.close();
        }
        assertThat(owner("city") + pets("name")).isEqualTo("Oldtown[Leo, Max, Ida, Ida]");
        set("city = 'Atlantis'");
        refresh();
        assertThat(shown().city()).isEqualTo("Atlantis");
        assertThat(result(backend.changes(ada.id(), 0, ada.sequenceNumber())).getLast().toString())
                .contains("name=Database");
    }

    @Test
    void onlyTheLinkCreatesDocumentsForAuthorizedUsersAndUnderOneSpelling() {
        for (String id : List.of("owner-0" + key, "owner-+" + key, "owner-", "owner-x", "owner-9999", "kind-CAT")) {
            assertThatThrownBy(() -> open("ada", id)).hasMessageContaining("does not exist");
        }
        assertThatThrownBy(() -> open("stranger", "strict-" + key)).hasMessageContaining("no access");
        OwnerForm content = shown();
        assertThatThrownBy(
                () -> result(backend.open("strict-" + key, Clinic.TYPE, form -> form.tree().initialize(content))))
                .hasMessageContaining("RowLink.prepare");
        KindForm cat = result(client("ada").read("kind-cat", KIND, tree -> tree.root().value()));
        assertThat(cat).isEqualTo(new KindForm("cat", "acme"));
    }

    @Test
    void aTenantNeitherLoadsNorPollsNorWritesTheRowsOfAnother() {
        assertThatThrownBy(() -> open("eve@other", ada.id())).hasMessageContaining("does not exist");
        set("tenant = 'other', phone = '999'");
        assertThat(rejection(ada, form -> form.owner().set("city", "Newtown"))).contains("row-missing");
        save(open("eve@other", ada.id()), form -> form.pets().add(Clinic.pet("Ida")));
        assertThat(sql.queryForList("select tenant_id from thalweg_row_keys where document_id = ?", String.class,
                ada.id()))
                .containsExactly("other");
        poll();
        assertThatThrownBy(() -> result(ada.closed())).hasMessageContaining("does not exist");
        assertThat(result(backend.read(ada.id(), Clinic.TYPE, form -> form.owner().value())).phone()).isEqualTo("111");
        assertThatThrownBy(() -> application.getBean("owners", RowLink.class).refresh(key))
                .hasMessageContaining("forTenant");
    }

    @Test
    void onlyAnExplicitCallDeletesTheDocumentOfAMissingRoot() {
        save(ada, form -> form.comments().add(Target.DOCUMENT, "", new Author("ada", "ada"), "Call back"));
        save(ada, form -> form.pets().remove(0));
        sql.update("delete from pet where owner_id = ?", key);
        sql.update("delete from owner where id = ?", key);
        assertThat(link.prepare(key)).isEmpty();
        Clinic.insert(sql, key);
        assertThat(open("ben", ada.id()).<Integer>read(form -> form.comments().threads().size())).isOne();
        closeForms();
        link.deleteDocument(key);
        assertThat(sql.queryForList("select 1 from thalweg_row_keys where document_id = ?", ada.id())).isEmpty();
        assertThat(open("ben", ada.id()).<Integer>read(form -> form.comments().threads().size())).isZero();
    }

    @Test
    void aLockedDocumentIsRefreshedWhenItIsUnlocked() {
        result(backend.lock(ada.id()));
        set("city = 'Jobtown'");
        poll();
        refresh();
        assertThat(shown().city()).isEqualTo("Oldtown");
        result(backend.unlock(ada.id()));
        soon().until(() -> shown().city().equals("Jobtown"));
    }

    @Test
    void unreadableRowsAreReportedAndDoNotStopOtherForms() {
        Clinic.insert(sql, -key);
        Clinic.insert(sql, 1000 + key);
        SharedDocument<Form> unknownStatus = open("ben", "owner-" + -key);
        SharedDocument<Form> healthy = open("ben", "owner-" + (1000 + key));
        set("phone = null");
        assertThat(rejection(ada, form -> form.owner().set("city", "Newtown"))).startsWith("phone row-unreadable");
        sql.update("update owner set status = 'LOST' where id = ?", -key);
        sql.update("update owner set city = 'Jobtown' where id = ?", 1000 + key);
        poll();
        assertThatThrownBy(() -> result(ada.closed())).hasMessageContaining("phone is empty");
        assertThatThrownBy(() -> result(unknownStatus.closed())).hasMessageContaining("cannot be read");
        soon().until(() -> healthy.read(form -> form.owner().value()).city().equals("Jobtown"));
        HealthIndicator health = application.getBean(HealthIndicator.class);
        assertThat(health.health().toString()).contains("DEGRADED", ada.id(), "phone is empty", unknownStatus.id());
        sql.update("update owner set status = null, phone = '1' where abs(id) = ?", key);
        soon().until(() -> health.health().getStatus().getCode().equals("UP"));
    }

    @Test
    void aRefreshRunsAfterTheCommit() {
        new TransactionTemplate(application.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
            link.refresh(key);
            // This takes longer than a refresh that had begun at once.
            refresh();
            set("city = 'Jobtown'");
        });
        soon().until(() -> shown().city().equals("Jobtown"));
    }

    @Test
    void aComponentOrOptionThatCannotBeMappedIsNamed() {
        record Unknown(String town) {}
        record WrongType(int city) {}
        record Nameless(String name) {}
        record WithoutIdentifier(List<Nameless> pets) {}
        Function<Class<?>, RowLink> of = record -> RowLink.of("x-", Clinic.TYPE, record, Owner.class);
        Map.of("'town' is no attribute", of.apply(Unknown.class),
                "'city' is a java.lang.Integer", of.apply(WrongType.class),
                "'pets' needs rows with an @Identifier", of.apply(WithoutIdentifier.class),
                "'pets.nam' is none of", Clinic.link("x-").readOnly("pets.nam"),
                "'pets' has no @OrderColumn", Clinic.link("x-").allowReordering("pets"),
                "'customer' is no attribute", Clinic.link("x-").tenantAttribute("customer"))
                .forEach((message, wrong) -> assertThatThrownBy(
                        () -> new LinkedTables(LinkDefinition.of(wrong), application, new LinkThreads(1), 1000))
                        .hasMessageContaining(message));
    }
}
