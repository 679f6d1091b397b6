package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.RejectedEdit;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.jvm.RestorePreview;
import dev.thalweg.jvm.RestoreRequest;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.spring.test.TestClients;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Deletions of content whose markup only the column has. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemovedMarkupTest {
    private static final String PAGE = "<p class=lead>Pump</p><h2 id=top>Motor ${size!\"S\"}</h2>";
    private static final String SIGNATURE = "<p>Sales</p>";
    private static final String INEXACT = "body: the hidden markup of content that returns";

    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.link("article-").around(Catalog.Article.class, (article, edit, write) -> {
                edit.run();
                article.body = article.body.replace("darn", "****").replace(" onclick=go()", "")
                        + (article.body.contains("Signed") ? SIGNATURE : "");
            });
        }
    }

    private Path folder;
    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private ThalwegClient user;
    private long lastKey;

    @BeforeAll
    void start(@TempDir Path data) {
        folder = data;
        application = Clinic.start(Links.class, "jdbc:h2:mem:removed;DB_CLOSE_DELAY=-1",
                "thalweg.embedded.data=" + folder);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        user = application.getBean(TestClients.class).of("ada");
    }

    @AfterAll
    void stop() {
        user.close();
        application.close();
    }

    private SharedDocument<Page> create(String body) {
        Catalog.insert(sql, ++lastKey, "", body);
        return open(lastKey);
    }

    private SharedDocument<Page> open(long key) {
        soon().ignoreExceptions().until(() -> application.getBean(RowLink.class).prepare(key).isPresent());
        return result(user.openExisting("article-" + key, Catalog.TYPE));
    }

    private String column(long key) {
        return sql.queryForObject("select body from article where id = ?", String.class, key);
    }

    private static void setBody(SharedDocument<Page> document, String html) {
        save(document, page -> RichTexts.setHtml(page.body().collaborative(), html));
    }

    private boolean isStored(long key) throws StoreException {
        EmbeddedService service = application.getBean(EmbeddedService.class);
        return ServerAccess.replicas(service.server()).store()
                .header(new DocumentKey(service.tenant(), ReservedIds.FILES + "article-" + key)) != null;
    }

    /** Each block has four positions: its marker, two letters and a line feed. */
    @ParameterizedTest
    @CsvSource({"0, 4, bc", "1, 5, bc", "3, 7, ac", "4, 8, ac", "8, 12, ab", "0, 8, c", "4, 12, a"})
    void ofEqualBlocksTheDeletedOneLosesItsMarkup(int from, int to, String remaining) {
        try (var ada = create("<p class=a>Go</p><p class=b>Go</p><p class=c>Go</p><p>Got it</p>")) {
            save(ada, page -> page.body().removeText(from, to));
            assertThat(column(lastKey)).isEqualTo(remaining.replaceAll(".", "<p class=$0>Go</p>") + "<p>Got it</p>");
        }
    }

    /** The burst also types a letter, before or after that deletion. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 4  | 15 | <p class=b>Go</p><p class=c>Go</p><p>Goxt it</p>
            1 | 5  | 7  | <p class=b>Gox</p><p class=c>Go</p><p>Got it</p>
            0 | 4  | 5  | <p class=b>xGo</p><p class=c>Go</p><p>Got it</p>
            3 | 7  | 11 | <p class=a>Go</p><p class=c>Gox</p><p>Got it</p>
            4 | 8  | 2  | <p class=a>Gxo</p><p class=c>Go</p><p>Got it</p>
            8 | 12 | 7  | <p class=a>Go</p><p class=b>Gox</p><p>Got it</p>
            0 | 8  | 11 | <p class=c>Gox</p><p>Got it</p>""")
    void thatAlsoHoldsForABurstWithOtherChanges(int from, int to, int typed, String expected) {
        for (boolean typesFirst : List.of(true, false)) {
            try (var ada = create("<p class=a>Go</p><p class=b>Go</p><p class=c>Go</p><p>Got it</p>")) {
                boolean typesBefore = typed <= from;
                save(ada, page -> {
                    if (typesFirst) {
                        page.body().insertText(typed, "x");
                        page.body().removeText(typesBefore ? from + 1 : from, typesBefore ? to + 1 : to);
                    } else {
                        page.body().removeText(from, to);
                        page.body().insertText(typesBefore ? typed : typed - (to - from), "x");
                    }
                });
                assertThat(column(lastKey)).isEqualTo(expected);
            }
        }
    }

    @Test
    void aBurstCanDeleteSeveralBlocksBesideEqualOnesAndEmptyOnes() {
        try (var ada = create("<p class=a>Go</p><p class=b>Go</p><p class=c><br></p><p class=d><br></p><p>End</p>")) {
            save(ada, page -> {
                page.body().removeText(8, 10);
                page.body().removeText(0, 4);
            });
            assertThat(column(lastKey)).isEqualTo("<p class=b>Go</p><p class=d><br></p><p>End</p>");
        }
    }

    @Test
    void aRestoreBringsItBackAfterARestartUnlessOtherCodeHasChangedTheColumn() {
        long kept = lastKey + 1;
        long sanitized = lastKey + 2;
        Map<Long, Integer> points = Map.of(kept, deleteHeading(), sanitized, deleteHeading());
        stop();
        start(folder);
        sql.update("update article set body = '<p>Pump</p>' where id = ?", sanitized);
        points.forEach((key, point) -> {
            open(key).close();
            RestoreRequest request = user.restoreRequest("article-" + key, point);
            RestorePreview preview = result(request.preview());
            assertThat(preview.omitted()).isEqualTo(key == kept ? List.of() : List.of(INEXACT));
            assertThat(result(request.confirm(preview)).omitted()).isEqualTo(preview.omitted());
        });
        assertThat(column(kept)).isEqualTo(PAGE);
        assertThat(column(sanitized)).contains("Motor").doesNotContain("top");
    }

    @Test
    void aRestoreNamesTheTextFromWhichOtherCodeHasRemovedContent() {
        try (var ada = create(PAGE)) {
            int point = ada.sequenceNumber();
            job(ada, "<p class=lead>Valve</p>");
            assertThat(result(user.restoreRequest(ada.id(), point).preview()).omitted()).containsExactly(INEXACT);
        }
        try (var ada = create("<p class=lead>Pump</p>")) {
            int point = ada.sequenceNumber();
            job(ada, "<p class=lead>Pump</p><p>Valve</p>");
            assertThat(result(user.restore(ada.id(), point)).omitted()).as("nothing returns").isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"<p class=lead>Pump</p>, true", "<p>Pump</p>, false"})
    void thatAlsoHoldsIfOtherCodeHasLeftNoHiddenMarkup(String body, boolean isNamed) {
        try (var ada = create(body)) {
            int point = ada.sequenceNumber();
            job(ada, "<p>Valve</p>");
            assertThat(result(user.restoreRequest(ada.id(), point).preview()).omitted())
                    .isEqualTo(isNamed ? List.of(INEXACT) : List.of());
        }
    }

    @Test
    void anUndoAfterOtherCodeIsReturnedOnlyIfItWouldLoseMarkup() {
        try (var ada = create(PAGE + "<p>Quiet seal</p>")) {
            delete(ada, " seal");
            delete(ada, "Motor ${size!\"S\"}");
            job(ada, column(lastKey).replace("Pump", "Valve"));
            String written = column(lastKey);

            CompletableFuture<RejectedEdit> rejected = new CompletableFuture<>();
            ada.onRejectedEdit(rejected::complete);
            assertThat(ada.undo()).isTrue();
            assertThat(result(rejected).reason()).contains("formatting that this editor does not show");
            soon().until(() -> !ada.isDirty());
            assertThat(column(lastKey)).isEqualTo(written);

            undo(ada);
            assertThat(column(lastKey)).isEqualTo(written.replace("Quiet", "Quiet seal"));
            save(ada, page -> Catalog.append(page.body(), " Motor"));
            assertThat(column(lastKey)).endsWith("seal Motor</p>");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itReturnsAfterAHookHasChangedTheColumnAndPassesThroughThatHook(boolean restarts) {
        String price = "<span class=price onclick=go()>ten</span>";
        int point;
        try (var ada = create("<p>For " + price + " euros</p><p class=end>Buy</p>")) {
            point = ada.sequenceNumber();
            delete(ada, "ten");
            save(ada, page -> Catalog.append(page.body(), ", darn"));
            soon().until(() -> ada.read(page -> page.body().getText()).contains("****"));
            if (!restarts) {
                undo(ada);
                undo(ada);
            }
        }
        if (restarts) {
            stop();
            start(folder);
            open(lastKey).close();
            var _ = result(user.restore("article-" + lastKey, point));
        }
        assertThat(column(lastKey)).startsWith("<p>For <span class=price>ten</span> euros</p><p class=end>Buy");
    }

    @Test
    void anUndoDoesNotRepeatWhatAHookHasAdded() {
        try (var ada = create("<p>For <span class=price>ten</span> euros</p><p>Signe</p>")) {
            save(ada, page -> Catalog.append(page.body(), "d"));
            String signed = column(lastKey);
            delete(ada, "ten");
            undo(ada);
            assertThat(column(lastKey)).isEqualTo(signed).contains("class=price").containsOnlyOnce(SIGNATURE);
        }
    }

    private static void delete(SharedDocument<Page> document, String words) {
        save(document, page -> {
            int at = IntStream.range(0, page.body().getLength() - words.length() + 1)
                    .filter(from -> page.body().getText(from, from + words.length()).equals(words)).findFirst()
                    .orElseThrow();
            page.body().removeText(at, at + words.length());
        });
    }

    private static void undo(SharedDocument<Page> document) {
        var _ = document.undo();
        result(document.synced());
    }

    /* The value has the word "Valve". */
    private void job(SharedDocument<Page> document, String body) {
        sql.update("update article set body = ? where id = ?", body, lastKey);
        soon().until(() -> document.read(page -> page.body().getText()).contains("Valve"));
    }

    /* Returns the point before that. */
    private int deleteHeading() {
        try (var ada = create(PAGE)) {
            int point = ada.sequenceNumber();
            setBody(ada, "<p>Pump</p>");
            setBody(ada, "<p>Pumps</p>");
            return point;
        }
    }

    @Test
    void onlyRemovedMarkupIsStoredBeforeTheEditIsSavedAndAnErasureDeletesIt() throws StoreException {
        try (var ada = create(PAGE)) {
            save(ada, page -> page.body().insertText(2, "l"));
        }
        var _ = deleteHeading();
        assertThat(isStored(lastKey)).isTrue();
        assertThat(isStored(lastKey - 1)).isFalse();
        var _ = result(application.getBean(ThalwegClient.class).eraseHistory("article-" + lastKey));
        assertThat(isStored(lastKey)).isFalse();
    }
}
