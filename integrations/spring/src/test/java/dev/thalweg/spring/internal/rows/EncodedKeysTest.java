package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.platform.Failure;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.depot.Depot;
import dev.thalweg.spring.test.TestClients;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.persistence.autoconfigure.EntityScan;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Rows whose keys have characters that the id of a document cannot have. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
class EncodedKeysTest {
    record PartForm(String title) {}

    private static final DocumentType<TypedTree<PartForm>> TYPE = DocumentType
            .of(parts -> parts.tree("form", TreeTypes.of("depot", PartForm.class)));

    @EntityScan(basePackageClasses = Depot.class)
    static class Links {
        @Bean
        RowLink encoded() {
            return RowLink.of("part-", TYPE, PartForm.class, Depot.Part.class).encodeKeys();
        }

        @Bean
        RowLink plain() {
            return RowLink.of("plain-", TYPE, PartForm.class, Depot.Part.class);
        }
    }

    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient user;
    private RowLink encoded;
    private RowLink plain;

    @BeforeAll
    void start() {
        application = HotelApplication.start(Links.class, "jdbc:h2:mem:keys");
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        user = application.getBean(TestClients.class).of("ada");
        encoded = application.getBean("encoded", RowLink.class);
        plain = application.getBean("plain", RowLink.class);
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private void insert(String key) {
        sql.update("insert into part (id, version, title, grade) values (?, 0, 'Old', 'A')", key);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.B_7-c   | part-a.B_7-c
            M6 x 12   | part-M6~20x~2012
            2031/04?# | part-2031~2F04~3F~23
            Maß       | part-Ma~C3~9F
            ~20%      | part-~7E20~25
            🔩        | part-~F0~9F~94~A9
            """)
    void aRowWithAnyKeyIsEditedRefreshedAndDeleted(String key, String id) {
        insert(key);
        assertThat(encoded.documentId(key)).isEqualTo(id);
        assertThat(encoded.key(id)).contains(key);
        assertThat(encoded.prepare(key)).contains(id);
        try (var form = result(user.open(id, TYPE))) {
            save(form, tree -> tree.root().set("title", "New"));
            assertThat(sql.queryForList("select id from part where title = 'New'", String.class)).containsExactly(key);
        }
        sql.update("update part set title = 'Job' where id = ?", key);
        encoded.refresh(key);
        ThalwegClient backend = application.getBean(ThalwegClient.class);
        try (var form = result(backend.openExisting(id, TYPE))) {
            soon().until(() -> form.read(tree -> tree.root().value().title()).equals("Job"));
        }
        encoded.deleteDocument(key);
        assertThatThrownBy(() -> result(backend.openExisting(id, TYPE))).hasMessageContaining("no document");
    }

    @ParameterizedTest
    @ValueSource(strings = {"part-~41@", "part-A@", "part-~41~40", "part-A~4", "part-A~", "part-~c3~9f", "part-~C3",
        "part-~+1", "part-\u0141~40", "other-A~40"})
    void anotherSpellingIsNoIdOfAKey(String id) {
        assertThat(encoded.key(id)).isEmpty();
    }

    @Test
    void aRowHasNoSecondDocumentAndKeepsItsIdWithoutTheOption() {
        insert("A@");
        assertThat(plain.prepare("A@")).contains("plain-A@");
        assertThat(plain.key("plain-A~40")).contains("A~40");
        assertThatThrownBy(() -> result(user.open("part-A@", TYPE))).hasMessageContaining("does not exist");
        assertThatThrownBy(() -> encoded.documentId("\ud83d")).hasMessageContaining("unpaired surrogate");
    }

    @Test
    void anInvalidIdIsRefusedFinallyWithTheRule(CapturedOutput log) {
        String umlauts = "ä".repeat(33);
        insert("1/2");
        insert(umlauts);
        assertThat(refusal(plain, "1/2")).isEqualTo(Failure.permanent(403, "This record cannot be shared as "
                + "'plain-1/2': id must be printable ASCII without spaces and any of /\\?#%. Its link needs the option"
                + " encodeKeys"));
        assertThat(log).contains("RowLink.encodeKeys");
        assertThat(refusal(encoded, umlauts).message()).endsWith("id of 203 characters, the limit is 200");
        assertThat(plain.prepare("no such/row")).isEmpty();
        encoded.deleteDocument(umlauts);
    }

    private static Failure refusal(RowLink link, String key) {
        return catchThrowableOfType(ServiceException.class, () -> link.prepare(key)).failure();
    }
}
