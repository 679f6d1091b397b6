package dev.thalweg.spring.hidden;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.HotelApplication;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.LinkThreads;
import dev.thalweg.spring.internal.rows.LinkedTables;
import dev.thalweg.spring.internal.rows.model.Row;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Interceptor;
import org.hibernate.type.Type;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** A link honours each of Hibernate's means to hide a row or a value, or does not start. The rows with the key 2 are hidden. */
@Tag("slow")
class HiddenDataTest {
    @EntityScan(basePackageClasses = Archive.class)
    static class Entities {}

    static class Links extends Entities {
        @Bean
        RowLink shelves() {
            return RowLink.of("shelf-", SHELF, Ordered.class, Archive.Shelf.class).allowDeleting("ordered");
        }
    }

    record Named(String name) {}

    record Child(@Identifier String id, String name) {}

    record Restricted(List<Child> restricted) {}

    record RestrictedList(List<Child> restrictedList) {}

    record RestrictedJoin(List<Child> restrictedJoin) {}

    record Soft(List<Child> soft) {}

    record Automatic(List<Child> automatic) {}

    record AutomaticList(List<Child> automaticList) {}

    record AutomaticJoin(List<Child> automaticJoin) {}

    record Discriminated(List<Child> discriminated) {}

    record RestrictedKeys(List<Long> restrictedKeys) {}

    record SoftKeys(List<Long> softKeys) {}

    record AutomaticKeys(List<Long> automaticKeys) {}

    record RestrictedSet(List<Long> restrictedSet) {}

    record AutomaticSet(List<Long> automaticSet) {}

    record RestrictedValues(List<Long> restrictedValues) {}

    record Filtered(List<Child> filtered) {}

    record FilteredList(List<Child> filteredList) {}

    record FilteredJoin(List<Child> filteredJoin) {}

    record FilteredKeys(List<Long> filteredKeys) {}

    record Papers(List<Child> papers) {}

    record SelectedList(List<Child> selectedList) {}

    record Desks(List<Child> desks) {}

    record Digits(String digits) {}

    record Payment(Digits card) {}

    record Ordered(List<Child> ordered) {}

    record Account(String account, String holder, String city) {}

    record Secrets(String userType, String jdbcType, String javaType, Account bank, List<String> typedCodes,
            List<String> convertedCodes, List<String> transformedCodes, String decrypted, String calculated,
            DayOfWeek weekday, String note, UUID token, Instant opened, Duration lease) {}

    public static class Masking implements Interceptor {
        @Override
        public boolean onLoad(Object entity, Object id, Object[] state, String[] names, Type[] types) {
            state[List.of(names).indexOf("name")] = "***";
            return true;
        }
    }

    private static final DocumentType<TypedTree<Ordered>> SHELF = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("archive", Ordered.class)));
    private static final LinkThreads THREADS = new LinkThreads(null);
    private static ConfigurableApplicationContext application;

    @BeforeAll
    static void startApplication() {
        application = HotelApplication.start(Links.class, "jdbc:h2:mem:hidden");
        JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));
        sql.update("insert into box (id, version) values (1, 0)");
        for (String table : List.of("plain", "restricted", "automatic", "filtered")) {
            sql.update("insert into " + table + " (id, version, name, hidden, box)"
                    + " values (1, 0, 'shown', false, 1), (2, 0, 'secret', true, 1)");
        }
        for (String table : List.of("selected", "masked")) {
            sql.update("insert into " + table + " (id, version, name, hidden)"
                    + " values (1, 0, 'shown', false), (2, 0, 'secret', true)");
        }
        sql.update(
                "insert into soft (id, version, name, gone, box) values (1, 0, 'shown', false, 1), (2, 0, 'secret', true, 1)");
        sql.update("insert into paper (dtype, id, version, name, hidden, box)"
                + " values ('letter', 1, 0, 'shown', false, 1), ('dossier', 2, 0, 'secret', true, 1)");
        for (String join : List.of("plain", "other", "third", "restricted", "soft", "automatic", "listed", "chosen",
                "number", "filtered")) {
            sql.update("insert into box_" + join + " (box, id) values (1, 1), (1, 2)");
        }
    }

    @AfterAll
    static void stopApplication() {
        THREADS.close();
        application.close();
    }

    private static RowLink link(Class<? extends Record> form, Class<?> entity) {
        return RowLink.of("row-", DocumentType.of(parts -> parts.tree("form", TreeTypes.of("archive", form))), form,
                entity);
    }

    private static LinkedTables start(RowLink link) {
        return new LinkedTables(LinkDefinition.of(link), application, THREADS, 60_000);
    }

    /* Returns the keys in the one list of the box, or else those of the roots. */
    private static List<String> shown(RowLink link) {
        List<Row> roots = List.copyOf(start(link)
                .load(List.of(new DocumentKey("acme", "row-1"), new DocumentKey("acme", "row-2"))).values());
        Row first = roots.getFirst();
        Stream<?> keys = LinkDefinition.of(link).record == Named.class ? roots.stream().map(Row::key)
                : first.table.children.isEmpty() ? first.elements(first.table.columns.getFirst()).stream()
                        : first.all().skip(1).map(Row::key);
        return keys.map(Object::toString).sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(classes = {Restricted.class, RestrictedList.class, RestrictedJoin.class, Soft.class, Automatic.class,
        AutomaticList.class, AutomaticJoin.class, Discriminated.class, RestrictedKeys.class, SoftKeys.class,
        AutomaticKeys.class, RestrictedSet.class, AutomaticSet.class, RestrictedValues.class})
    void aListLacksTheRowsThatAllQueriesLack(Class<? extends Record> form) {
        assertThat(shown(link(form, Archive.Box.class))).containsExactly("1");
    }

    @ParameterizedTest
    @ValueSource(classes = {Archive.Restricted.class, Archive.Soft.class, Archive.Automatic.class,
        Archive.Visible.class, Archive.Letter.class})
    void aRootThatAllQueriesLackIsMissing(Class<?> entity) {
        assertThat(shown(link(Named.class, entity))).containsExactly("1");
    }

    @Test
    void editsOfAnOrderedListKeepItsHiddenRowsAndCanDeleteSoftly() {
        JdbcTemplate sql = new JdbcTemplate(application.getBean(DataSource.class));
        sql.update("insert into shelf (id, version) values (1, 0)");
        sql.update("insert into volume (id, version, name, hidden, shelf, place)"
                + " values (1, 0, 'a', false, 1, 0), (2, 0, 'secret', true, 1, 1), (3, 0, 'b', false, 1, 2)");
        String id = application.getBean(RowLink.class).prepare(1).orElseThrow();
        try (var form = result(application.getBean(ThalwegClient.class).openExisting(id, SHELF))) {
            save(form, tree -> {
                var volumes = tree.root().array("ordered", Child.class);
                volumes.move(0, volumes.get(1));
            });
            assertThat(sql.queryForList("select name from volume where shelf = 1 order by place", String.class))
                    .containsExactly("b", "a", "secret");
            save(form, tree -> tree.root().array("ordered", Child.class).remove(0));
            assertThat(sql.queryForList("select name from volume where hidden order by id", String.class))
                    .containsExactly("secret", "b");
            List<Child> left = form.read(tree -> tree.root().value().ordered());
            assertThat(left).map(Child::name).containsExactly("a");
        }
    }

    static Stream<Arguments> bypassed() {
        return Stream.of(
                Arguments.of(Named.class, Archive.Filtered.class, "@Filter onRequest of Filtered", "onRequest"),
                Arguments.of(Filtered.class, Archive.Box.class, "@Filter onRequest of Filtered", "onRequest"),
                Arguments.of(FilteredList.class, Archive.Box.class, "@Filter onRequest of Box.filteredList",
                        "onRequest"),
                Arguments.of(FilteredJoin.class, Archive.Box.class, "@FilterJoinTable onRequest of Box.filteredJoin",
                        "onRequest"),
                Arguments.of(FilteredKeys.class, Archive.Box.class, "@Filter onRequest of Filtered", "onRequest"),
                Arguments.of(Papers.class, Archive.Box.class, "@Filter always of the subclass Dossier", "always"),
                Arguments.of(SelectedList.class, Archive.Box.class, "@SQLSelect of Box.selectedList",
                        "Box.selectedList"),
                Arguments.of(Named.class, Archive.Selected.class, "@HQLSelect of Selected", "Selected"),
                Arguments.of(Named.class, Archive.Masked.class, "@PostLoad method Masks.mask", "Masks.mask"));
    }

    @ParameterizedTest
    @MethodSource("bypassed")
    void whatALinkWouldBypassMustBeNamed(Class<? extends Record> form, Class<?> entity, String what, String name) {
        RowLink link = link(form, entity);
        assertThatIllegalArgumentException().isThrownBy(() -> start(link)).withMessageContaining(what)
                .withMessageEndingWith("allowBypassing(\"" + name + "\")");
        assertThat(shown(link.allowBypassing(name))).containsExactly("1", "2");
    }

    @Test
    void theRefusalOfAFilterNamesTheWaysOut() {
        assertThatIllegalArgumentException().isThrownBy(() -> start(link(Filtered.class, Archive.Box.class)))
                .withMessageContainingAll("none can depend on the user", "autoEnabled", "@SQLRestriction",
                        "@SoftDelete",
                        "tenantAttribute");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(link(Filtered.class, Archive.Box.class).allowBypassing("onReqest")))
                .withMessageContainingAll("'onReqest'", "[onRequest]");
    }

    @Test
    void theAttributeOfTheTenantReplacesOnlyTheFilterThatTestsIt() {
        RowLink offices = link(Desks.class, Archive.Office.class);
        assertThatIllegalArgumentException().isThrownBy(() -> start(offices)).withMessageContaining("ofFirm");
        assertThatNoException().isThrownBy(() -> start(offices.tenantAttribute("firm")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(link(Named.class, Archive.Locker.class).tenantAttribute("firm")))
                .withMessageEndingWith("allowBypassing(\"liveOfFirm\", \"ofTeam\")");
    }

    @Test
    void aCallbackThatMayOnlyFillATransientFieldCausesAWarning() {
        RowLink link = link(Named.class, Archive.Tracked.class);
        assertThat(start(link).warnings("acme")).singleElement().asString().contains("@PostLoad method Tracked.loaded");
        assertThat(start(link.allowBypassing("Tracked.loaded")).warnings("acme")).isEmpty();
    }

    @Test
    void anInterceptorOfLoadsMustBeNamed() {
        RowLink link = link(Named.class, Archive.Plain.class);
        try (var masking = HotelApplication.start(Entities.class, "jdbc:h2:mem:masked",
                "spring.jpa.hibernate.ddl-auto=none",
                "spring.jpa.properties.hibernate.session_factory.interceptor=" + Masking.class.getName())) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new LinkedTables(LinkDefinition.of(link), masking, THREADS, 60_000))
                    .withMessageEndingWith("allowBypassing(\"Masking.onLoad\")");
        }
    }

    @Test
    void eachAttributeThatCodeOfTheApplicationMayEncryptMustBeNamed() {
        List<String> paths = List.of("bank.account", "bank.holder", "convertedCodes", "decrypted",
                "javaType", "jdbcType", "transformedCodes", "typedCodes", "userType");
        RowLink link = link(Secrets.class, Vault.Safe.class);
        assertThatIllegalArgumentException().isThrownBy(() -> start(link))
                .withMessageEndingWith("allowPlainText(\"" + String.join("\", \"", paths) + "\")");
        assertThatNoException().isThrownBy(() -> start(link.allowPlainText(paths.toArray(String[]::new))));
        assertThatIllegalArgumentException().isThrownBy(() -> start(link(Named.class, Vault.Opened.class)))
                .withMessageEndingWith("allowPlainText(\"name\")");
        assertThatIllegalArgumentException().isThrownBy(() -> start(link(Payment.class, Vault.Safe.class)))
                .withMessageContainingAll("'card.digits'", "CompositeUserType");
    }
}
