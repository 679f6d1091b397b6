package dev.thalweg.spring.released;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.released.ReleasedMarkupTest.characters;
import static dev.thalweg.spring.released.ReleasedMarkupTest.typeAfter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.jvm.internal.LoginId;
import dev.thalweg.jvm.internal.LoginTokens;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.released.Depot.After;
import dev.thalweg.spring.released.Depot.Before;
import dev.thalweg.spring.released.Depot.Card;
import dev.thalweg.spring.released.Depot.LotRow;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@link Depot} continues with the forms that release 4bc8fcc7 has rebuilt. Each test changes only its own rows. */
@Tag("slow")
@Tag("gate")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleasedRebuildTest {
    private static final String ENCODED = "article-~C3~96l~205~2Fa";
    /* The last point of that document before its record changed. */
    private static final int BEFORE_REBUILD = 5;

    private ReleasedApplication application;
    private ThalwegClient client;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        application = ReleasedApplication.start("4bc8fcc7", folder,
                (documents, database) -> Depot.start(After.class, documents, database));
        client = application.client();
    }

    @AfterAll
    void stop() {
        application.close();
    }

    private SharedDocument<Card<After.ArticleForm>> open(String id) {
        return result(client.openExisting(id, Depot.type(After.ArticleForm.class)));
    }

    private String lastAuthor(SharedDocument<?> card) {
        return result(client.changes(card.id(), 0, card.sequenceNumber())).getLast().user().id();
    }

    private String select(String columns, String key) {
        return application.sql().queryForObject("select concat(" + columns + ", '') from article where id = ?",
                String.class, key);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the rebuild is in the log       | Öl 5/a  | lots:102 | 9  | ada
            the rebuild is in a summary     | viewed  | lots:202 | 9  | ada
            a roll-back has rebuilt it back | back    | lots:302 | 10 | thalweg#database
            it has not been rebuilt yet     | skipped | lots:402 | 8  | thalweg#database
            """)
    void aFormHasItsValuesAndCommentsAndIsWritten(String state, String key, String lot, String weight,
            String lastAuthor) {
        try (var card = open(application.context().getBean(RowLink.class).documentId(key))) {
            assertThat(lastAuthor(card)).as("the last author if " + state).isEqualTo(lastAuthor);
            assertThat(card.<After.ArticleForm>read(parts -> parts.form().root().value()))
                    .isEqualTo(new After.ArticleForm('Ü', weight, List.of(new LotRow(lot, "April"))));
            assertThat(card.<Integer>read(parts -> parts.comments().threads(Target.of("form", lot, "label")).size()))
                    .isOne();

            save(card, parts -> parts.form().root().update(form -> new After.ArticleForm('C', "11", form.lots())));
        }
        assertThat(select("grade, weight", key)).isEqualTo("C11");
    }

    @Test
    void anEncodedIdStillHasItsKeyAndItsEarlierForm() {
        assertThat(application.context().getBean(RowLink.class).key(ENCODED)).hasValue("Öl 5/a");
        try (var earlier = result(client.openAt(ENCODED, BEFORE_REBUILD, Depot.type(Before.ArticleForm.class)))) {
            assertThat(earlier.<Before.ArticleForm>read(parts -> parts.form().root().value()))
                    .isEqualTo(new Before.ArticleForm('Ü', 8L, List.of(3), List.of(new LotRow("lots:102", "April"))));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            indents   | <p class="ql-indent-1" style="padding-inline-start: 3em">Stack them up</p>
            colour    | <p>Stack them up</p>
            alignment | <p>Stack them up</p>
            """)
    void keptMarkupHasTheSameText(String key, String block) {
        try (var card = open("article-" + key)) {
            assertThat(lastAuthor(card)).as("a refresh means that the text differs").isEqualTo("ada");
            assertThat(card.<String>read(parts -> RichTexts.toHtml(parts.body().collaborative()))).contains(block);
            String stored = select("body", key);

            save(card, parts -> typeAfter(parts.body(), characters(parts.body()).indexOf("up") + 1, " here"));
            assertThat(select("body", key)).isEqualTo(stored.replace("them up", "them up here"));
        }
    }

    @Test
    @Order(1) // Another test edits the document, after which the service may write an ordinary summary.
    void summariesWithoutEditsAreNoVersions() throws Exception {
        assertThat(latestSummary("other").body()).contains("Thalweg (no edits)");
        // The token of a user would refresh the document. That adds the marks of the link, and so leads to a version.
        try (ThalwegClient backend = application.context().getBean(EmbeddedService.class).client("backend")) {
            assertThat(result(backend.versions("article-viewed"))).as("the new document, and the summary of its edits")
                    .hasSize(2);
        }
    }

    @Test
    void aLogoutStillEndsOnlyItsOwnSession() throws Exception {
        assertThat(latestSummary("logged-out").statusCode()).isEqualTo(403);
        assertThat(latestSummary("other").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> latestSummary(String session) throws Exception {
        String token = LoginTokens.sign(new TokenIssuer("depot", Depot.KEY), "article-viewed",
                JsonObject.of("id", JsonValue.of("ada")), Scopes.ALL, new LoginId(session));
        URI address = URI.create(application.context().getBean(EmbeddedService.class).address())
                .resolve("/repos/depot/commits?count=1&sha=article-viewed");
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(address).header("Authorization", "Bearer " + token).build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }
}
