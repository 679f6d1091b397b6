package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static dev.thalweg.richtext.word.TestFiles.withoutNames;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both sides edit inside pending changes of whole paragraphs, and decide on parts of them. */
class StruckParagraphsTest extends RedlineFixture {
    private static final String START = line("The market lets a stall to the tenant.");
    private static final String END = line("End");

    private static String struck(String words) {
        return tracked("del", "Bo", "<w:r><w:delText>" + words + "</w:delText></w:r>");
    }

    private static String added(String words) {
        return paragraph(mark("ins", "Bo"), tracked("ins", "Bo", run(words)));
    }

    /* Applies their decisions, and returns the other omissions. */
    private List<String> receive(byte[] file) {
        return warnings(answerWith(file));
    }

    private String next() {
        byte[] redline = redline();
        assertThat(omissions).isEmpty();
        checkAccepted(redline);
        return TrackedFiles.shown(redline, "main").replaceFirst("The market.*?¶", "");
    }

    @Test
    void wordsInAStruckClauseStayAParagraphWithoutItsNumber() {
        open(contract(START + clause(mark("del", "Bo"), struck("No pets.")) + clause("", run("End"))));
        change(find("pets"), plain("big "));
        String sent = next();
        checkRejected(redline());
        assertThat(receive(redline())).isEmpty();
        assertThat(next()).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({"small,sent", "No,sent", "pets.,sent", "small,untracked", "No,untracked", "small,direct", "small,later",
        "small,revised"})
    void acceptingTheirDeletionOfAClauseEndsOurChangesInIt(String words, String how) {
        strikeOurClause(words, how);
        accept(how.equals("untracked") ? "Sam" : "Bo");
        assertThat(suggestions()).isEmpty();
        assertThat(next()).isEqualTo("End¶");
    }

    @Test
    void decliningTheirDeletionOfAClauseKeepsOurSuggestionInIt() {
        strikeOurClause("small", "sent");
        decline("Bo");
        assertThat(suggestions()).containsExactly("ada -small +big");
        assertThat(receive(TrackedFiles.decided(redline(), true, any -> true))).isEmpty();
        assertThat(next()).isEqualTo("No big pets.¶End¶");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theyTakeBackTheirDeletionOfAClause(boolean withOurs) {
        strikeOurClause("small", "sent");
        assertThat(receive(TrackedFiles.decided(redline(), false, name -> withOurs || name.equals("Bo")))).isEmpty();
        assertThat(suggestions()).isEqualTo(withOurs ? List.of() : List.of("ada -small +big"));
    }

    private void strikeOurClause(String words, String how) {
        open(contract(START + clause("", run("No small pets.")) + clause("", run("End"))));
        byte[] unchanged = redline();
        if (how.equals("direct")) {
            replace(words, "big");
        } else {
            typeOver(find(words), words.length(), "big", Tags.of("first", ADA, 1));
        }
        if (how.equals("revised")) {
            typeOver(find("big"), 3, "wild", Tags.of("second", RandomEdits.SUGGESTER, 1));
        }
        byte[] sent = how.equals("later") ? unchanged : redline();
        String ours = TestFiles.parts(sent).getOrDefault("text/main.xml", "").split("(?<=</w:p>)", -1)[1];
        String theirs = ours.replace("</w:pPr>", mark("del", "Bo") + "</w:pPr>")
                .replaceAll("<w:r>(?:<w:rPr/>)?<w:t[^>]*>([^<]*)</w:t></w:r>", struck("$1"));
        assertThat(receive(edited(sent, Pattern.quote(ours), how.equals("untracked") ? "" : theirs))).isEmpty();
    }

    @Test
    void aNewParagraphInsideTheirJoinStaysApart() {
        open(file(START + paragraph(mark("del", "Bo"), run("Rent")) + line("is due.") + END));
        change(find("is due") - 1, new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH), plain("Keys\n"));
        assertThat(next()).isEqualTo("Rent[-Bo]¶[+Ada]¶[+Ada Keys][+Ada]¶is due.¶End¶");
    }

    @Test
    void ourFormatAlsoAppliesToWhatTheyJoinToItsParagraph() {
        open(file(START + paragraph(mark("del", "Bo"), run("Rent ")) + line("is due.") + END));
        change(find("Rent") - 1, new TextEdit.Retain(1, JsonObject.of("$.textAlign", JsonValue.of("center"))));
        assertThat(next()).endsWith("is due.[~Ada]¶End¶");
    }

    @Test
    void theirDeletionStaysTrackedInAnInsertionThatOnlyTheyHaveAccepted() {
        open(file(START + added("No big pets.") + END));
        receive(edited(TrackedFiles.decided(redline(), true, any -> true), "big ", TestFiles.inRun(struck("big "))));
        assertThat(next()).isEqualTo("No [-Bo big ]pets.¶End¶");
    }

    @Test
    void aRejectedDeletionDoesNotBringBackWordsThatNoFileHad() {
        open(file(START + line("Pay in cash at the gate of the market, please.") + END));
        change(find("gate"), plain("north "));
        suggest(declined().replace(" at the north gate of the market", ""));
        assertThat(receive(TrackedFiles.decided(redline(), false, any -> true))).isEmpty();
        assertThat(suggestions()).singleElement().asString().matches("sam - ?north ? \\+");
        assertThat(accepted()).contains("Pay in cash at the gate of the market, please.");
    }

    @Test
    void wordsThatTheyKeepBesideOurReplacementAreSuggestedInOnePiece() {
        open(file(START + line("Pay in cash now.") + END));
        suggest(declined().replace("cash", "gold"));
        assertThat(receive(edited(redline(), "<w:del .*?</w:del>", run("cash")))).isEmpty();
        assertThat(stored().words(0, stored().length())).contains("Pay in cashcashgold now.");
    }

    @Test
    void theyRejectOurSuggestionInAStruckParagraph() {
        open(file(START + paragraph(mark("del", "Bo"), struck("No pets.")) + END));
        suggest(declined().replace("pets", "big pets"));
        assertThat(receive(TrackedFiles.decided(redline(), false, "Ada"::equals))).isEmpty();
        assertThat(suggestions()).containsExactly("word:Bo -No pets.\n +");
        assertThat(next()).isEqualTo("[-Bo No ][-Bo pets.][-Bo]¶End¶");
    }

    @Test
    void rejectingTheRestOfAnInsertionKeepsThePartThatTheyHaveAccepted() {
        open(file(START + added("No pets.") + added("Keys are free.") + END));
        receive(edited(redline(), added("No pets."), line("No pets.")));
        assertThat(receive(TrackedFiles.decided(redline(), false, any -> true))).isEmpty();
        assertThat(next()).isEqualTo("No pets.¶End¶");
    }

    @Test
    void theirJoinWithAnEmptyParagraphStaysAsItIsWithoutNames() {
        open(file(START + paragraph(mark("del", "Bo"), run("Rent")) + "<w:p/>" + END));
        receive(withoutNames(redline()));
        assertThat(next()).isEqualTo("Rent[-Author]¶¶End¶");
    }

    @Test
    void aClauseThatTheyStrikeIsGoneOnceWeDeclineOurWordsInIt() {
        open(contract(START + clause("", run("No pets.")) + clause("", run("End"))));
        byte[] answer = edited(redline(), clause("", run("No pets.")), clause(mark("del", "Bo"), struck("No pets.")));
        int at = find("pets");
        edit(page -> Suggestions.by(ADA, page.text())
                .apply(List.of(new TextEdit.Retain(at, JsonObject.EMPTY), plain("big "))));
        assertThat(receive(answer)).isEmpty();
        assertThat(receive(redline())).isEmpty();
        decline("Ada");
        accept("Bo");
        next();
        assertThat(accepted()).doesNotContain("1.2");
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), true, any -> true), "main"))
                .endsWith("tenant.¶End¶");
    }

    @ParameterizedTest
    @ValueSource(strings = {"No pets.", "Keys are free."})
    void keepingOneOfTwoNewParagraphsIsNoDecision(String rejected) {
        open(file(START + END));
        suggest(declined().replace("End", "No pets.\n\nKeys are free.\n\nEnd"));
        byte[] answer = edited(TrackedFiles.decided(redline(), true, any -> true),
                "<w:p>(?:(?!<w:p>).)*" + rejected + ".*?</w:p>", "");
        WordFiles.Response response = ORIGINALS.receive(client, id, answer, SENDER).join();
        assertThat(response.decisions()).isEmpty();
        assertThat(describe(response.review().omissions())).contains("decision: declined: " + rejected);
        assertThat(next()).isEqualTo("No pets.¶Keys are free.¶End¶".replace(rejected + "¶", ""));
    }

    @Test
    void ourOwnOfferAcceptsNoHalfOfTheirDeclinedReplacement() {
        open(file(START + THEIR_REPLACEMENT));
        decline("Bo");
        replace("thirty days", "a week");
        receive(redline());
        next();
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), false, any -> true), "main"))
                .endsWith("Pay in thirty days at most.¶");
    }

    @Test
    void theyTakeBackOneOfSeveralNewParagraphs() {
        open(file(
                START + added("The rules are these:") + added("The tenant sweeps.") + added("The owner heats.") + END));
        assertThat(receive(withoutNames(edited(redline(), added("The tenant sweeps."), "")))).isEmpty();
        assertThat(suggestions()).hasSize(2).contains("sam -The tenant sweeps.\n +");
    }

    @Test
    void anOldFormatIsNotReportedOnceItsParagraphIsDecidedAndTheNamesAreRemoved() {
        open(file(START + paragraph("<w:pStyle w:val='Terms'/><w:rPr>" + tracked("ins", "Bo", "")
                + tracked("rPrChange", "Bo", "<w:rPr><w:b/></w:rPr>") + "</w:rPr>"
                + tracked("pPrChange", "Bo", "<w:pPr/>"), tracked("ins", "Bo", run("No pets."))) + END));
        assertThat(receive(withoutNames(edited(redline(), tracked("ins", "Bo", ""), "")))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"split", "join", "deletion", "part of a word"})
    void aCleanCopyOfTheirAnswerAddsNothing(String change) {
        String rent = clause("", run("Rent is due. Pay in thirty days."));
        open(contract(START + rent + clause("", run("Keys are free.")) + END));
        byte[] answer = edited(redline(), rent, switch (change) {
            case "split" -> clause(mark("ins", "Bo"), run("Rent is due.")) + clause("", run(" Pay in thirty days."));
            case "join" -> clause(mark("del", "Bo"), run("Rent is due. Pay in thirty days."));
            case "deletion" -> clause(mark("del", "Bo"), struck("Rent is due. Pay in thirty days."));
            default -> rent.replace("thir", TestFiles.inRun(struck("thir") + tracked("ins", "Bo", run("six"))));
        });
        receive(answer);
        List<String> first = suggestions();
        assertThat(receive(TrackedFiles.decided(answer, true, any -> true))).isEmpty();
        assertThat(suggestions()).hasSize(1).isEqualTo(first);
        assertThat(next()).doesNotContain("Ada");
    }
}
