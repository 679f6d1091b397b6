package dev.thalweg.spring.released;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.spring.released.Kennel.After;
import dev.thalweg.spring.released.Kennel.Before;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

/** The {@link Kennel} continues with the forms whose parts release be4556f3 has changed. Each test has its own rows. */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedPartsTest {
    private static final String RELEASE = "be4556f3";
    /* The last point of each document before the record changed. */
    private static final int BEFORE = 3;

    private ReleasedApplication application;
    private ThalwegClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        application = ReleasedApplication.start(RELEASE, folder,
                (documents, database) -> Kennel.start(After.class, documents, database));
        client = application.client();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private String row(String key) {
        return application.sql().queryForObject(
                "select concat_ws('|', name, breed, diet, gate_code, memo) from dog where id = ?", String.class, key);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a refresh has added a text and comments   | added    | Lurcher
            a field was removed, and a text emptied   | removed  | Lurcher
            the history was then erased               | erased   | Lurcher
            a restore has left a newer field and text | restored | Whippet
            """)
    void aFormHasItsValuesTextAndCommentsAndIsWritten(String state, String key, String breed) {
        try (var card = result(client.openExisting("dog-" + key, After.TYPE))) {
            assertThat(card.<After.DogForm>read(parts -> parts.form().root().value())).as(state)
                    .isEqualTo(new After.DogForm("Pippin", Optional.of(breed)));
            assertThat(card.<String>read(parts -> parts.diet().getText())).isEqualTo("No wheat, no milk");
            assertThat(card.<Integer>read(parts -> parts.comments().threads(Target.of("form", "", "name")).size()))
                    .isOne();

            save(card, parts -> parts.form().root().update(form -> new After.DogForm("Perry", form.breed())));
            save(card, parts -> parts.diet().insertText(0, "Twice a day. "));
        }
        assertThat(row(key))
                .isEqualTo("Perry|" + breed + "|Twice a day. No wheat, no milk|9902|Bites the postman twice");
    }

    @Test
    void theHistoryHasTheRemovedFieldAndText() {
        try (var earlier = result(client.openAt("dog-removed", BEFORE, Before.TYPE))) {
            assertThat(earlier.<Before.DogForm>read(parts -> parts.form().root().value()))
                    .isEqualTo(new Before.DogForm("Pippin", "9902"));
            assertThat(earlier.<String>read(parts -> parts.memo().getText())).isEqualTo("Bites the postman twice");
        }
    }

    @Test
    void aStoreWithTheScopesOfAPageSendsItsEdit(@TempDir Path store) throws Exception {
        FileSystemUtils.copyRecursively(ReleasedApplication.dataOf(RELEASE).resolve("device"), store);
        EmbeddedService service = application.context().getBean(EmbeddedService.class);
        try (ThalwegClient bob = service.client(DocumentAccess.writer("kennel", "bob"));
                SharedDocument<After.Card> card = result(bob.open("dog-stored", After.TYPE, store))) {
            result(card.synced());
        }
        assertThat(row("stored")).startsWith("Pippa|Lurcher|No wheat, no milk, no eggs|");
    }
}
