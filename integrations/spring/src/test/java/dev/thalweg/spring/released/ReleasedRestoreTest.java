package dev.thalweg.spring.released;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.EditingPeriod;
import dev.thalweg.jvm.RestoreRequest;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.released.Boarding.After;
import dev.thalweg.spring.released.Boarding.Before;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The links of {@link Boarding} continue with what release e9a8f026d has stored for restores. Each test has its own rows,
 * whose documents have a named version from before their changes.
 */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedRestoreTest {
    private static final String INEXACT = "report: the hidden markup of content that returns";
    private static final DocumentType<SharedMap> MARKS = DocumentType
            .of(parts -> parts.object("thalweg:link", SharedMap.TYPE));
    private static final DocumentType<SharedString> MEMO = DocumentType
            .of(parts -> parts.object("memo", SharedString.TYPE));

    private ReleasedApplication application;
    private ThalwegClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        application = ReleasedApplication.start("e9a8f026d", folder,
                (documents, database) -> Kennel.start(After.class, documents, database));
        client = application.client();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private SharedDocument<After.Card> open(String key) {
        return result(client.openExisting("stay-" + key, After.TYPE));
    }

    private int firstVersion(String key) {
        return result(client.namedVersions("stay-" + key)).getFirst().sequenceNumber();
    }

    private RestoreRequest restore(String key) {
        return client.restoreRequest("stay-" + key, firstVersion(key));
    }

    private String select(String columns, String key) {
        return application.sql().queryForObject("select concat_ws('|', " + columns + ", null) from stay where id = ?",
                String.class, key);
    }

    private List<String> authorsSinceFirstVersion(String key, SharedDocument<?> card) {
        return result(client.changes(card.id(), firstVersion(key), card.sequenceNumber())).stream()
                .map(edit -> edit.user().id()).toList();
    }

    @Test
    void whatARefreshHasRemovedIsOnlyInTheHistory() {
        try (var card = open("unlinked");
                var earlier = result(client.openAt(card.id(), firstVersion("unlinked"), Before.TYPE))) {
            assertThat(card.<After.StayForm>read(parts -> parts.form().root().value()))
                    .isEqualTo(new After.StayForm("PIPPIN", 6, List.of()));
            assertThat(card.<String>read(parts -> parts.aside().getText())).isEqualTo("Likes ducks");
            assertThat(result(client.<SharedString, String>read(card.id(), MEMO, SharedString::getText))).isEmpty();
            assertThat(earlier.<String>read(parts -> parts.form().root().value().gateCode().orElse("")))
                    .isEqualTo("9902");
            assertThat(earlier.<String>read(parts -> parts.memo().getText())).isEqualTo("Bites the postman");

            save(card, parts -> parts.diet().insertText(0, "Twice a day. "));
        }
        assertThat(select("diet, gate_code, memo", "unlinked"))
                .isEqualTo("Twice a day. No wheat|9902|Bites the postman");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unlinked | {"diet":"text","report":"html","memo":"unlinked"}
            vacant   | {"diet":"text","report":"html","memo":"unlinked","/gateCode":"unlinked"}
            """)
    void theMarksSayWhatIsLinked(String key, String marks) throws Exception {
        assertThat(result(client.<SharedMap, JsonValue>read("stay-" + key, MARKS, SharedMap::snapshot)))
                .isEqualTo(JsonValue.parse(marks));
    }

    @Test
    void derivedValuesNeedNoFurtherRefresh() {
        try (var card = open("derived")) {
            assertThat(card.<After.StayForm>read(parts -> parts.form().root().value()))
                    .isEqualTo(new After.StayForm("PERRY", 5, List.of()));
            assertThat(authorsSinceFirstVersion("derived", card)).containsExactly("ada", "thalweg#database");

            save(card, parts -> parts.form().root().update(form -> new After.StayForm("Tom", 5, form.charges())));
        }
        assertThat(select("name, letters", "derived")).isEqualTo("TOM|3");
    }

    private List<String> restoreCharges(String key) {
        var unused = result(restore(key).send());
        return application.sql().queryForList("select concat_ws('|', dtype, label, code) from charge where stay = ?",
                String.class, key);
    }

    @Test
    void deletedRowsReturnWithTheirEntitiesAndTheirLastReadOnlyValues() {
        // The code of the food was F1 in that version.
        assertThat(restoreCharges("deleted")).containsExactlyInAnyOrder("Charge|Food|F2", "Surcharge|Night|");
    }

    @Test
    void aRowThatWasDeletedBeforeItsRefreshReturnsWithoutItsBlankValue() {
        assertThat(restoreCharges("outdated")).containsExactly("Charge|Walk|none");
    }

    @Test
    void theHistoryMarksTheRestoreOfAVersionAndNotThatOfAField() {
        try (var card = open("restored")) {
            assertThat(card.<String>read(parts -> parts.form().root().value().name())).isEqualTo("PIPPIN");
            assertThat(card.<String>read(parts -> parts.diet().getText())).isEqualTo("Later: No wheat");
            assertThat(result(client.history(card.id())).periods()).filteredOn(EditingPeriod::restore).hasSize(1);
        }
    }

    @Test
    void removedMarkupReturns() {
        assertThat(select("report", "markup")).isEqualTo("<p class=lead>Walks</p>");

        assertThat(result(restore("markup").send()).omitted()).isEmpty();

        assertThat(select("report", "markup")).isEqualTo("<p class=lead>Walk</p><h2 id=top>Meals ${size!\"S\"}</h2>");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a user has removed it, and other code has then changed the column | sanitized | true
            other code has left no hidden markup                              | replaced  | true
            the column never had any                                          | plain     | false
            """)
    void aPreviewNamesMarkupThatCannotReturn(String state, String key, boolean isNamed) {
        assertThat(result(restore(key).preview()).omitted()).as(state)
                .isEqualTo(isNamed ? List.of(INEXACT) : List.of());
    }
}
