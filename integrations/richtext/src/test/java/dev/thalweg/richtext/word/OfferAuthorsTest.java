package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.inRun;
import static dev.thalweg.richtext.word.TestFiles.numbered;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One offer is one suggestion, and a redline has each word in the name of its author. */
class OfferAuthorsTest extends RedlineFixture {
    private static final byte[] TERMS = file(line("The buyer pays within 30 days of each invoice.")
            + line("The seller delivers the goods to the store.") + line("Both sides sign two copies."));
    private static final String PRICES = "<table><tr><td>Item<td>Size<tr><td>Tent<td>large</table><p>End</p>";

    private void editAs(String user, Consumer<Page> edit) {
        try (var document = service.client(user).open(id, TYPE).join()) {
            document.edit(edit);
            document.synced().join();
        }
    }

    /* As a page does without the option counterOffers: each key gets the attributes of the suggestion. */
    private void type(int at, int length, String keys) {
        var attributes = stored().attributes(length > 0 ? at : at - 1);
        if (length > 0) {
            editAs("ada", page -> page.text().removeText(at, at + length));
        }
        for (int i = 0; i < keys.length(); i++) {
            var edits = List.of(new TextEdit.Retain(at + i), new TextEdit.Insert(keys.substring(i, i + 1), attributes));
            editAs("ada", page -> page.text().collaborative().apply(List.copyOf(edits)));
        }
    }

    private List<String> listed() {
        var preview = ORIGINALS.preview(client, id, ADA).join();
        assertThat(preview.omissions()).isEmpty();
        return preview.changes().stream()
                .map(each -> each.author() + " " + each.side() + " -" + each.before() + " +" + each.after()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"%1$s%2$s", "%2$s%1$s", "%2$s", "%1$s<w:r><w:t>60</w:t></w:r>"})
    void theirOfferAfterADeclinedOneIsOneSuggestion(String form) {
        open(replaced(TERMS, "Bo", "30", "90"));
        decline("Bo");
        String offer = form.formatted(tracked("del", "Cy", "<w:r><w:delText>30</w:delText></w:r>"),
                tracked("ins", "Cy", run("60")));
        answerWith(edited(redline(), "<w:del .*</w:ins>", offer));
        // The redline has already struck the old number, so only the new one can be a new tracked change.
        assertThat(suggestions()).containsExactly((form.contains("%2$s") ? "word:Cy" : "sam") + " -30 +60");
    }

    @Test
    void adjacentChangesOfTwoNamedPeopleStayApart() {
        open(TERMS);
        answerWith(edited(redline(), "30", inRun(tracked("del", "Bo", run("30")) + tracked("ins", "Cy", run("60")))));
        assertThat(suggestions()).containsExactly("word:Bo -30 +", "word:Cy - +60");
    }

    @ParameterizedTest
    @CsvSource({"Bo, Cy, 60", "Cy, Bo, 90"})
    void eitherOfTwoRivalOffersOfTheirsCanBeChosen(String chosen, String other, String number) {
        open(TERMS);
        byte[] sent = redline();
        answerWith(replaced(sent, "Bo", "30", "60"));
        assertThat(answerWith(replaced(sent, "Cy", "30", "90")).review().conflicts()).hasSize(1);
        assertThat(listed()).containsExactly("Cy theirs -30 +90");
        accept(chosen);
        assertThat(accepted()).contains("within 90 days");
        decline(other);
        assertThat(accepted()).contains("within " + number + " days");
        checkAccepted(redline());
    }

    private void receiveNewClause() {
        open(contract(clause("", run("The buyer pays each invoice within a month of its arrival."))
                + clause("", run("Both sides sign two copies of this agreement."))));
        answerWith(edited(redline(), "arrival.*?</w:p>", "$0" + TestFiles.newClause("Bo", "Add 8% after 10 days.")));
    }

    @Test
    void twoAmountsInTheirPendingClauseStayTwoOffers() {
        receiveNewClause();
        type(find("8"), 1, "5");
        assertThat(listed()).noneMatch(each -> each.contains("Add %"));
        String offer = "</w:t></w:r>" + tracked("del", "Cy", run("%s")) + "</w:ins>" + tracked("ins", "Cy", run("%s"))
                + tracked("ins", "Bo", "<w:r><w:t>").replace("</w:ins>", "");
        answerWith(edited(redline(), "after 10", "after " + offer.formatted("10", "14"), "Add ",
                offer.formatted("Add", "Pay") + " "));
        assertThat(suggestions()).contains("word:Cy -Add +Pay", "word:Cy -10 +14");
    }

    @Test
    void theLevelThatWeGiveTheirNewClauseIsOurs() {
        receiveNewClause();
        int start = find("Add") - 1;
        JsonObject number = Attributes.object(stored().attributes(start), Clause.NUMBER);
        change(start, new TextEdit.Retain(1, JsonObject.of(Clause.NUMBER, number.with("level", JsonValue.of(0)))));
        assertThat(shown("main")).contains("[~Ada]").doesNotContain("[~Bo]");
    }

    @Test
    void aProgramCountersTheirOffer() {
        open(replaced(TERMS, "Bo", "30", "35"));
        String terms = declined();
        edit(page -> {
            var view = Suggestions.by(ADA, page.text());
            RichTexts.setMarkdown(view, terms.replace("30", "25"));
            assertThat(RichTexts.toMarkdown(view)).contains("within 25 days");
            RichTexts.setMarkdown(view, terms.replace("30", "20"));
        });
        assertThat(suggestions()).containsExactly("word:Bo -30 +35", "ada -35 +20");
        suggest(terms.replace("30", "20"));
        assertThat(suggestions()).containsExactly("word:Bo -30 +35", "ada -35 +20");
        suggest(terms.replace("30", "15"));
        assertThat(suggestions()).containsExactly("word:Bo -30 +35", "ada -35 +15");
        assertThat(shown("main")).contains("[-Bo 30]", "[+Ada 15]");
        decline("Bo");
        assertThat(suggestions()).containsExactly("ada -30 +15");
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 45, 45", "0, 2, 30, 30", "2, 0, 0, 900", "1, 1, '', 9", "1, 1, 5, 95"})
    void aNumberThatWeTypeInTheirOfferIsOurs(int offset, int length, String keys, String number) {
        open(TERMS);
        answerWith(replaced(redline(), "Bo", "30", "90"));
        type(find("90") + offset, length, keys);
        assertThat(listed()).containsExactly("Bo theirs -30 +90", "Ada ours -90 +" + number);
        assertThat(shown("main")).contains("[+Ada " + number + "]");
        answerWith(redline());
        assertThat(listed()).containsExactly("Bo theirs -30 +90", "Ada ours -90 +" + number);
        answerWith(TrackedFiles.decided(redline(), true, any -> true));
        assertThat(accepted()).contains("within " + number + " days");
    }

    @ParameterizedTest
    @CsvSource({"30, 90, 45, 4590", "5%, 9%, 7%, 79", "5 %, 9 %, 7 %, 79",
        "thirty (30), sixty (60), forty (40), 40sixty"})
    void aDirectEditOfTheWordsThatTheyReplaceIsReported(String agreed, String theirs, String ours, String joined) {
        open(file(line("Pay within " + agreed + " days.")));
        answerWith(edited(redline(), "(?<=within ).*?(?= days)",
                inRun(tracked("del", "Bo", run(agreed)) + tracked("ins", "Bo", run(theirs)))));
        edit(page -> RichTexts.setMarkdown(page.text().collaborative(), "Pay within " + ours + " days."));
        var preview = ORIGINALS.preview(client, id, ADA).join();
        String warning = "a direct edit and a suggestion join into “" + joined + "”";
        assertThat(describe(preview.omissions())).anyMatch(each -> each.endsWith(warning));
        assertThat(describe(ORIGINALS.cleanCopy(client, id, ADA, preview.changes()).join().omissions()))
                .anyMatch(each -> each.endsWith(warning));
    }

    @Test
    void theirSecondReviewerAndOurCounselKeepTheirNames() {
        open(TERMS);
        byte[] sent = redline();
        answerWith(replaced(sent, "Cy", "the store", "the door of the store"));
        answerWith(replaced(sent, "Bo", "30", "90"));
        ORIGINALS.review(client, id, replaced(sent, "Lu", "two", "three"), new Author("counsel", "Counsel")).join();
        assertThat(listed()).containsExactly("Bo theirs -30 +90", "Cy theirs -the store +the door of the store",
                "Lu ours -two +three");
        type(find("door"), 0, "back ");
        assertThat(shown("main")).contains("[-Cy the store][+Cy the ][+Ada back ][+Cy door of the store]");
        assertThat(listed()).contains("Ada ours - +back ");
    }

    @Test
    void theirWordsKeepTheirNameWhenWeMoveThem() {
        open(edited(TERMS, " to the", inRun(tracked("ins", "Bo", run(" without any delay"))) + "$0"));
        type(find("any"), 0, "almost ");
        var text = stored();
        int start = find("The seller") - 1;
        int end = text.lineEnd(start) + 1;
        change(start, new TextEdit.Delete(end - start));
        change(stored().length(),
                text.filter(at -> at >= start && at < end).contents(each -> each).toArray(TextEdit[]::new));
        replace("sign two", "each sign all three");
        assertThat(shown("main")).contains("[+Ada almost ]").doesNotContainPattern("\\+Ada[^]\\[]*delay");
        assertThat(omissions).isEmpty();
    }

    @Test
    void whatASenderSuggestsInThePageHasTheirNameAndOurAdditionDoesNot() {
        open(TERMS);
        answerWith(redline());
        var tag = Tags.of("page", SENDER, TestFiles.TIME.toEpochMilli());
        var attributes = stored().attributes(find("store")).with("$insertion", tag);
        for (String word : List.of("own ", "new ")) {
            int at = find("store");
            editAs("sam", page -> page.text().collaborative()
                    .apply(List.of(new TextEdit.Retain(at), new TextEdit.Insert(word, attributes))));
        }
        type(find("new"), 0, "brand ");
        assertThat(shown("main")).contains("[+Sam own ][+Ada brand ][+Sam new ]store");
        assertThat(listed()).contains("Ada ours - +brand ");
    }

    @Test
    void ourDeclinedDeletionThatPassesToTheirCounterOfferStaysOurs() {
        open(TERMS);
        answerWith(redline());
        typeOver(find("30"), 7, "four weeks", Tags.of("ours", ADA, 1));
        typeOver(find("four"), 4, "six", Tags.of("page", SENDER, TestFiles.TIME.toEpochMilli()));
        editAs("ada", page -> Suggestions.decline(page.text(), "ours"));
        assertThat(shown("main")).contains("[-Ada 30 days][+Sam six][+Ada  weeks]");
        assertThat(omissions).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 2", "true, 1", "false, 1"})
    void theirLaterLevelReplacesTheirPendingOne(boolean tracking, int level) {
        open(contract(
                clause("", run("Pay each invoice within a month.")) + clause("", run("Late payments bear interest."))));
        for (int each : List.of(0, level)) {
            String earlier = tracking && each != 1 ? tracked("pPrChange", "Bo", "<w:pPr>" + numbered(1) + "</w:pPr>")
                    : "";
            var response = answerWith(edited(redline(), "(month\\..*?<w:p>).*?(<w:r>)",
                    "$1<w:pPr>" + numbered(each) + earlier + "</w:pPr>$2"));
            assertThat(warnings(response)).isEmpty();
            assertThat(response.review().conflicts()).isEmpty();
        }
        assertThat(suggestions()).hasSize(level - 1);
        assertThat(shown("main")).doesNotContain("Ada");
        accept(tracking ? "Bo" : "Sam");
        assertThat(listed()).isEmpty();
        assertThat(xml("text/main.xml").replace('"', '\'')).containsPattern("month.*ilvl w:val='" + level);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSuggestedColumnIsItsAuthorsButACellThatWeHaveEditedIsOurs(boolean adds) {
        open(file(table(cell("", "Item") + cell("", "Size"), cell("", "Tent") + cell("", "large")) + line("End")));
        answerWith(redline());
        String wanted = adds ? PRICES.replace("Size", "Size<td>Price").replace("large", "large<td>90")
                : PRICES.replaceAll("<td>(Size|large)", "");
        edit(page -> RichTexts.setHtml(Suggestions.by(SENDER, page.text()), wanted));
        assertThat(listed()).isNotEmpty().allMatch(each -> each.startsWith("Sam unknown"));
        replace("Tent", "Van");
        assertThat(listed()).filteredOn(each -> each.matches("(?s).*(Tent|Van).*")).hasSize(2)
                .allMatch(each -> each.startsWith("Ada"));
        assertThat(listed()).filteredOn(each -> each.contains("large")).allMatch(each -> each.startsWith("Sam"));
        checkAccepted(redline());
    }
}
