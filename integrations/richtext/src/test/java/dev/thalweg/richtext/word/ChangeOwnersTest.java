package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.FileDocuments;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each change keeps its side over several rounds, whatever happens to names and dates. */
class ChangeOwnersTest extends RedlineFixture {
    private static final String START = line("The market lets a stall to the tenant.");
    private static final String TERMS = line("Pay in thirty days at most.");

    /* What the other side's program does to the authors of all changes. */
    private String names = "kept";

    private WordFiles.Response receive(byte[] file) {
        Map<String, String> parts = TestFiles.parts(file);
        parts.replaceAll((part, xml) -> switch (names) {
            case "removed" ->
                    xml.replaceAll("w:author=.\\w+.", "w:author='Author'").replaceAll(" w:date=.[^\"']+.", "");
            case "changed" -> xml.replaceAll("(w:author=.)", "$1X").replaceAll("(w:date=.)20", "$121");
            default -> xml;
        });
        original = TestFiles.zip(parts);
        return ORIGINALS.receive(client, id, original, SENDER).join();
    }

    /* Without names. */
    private String next() {
        String shown = shown("main").replaceAll("(\\[[-+~])\\w+ ?", "$1").replaceFirst("The market.*?¶", "");
        assertThat(omissions).isEmpty();
        return shown;
    }

    private void decideAll(boolean accepts) {
        edit(page -> {
            List<String> ids = Suggestions.list(page.text()).stream().map(Suggestion::id).toList();
            if (accepts) {
                Suggestions.accept(page.text(), ids);
            } else {
                Suggestions.decline(page.text(), ids);
            }
        });
    }

    private byte[] countered(String words, String others) {
        return edited(redline(), "(<w:ins [^>]*>)<w:r>(?:<w:rPr/>)?<w:t[^>]*>" + words + "</w:t></w:r></w:ins>",
                "$1" + tracked("del", "Bo", "<w:r><w:delText>" + words + "</w:delText></w:r>") + "</w:ins>"
                        + tracked("ins", "Bo", run(others)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kept", "removed", "changed"})
    void ourChangesStayTrackedAndTheirsEndWhenWeAcceptThem(String treatment) {
        names = treatment;
        open(file(START + TERMS));
        replace("thirty", "sixty");
        change(find("Pay"), new TextEdit.Retain(3, JsonObject.of("bold", Attributes.TRUE)));
        assertThat(receive(TestFiles.replaced(redline(), "Bo", "most", "least")).review().suggestions()).isEqualTo(1);
        assertThat(receive(redline())).isEqualTo(new WordFiles.Response(NOTHING, List.of()));
        assertThat(next()).isEqualTo("[~]Pay in [-thirty][+sixty] days at [-most][+least].¶");
        decideAll(true);
        assertThat(next()).isEqualTo("[~]Pay in [-thirty][+sixty] days at least.¶");
    }

    @Test
    void aReviewerWhoseFileWasNotReceivedCanStillBeOfTheirSide() {
        open(file(START + TERMS));
        ORIGINALS.review(client, id, TestFiles.replaced(redline(), "Di", "thirty", "ten"), SENDER).join();
        receive(edited(redline(), "most",
                "$0" + TestFiles.inRun(tracked("ins", "Di", run(", net")).replace("2026", "2027"))));
        decideAll(true);
        assertThat(next()).isEqualTo("Pay in [-thirty][+ten] days at most, net.¶");
    }

    @Test
    void theirWordsInsideOurInsertionAreFoundWithoutNames() {
        names = "removed";
        open(file(START + TERMS));
        change(find(" at most"), plain(" after the invoice"));
        receive(edited(redline(), "the invoice", "the second invoice"));
        assertThat(suggestions()).singleElement().asString().matches("word:Author - \\+ ?second ?");
        decideAll(true);
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), false, any -> true), "main"))
                .endsWith("Pay in thirty days at most.¶");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kept", "removed", "changed"})
    void anAcceptedCounterOfferEndsTheWholeReplacement(String treatment) {
        names = treatment;
        open(file(START + TERMS));
        suggest(declined().replace("thirty", "sixty"));
        receive(countered("sixty", "forty"));
        assertThat(next()).isEqualTo("Pay in [-thirty][+[-sixty]][+forty] days at most.¶");
        decideAll(true);
        assertThat(next()).isEqualTo("Pay in forty days at most.¶");
    }

    @Test
    void theirWordsAfterOurOpenDeletionStayTrackedWithIt() {
        open(file(START + TERMS));
        replace("thirty", "sixty");
        receive(edited(redline(), "<w:ins .*?</w:ins>", tracked("ins", "Bo", run("forty"))));
        decideAll(true);
        assertThat(next()).isEqualTo("Pay in [-thirty][+forty] days at most.¶");
    }

    @ParameterizedTest
    @CsvSource({"kept,true", "kept,false", "removed,true", "removed,false"})
    void theOriginalWordsStayUntilWeAcceptWhatTheyInsistOn(String treatment, boolean rejects) {
        names = treatment;
        open(file(START + THEIR_REPLACEMENT.replace("forty days", "six calendar months")));
        decideAll(false);
        receive(rejects ? TrackedFiles.decided(redline(), false, "Ada"::equals)
                : countered("thirty days", "six calendar months"));
        assertThat(suggestions()).singleElement().asString().endsWith("-thirty days +six calendar months");
        assertThat(changedParts(redline())).containsOnlyKeys("docProps/custom.xml");
        decideAll(true);
        assertThat(next()).isEqualTo("Pay in six calendar months at most.¶");
    }

    @Test
    void aDeclinedDeletionStaysWhileTheyLeaveItOpenAndNeedsNoSuggestionIfTheyGiveItUp() {
        open(file(START + THEIR_REPLACEMENT));
        decideAll(false);
        String sent = next();
        receive(redline());
        assertThat(next()).isEqualTo(sent).contains("[-thirty days]");
        receive(TrackedFiles.decided(redline(), false, any -> true));
        assertThat(suggestions()).isEmpty();
        assertThat(next()).isEqualTo("Pay in thirty days at most.¶");
    }

    @Test
    void aDecisionIsFoundBesideAnUntrackedEdit() {
        open(file(START + table(cell("", "Tent") + cell("", "90 euros")) + TERMS));
        edit(page -> RichTexts.setHtml(Suggestions.by(ADA, page.text()),
                RichTexts.toHtml(page.text().collaborative()).replace("Tent", "Booth")));
        assertThat(receive(edited(TrackedFiles.decided(redline(), false, any -> true), "90 e", "75 e")).declined())
                .hasSize(1);
        assertThat(suggestions()).containsExactly("ada -Tent +Booth", "sam -90 +75");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kept", "removed"})
    void weReviseAndWithdrawOurOpenChanges(String treatment) {
        names = treatment;
        open(file(START + TERMS + line("Keys are free.") + line("Law") + line("End")));
        String before = declined();
        write(before.replace("thirty", "sixty").replace("Keys are free.", "").replace("End", "No pets.\n\nEnd"));
        receive(redline());
        replace("sixty", "ten");
        assertThat(next()).startsWith("Pay in [-thirty][+ten] days");
        write(before);
        assertThat(next()).isEqualTo("Pay in thirty days at most.¶Keys are free.¶Law¶End¶");
    }

    @ParameterizedTest
    @ValueSource(strings = {"changes", "characters"})
    void changesStayTrackedIfTheirRecordIsMissingOrUnusable(String lost) {
        names = "removed";
        open(file(START + TERMS));
        replace("thirty", "sixty");
        receive(redline());
        try (var files = FileDocuments.opener().open(client, id,
                DocumentType.of(parts -> parts.object("files", SharedMap.TYPE)), FileDocuments.Mode.EDIT).join()) {
            files.edit(map -> List.copyOf(map.keys()).forEach(key -> {
                if (map.get(key) instanceof JsonObject entry) {
                    map.set(key, Attributes.without(entry, lost));
                }
            }));
            files.synced().join();
        }
        receive(redline());
        assertThat(next()).isEqualTo("Pay in [-thirty][+sixty] days at most.¶");
    }

    @Test
    void anEditedCleanCopyDoesNotRepeatAnInsertion() {
        open(file(START + TERMS));
        byte[] sent = redline();
        receive(edited(sent, "thirty", "$0" + TestFiles.inRun(tracked("ins", "Bo", run(" working")))));
        replace("days", "weeks");
        receive(edited(sent, "thirty", "$0 working", "stall", "booth"));
        assertThat(accepted()).contains("booth", "thirty working weeks");
    }

    @Test
    void aRejectedHalfOfASuggestionIsNotSentAgain() {
        open(file(START + TERMS));
        suggest(declined().replace("thirty", "sixty"));
        assertThat(receive(edited(redline(), "<w:ins .*?</w:ins>", "")).decisions()).isEmpty();
        assertThat(suggestions()).contains("sam -sixty +");
        assertThat(next()).isEqualTo("Pay in [-thirty] days at most.¶");
    }

    @Test
    void ourUpdateOfAReferenceEndsIfTheyRejectItsCause() {
        names = "removed";
        open(TestFiles.contract(START + TestFiles.clause("", bookmarked("Fees"))
                + line(run("See ") + field("REF _Ref1 \\r", "1.1"))));
        String before = next();
        int at = find("Fees") - 1;
        change(at, new TextEdit.Insert(Schema.MARKER, stored().attributes(at).with(Clause.ID, JsonValue.of("new"))),
                plain("Deposit\n"));
        receive(edited(redline(), "(</w:p>).*?Deposit.*?</w:p>", "$1"));
        decideAll(true);
        assertThat(next()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReferenceFollowsAClauseThatTheyMove(boolean accepts) {
        String words = "Water is free.";
        String keys = TestFiles.clause("", run("Keys are handed over at the door."));
        String end = line(run("See ") + field("REF _Ref1 \\r", "1.1"));
        open(TestFiles.contract(START + TestFiles.clause("", bookmarked(words)) + keys + end));
        assertThat(receive(TestFiles.contract(START
                + TestFiles.clause(TestFiles.mark("moveFrom", "Bo"), tracked("moveFrom", "Bo", run(words))) + keys
                + TestFiles.clause(TestFiles.mark("moveTo", "Bo"), tracked("moveTo", "Bo", bookmarked(words)))
                + end.replace("1.1", "1.2"))).review().omissions()).isEmpty();
        assertThat(suggestions()).allMatch(each -> each.startsWith("word:Bo"));
        assertThat(next()).endsWith("See {REF _Ref1 \\r|1.2}¶");
        decideAll(accepts);
        assertThat(next()).endsWith(accepts ? "|1.2}¶" : "|1.1}]¶");
    }

    @Test
    void aDeclinedDeletionKeepsTheWordsThatWeThenEdit() {
        String words = "The tenant cleans the stall every evening before the gates close.";
        open(file(START
                + line(run("Rules. ") + tracked("del", "Bo", "<w:r><w:delText>" + words + "</w:delText></w:r>"))));
        decideAll(false);
        replace("evening", "Friday");
        receive(redline());
        assertThat(next()).isEqualTo("Rules. [-" + words + "][+" + words.replace("evening", "Friday") + "]¶");
    }

    @Test
    void theirUndatedChangesStayInARedlineWithoutOurSuggestions() {
        names = "removed";
        open(file(START + TERMS));
        receive(TestFiles.replaced(redline(), "Bo", "most", "least"));
        assertThat(changedParts(ORIGINALS.withoutSuggestions().redline(client, id, ADA).join().bytes()))
                .containsOnlyKeys("docProps/custom.xml");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void untrackedLayoutStaysInTheFileButOursIsTracked(boolean answersRedline) {
        String row = cell("", "Tent") + cell("", "90");
        open(file(START + "<w:p/>" + TERMS + line("Keys") + table(row, row) + line("End")));
        byte[] saved = file(START + paragraph("<w:ind w:left='720'/>", run("Pay in thirty days at most.")) + "<w:p/>"
                + line("Keys") + table(row + "<w:tc><w:p/></w:tc>", row + "<w:tc><w:p/></w:tc>") + line("End")
                + "<w:p/>");
        assertThat(receive(saved).review()).isEqualTo(NOTHING);
        assertThat(receive(answersRedline ? redline() : edited(saved, "<w:body>", "$0 ")).review()).isEqualTo(NOTHING);
        assertThat(next()).isEqualTo("Pay in thirty days at most.¶¶Keys¶Tent¶90¶¶Tent¶90¶¶End¶¶");

        change(find("Pay") - 2, plain("No pets."));
        change(find("Keys") - 2, new TextEdit.Delete(2));
        change(find("End") - 1, new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH), plain("\n"),
                new TextEdit.Retain(1, JsonObject.of("$.indent", JsonValue.of(1))));
        assertThat(next())
                .isEqualTo("[+No pets.][+]¶Pay in thirty days at most.[-]¶[-]¶Keys¶Tent¶90¶¶Tent¶90¶¶[+]¶End[~]¶¶");
    }
}
