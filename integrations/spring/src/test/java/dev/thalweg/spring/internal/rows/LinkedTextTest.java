package dev.thalweg.spring.internal.rows;

import static dev.thalweg.spring.internal.rows.Catalog.append;
import static dev.thalweg.spring.internal.rows.Edits.rejection;
import static dev.thalweg.spring.internal.rows.Edits.result;
import static dev.thalweg.spring.internal.rows.Edits.save;
import static dev.thalweg.spring.internal.rows.Edits.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Catalog.Article;
import dev.thalweg.spring.internal.rows.Catalog.ArticleForm;
import dev.thalweg.spring.internal.rows.Catalog.Page;
import dev.thalweg.spring.internal.rows.text.HtmlText;
import dev.thalweg.spring.test.TestClients;
import dev.thalweg.text.TextEdit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.FileSystemUtils;

/** Shared texts in columns that other code also writes. {@link RandomTextTest} has crashes and several instances. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LinkedTextTest {
    private static final String DATABASE = "jdbc:h2:mem:texts;DB_CLOSE_DELAY=-1";
    private static final Author ADA = new Author("ada", "ada");
    private static final DocumentType<SharedString> WITH_SUMMARY = DocumentType.of(parts -> {
        Catalog.form(parts);
        return parts.object("summary", SharedString.TYPE);
    });
    private static volatile Runnable inWrite = () -> {};

    static class EarlierRelease {
        @Bean
        RowLink articles() {
            return RowLink.of("article-", DocumentType.of(Catalog::form), ArticleForm.class, Article.class);
        }
    }

    static class Links {
        @Bean
        RowLink articles() {
            return Catalog.hooked("article-").around(Article.class, (article, edit, write) -> {
                inWrite.run();
                edit.run();
            });
        }

        @Bean
        RowLink kept() {
            return Catalog.link("kept-");
        }

        @Bean
        RowLink lenient() {
            return Catalog.link("lenient-").allowSimplifying("body");
        }

        @Bean
        RowLink simplified() {
            return Catalog.link("simplified-").allowSimplifying("body").readOnly("notes");
        }
    }

    private final List<SharedDocument<?>> opened = new ArrayList<>();
    private ConfigurableApplicationContext application;
    private JdbcTemplate sql;
    private RowLink link;
    private ThalwegClient user;
    private ThalwegClient backend;
    private long key;

    @BeforeAll
    void start(@TempDir Path folder) {
        String data = "thalweg.embedded.data=" + folder;
        try (var earlier = Clinic.start(EarlierRelease.class, DATABASE, data)) {
            Catalog.insert(new JdbcTemplate(earlier.getBean(DataSource.class)), 0, "Old notes", "<p>Old body</p>");
            soon().ignoreExceptions().until(() -> earlier.getBean(RowLink.class).prepare(0).isPresent());
        }
        application = Clinic.start(Links.class, DATABASE, data);
        sql = new JdbcTemplate(application.getBean(DataSource.class));
        link = application.getBean("articles", RowLink.class);
        user = application.getBean(TestClients.class).of("ada");
        backend = application.getBean(ThalwegClient.class);
    }

    @AfterEach
    void closeDocuments() {
        inWrite = () -> {};
        opened.forEach(SharedDocument::close);
        opened.clear();
    }

    @AfterAll
    void stop() {
        user.close();
        application.close();
    }

    private SharedDocument<Page> create(String notes, String body) {
        Catalog.insert(sql, ++key, notes, body);
        return open(user, "article-" + key);
    }

    private SharedDocument<Page> open(ThalwegClient client, String id) {
        SharedDocument<Page> document = result(client.openExisting(id, Catalog.TYPE));
        opened.add(document);
        return document;
    }

    private String column(String name) {
        return sql.queryForObject("select " + name + " from article where id = ?", String.class, key);
    }

    private void job(String assignments) {
        sql.update("update article set " + assignments + " where id = ?", key);
    }

    private static void awaitTexts(SharedDocument<Page> document, String expected) {
        soon().untilAsserted(() -> assertThat(texts(document)).isEqualTo(expected));
    }

    private static String texts(SharedDocument<Page> document) {
        return document.read(page -> page.notes().getText() + "|" + page.body().getText().strip());
    }

    private static String name(SharedDocument<Page> document) {
        return document.read(page -> page.form().root().value().name());
    }

    @Test
    void onlyAnEditOfATextWritesItsColumn() {
        var ada = create("one\r\ntwo", "A <b>strong</b> pump");
        assertThat(texts(ada)).isEqualTo("one\ntwo|A strong pump");
        save(ada, page -> page.comments().add(page.body(), "strong", ADA, "Is it?"));
        assertThat(column("version")).isEqualTo("0");
        save(ada, page -> page.form().root().set("name", "Valve"));
        assertThat(column("notes")).isEqualTo("one\r\ntwo");
        save(ada, page -> append(page.notes(), "!"));
        assertThat(column("concat(notes, body, author)")).isEqualTo("one\ntwo!A <b>strong</b> pumpacme/ada");
        save(ada, page -> append(page.body(), "!"));
        assertThat(column("body")).isEqualTo("A <b>strong</b> pump!");
    }

    @Test
    void nullIsEmptyAndAnEmptiedTextWritesNoMarkup() {
        var ada = create(null, null);
        save(ada, page -> RichTexts.setHtml(page.body().collaborative(), "<p></p>"));
        assertThat(column("body")).isNull();
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> append(text, "a")));
        assertThat(column("notes || body")).isEqualTo("a<p>a</p>");
        assertThat(ada.undo()).isTrue();
        result(ada.synced());
        assertThat(column("notes || body")).isEmpty();
    }

    @Test
    void aBurstIsOneTransaction() {
        var ada = create("", "");
        AtomicInteger writes = new AtomicInteger();
        inWrite = writes::incrementAndGet;
        save(ada, page -> append(page.notes(), "A"));
        ada.edit(page -> page.setTypingInterval(10_000));
        " pump".chars().forEach(each -> ada.edit(page -> append(page.notes(), Character.toString(each))));
        assertThat(ada.isDirty()).isTrue();
        result(ada.synced());
        assertThat(column("notes")).isEqualTo("A pump");
        assertThat(writes).hasValue(2);
    }

    @Test
    void theChangesOfAJobAndOfAUserBothStay() {
        var ada = create("A red pump", "<p>A red pump</p>");
        job("notes = 'The red pump', body = '<p>The red pump</p>'");
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> append(text, " here")));
        assertThat(column("notes || body")).isEqualTo("The red pump here<p>The red pump here</p>");
        ada.disconnect();
        ada.edit(page -> page.notes().replaceText(4, 7, "blue"));
        job("notes = replace(notes, 'red', 'pink')");
        ada.connect();
        result(ada.synced());
        assertThat(column("notes")).matches("The (bluepink|pinkblue) pump here");
    }

    @Test
    void aUserCommentsOnlyUnderTheirOwnName() {
        assertThat(rejection(create("Quiet motor", ""),
                page -> page.comments().add(page.notes(), "motor", new Author("bob", "bob"), "Approved")))
                .contains("You may only comment with");
    }

    @Test
    void commentsAndSuggestionsSurviveAJobAndStayOutOfTheColumn() {
        var ada = create("A red steel pump", "<p>A red steel pump</p>");
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> {
            page.comments().add(text, "steel", ADA, "Which?");
            Suggestions.by(ADA, text).apply(List.of(new TextEdit.Retain(Catalog.end(text) - 10),
                    new TextEdit.Insert("new ", JsonObject.EMPTY)));
        }));
        assertThat(column("version")).isEqualTo("0");
        job("notes = 'The red steel valve', body = '<p>The red steel valve</p>'");
        awaitTexts(ada, "The red new steel valve|The red new steel valve");
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> {
            var thread = page.comments().threads(text).getFirst();
            assertThat(text.getText(thread.from(), thread.to())).isEqualTo("steel");
            Suggestions.accept(text, Suggestions.list(text).getFirst().id());
        }));
        assertThat(column("notes || body")).isEqualTo("The red new steel valve<p>The red new steel valve</p>");
    }

    @Test
    void anotherColumnArrivesDuringTypingWithoutAPause() {
        var ada = create("", "");
        var reader = open(user, ada.id());
        AtomicBoolean typing = new AtomicBoolean(true);
        AtomicInteger keys = new AtomicInteger(1);
        // The next key is on its way before the last one is stored.
        inWrite = () -> {
            if (typing.get()) {
                keys.incrementAndGet();
                ada.edit(page -> append(page.notes(), "a"));
            }
        };
        ada.edit(page -> append(page.notes(), "a"));
        job("name = 'Valve'");
        soon().until(() -> name(reader).equals("Valve"));
        typing.set(false);
        soon().until(() -> !ada.isDirty() && column("notes").length() == keys.get());
    }

    @Test
    void editorsShowWhatAHookHasMadeOfTheirWordsAndKeepTheirSpaces() {
        var ada = create("A", "<p>A</p>");
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> append(text, " darn good ")));
        int typed = ada.sequenceNumber();
        String version = column("version");
        assertThat(column("notes || body")).isEqualTo("A **** good<p>A **** good </p>");
        awaitTexts(ada, "A **** good |A **** good");
        assertThat(column("version")).isEqualTo(version);
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> append(text, "pump")));
        assertThat(column("notes || body")).isEqualTo("A **** good pump<p>A **** good pump </p>");
        try (var earlier = result(backend.openAt(ada.id(), typed, Catalog.TYPE))) {
            assertThat(earlier.<String>read(page -> page.notes().getText())).isEqualTo("A darn good ");
        }
    }

    @Test
    void keptMarkupSurvivesTypingAJobAndASuggestion() {
        String rest = "<!--more--><figure id=seal><img class='left' src=\"/a.png\"></figure>\r\n<ul><li>Ring</li></ul>";
        Catalog.insert(sql, ++key, "", "<p class=lead>A pump</p>" + rest);
        var ada = open(user, "kept-" + key);
        assertThat(ada.canEdit("body")).isTrue();
        save(ada, page -> page.body().insertText(7, "s "));
        assertThat(column("body")).isEqualTo("<p class=lead>A pumps</p>" + rest);
        job("body = replace(body, '>A ', '><b class=new>Two</b> ')");
        soon().until(() -> texts(ada).contains("Two"));
        save(ada, page -> Suggestions.by(ADA, page.body())
                .apply(List.of(new TextEdit.Retain(11), new TextEdit.Insert("<here>", JsonObject.EMPTY))));
        assertThat(column("body")).doesNotContain("here");
        save(ada, page -> Suggestions.accept(page.body(), Suggestions.list(page.body()).getFirst().id()));
        assertThat(column("body")).isEqualTo("<p class=lead><b class=new>Two</b> pumps &lt;here&gt;</p>" + rest);
    }

    private SharedDocument<Page> kept(String body) {
        Catalog.insert(sql, ++key, "", body);
        return open(user, "kept-" + key);
    }

    private static void setBody(SharedDocument<Page> document, String html) {
        save(document, page -> RichTexts.setHtml(page.body().collaborative(), html));
    }

    @Test
    void undoBringsBackTheMarkupAfterAColleagueHasTyped() {
        String value = "<div class=row><h2 id=top>Pump</h2><p class=lead>Quiet motor</p></div><p>End</p>";
        var ada = kept(value);
        setBody(ada, "<p>x</p>");
        setBody(ada, "");
        assertThat(column("body")).isEmpty();
        setBody(ada, "<h2>Pump</h2><p>Quiet motor</p><p>End</p>");
        assertThat(column("body")).isEqualTo(value);

        setBody(ada, "<h2>Pump</h2><p>End</p>");
        try (ThalwegClient other = application.getBean(TestClients.class).of("bob");
                var bob = result(other.openExisting(ada.id(), Catalog.TYPE))) {
            save(bob, page -> append(page.body(), "s"));
        }
        soon().until(() -> texts(ada).endsWith("Ends"));
        assertThat(ada.undo()).isTrue();
        result(ada.synced());
        assertThat(column("body")).isEqualTo(value.replace("End", "Ends"));
    }

    @Test
    void removedMarkupIsForgottenAfterAJobOrAnErasure() {
        String value = "<p>Pump</p><h2 id=top>Motor</h2>";
        var ada = kept(value);
        setBody(ada, "<p>Pump</p>");
        job("body = '<p>Valve</p>'");
        awaitTexts(ada, "|Valve");
        setBody(ada, "<p>Pump</p><h2>Motor</h2>");
        assertThat(column("body")).doesNotContain("top");

        var erased = kept(value);
        setBody(erased, "<p>Pump</p>");
        result(backend.eraseHistory(erased.id()));
        setBody(open(user, erased.id()), "<p>Pump</p><h2>Motor</h2>");
        assertThat(column("body")).contains("Motor").doesNotContain("top");
    }

    @Test
    void anEditThatBreaksATemplateTagIsRejectedUnlessTheTextMayBeSimplified() {
        String value = "<p class=a><#if a>one</p></#if><p>two</p>";
        String joined = "<p>&lt;#if a>onetwo</p>";
        assertThat(rejection(kept(value), page -> RichTexts.setHtml(page.body().collaborative(), joined)))
                .endsWith("because it would also change or move the template tag </#if>");
        setBody(open(user, "lenient-" + key), joined);
        assertThat(column("body")).isEqualTo("<p class=a><#if a>onetwo</p></#if>");
    }

    @Test
    void aPasteThatWouldBreakATemplateIsRejectedAfterItsCutHasLeftNoOtherMarkup() {
        var ada = kept("<p>Dear ${name!\"reader\"},</p>\n<p>Regards</p>");
        setBody(ada, "<p>Dear ,</p><p>Regards</p>");
        assertThat(rejection(ada,
                page -> RichTexts.setHtml(page.body().collaborative(),
                        "<p>Dear ,</p><p>Regards ${name!\"reader\"}</p>")))
                .contains("the template tag ${name!\"reader\"} would no longer work");
        assertThat(rejection(kept("<p><#if a>one</#if></p>"), page -> page.body().removeText(1, 8)))
                .contains("it would leave the template tag </#if> without the tag that begins its section");
        setBody(open(user, "lenient-" + key), "<p>one</p>");
        assertThat(column("body")).isEqualTo("<p>one</#if></p>");
    }

    @Test
    void aRestoreBringsBackTheMarkupThatAColleagueHasRemoved() {
        String value = "<div class=row><h2 id=t>Pump</h2><p class=lead>Quiet motor</p></div>";
        var ada = kept(value);
        save(ada, page -> append(page.notes(), "Approved"));
        int version = ada.sequenceNumber();
        setBody(ada, "<p>x</p>");
        assertThat(result(backend.restore(ada.id(), version)).omitted()).isEmpty();
        assertThat(column("body")).isEqualTo(value);
    }

    @Test
    void aTextWithoutTheIndentsOfItsColumnNeedsNoRefresh() {
        String value = "<p style=\"padding-left: 40px\">Quiet motor</p>";
        HtmlText kept = new HtmlText();
        assertThat(kept.normalize(value)).contains("ql-indent-1");
        assertThat(kept.standsFor("<p>Quiet motor</p>", value)).isTrue();
        assertThat(kept.standsFor("<p>Loud motor</p>", value)).isFalse();
    }

    @Test
    void onlyATextThatIsTooDeepOrTooLargeIsReadOnly() {
        String deep = "<div>".repeat(300) + "Deep <b>pump</b>" + "</div>".repeat(300);
        Catalog.insert(sql, ++key, "", deep);
        for (String prefix : List.of("kept-", "article-", "simplified-")) {
            assertThat(application.getBean(RowLinks.class).prepare(null, prefix + key, Scopes.ALL, false))
                    .contains("part:too-large:body").doesNotContain("part:write:body");
            var ada = open(user, prefix + key);
            assertThat(texts(ada)).isEqualTo("|Deep pump");
            assertThat(ada.canEdit("body")).isFalse();
            save(ada, page -> page.form().root().set("name", prefix));
            assertThat(rejection(open(backend, ada.id()), page -> append(page.body(), "!")))
                    .endsWith("it has at least 257 levels of elements, and the limit is 256");
            assertThat(column("body")).isEqualTo(deep);
        }
        String words = "x".repeat((int) (Runtime.getRuntime().maxMemory() / 450));
        assertThat(new HtmlText().writer("<p>" + words + "</p>", "<p class=a>" + words + "</p>").exceededLimit())
                .matches("it is too large: it needs about \\d+ MB of memory, and the limit is \\d+ MB");
        assertThat(new HtmlText().normalize("<p class=a>" + words + "</p>")).as("is not imported").isEmpty();
        assertThat(new HtmlText().writer("", "<p class=a>" + words + "</p>").exceededLimit()).isNotNull();
        assertThat(new HtmlText().writer("", "<p>" + words + "</p>").exceededLimit()).as("standard HTML").isNull();
    }

    @Test
    void whatCannotBeKeptIsRefusedOrReadOnly() {
        String formula = "<p>A <math><mi>xy</mi></math></p>";
        Catalog.insert(sql, ++key, "", formula);
        assertThat(rejection(open(user, "kept-" + key), page -> page.body().insertText(4, "z")))
                .startsWith("body row-invalid-value: This change cannot be saved");
        assertThat(column("body")).isEqualTo(formula);
        Catalog.insert(sql, ++key, "", "<noscript><p title='</noscript><script>'></p></noscript><p>A</p>");
        assertThat(open(user, "kept-" + key).canEdit("body")).isFalse();
    }

    @Test
    void refusedWordsAreReturnedWithTheReason() {
        var ada = create("A", "");
        CompletableFuture<String> returned = new CompletableFuture<>();
        ada.onReturnedWork(work -> returned.complete(work.document().notes().getText()));
        assertThat(rejection(ada, page -> append(page.notes(), " secret")))
                .isEqualTo("notes row-invalid-value: No secrets here");
        assertThat(result(returned)).isEqualTo("A secret");
        assertThat(rejection(ada, page -> append(page.teaser(), " and strong")))
                .isEqualTo("teaser row-invalid-value: size must be between 1 and 10");
        assertThat(rejection(ada, page -> page.teaser().replaceText(0, 3, " "))).endsWith("must not be blank");
        String image = result(ada.uploadBlob(new byte[] {1})).path();
        assertThat(rejection(ada, page -> RichTexts.setHtml(page.body().collaborative(), "<img src='" + image + "'>")))
                .isEqualTo("body row-invalid-value: This text cannot have attached images");
        assertThat(column("version")).isEqualTo("0");
    }

    @Test
    void operationsCannotPutCodeIntoTheColumn() {
        var ada = create("", "<p>A</p>");
        save(ada, page -> page.body().insertText(2, "<script>", JsonObject.builder().put("onclick", "go()")
                .put("link", JsonObject.of("href", JsonValue.of("javascript:go()"))).build()));
        assertThat(column("body")).isEqualTo("<p>A&lt;script&gt;</p>");
    }

    @Test
    void htmlThatAnEditWouldDamageIsReadOnly() {
        String unsafe = "<noscript><p title='</noscript><script>'></p></noscript>";
        String value = unsafe + "<p>A pump</p>";
        var ada = create("", value);
        assertThat(ada.canEdit("body")).isFalse();
        save(ada, page -> {
            page.form().root().set("name", "Valve");
            page.comments().add(page.body(), "pump", ADA, "Which?");
        });
        assertThat(rejection(open(backend, ada.id()), page -> append(page.body(), "!"))).isEqualTo(
                "body row-read-only: This text cannot be edited here, because it would lose markup that cannot be kept");
        assertThat(column("body")).isEqualTo(value);

        // Rights follow the column only after the first poll; see docs/specifications/rare-faults.md.
        job("name = 'Seal'");
        soon().until(() -> name(ada).equals("Seal"));
        var simplified = open(user, "simplified-" + key);
        assertThat(rejection(simplified, page -> append(page.notes(), "!"))).startsWith("notes row-read-only");
        save(simplified, page -> append(page.body(), "!"));
        assertThat(column("body")).isEqualTo("<p>A pump!</p>");
        soon().until(() -> ada.canEdit("body"));
        sql.update("update article set body = ? where id = ?", value, key);
        soon().until(() -> !ada.canEdit("body") && ada.canEdit("notes"));
    }

    @Test
    void anEditWaitsForTheDatabase() {
        var ada = create("A", "");
        CompletableFuture<String> reason = new CompletableFuture<>();
        ada.onDeferredEdit(deferred -> reason.complete(deferred == null ? "" : deferred.reason()));
        inWrite = () -> {
            throw new CannotGetJdbcConnectionException("down");
        };
        ada.edit(page -> append(page.notes(), " pump"));
        assertThat(result(reason)).isEqualTo(LinkedTables.UNAVAILABLE);
        inWrite = () -> {};
        result(ada.synced());
        assertThat(column("notes")).isEqualTo("A pump");
    }

    @Test
    void anEditIsWrittenOnceIfTheAnswerToItsCommitIsLost() {
        var ada = create("A", "");
        inWrite = () -> Commits.beforeTheLinkLearns(() -> {
            inWrite = () -> {};
            throw new CannotGetJdbcConnectionException("lost");
        });
        save(ada, page -> append(page.notes(), " pump"));
        assertThat(column("notes")).isEqualTo("A pump");
        awaitTexts(ada, "A pump|");
    }

    @Test
    void aRestoredVersionIsWrittenAndARestoredTableWins() {
        var ada = create("First", "<p>First</p>");
        int first = ada.sequenceNumber();
        save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> append(text, " draft")));
        int second = ada.sequenceNumber();
        job("notes = 'First', body = '<p>First</p>', version = 0");
        awaitTexts(ada, "First|First");
        assertThat(column("version")).isEqualTo("0");
        result(user.restore(ada.id(), second));
        assertThat(column("notes || body")).isEqualTo("First draft<p>First draft</p>");
        assertThat(result(user.changes(ada.id(), first, second))).hasSize(1);
        ada.close();
        link.deleteDocument(key);
        assertThat(texts(open(user, ada.id()))).isEqualTo("First draft|First draft");
    }

    @Test
    void theTableWinsAgainstRestoredDocuments(@TempDir Path live, @TempDir Path backup) throws Exception {
        Catalog.insert(sql, ++key, "A", "<p>A</p>");
        appendInAnotherApplication(live, " pump");
        FileSystemUtils.copyRecursively(live, backup);
        appendInAnotherApplication(live, " with");
        appendInAnotherApplication(backup, " seals");
        assertThat(column("notes || body")).isEqualTo("A pump with seals<p>A pump with seals</p>");
    }

    private void appendInAnotherApplication(Path documents, String words) {
        try (var other = Clinic.start(Links.class, DATABASE, "thalweg.embedded.data=" + documents);
                ThalwegClient client = other.getBean(TestClients.class).of("ada")) {
            soon().ignoreExceptions().until(() -> other.getBean("articles", RowLink.class).prepare(key).isPresent());
            try (var ada = result(client.openExisting("article-" + key, Catalog.TYPE))) {
                save(ada, page -> List.of(page.notes(), page.body()).forEach(text -> append(text, words)));
            }
        }
    }

    @Test
    void erasedWordsLeaveTheHistory() {
        var ada = create("Call", "");
        save(ada, page -> append(page.notes(), " 0100"));
        int point = ada.sequenceNumber();
        ada.close();
        job("notes = 'Call'");
        result(backend.eraseHistory(link.prepare(key).orElseThrow()));
        assertThatThrownBy(() -> result(backend.openAt(ada.id(), point, Catalog.TYPE)))
                .hasCauseInstanceOf(ServiceException.class);
        assertThat(texts(open(user, ada.id()))).isEqualTo("Call|");
    }

    @Test
    void aReleaseAddsTextsToExistingDocuments() {
        var ada = open(user, "article-0");
        assertThat(texts(ada)).isEqualTo("Old notes|Old body");
        save(ada, page -> append(page.notes(), "!"));
        // A version from before the release says nothing about the columns.
        assertThat(result(user.restore("article-0", 0)).omitted()).contains(
                "notes: the linked text, which the form did not have then",
                "body: the linked text, which the form did not have then");
        assertThat(sql.queryForObject("select notes from article where id = 0", String.class)).isEqualTo("Old notes!");
    }

    @Test
    void theTextOfALaterReleaseWaitsForAnInstanceThatMayLinkIt() {
        var later = result(user.openExisting(create("", "").id(), WITH_SUMMARY.release(2)));
        CompletableFuture<String> reason = new CompletableFuture<>();
        later.onDeferredEdit(deferred -> reason.complete(deferred == null ? "" : deferred.reason()));
        later.edit(text -> append(text, "New"));
        assertThat(result(reason)).contains("release");
        later.disconnect();
        assertThatThrownBy(later::close).isInstanceOf(ServiceException.class);
    }

    @Test
    void withoutAReleaseTheWordsOfAnUndeclaredTextAreReturned() {
        var later = result(user.openExisting(create("", "").id(), WITH_SUMMARY));
        opened.add(later);
        CompletableFuture<String> returned = new CompletableFuture<>();
        later.onReturnedWork(work -> returned.complete(work.document().getText()));
        assertThat(rejection(later, text -> append(text, "New"))).startsWith("summary row-read-only");
        assertThat(result(returned)).isEqualTo("New");
    }

    @Test
    void aTextThatCannotWorkFailsTheStart() {
        RowLink valid = Catalog.link("other-");
        LinkThreads threads = new LinkThreads(null);
        Map.of(valid.text("summary"), "'summary' has @Size", valid.text("code"), "'code' has @Pattern",
                valid.text("name"), "'name' cannot be both", valid.text("author"), "'author' must be a SharedString",
                valid.text("missing"), "'missing' is no attribute", valid.text("version"), "'version' is a",
                valid.allowSimplifying("notes"), "'notes' is not linked as HTML")
                .forEach((invalid, message) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> new LinkedTree(LinkDefinition.of(invalid),
                                new LinkedTables(LinkDefinition.of(invalid), application, threads, 1000).root))
                        .withMessageContaining(message));
        threads.close();
    }
}
