package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.newClause;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Expects the wrong results that the manual lists for Word files, as faults or as limits. */
class WordKnownFailuresTest extends RedlineFixture {
    private static final String TEXT = "Keys come on Monday.\n\nPay within thirty days.";

    @Test
    void knownFailureTheSameChangeOfTwoReviewersIsDeclinedForBoth() {
        byte[] sent = sent(TEXT);
        review(replaced(sent, "Rita", "Monday", "Friday"));
        byte[] second = replaced(replaced(sent, "Bo", "Monday", "Friday"), "Bo", "thirty", "ten");
        assertThat(review(second).conflicts()).isEmpty();
        decline("Rita");
        assertThat(suggestions()).containsExactly("word:Bo -thirty +ten");
    }

    /* In a file, the paragraph mark that remains has the style. */
    @Test
    void knownFailureJoinedParagraphsGetTheStyleOfTheFirst() {
        review(edited(sent("# Keys\n\nPay now."), "<w:pStyle w:val=\"Heading1\"/>", "$0" + mark("del", "Rita")));
        assertThat(accepted()).isEqualTo("# KeysPay now.");
    }

    @Test
    void knownFailureARedlineOnlyReportsAJoinOfDifferentKinds() {
        open(contract(clause(mark("del", "Bo"), run("Keys")) + line("Pay now.")));
        assertThat(shown("main")).isEqualTo("Keys[-Bo]¶Pay now.¶");
        assertThat(omissions).singleElement().asString().startsWith("change: a pending join").endsWith("Keys");
    }

    @Test
    void knownFailureADeletedItemStaysEmptyAboveItsChildren() {
        review(edited(sent("- oak\n  - elm\n- ash"), "</w:pPr>(<w:r>.*?oak.*?</w:r>)",
                mark("del", "Rita") + "</w:pPr>" + tracked("del", "Rita", "$1")));
        accept("Rita");
        assertThat(html()).startsWith("<ul><li><p></p><ul><li><p>elm");
    }

    @Test
    void knownFailureACleanCopySuggestsTheFormatOfAJoinedParagraph() {
        byte[] sent = sent("# Keys\n\nPay now.");
        review(edited(sent, "<w:pStyle w:val=\"Heading1\"/>", "$0" + mark("del", "Rita")));
        review(edited(sent, "<w:body>.*?</w:p><w:p>", "<w:body><w:p>" + run("Keys")));
        assertThat(suggestions()).filteredOn(each -> each.startsWith("sam")).hasSize(1);
        assertThat(accepted()).isEqualTo("KeysPay now.");
    }

    @Test
    void knownFailureAnEditedCleanCopyRepeatsAChangeInsideAWord() {
        byte[] sent = sent(TEXT);
        review(replaced(sent, "Rita", "thir", "six"));
        write(TEXT.replace(" days", "-odd days"));
        review(edited(sent, "thirty", "sixty", "Monday", "Friday"));
        assertThat(accepted()).containsPattern("six.*six");
    }

    @Test
    void knownFailureLettersJoinAWordThatOthersHaveReplaced() {
        byte[] file = replaced(sent(TEXT), "Rita", "thir", "six");
        write(TEXT.replace("thirty", "eleven"));
        assertThat(review(file).conflicts()).hasSize(1);
        assertThat(accepted()).endsWith("within sixeleven days.");
    }

    @Test
    void knownFailureANewParagraphBeforeADeletedOneLeavesAnEmptyOne() {
        byte[] sent = sent(TEXT + "\n\nEnd");
        String second = "(Monday.*?</w:p>)<w:p>(.*?)</w:p>";
        review(edited(sent, second, "$1" + paragraph(mark("ins", "Rita"), run("No pets.")) + "<w:p>$2</w:p>"));
        review(edited(sent, second, "$1" + paragraph(mark("del", "Bo"), tracked("del", "Bo", "$2"))));
        decline("Rita");
        decline("Sam");
        accept("Bo");
        assertThat(html()).contains("<p></p>");
    }

    @Test
    void knownFailureTheLabelsFollowOnlyTheLastOfSeveralTrackedClauses() {
        create(contract(clause("", run("Rent")) + newClause("Rita", "Pets") + clause("", run("Keys"))
                + newClause("Bo", "Boats") + clause("", run("End"))));
        accept("Rita");
        decline("Bo");
        assertThat(declined().replace("\\", "")).isEqualTo("1.1 Rent\n\n1.2 Pets\n\n1.3 Keys\n\n1.3 End");
    }

    @Test
    void knownFailureARunInHeadingStaysApartAfterADeclinedChange() {
        open(contract(clause(mark("del", "Bo"), run("Rent")) + clause("<w:rPr><w:vanish/></w:rPr>", run("Late fees."))
                + line("Interest is due.")));
        decline("Bo");
        assertThat(accepted()).contains("Late fees.\n\nInterest is due.");
        assertThat(xml("text/main.xml")).contains("<w:vanish/>");
        assertThat(omissions)
                .containsExactly("change: the next paragraph continues the line of a run-in heading: Late fees.");
    }

    @Test
    void knownFailureADeletionAcrossATableDoesNotJoinTheParagraphs() {
        open(file(paragraph(mark("del", "Bo"), run("Prices "))
                + table("<w:trPr>" + tracked("del", "Bo", "") + "</w:trPr>" + cell("", "Tent")) + line("are fixed.")));
        redline();
        assertThat(omissions)
                .containsExactly("change: a pending deletion removes the end of a paragraph only in the file: Prices");
        accept("Bo");
        assertThat(html()).contains("Prices </p>", "<p>are fixed.");
        assertThat(shown("main")).isEqualTo("Prices [-Bo]¶[+Ada]¶are fixed.¶");
    }

    @Test
    void knownFailureAStruckParagraphThatStaysWithOurWordsIsFollowedByAnEmptyOne() {
        open(file(line("Rent") + paragraph(mark("del", "Bo"), tracked("del", "Bo", run("No pets."))) + line("End")));
        change(find("pets"), plain("big "));
        byte[] answer = TrackedFiles.decided(TrackedFiles.decided(redline(), false, "Bo"::equals), true, any -> true);
        assertThat(TrackedFiles.shown(answer, "main")).isEqualTo("Rent¶No big pets.¶¶End¶");
    }

    @Test
    void knownFailureAnEmptyParagraphThatEntersTheLastCellIsTrackedAsOurs() {
        open(file(line("The prices of the market are these.") + table(cell("", "Tent")) + "<w:p/>" + line("End")));
        answerWith(edited(redline(), "(</w:tc></w:tr></w:tbl>)<w:p/>", "<w:p/>$1"));
        answerWith(redline());
        assertThat(shown("main")).endsWith("Tent[-Ada]¶¶[+Ada]¶End¶");
    }

    @Test
    void knownFailureAnAnswerWithoutPropertiesIsComparedWithAnEarlierRedline() {
        open(file(line("The tenant pays within thirty days of each invoice for the stall.")));
        replace("thirty", "sixty");
        redline();
        typeOver(find("stall"), 5, "booth", Tags.of("later", RandomEdits.SUGGESTER, 1));
        byte[] answer = TrackedFiles.decided(redline(), false, RandomEdits.SUGGESTER.name()::equals);
        // The times of the changes would tell the two redlines apart if a minute ended between them.
        var response = answerWith(TestFiles.withoutNames(TestFiles.inspected(answer)));
        assertThat(response.decisions()).isEmpty();
        assertThat(warnings(response)).singleElement().asString()
                .endsWith("compared with an earlier download, which has “stall” instead of “booth”");
    }

    @Test
    void knownFailureADeclinedDeletionAroundOurSuggestionIsInsertedInTwoPieces() {
        open(file(line("The host will no longer provide the services.") + line("Both sides sign two copies.")));
        typeOver(find("provide"), 7, "render", Tags.of("ours", ADA, 1));
        String struck = tracked("del", "Bo", "<w:r><w:delText>$1</w:delText></w:r>");
        String words = "<w:r>(?:<w:rPr/>)?<w:t[^>]*>(%s)</w:t></w:r>";
        answerWith(edited(redline(), words.formatted("The host[^<]*"), struck, words.formatted("render"), struck,
                words.formatted(" the services."), struck, "<w:body><w:p>(<w:pPr/>|<w:pPr></w:pPr>)?",
                "<w:body><w:p><w:pPr>" + mark("del", "Bo") + "</w:pPr>"));
        decline("Bo");
        assertThat(shown("main")).contains("[+Ada The host will no longer ][-Ada provide]", "¶[+Ada render]");
        var response = answerWith(TrackedFiles.decided(redline(), false, any -> true));
        assertThat(response.decisions()).anyMatch(WordFiles.Decision::accepted);
        assertThat(accepted()).startsWith("The host will no longer provide the services.");
    }

    /* The answer imitates LibreOffice 7.4, which gives the new words the address of the struck ones. */
    @Test
    void knownFailureANewAddressIsAcceptedAlthoughTheirFileHasTheOldOne() {
        openWithNewAddress();
        var response = answerWith(edited(TrackedFiles.decided(redline(), true, any -> true), "org/new", "org/old"));
        assertThat(response.decisions()).singleElement().matches(WordFiles.Decision::accepted);
        assertThat(accepted()).contains("org/old");
    }

    @Test
    void knownFailureAPreviewLacksTheValuesOfATrackedAddressAndLevel() {
        openWithNewAddress();
        assertThat(ORIGINALS.preview(client, id, ADA).join().changes()).extracting(WordFiles.Change::after)
                .containsExactly("terms");
        open(contract(clause(tracked("pPrChange", "Bo", "<w:pPr>" + TestFiles.numbered(0) + "</w:pPr>"), run("Keys"))));
        assertThat(ORIGINALS.preview(client, id, ADA).join().changes()).extracting(WordFiles.Change::after)
                .containsExactly("");
    }

    private void openWithNewAddress() {
        open(file(line(run("The ") + field("HYPERLINK \"https://example.org/old\"", "terms") + run(" apply."))));
        write(declined().replace("org/old", "org/new"));
    }

    @Test
    void knownFailureAnUntrackedSplitIsSuggestedAsAMove() {
        open(file(line("The tenant pays within thirty days of each invoice. Cash is fine.") + line("End")));
        answerWith(edited(redline(), " Cash", "</w:t></w:r></w:p><w:p><w:r><w:t>Cash"));
        assertThat(suggestions()).containsExactly("sam - Cash is fine. +", "sam - +Cash is fine.\n");
    }

    @Test
    void knownFailureDecliningAnAppendedParagraphThatWeHaveStruckLeavesAStruckEnd() {
        open(file(TestFiles.paragraph(mark("ins", "Bo"), run("Keys")) + line(tracked("ins", "Bo", run("Pets")))
                + line("End")));
        change(find("Pets") - 1, new TextEdit.Retain(6, Tags.withDeletion(JsonObject.EMPTY, Tags.of("ours", ADA, 1))));
        decline("Bo");
        assertThat(suggestions()).containsExactly("ada -\n +");
        accept("Ada");
        assertThat(declined()).isEqualTo("Keys\n\nEnd");
    }

    @Test
    void knownFailureDecliningAnAppendedParagraphOfAnotherFormatTracksAFormat() {
        open(file(TestFiles.paragraph("<w:jc w:val='both'/>" + mark("ins", "Bo"), run("Keys"))
                + line(tracked("ins", "Bo", run("Pets"))) + line("End")));
        decline("Bo");
        assertThat(checked()).contains("[~Ada]");
    }

    @Test
    void knownFailureTheEditedParagraphsThatAMovePassesAreTrackedInstead() {
        open(file(line("Keys come on Monday.") + line("Pay within thirty days.") + line("No pets.") + line("End")));
        write("No pets.\n\nKeys come on Friday.\n\nPay within sixty days.\n\nEnd");
        assertThat(checked()).contains("[-Ada Keys come on Monday.]", "¶No pets.¶");
    }

    @Test
    void knownFailureWordsThatReturnFromTheirDeletionAreStruckAndInserted() {
        String struck = tracked("del", "Bo", "<w:r><w:delText>%s</w:delText></w:r>");
        open(file(line(run("The rent is due in winter. ") + struck.formatted("No pets. No music."))));
        answerWith(edited(redline(), "<w:del .*</w:del>", run("No pets. ") + struck.formatted("No music.")));
        assertThat(shown("main")).contains("[-Bo No pets. ]", "[+Sam No pets. ]");
    }

    /* The answer imitates LibreOffice 7.4. */
    @Test
    void knownFailureWhatTheirProgramHasDamagedIsSuggested() {
        open(withNote(contract(line(run("Fees") + NOTE) + clause("", run("Keys come on Monday."))), "Paid in money."));
        assertThat(warnings(answerWith(edited(redline(), "Paid in money.", "", TestFiles.numbered(1),
                TestFiles.numbered(0))))).isEmpty();
        assertThat(suggestions()).hasSize(2).anyMatch(each -> each.contains("Paid in money."));
        decline("Sam");
        assertThat(shown("main")).contains("[~Ada]");
    }

    @Test
    void knownFailureAStruckColumnIsListedAsOursIfWeHaveDeletedARow() {
        open(file(table(cell("", "Item") + cell("", "Size"), cell("", "Tent") + cell("", "large")) + line("End")));
        answerWith(redline());
        change(find("Tent") - 1, new TextEdit.Delete(find("End") - find("Tent")));
        edit(page -> RichTexts.setHtml(Suggestions.by(SENDER, page.text()), "<table><tr><td>Item</table><p>End</p>"));
        assertThat(ORIGINALS.preview(client, id, ADA).join().changes())
                .extracting(each -> each.author() + " " + each.side()).contains("Ada ours")
                .noneMatch(each -> each.startsWith("Sam"));
    }

    @Test
    void knownFailureARedlineLacksTheListAroundAClause() {
        open(contract(clause("", run("Keys"))));
        String listed = "<ul><li>" + html() + "</li></ul>";
        edit(page -> RichTexts.setHtml(page.text().collaborative(), listed));
        assertThat(html()).startsWith("<ul>");
        assertThat(shown("main")).isEqualTo("Keys¶");
        assertThat(omissions).isEmpty();
    }

    @Test
    void knownFailureAPreviewListsTheMarkOfANoteAsABreak() {
        open(withNote(contract(line(run("Fees") + tracked("ins", "Bo", NOTE))), "Paid in money."));
        assertThat(ORIGINALS.preview(client, id, ADA).join().changes().getFirst().after()).isEqualTo("\n");
    }

    @Test
    void knownFailureTheReferenceToAClauseThatIsGoneBecomesAPlaceholder() {
        open(contract(clause("", bookmarked("No pets."))
                + line(run("The tenant keeps the rules of section ") + field(" REF _Ref1 \\w \\h ", "1.1"))));
        change(0, new TextEdit.Delete(find("The tenant") - 1));
        answerWith(edited(TrackedFiles.decided(redline(), true, any -> true), "<w:bookmarkStart[^>]*>", ""));
        assertThat(shown("main")).contains("[+Ada [?]]");
        assertThat(omissions).contains("reference: it has no target, and has become text: [?]");
    }

    @Test
    void knownFailureASentenceWithoutANameAfterOurNewParagraphSuggestsTheNextOneAgain() {
        open(file(line("The rent is due in winter.") + line("Keys") + line("Both sides sign two copies.")));
        change(find("Keys") - 1, new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH),
                plain("The tenant may keep one cat in the flat.\n"));
        answerWith(TestFiles.withoutNames(edited(redline(), "flat\\.", "$0 Dogs stay outside.")));
        assertThat(suggestions()).anyMatch(each -> each.contains("Keys"));
    }

    private WordFiles.Response answer(String suggestedRows, boolean accepts) {
        edit(page -> RichTexts.setHtml(Suggestions.by(RandomEdits.SUGGESTER, page.text()),
                "<table>" + suggestedRows + "</table><p>End</p>"));
        return ORIGINALS.receive(client, id, TrackedFiles.decided(redline(), accepts, author -> true), SENDER).join();
    }

    @Test
    void knownFailureTheAcceptedDeletionOfAColumnIsNoDecision() {
        open(file(table(cell("", "Item") + cell("", "Size") + cell("", "Price"),
                cell("", "Tent") + cell("", "large") + cell("", "90")) + line("End")));
        assertThat(answer("<tr><td>Item<td>Price<tr><td>Tent<td>90", true).accepted()).isEmpty();
        assertThat(suggestions()).containsExactly("sue -Size\nlarge\n +");
    }

    @Test
    void knownFailureADeclinedDeletionInAMergedCellDividesItsRow() {
        open(file(table(cell("<w:vMerge w:val='restart'/>", "Tent") + cell("", "large") + cell("", "900"),
                cell("<w:vMerge/>", "") + cell("", "medium") + cell("", "500"),
                cell("<w:vMerge/>", "") + cell("", "small") + cell("", "200")) + line("End")));
        var response = answer("<tr><td rowspan=2>Tent<td>medium<td>450<tr><td>small<td>200", false);
        edit(page -> Suggestions.decline(page.text(), response.declined()));
        assertThat(declined()).contains("<p>900</p>");
        assertThat(accepted()).contains("<tr><td><p></p></td><td><p>900</p></td></tr>");
    }

    @Test
    void knownFailureANewColumnKeepsARowWhoseDeletionIsPending() {
        open(file(table(cell("", "Tent"), "<w:trPr>" + tracked("del", "Bo", "") + "</w:trPr>" + cell("", "Van"))
                + line("End")));
        edit(page -> RichTexts.setHtml(page.text().collaborative(),
                "<table><tr><td>Tent<td>90<tr><td>Van<td>40</table><p>End</p>"));
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), true, author -> true), "main"))
                .isEqualTo("Tent¶90¶¶40¶End¶");
    }

    @Test
    void knownFailureADeclinedMoveSuggestsTheSameNoteAgain() {
        open(edited(withNote(contract(line(run("Fees") + NOTE) + line(run("Keys") + NOTE.replace('1', '2'))
                + line("End")), "Paid in money."), "</w:footnotes>",
                "<w:footnote w:id='2'>" + line("Handed over at the door.") + "</w:footnote>$0"));
        FlatText text = stored();
        int end = text.lineEnd(0) + 1;
        change(find("End") - 1, text.filter(at -> at < end).contents(each -> each).toArray(TextEdit[]::new));
        change(0, new TextEdit.Delete(end));
        ORIGINALS.receive(client, id, TrackedFiles.decided(redline(), false, author -> true), SENDER).join();
        assertThat(suggestions()).contains("sam - Paid in money.\n + Paid in money.\n");
    }

    /* The answer imitates LibreOffice 7.4, which saves the old and the new words there without tracking. */
    @ParameterizedTest
    @ValueSource(strings = {"plain-text control", "control around paragraphs", "field"})
    void knownFailureAnAnswerThatHasLostTheTrackingSuggestsTheOldWords(String place) {
        String words = run("Pay in thirty days.");
        String control = "<w:sdt><w:sdtPr>%s</w:sdtPr><w:sdtContent>%s</w:sdtContent></w:sdt>";
        open(file(line("The tenant rents a stall.") + switch (place) {
            case "plain-text control" -> line(control.formatted("<w:text/>", words));
            case "control around paragraphs" -> control.formatted("", line(words) + line("Net"));
            default -> line(field("DOCPROPERTY Terms", "Pay in thirty days.</w:t></w:r></w:p><w:p><w:r><w:t>Net"));
        } + line("End")));
        replace("thirty", "sixty");
        byte[] answer = edited(redline(), "<w:del .*?</w:ins>", run("thirtysixty"));
        ORIGINALS.receive(client, id, answer, SENDER).join();
        assertThat(declined()).contains("Pay in sixty days.");
        assertThat(accepted()).contains("Pay in thirtysixty days.");
    }

    @Test
    void knownFailureTwoNodesInsertTwiceWhileAUserTypes() {
        byte[] file = replaced(sent(TEXT), "Rita", "Monday", "Friday");
        ThalwegClient node = service.client("node");
        var lastAttempt = new CompletableFuture<Boolean>();
        Set<SharedString> opened = new HashSet<>();
        try (var typist = service.client("typist").open(id, TYPE).join()) {
            // The review opens the exported state, and then a draft for each of its three attempts.
            var slow = WordFiles.of(TYPE, page -> {
                if (opened.add(page.text()) && opened.size() < 4) {
                    typist.edit(own -> RichTexts.setMarkdown(own.text().collaborative(),
                            TEXT + " Soon.".repeat(opened.size())));
                } else if (opened.size() == 4 && lastAttempt.complete(true)) {
                    service.pause(node);
                }
                return page.text();
            }).withComments(Page::comments).review(node, id, file, SENDER);
            CompletableFuture.anyOf(lastAttempt, slow).join();
            review(file);
            service.resume(node);
            slow.join();
        }
        assertThat(accepted()).contains("FridayFriday");
    }
}
