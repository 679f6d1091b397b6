package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.inRun;
import static dev.thalweg.richtext.word.TestFiles.inspected;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles.Conflict;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges returned files into texts that have changed meanwhile. */
class WordReviewTest extends WordFixture {
    private static final String TEXT = "Keys come on Monday.\n\nPay within thirty days.";

    @Test
    void trackedAndUntrackedChangesArriveOnceEvenIfTheyWereDeclined() {
        byte[] file = edited(replaced(sent(TEXT), "Rita", "Monday", "Friday"), "thirty", "ninety");
        write("# Lease\n\n" + TEXT.replace("Keys", "Both keys"));
        assertThat(review(file)).isEqualTo(new WordFiles.Review(2, 0, List.of(), List.of()));
        assertThat(suggestions()).containsExactly("word:Rita -Monday +Friday", "sam -thirty +ninety");
        assertThat(accepted()).isEqualTo("# Lease\n\nBoth keys come on Friday.\n\nPay within ninety days.");
        assertThat(WORD.review(client, id, file, ADA).join()).isEqualTo(NOTHING);
        edit(page -> Suggestions.decline(page.text(),
                Suggestions.list(page.text()).stream().map(Suggestion::id).toList()));
        assertThat(review(replaced(file, "Rita", "days", "hours")).suggestions()).isOne();
        assertThat(suggestions()).containsExactly("word:Rita -days +hours");
    }

    @Test
    void simultaneousUploadsDoubleNothing() {
        byte[] file = replaced(sent(TEXT), "Rita", "Monday", "Friday");
        Stream.of(client, client, service.client("node")).map(each -> WORD.review(each, id, file, SENDER)).toList()
                .forEach(CompletableFuture::join);
        assertThat(suggestions()).containsExactly("word:Rita -Monday +Friday");
    }

    @Test
    void twoReviewersMergeAndTheirConflictIsReported() {
        byte[] sent = sent(TEXT);
        review(replaced(sent, "Rita", "Monday", "Friday"));
        List<Conflict> conflicts = review(replaced(replaced(sent, "Bo", "Monday", "Sunday"), "Bo", "thirty", "ten"))
                .conflicts();
        assertThat(suggestions()).containsExactlyInAnyOrder("word:Rita -Monday +Friday", "word:Bo -Monday +Sunday",
                "word:Bo -thirty +ten");
        assertThat(conflicts).extracting(Conflict::after).containsExactly("Sunday");
        CommentThread thread = read(page -> page.comments().threads().getFirst());
        assertThat(thread.id()).startsWith(conflicts.getFirst().suggestion() + ".");
        assertThat(thread.comments().getFirst().body()).contains("replaced “Monday” by “Sunday”");
    }

    @Test
    void changesOfWordsThatAreGoneAreConflicts() {
        byte[] file = replaced(replaced(sent(TEXT), "Rita", "Monday", "Friday"), "Rita", "thirty", "ten");
        write("Keys come on Tuesday.");
        assertThat(review(file).conflicts()).extracting(Conflict::before).containsExactly("Monday", "thirty");
        assertThat(accepted()).isEqualTo("Keys come on Friday.\n\nten");
    }

    @Test
    void aFormatDoesNotReplaceALaterOneInTheBase() {
        byte[] file = edited(sent("# Lease"), "pStyle w:val=\"Heading1", "pStyle w:val=\"Heading2");
        write("### Lease");
        assertThat(review(file).conflicts()).hasSize(1);
        assertThat(accepted()).isEqualTo("## Lease");
    }

    @Test
    void decisionsAreOnlyReportedAndRemovedNamesChangeNothing() {
        write(TEXT);
        suggest(TEXT.replace("thirty", "ten"));
        edit(page -> page.comments().add(page.text(), "Keys", ADA, "How many?"));
        byte[] sent = export();
        var review = review(
                edited(sent, "<w:del .*?</w:del><w:ins [^>]*>(.*?)</w:ins>", "$1", "<w:comment .*</w:comment>", ""));
        assertThat(describe(review.omissions())).containsExactly("decision: accepted: thirty → ten",
                "decision: deleted the comment: How many?");
        String signature = "\"Ada\" w:date=\"[^\"]*\"";
        assertThat(review(edited(sent, signature, "'Author'", signature, "'Author'"))).isEqualTo(NOTHING);
        assertThat(suggestions()).containsExactly("ada -thirty +ten");
        assertThat(threads()).hasSize(1);
    }

    @Test
    void repliesJoinTheirThreadOnce() {
        write(TEXT);
        edit(page -> page.comments().add(page.text(), "Keys", ADA, "How many?"));
        byte[] file = edited(export(), "</w:comments>",
                tracked("comment", "Rita", "<w:p w14:paraId='A'>" + run("Two") + "</w:p>") + "$0",
                "</w15:commentsEx>", "<w15:commentEx w15:paraId='A' w15:paraIdParent='00000001'/>$0");
        assertThat(review(file).comments()).isOne();
        assertThat(review(file)).isEqualTo(NOTHING);
        assertThat(threads()).containsExactly("Keys[ada How many?, word:Rita Two]");
    }

    @Test
    void wordsNeverMoveIntoAnotherRow() {
        String table = "|Item|Price|\n|---|---|\n|Rope|twelve|\n|Tarp|nine|";
        byte[] file = replaced(edited(sent(table), "<w:tr>((?!<w:tr>).)*?Rope.*?</w:tr>", ""), "Rita", "nine", "ten");
        write(table.replace("\n|Tarp|nine|", ""));
        write(declined().replace("Rope", "Rope blue"));
        assertThat(review(file).conflicts()).extracting(Conflict::after).containsExactly("", "ten");
        assertThat(accepted()).isEqualToIgnoringWhitespace("|Item|Price| |---|---| |blue||");
        assertThat(threads()).singleElement().asString().startsWith("Rope");
    }

    @Test
    void aCorrectedFileReplacesTheEarlierSuggestion() {
        byte[] sent = sent(TEXT);
        review(replaced(sent, "Rita", "thirty", "sixty"));
        assertThat(review(replaced(sent, "Rita", "thirty", "ninety")).omissions()).hasSize(1);
        assertThat(suggestions()).containsExactly("word:Rita -thirty +ninety");
    }

    @Test
    void aCleanCopyAndAForwardedFileRepeatNothing() {
        byte[] sent = sent(TEXT);
        review(edited(sent, "thirty", "$0" + inRun(tracked("ins", "Rita", run(" full working")))));
        assertThat(review(edited(sent, "thirty", "$0 full working"))).isEqualTo(NOTHING);
        assertThat(review(edited(sent, "thirty", "$0" + inRun(tracked("ins", "Rita", run(" full"))
                + tracked("ins", "Bo", run(" Swiss")) + tracked("ins", "Rita", run(" working"))))).conflicts())
                .isEmpty();
        assertThat(accepted()).endsWith("thirty full Swiss working days.");
    }

    @Test
    void untrackedReplacementsInTwoFilesOfOneSenderStayWhole() {
        byte[] sent = sent(TEXT);
        review(edited(sent, "thirty", "sixty"));
        String second = review(edited(sent, "thirty", "ninety")).conflicts().getFirst().suggestion();
        assertThat(suggestions()).containsExactlyInAnyOrder("sam -thirty +sixty",
                "word:" + second + " -thirty +ninety");
    }

    @Test
    void changesFollowParagraphsThatWereMovedOrBroughtBack() {
        byte[] file = replaced(replaced(sent("Pets\n\nEnd\n\n" + TEXT), "Rita", "Pets", "Cats"), "Rita", "thirty",
                "ten");
        write("End\n\nKeys come on Monday.");
        write("Pets\n\nEnd\n\nPay within thirty days.\n\nKeys come on Monday.");
        assertThat(review(file).conflicts()).isEmpty();
        assertThat(accepted()).isEqualTo("Cats\n\nEnd\n\nPay within ten days.\n\nKeys come on Monday.");
    }

    @Test
    void aCounterOfferReplacesAnExportedSuggestion() {
        write(TEXT);
        suggest(TEXT.replace("thirty", "sixty"));
        byte[] sent = export();
        String offer = tracked("del", "Bo", run("thirty")) + tracked("ins", "Bo", run("forty"));
        review(edited(sent, "<w:del .*</w:ins>", offer));
        assertThat(accepted()).endsWith("within forty days.");
        assertThat(review(edited(sent, "sixty", "fifty")).omissions()).isEmpty();
        assertThat(suggestions()).contains("word:Bo -thirtysixty +forty", "sam -sixty +fifty");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCounterOfferGivesItsWordsWhicheverIsDecidedFirst(boolean declinesFirst) {
        write("Pay within 30 days.");
        suggest("Pay within 45 weeks.");
        review(edited(export(), ">45", ">60"));
        if (declinesFirst) {
            decline("Ada");
        }
        accept("Sam");
        assertThat(declined()).isEqualTo("Pay within 60 weeks.");
        assertThat(suggestions()).isEmpty();
    }

    /* Puts each note behind its words. The arguments alternate between these two. */
    private static byte[] withNotes(byte[] file, UnaryOperator<String> tracking, String... wordsAndNotes) {
        byte[] result = edited(file, "</Relationships>",
                "<Relationship Id='notes' Type='footnotes' Target='/notes.xml'/>$0");
        StringBuilder notes = new StringBuilder();
        for (int i = 0; i < wordsAndNotes.length; i += 2) {
            result = edited(result, wordsAndNotes[i],
                    "$0" + inRun(tracking.apply("<w:r><w:footnoteReference w:id='" + (i + 2) + "'/></w:r>")));
            notes.append(Xml.element("w:footnote",
                    paragraph("", tracking.apply("<w:r><w:footnoteRef/></w:r>" + run(" " + wordsAndNotes[i + 1]))),
                    "w:id", i + 2));
        }
        Map<String, String> parts = TestFiles.parts(result);
        parts.put("notes.xml", Xml.root("w:footnotes", notes.toString()));
        return TestFiles.zip(parts);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void notesThatALaterVersionHasRenumberedAreNotSuggestedAgain(boolean isTracked) {
        UnaryOperator<String> tracking = xml -> isTracked ? tracked("ins", "Rita", xml) : xml;
        byte[] sent = sent("Keys come soon.\n\nPay now.\n\nNo pets.");
        assertThat(review(withNotes(sent, tracking, "now\\.", "Cash", "pets\\.", "Fish")).suggestions()).isEqualTo(2);
        var later = review(withNotes(sent, tracking, "soon\\.", "Monday", "now\\.", "Cash", "pets\\.", "Fish"));
        assertThat(later.conflicts()).isEmpty();
        assertThat(later.suggestions()).isOne();
        assertThat(accepted()).startsWith("Keys come soon.<sup>3</sup>\n\nPay now.<sup>1</sup>\n\nNo pets.<sup>2</sup>")
                .containsOnlyOnce("Cash").containsOnlyOnce("Fish").contains("<sup>3</sup> Monday");
    }

    @Test
    void anAcceptedCounterOfferIsReportedWithTheOldAndTheNewWords() {
        write("Pay within 30 days.");
        suggest("Pay within 45 days.");
        review(edited(export(), ">45", ">60"));
        byte[] clean = edited(export(), "<w:del .*<w:ins [^>]*>(.*?)</w:ins>", "$1");
        assertThat(describe(review(clean).omissions())).containsExactly("decision: accepted: 30 → 60");
    }

    @Test
    void eachNewNoteIsOneSuggestionWithAFreeLabel() {
        byte[] sent = sent("Keys<sup>9</sup> come soon. Pay now.\n\n<sup>9</sup> Two");
        byte[] first = withNotes(sent, xml -> tracked("ins", "Rita", xml), "soon\\.", "Monday");
        assertThat(review(first).suggestions()).isOne();
        assertThat(review(withNotes(sent, xml -> xml, "now\\.", "Cash")).suggestions()).isOne();
        assertThat(review(first).suggestions()).isZero();
        assertThat(accepted()).startsWith("Keys<sup>9</sup> come soon.<sup>10</sup> Pay now.<sup>11</sup>\n")
                .contains("<sup>10</sup> Monday", "<sup>11</sup> Cash");
    }

    @Test
    void aNoteAboutAConflictStaysInTheDocument() {
        byte[] file = replaced(sent(TEXT), "Rita", "thirty", "sixty");
        write(TEXT.replace("thirty", "ten"));
        review(file);
        assertThat(threads()).singleElement().asString().contains("[word-review In the Word file");
        assertThat(TestFiles.parts(export())).doesNotContainKey("word/comments.xml");
        edit(page -> page.comments().reply(page.comments().threads().getFirst().id(), ADA, "Too long"));
        assertThat(TestFiles.parts(export()).get("word/comments.xml")).contains("Too long").doesNotContain("Word file");
        assertThat(review(export())).isEqualTo(NOTHING);
    }

    @Test
    void aReviewQuotesOnlyCommentsThatTheFileProvesToHaveHad() {
        write(TEXT);
        edit(page -> {
            page.comments().add(page.text(), "thirty", ADA, "We can wait longer");
            page.comments().add(page.text(), "Keys", ADA, "How many?");
        });
        WordFiles.Export plain = PLAIN.export(client, id).join();
        for (byte[] file : List.of(plain.bytes(), inspected(plain.bytes()),
                edited(plain.bytes(), ">text suggestions<", ">text suggestions comments<"))) {
            assertThat(WORD.review(client, id, file, SENDER, plain.point()).join()).isEqualTo(NOTHING);
        }
        byte[] file = inspected(edited(export(), "<w:comment .*?</w:comment>", ""));
        assertThat(describe(WORD.review(client, id, file, SENDER, plain.point()).join().omissions()))
                .containsExactly("decision: deleted a comment");
        assertThat(threads()).hasSize(2);
    }

    @Test
    void aCleanCopyDoesNotRepeatANewParagraph() {
        byte[] sent = sent(TEXT);
        String mark = "<w:rPr>" + tracked("ins", "Bo", "") + "</w:rPr>";
        String clause = paragraph("", tracked("ins", "Bo", run("No pets.")));
        review(edited(sent, "<w:body><w:p>(.*?)</w:p>", "<w:body>" + paragraph(mark, "$1") + clause));
        assertThat(review(edited(sent, "Monday.*?</w:p>", "$0" + paragraph("", run("No pets."))))).isEqualTo(NOTHING);
    }

    @Test
    void changesOfDifferentLettersOfAWordConflict() {
        byte[] sent = sent("Pay 987 now.");
        review(replaced(sent, "Rita", "Pay 9", "Pay 1"));
        assertThat(review(replaced(sent, "Bo", "7 now", "0 now")).conflicts()).hasSize(1);
    }

    @Test
    void aCleanCopyAddsNoWordsEvenAfterItsRedlineWasDeclined() {
        byte[] sent = sent(TEXT);
        review(replaced(sent, "Rita", "Mond", "Frid"));
        declineFirst();
        assertThat(review(edited(sent, "Monday", "Friday"))).isEqualTo(NOTHING);
    }

    private void declineFirst() {
        edit(page -> Suggestions.decline(page.text(), Suggestions.list(page.text()).getFirst().id()));
    }

    @Test
    void aNewColumnIsOneSuggestion() {
        byte[] sent = sent("| oak | elm |\n| --- | --- |\n| ash | fir |");
        review(edited(sent, ">oak.*?</w:tc>", "$0" + cell("", "yew"), ">ash.*?</w:tc>", "$0" + cell("", "box")));
        assertThat(suggestions()).hasSize(1);
        assertThat(accepted())
                .isEqualToIgnoringWhitespace("| oak | yew | elm |\n| --- | --- | --- |\n| ash | box | fir |");
    }

    @Test
    void aNewPictureBecomesAnAttachment() {
        Map<String, String> parts = TestFiles.parts(edited(sent(TEXT), "Monday",
                "$0" + inRun("<w:r><w:drawing><blip r:embed='new'/></w:drawing></w:r>"), "</Relationships>",
                "<Relationship Id='new' Type='image' Target='/new.gif'/>$0"));
        parts.put("new.gif", TestFiles.GIF);
        assertThat(review(TestFiles.zip(parts)).suggestions()).isOne();
        assertThat(accepted()).contains("Monday![](/_blobs/");
    }

    @Test
    void alteredPropertiesRevealNothing() {
        write("Our lowest price is 900.");
        int secret = WORD.export(client, id).join().point();
        write(TEXT);
        WordFiles.Export export = WORD.export(client, id).join();
        for (int point : List.of(secret, 99_999)) {
            assertThatThrownBy(() -> review(edited(export.bytes(), "(ThalwegPoint\"><vt:lpwstr)>\\d+", "$1>" + point)))
                    .hasRootCauseMessage("the properties of the file do not match the document at the point " + point);
        }
        assertThatThrownBy(() -> review(edited(export.bytes(), ">lease<", ">other<")))
                .hasMessageContaining("another document");
        byte[] cleaned = edited(export.bytes(), "<property .*</property>", "", "Monday", "Friday");
        assertThatThrownBy(() -> review(cleaned)).hasMessageContaining("properties were removed");
        assertThat(suggestions()).isEmpty();
        WORD.review(client, id, cleaned, SENDER, export.point()).join();
        assertThat(suggestions()).containsExactly("sam -Monday +Friday");
    }
}
