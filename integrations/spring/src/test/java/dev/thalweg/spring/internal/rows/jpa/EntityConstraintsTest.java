package dev.thalweg.spring.internal.rows.jpa;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.hotel.Hotel;
import dev.thalweg.spring.internal.rows.Catalog;
import dev.thalweg.spring.internal.rows.HotelApplication;
import dev.thalweg.spring.test.TestClients;
import jakarta.validation.constraints.Max;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.validation.beanvalidation.LocalValidatorFactoryBean;

/** Constraints in applications with other settings of Bean Validation than the default. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class EntityConstraintsTest {
    record Size(int adults, int cots) {}

    record OfferForm(int discount, String code, int opens, @Max(value = 24, message = "too late") int closes, Size beds,
            List<String> tags, List<ExtraRow> extras) {}

    record ExtraRow(@Identifier String id, String title) {}

    record Page(TypedTree<OfferForm> form, SharedString terms) {}

    private static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(
            parts.tree("form", TreeTypes.of("hotel", OfferForm.class)), parts.object("terms", SharedString.TYPE)));
    private static final String SETTING = "spring.jpa.properties.jakarta.persistence.validation.";
    private static final String OFF = SETTING + "mode=none";
    private static final String PUBLISHED = SETTING + "group.pre-update=" + Hotel.Published.class.getName();

    static class OneValidator {
        @Bean
        RowLink offers() {
            return RowLink.of("offer-", TYPE, OfferForm.class, Hotel.Offer.class).text("terms");
        }
    }

    static class TwoValidators extends OneValidator {
        @Bean
        LocalValidatorFactoryBean forPages() {
            return new LocalValidatorFactoryBean();
        }

        @Bean
        LocalValidatorFactoryBean forImports() {
            return new LocalValidatorFactoryBean();
        }
    }

    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient client;

    private void start(Class<?> beans, String... properties) {
        application = HotelApplication.start(beans, "jdbc:h2:mem:" + UUID.randomUUID(), properties);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        // Hibernate has derived these from the constraints.
        sql.execute("alter table offer alter column terms varchar(255)");
        sql.execute("alter table offer_tags alter column tags varchar(255)");
        sql.queryForList("select constraint_name from information_schema.table_constraints"
                + " where table_name = 'OFFER' and constraint_type = 'CHECK'", String.class)
                .forEach(check -> sql.execute("alter table offer drop constraint " + check));
        client = application.getBean(TestClients.class).of("ada");
    }

    @AfterEach
    void stop() {
        client.close();
        application.close();
    }

    /** Opens an offer that is valid except for some assignments. */
    private SharedDocument<Page> open(int id, String assignments) {
        sql.update("insert into offer (id, discount, code, opens, closes, adults, cots, terms)"
                + " values (?, 0, 'A', 8, 18, 1, 0, 'Prepaid.')", id);
        sql.update("update offer set " + assignments + " where id = ?", id);
        return result(client.open("offer-" + id, TYPE));
    }

    private String column(int id, String expression) {
        return sql.queryForObject("select " + expression + " from offer where id = ?", String.class, id);
    }

    private static Consumer<Page> set(String field, Object value) {
        return page -> page.form().root().set(field, value);
    }

    private static Consumer<Page> tag(String tag) {
        return page -> page.form().root().array("tags", String.class).add(tag);
    }

    private static Consumer<Page> extra(String title) {
        return page -> page.form().root().array("extras", ExtraRow.class).add(new ExtraRow(null, title));
    }

    private static Consumer<Page> type(String keys) {
        return page -> Catalog.append(page.terms(), keys);
    }

    @ParameterizedTest
    @ValueSource(strings = {OFF, SETTING + "group.pre-update="})
    void withoutHibernatesValidationChangedValuesAreChecked(String setting) {
        start(OneValidator.class, setting);
        var form = open(1, "discount = 5");
        assertThat(rejection(form, set("discount", 95))).isEqualTo("discount row-invalid-value: too high");
        assertThat(rejection(form, set("beds", new Size(0, 0)))).isEqualTo("beds.adults row-invalid-value: too few");
        assertThat(rejection(form, set("opens", 19))).isEqualTo("opens row-invalid: ordered: closes too early");
        assertThat(rejection(form, tag("long"))).isEqualTo("tags row-invalid-value: too long");
        save(form, set("opens", 19).andThen(set("closes", 20)).andThen(set("code", "LONG")));
        assertThat(column(1, "concat(discount, adults, opens, code)")).isEqualTo("5119LONG");
    }

    @Test
    void aNewRowIsCheckedWithoutTheColumnsThatItGetsLater() {
        start(OneValidator.class, OFF);
        var form = open(1, "code = 'B'");
        assertThat(rejection(form, extra(" "))).isEqualTo("extras.0.title row-invalid-value: is missing");
        save(form, extra("Spa"));
        assertThat(rejection(form, extra("Golf"))).endsWith("extras: too many");
        assertThat(sql.queryForList("select concat(title, code) from extra", String.class)).containsExactly("SpaB");
    }

    @Test
    void anUnchangedInvalidValueRejectsNothing() {
        start(TwoValidators.class, OFF);
        var form = open(1, "discount = 95, code = 'old', opens = 20, cots = 5, terms = ''");
        sql.update("insert into offer_tags (offer_id, tags) values (1, 'historic')");
        save(form, set("code", "NEW"));
        save(form, set("beds", new Size(2, 5)));
        save(form, tag("spa"));
        assertThat(rejection(form, set("discount", 94))).endsWith("too high");
        assertThat(column(1, "concat(discount, code, adults)")).isEqualTo("95NEW2");
    }

    @Test
    void aTextStaysTypableAndOneThatIsTooLongCanBeShortened(CapturedOutput log) {
        start(OneValidator.class, OFF);
        assertThat(log).contains("Offer.terms has @Pattern", "Offer.terms has @Size", "The link skips these");
        var form = open(1, "terms = 'Prepaid.'");
        save(form, page -> page.terms().removeText(1, 8));
        save(form, type("ay later"));
        assertThat(rejection(form, type(", too"))).isEqualTo("terms row-invalid-value: too long");
        var old = open(2, "terms = 'Pay at the front desk'");
        save(old, page -> page.terms().removeText(10, 16));
        assertThat(rejection(old, type("!"))).endsWith("too long");
        assertThat(column(1, "terms") + "|" + column(2, "terms")).isEqualTo("Pay later|Pay at the desk");
    }

    @ParameterizedTest
    @ValueSource(strings = {OFF, SETTING + "mode=auto"})
    void onlyTheConfiguredGroupsApply(String mode) {
        start(OneValidator.class, mode, PUBLISHED);
        var form = open(1, "discount = 5");
        assertThat(rejection(form, set("code", "LONG"))).isEqualTo("code row-invalid-value: too long");
        save(form, set("discount", 95).andThen(tag("long")));
        assertThat(column(1, "concat(discount, code)")).isEqualTo("95A");
    }

    @Test
    void withTwoValidatorsTheRecordAndSetsAreCheckedAndHibernateKeepsItsResult(CapturedOutput log) {
        start(TwoValidators.class);
        assertThat(log).contains("Offer.terms has @Pattern", "Hibernate will reject typing");
        var form = open(1, "discount = 95");
        assertThat(rejection(form, set("closes", 25))).isEqualTo("closes row-invalid-value: too late");
        assertThat(rejection(form, tag("long"))).isEqualTo("tags row-invalid-value: too long");
        assertThat(rejection(form, set("code", "B"))).isEqualTo("code row-invalid: discount: too high");
    }
}
