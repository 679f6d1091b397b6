package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.inRun;
import static dev.thalweg.richtext.word.TestFiles.inspected;
import static dev.thalweg.richtext.word.TestFiles.newClause;
import static dev.thalweg.richtext.word.TestFiles.numbered;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles.Response;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.store.StoredFiles;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other side's file is stored, returns as a redline, and comes back with their decisions. */
class WordNegotiationTest extends WordFixture {
    private static final WordFiles<Page> LIVE = WORD.withOriginals();
    private static final Author COUNSEL = new Author("cy", "Cy");
    private static final String BODY = paragraph(numbered(0), run("The pitch"))
            + clause("", run("The tenant pays within thirty days of each invoice."))
            + clause("", "<w:bookmarkStart w:id='1' w:name='_Ref1'/><w:bookmarkEnd w:id='1'/>"
                    + run("The market gives water and power to every stall."))
            + clause("", run("Either side can end this lease in winter, despite clause ") + reference("_Ref1", "1.2")
                    + run(" above."));
    private static final byte[] PAPER = contract(BODY);

    private static String reference(String bookmark, String label) {
        return "<w:fldSimple w:instr='REF " + bookmark + " \\r'>" + run(label) + "</w:fldSimple>";
    }

    private void begin(byte[] file) {
        LIVE.create(client, id, file).join();
    }

    private static void replace(CollaborativeText text, String words, String replacement) {
        FlatText all = FlatText.of(text.contents());
        text.apply(List.of(new TextEdit.Retain(all.substring(0, all.length()).indexOf(words), JsonObject.EMPTY),
                new TextEdit.Delete(words.length()), new TextEdit.Insert(replacement, JsonObject.EMPTY)));
    }

    private void change(String words, String replacement) {
        edit(page -> replace(page.text().collaborative(), words, replacement));
    }

    private void propose(String words, String replacement) {
        edit(page -> replace(Suggestions.by(ADA, page.text()), words, replacement));
    }

    private byte[] redline() {
        return LIVE.redline(client, id, COUNSEL).join().bytes();
    }

    private Response receive(byte[] file) {
        return LIVE.receive(client, id, file, SENDER).join();
    }

    private static String changeOf(String element, String words) {
        return "<w:" + element + " [^>]*[^/]>((?:(?!</w:" + element + ">).)*>" + words + "<.*?)</w:" + element + ">";
    }

    private static byte[] accepting(byte[] file, String words, String replacement) {
        return edited(file, changeOf("del", words), "", changeOf("ins", replacement), "$1");
    }

    private static byte[] declining(byte[] file, String words, String replacement) {
        return edited(file, changeOf("del", words), run(words), changeOf("ins", replacement), "");
    }

    private static List<String> decisions(Response response) {
        return response.decisions().stream().map(each -> (each.accepted() ? "accepted " : "declined ")
                + (each.suggestion() == null ? "edit " : "suggestion ") + each.before() + ">" + each.after()).toList();
    }

    private String plain() {
        return read(page -> RichTexts.toPlainText(Suggestions.accepted(page.text())));
    }

    private static String body(byte[] file) {
        return Objects.requireNonNull(TestFiles.parts(file).get("text/main.xml"));
    }

    private SharedDocument<SharedMap> files() {
        return FileDocuments.opener().open(client, id, DocumentType.of(parts -> parts.object("files", SharedMap.TYPE)),
                FileDocuments.Mode.EDIT).join();
    }

    private long stored(String kind) {
        try (var files = files()) {
            return files.read(map -> map.keys().stream().filter(key -> key.contains(" " + kind + " ")).count());
        }
    }

    private void damage(String kind) {
        try (var files = files()) {
            JsonObject other = files.uploadBlob(new byte[] {1}).join().toJson();
            files.edit(map -> map.keys().stream().filter(key -> key.contains(" " + kind + " ")).forEach(
                    key -> map.set(key, ((JsonObject) Objects.requireNonNull(map.get(key))).with("file", other))));
            files.synced().join();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theirDecisionsCanBeApplied(boolean properties) {
        begin(PAPER);
        propose("thirty", "sixty");
        propose("winter", "spring");
        propose("tenant", "trader");
        change("water", "gas");
        change("every", "one");
        byte[] file = declining(accepting(redline(), "thirty", "sixty"), "winter", "spring");
        file = declining(accepting(file, "water", "gas"), "every", "one");
        file = properties ? file : inspected(file);
        change("pitch", "stand");

        ThalwegClient other = service.client("second backend");
        Response response = LIVE.receive(other, id, file, SENDER).join();

        assertThat(decisions(response)).containsExactly("accepted suggestion thirty>sixty", "accepted edit water>gas",
                "declined edit every>one", "declined suggestion winter>spring");
        assertThat(receive(file).decisions()).isEqualTo(response.decisions());
        edit(page -> {
            Suggestions.accept(page.text(), response.accepted());
            Suggestions.decline(page.text(), response.declined());
        });
        assertThat(suggestions()).containsExactly("ada -tenant +trader", "sam -one +every");
        assertThat(declined()).contains("stand", "within sixty days", "gas and power to one stall", "in winter");
    }

    @Test
    void counterOffersAndTheirOwnChangesAreNotAccepted() {
        begin(replaced(PAPER, "Bo", "power", "light"));
        propose("thirty", "sixty");
        Response first = receive(replaced(edited(accepting(accepting(redline(), "power", "light"), "thirty", "sixty"),
                "sixty", "forty"), "Bo", "winter", "autumn"));
        assertThat(first.decisions()).isEmpty();
        assertThat(receive(accepting(redline(), "winter", "autumn")).decisions()).isEmpty();
        assertThat(declined()).contains("thirty", "power", "winter");
        assertThat(plain()).contains("within forty days", "light", "autumn");
    }

    @Test
    void theirClausesAndReferencesArriveLiveAndRenumberingIsNoChange() {
        begin(PAPER);
        byte[] file = edited(redline(), "(The pitch.*?</w:p>)", "$1" + newClause("Bo", "It has nine square metres."),
                ">1\\.2<", ">1.3<", " of each",
                inRun(tracked("ins", "Bo", run(" under ") + reference("_Ref1", "1.3").replace("\\", "\\\\")))
                        + " of each");
        assertThat(receive(file).review().suggestions()).isEqualTo(2);
        assertThat(plain()).contains("1.1 It has nine", "days under 1.3 of", "despite clause 1.3");
        edit(page -> Suggestions.accept(page.text(), idsOf(page, "Bo").getLast()));
        decline("Bo");
        assertThat(plain()).contains("days under 1.2 of", "despite clause 1.2");
    }

    @Test
    void numbersAreRightIfOnlySomeImportedClausesAreAccepted() {
        begin(contract(
                BODY.replaceFirst("</w:p>", "$0" + newClause("Bo", "It is paved.") + newClause("Di", "It is lit."))));
        accept("Bo");
        decline("Di");
        assertThat(declined()).contains("1.1 It is paved", "1.2 The tenant", "1.3 The market");
    }

    @Test
    void changesWithTheNameAndTimeOfEarlierOnesAreNew() {
        begin(replaced(PAPER, "Author", "power", "light"));
        receive(edited(replaced(redline(), "Author", "thirty", "ten"), "(The pitch.*?</w:p>)",
                "$1" + newClause("Author", "It is paved.")));
        assertThat(suggestions()).containsExactly("word:Author - +It is paved.\n", "word:Author -thirty +ten",
                "word:Author -power +light");
    }

    @Test
    void aReferenceToAnotherClauseIsSuggested() {
        begin(PAPER);
        byte[] file = edited(PAPER, "REF _Ref1", "REF _Ref2", "<w:r><w:t>The tenant",
                "<w:bookmarkStart w:id='2' w:name='_Ref2'/>$0");
        assertThat(receive(file).review().suggestions()).isEqualTo(1);
        assertThat(plain()).contains("despite clause 1.1");
    }

    @Test
    void aSideThatKeepsItsOwnFileUndoesNothing() {
        begin(PAPER);
        change("thirty", "sixty");
        var unused = redline();
        byte[] second = replaced(PAPER, "Bo", "water", "gas");
        assertThat(receive(second).decisions()).isEmpty();
        assertThat(receive(edited(second, "winter", "autumn")).decisions()).isEmpty();
        assertThat(suggestions()).containsExactly("word:Bo -water +gas", "sam -winter +autumn");
        assertThat(body(redline())).containsPattern(changeOf("ins", "sixty"));
    }

    @Test
    void anOlderAnswerThatBecomesTheBaseAgainIsReported() {
        begin(PAPER);
        byte[] first = replaced(redline(), "Bo", "water", "gas");
        receive(first);
        byte[] second = replaced(redline(), "Bo", "winter", "autumn");
        receive(second);
        assertThat(receive(second).review()).isEqualTo(NOTHING);
        assertThat(describe(receive(first).review().omissions())).singleElement().asString().startsWith("base: ");
        receive(second);
        assertThat(body(redline())).isEqualTo(body(second));
    }

    @Test
    void aFileThatMatchesNothingChangesNothing() {
        begin(PAPER);
        byte[] sent = redline();
        for (String body : List.of(clause("", run("The seller ships ten crates of pears.")),
                paragraph(numbered(0), run("The pitch")))) {
            assertThatThrownBy(() -> receive(contract(body))).hasCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("matches no file", "needs 50%");
        }
        assertThat(suggestions()).isEmpty();
        assertThat(stored("received")).isEqualTo(1);
        id = "other";
        begin(PAPER);
        assertThatThrownBy(() -> receive(sent)).hasMessageContaining("another document");
    }

    @Test
    void anImportedFileCanHaveThePropertiesOfAnotherDocument() {
        begin(PAPER);
        byte[] reused = redline();
        id = "other";
        begin(reused);
        assertThat(receive(replaced(reused, "Bo", "water", "gas")).review().suggestions()).isEqualTo(1);
    }

    @Test
    void aReviewKeepsTheBaseAndItsChangesLeaveInTheNameOfTheirAuthor() {
        begin(PAPER);
        byte[] sent = redline();
        String hidden = inRun(TestFiles.formatted("<w:vanish/>", "our limit is ninety"));
        LIVE.review(client, id, edited(replaced(sent, "Di", "thirty", "sixty"), "invoice", "invoice" + hidden), COUNSEL)
                .join();
        assertThat(body(redline())).contains("w:author=\"Di\"").doesNotContain("ninety");
        Response second = receive(replaced(sent, "Bo", "water", "gas"));
        assertThat(second.decisions()).isEmpty();
        assertThat(decisions(receive(accepting(redline(), "thirty", "sixty"))))
                .containsExactly("accepted suggestion thirty>sixty");
    }

    @Test
    void anUntrackedEmptyParagraphIsNoChangeOfEitherSide() {
        begin(PAPER);
        byte[] answer = edited(redline(), "The pitch.*?</w:p>", "$0<w:p/>");
        assertThat(receive(answer).review()).isEqualTo(NOTHING);
        assertThat(body(redline())).isEqualTo(body(answer));
    }

    @Test
    void changesOfAFooterAreReported() {
        byte[] paper = TestFiles.file(BODY, "footer", paragraph("", run("Draft of May")));
        begin(paper);
        byte[] sent = redline();
        assertThat(receive(sent).review()).isEqualTo(NOTHING);
        assertThat(describe(receive(edited(sent, "of May", "as agreed")).review().omissions()))
                .containsExactly("footer: Draft as agreed");
        assertThat(describe(receive(edited(sent, "Draft of May", "")).review().omissions()))
                .containsExactly("change: removed a footer");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExportIsReviewedAndBecomesTheBase(boolean properties) {
        write("# Lease\n\nThe tenant pays within thirty days.\n\n1. The market gives water.\n2. It opens at six.");
        propose("thirty", "sixty");
        assertThat(LIVE.hasOriginal(client, id).join()).isFalse();
        assertThatThrownBy(this::redline).hasMessageContaining("has no original file");
        byte[] file = replaced(accepting(LIVE.export(client, id).join().bytes(), "thirty", "sixty"), "Bo", "water",
                "gas");
        assertThat(decisions(receive(properties ? file : inspected(file))))
                .containsExactly("accepted suggestion thirty>sixty");
        assertThat(suggestions()).containsExactly("ada -thirty +sixty", "word:Bo -water +gas");
        assertThat(LIVE.hasOriginal(client, id).join()).isTrue();
        assertThat(TestFiles.parts(redline()).get("word/document.xml")).doesNotContain("w:author=\"Cy\"");
        change("opens", "closes");
        assertThat(receive(redline()).review()).isEqualTo(NOTHING);
    }

    @Test
    void downloadsOfOneStateAreOneFileAndOldOnesAreDropped() {
        begin(PAPER);
        change("thirty", "0 weekdays");
        byte[] first = redline();
        edit(page -> {});
        assertThat(redline()).isEqualTo(first);
        assertThat(stored("redline")).isEqualTo(1);
        for (int days = 1; days <= StoredFiles.MAX_SENT; days++) {
            change((days - 1) + " weekdays", days + " weekdays");
            var unused = redline();
        }
        assertThat(stored("redline")).isEqualTo(StoredFiles.MAX_SENT);
        assertThatThrownBy(() -> receive(first)).hasMessageContaining("no longer stored: the last 40");
        for (int i = 0; i < StoredFiles.MAX_RECEIVED; i++) {
            receive(edited(PAPER, "<w:body>", "<w:body>" + " ".repeat(i + 1)));
        }
        assertThat(stored("received")).isEqualTo(StoredFiles.MAX_RECEIVED);
    }

    @Test
    void aRefusedMergeKeepsTheBaseAndCanBeRepeated() {
        AtomicBoolean refuses = new AtomicBoolean(true);
        service.rule(EditRule.of(TYPE, any -> true, edit -> {
            if (refuses.get() && !edit.creates()) {
                edit.reject("closed");
            }
        }));
        assertThatThrownBy(() -> begin(PAPER)).hasMessageContaining("closed");
        assertThat(LIVE.hasOriginal(client, id).join()).isFalse();
        refuses.set(false);
        begin(PAPER);
        byte[] sent = redline();
        byte[] file = replaced(sent, "Bo", "water", "gas");
        refuses.set(true);
        assertThatThrownBy(() -> receive(file)).hasMessageContaining("closed");
        assertThat(redline()).isEqualTo(sent);
        refuses.set(false);
        assertThat(receive(file).review().suggestions()).isEqualTo(1);
    }

    @Test
    void anImportThatHasNotStoredItsFileCanBeRepeated() {
        begin(PAPER);
        assertThatThrownBy(() -> begin(PAPER)).hasMessageContaining("already has a text");
        try (var files = files()) {
            files.edit(SharedMap::clear);
            files.synced().join();
        }
        assertThatThrownBy(() -> begin(edited(PAPER, "water", "gas"))).hasMessageContaining("already has a text");
        begin(PAPER);
        assertThat(body(redline())).isEqualTo(body(PAPER));
    }

    @Test
    void damagedFilesAreNamedAndCanBeStoredAgain() {
        begin(PAPER);
        change("thirty", "sixty");
        byte[] file = replaced(redline(), "Bo", "water", "gas");
        damage("redline");
        damage("received");
        assertThatThrownBy(() -> receive(file)).hasMessageContaining("damaged or missing");
        assertThatThrownBy(this::redline).hasMessageContaining("damaged or missing");
        assertThat(receive(PAPER).review()).isEqualTo(NOTHING);
        var unused = redline();
        assertThat(receive(file).review().suggestions()).isEqualTo(1);
    }

    @Test
    void aRestoreKeepsTheFiles() {
        begin(PAPER);
        int point = LIVE.redline(client, id, COUNSEL).join().point();
        change("thirty", "sixty");
        byte[] file = replaced(redline(), "Bo", "water", "gas");
        client.restore(id, point).join();
        assertThat(body(redline())).isEqualTo(body(PAPER));
        assertThat(receive(file).review().suggestions()).isEqualTo(1);
        assertThat(plain()).contains("within thirty days", "gives gas");
    }

    @Test
    void twoTextsOfADocumentHaveTheirOwnFiles() {
        DocumentType<Map<String, SharedString>> type = DocumentType.of(parts -> Map.of("lease",
                parts.object("lease", SharedString.TYPE), "memo",
                parts.object("memo", SharedString.TYPE)));
        WordFiles.of(type, texts -> Objects.requireNonNull(texts.get("memo"))).withOriginals().create(client, id, PAPER)
                .join();
        assertThat(WordFiles.of(type, texts -> Objects.requireNonNull(texts.get("lease"))).withOriginals()
                .hasOriginal(client, id).join()).isFalse();
    }
}
