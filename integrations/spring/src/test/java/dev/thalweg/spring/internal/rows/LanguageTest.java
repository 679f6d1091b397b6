package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.driver.ServiceEndpoint;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.server.auth.internal.LocaleScope;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.depot.Depot;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.jdbc.core.JdbcTemplate;

/** The reasons for a page that has named its language, in an application whose own is French. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LanguageTest {
    record BinForm(Optional<@Size(max = 2) String> code, int capacity, List<String> labels) {}

    private static final DocumentType<TypedTree<BinForm>> TYPE = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("depot", BinForm.class)));

    @EntityScan(basePackageClasses = Depot.class)
    static class Links {
        @Bean
        RowLink bins() {
            return RowLink.of("bin-", TYPE, BinForm.class, Depot.Bin.class).around(Depot.Bin.class,
                    (bin, edit, write) -> {
                        edit.run();
                        if (bin.capacity == 7) {
                            throw write.rejection(null,
                                    write.locale().toLanguageTag() + " " + LocaleContextHolder.getLocale());
                        }
                    });
        }
    }

    private ConfigurableApplicationContext application;
    private ThalwegClient page;

    @BeforeAll
    void start() {
        LocaleContextHolder.setDefaultLocale(Locale.FRENCH);
        application = HotelApplication.start(Links.class, "jdbc:h2:mem:language");
        new JdbcTemplate(application.getBean(DataSource.class))
                .update("insert into bin (id, version, capacity) values (1, 0, 1)");
    }

    @AfterAll
    void stop() {
        LocaleContextHolder.setDefaultLocale(null);
        application.close();
    }

    @AfterEach
    void closePage() {
        page.close();
    }

    private SharedDocument<TypedTree<BinForm>> open(String language) {
        String token = new TokenIssuer("acme", Clinic.KEY).sign(
                application.getBean(RowLink.class).prepare(1).orElseThrow(), JsonObject.of("id", JsonValue.of("ada")),
                Stream.concat(Scopes.ALL.stream(), LocaleScope.of(language).stream()).toList());
        page = ThalwegClient.at(ServiceEndpoint.at(application.getBean(EmbeddedService.class).address(), "acme"),
                (request, outcome) -> outcome.succeeded(token));
        return result(page.openExisting("bin-1", TYPE));
    }

    @ParameterizedTest
    @CsvSource({"de-AT, muss", "en, must", "'', doit"})
    void constraintsOfTheRecordTheEntityAndItsCollectionsHaveThePagesLanguage(String language, String word) {
        var form = open(language);
        assertThat(List.of(rejection(form, tree -> tree.root().set("code", "ABC")),
                rejection(form, tree -> tree.root().set("capacity", -1)),
                rejection(form, tree -> tree.root().array("labels", String.class).add(" "))))
                .allSatisfy(reason -> assertThat(reason).contains("row-invalid-value:", word));
    }

    @ParameterizedTest
    @CsvSource({"de_CH, de-CH", "zh-Hant-TW-u-ca-roc, zh-Hant-TW", "{{lang}}, fr", "x-private, fr", "'', fr"})
    void aHookGetsThePagesLocaleAndTheHolderKeepsItsOwn(String language, String locale) {
        assertThat(rejection(open(language), tree -> tree.root().set("capacity", 7))).endsWith(": " + locale + " fr");
    }

    @Test
    void theAudienceDoesNotSeeTheLanguage() {
        open("de");
        var other = result(application.getBean(ThalwegClient.class).openExisting("bin-1",
                DocumentType.of(TYPE.schema())));
        soon().untilAsserted(() -> assertThat(other.<String>read(each -> each.audience().members().toString()))
                .contains("ada", "doc:write").doesNotContain("locale:"));
    }
}
