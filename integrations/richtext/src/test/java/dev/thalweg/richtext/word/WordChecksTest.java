package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.internal.check.AnswerCheck;
import dev.thalweg.richtext.word.internal.check.PlainFile;
import dev.thalweg.richtext.word.internal.check.RedlineCheck;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.FlatText;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks report wrong results, which these tests make up, and nothing else. */
class WordChecksTest extends RedlineFixture {
    private static final byte[] LEASE = withNote(
            contract(clause("", bookmarked("The rent is not due in winter.") + NOTE)
                    + clause("", run("Pets are welcome on the ground floor of the house, despite clause ")
                            + field("REF _Ref1 \\r", "1.1") + run(" above."))),
            "By transfer");

    private static List<String> reported(Consumer<Omissions> check) {
        Omissions omissions = new Omissions();
        check.accept(omissions);
        return omissions.list().stream().map(Omission::content).toList();
    }

    private List<String> receive(byte[] file) {
        return describe(ORIGINALS.receive(client, id, file, SENDER).join().review().omissions());
    }

    @Test
    void aRedlineWithOtherWordsThanTheText() {
        open(LEASE);
        PlainFile wrong = PlainFile.read(edited(LEASE, " not", "", "transfer", "cheque", "welcome", "never welcome"));
        assertThat(reported(all -> RedlineCheck.accepted(wrong, stored(), all))).containsExactly(
                "1.1: with all changes accepted, the file lacks “not”",
                "footnote 1: with all changes accepted, the file has “cheque” instead of “transfer”",
                "1.2: with all changes accepted, the file also has “never”");
    }

    @Test
    void onlyTheirChangesMayLoseTheirTracking() {
        PlainFile base = PlainFile.read(TestFiles.replaced(LEASE, "Author", "winter", "summer"));
        PlainFile redline = PlainFile.read(edited(LEASE, "winter", "summer"));
        assertThat(reported(all -> RedlineCheck.rejected(redline, base, at -> true, at -> true, all))).isEmpty();
        assertThat(reported(all -> RedlineCheck.rejected(redline, base, at -> false, at -> false, all)))
                .containsExactly("1.1: without a tracked change, the file has “summer” instead of “winter”");
        PlainFile further = PlainFile.read(edited(LEASE, "winter", "summer", "Pets", "Cats"));
        assertThat(reported(all -> RedlineCheck.rejected(further, base, at -> true, at -> true, all)))
                .containsExactly("1.2: without a tracked change, the file has “Cats” instead of “Pets”");
    }

    @Test
    void aRedlineWithOtherWordsInTheirName() {
        byte[] offer = TestFiles.replaced(LEASE, "Bo", "winter", "summer");
        open(offer);
        PlainFile wrong = PlainFile.read(TestFiles.replaced(offer, "Bo", "ground", "first"));
        assertThat(reported(all -> RedlineCheck.authors(wrong, PlainFile.read(offer), stored(), ADA, tag -> true,
                suggestion -> false, all))).containsExactly(
                        "1.2: the file inserts “first” in the name of Bo, but their last file does not",
                        "1.2: the file deletes “ground” in the name of Bo, but their last file does not");
    }

    @Test
    void aMergeThatHasMissedTheirLevel() {
        open(LEASE);
        PlainFile answer = PlainFile.read(edited(LEASE, TestFiles.numbered(1), TestFiles.numbered(0)));
        assertThat(reported(all -> AnswerCheck.run(PlainFile.read(LEASE), answer, Stream.empty(),
                new AnswerCheck.Result(stored(), stored(), List.of(), suggestion -> false), all)))
                .singleElement().asString().endsWith("their file has the level 1 for this paragraph, unlike the text");
    }

    @Test
    void aMergeThatHasMissedTheirWords() {
        open(LEASE);
        replace("Pets", "Cats");
        PlainFile answer = PlainFile.read(TestFiles.replaced(edited(LEASE, " not", ""), "Bo", "ground", "first"));
        assertThat(reported(all -> AnswerCheck.run(PlainFile.read(LEASE), answer, Stream.empty(),
                new AnswerCheck.Result(stored(), stored(), List.of(), suggestion -> false), all)))
                .containsExactly("1.1: their file lacks “not”", "1.2: their file has “first” instead of “ground”");
    }

    @Test
    void aDecisionThatGivesTheTextWordsOfNeitherFile() {
        open(TestFiles.replaced(edited(LEASE, "winter", "cold winter"), "Bo", "cold winter", "May"));
        var declined = new WordFiles.Decision(read(page -> idsOf(page, "Bo")).getFirst(), false, "winter", "May");
        FlatText merged = stored();
        decline("Bo");
        var result = new AnswerCheck.Result(merged, stored(), List.of(declined), suggestion -> false);
        assertThat(reported(all -> AnswerCheck.run(PlainFile.read(TestFiles.replaced(LEASE, "Bo", "winter", "May")),
                PlainFile.read(LEASE), Stream.empty(), result, all))).containsExactly("1.1: their file lacks “cold”");
    }

    @Test
    void conflictsAndDeclinedChangesOfAnEarlierUploadAreNoOmissions() {
        open(LEASE);
        byte[] answer = TestFiles.replaced(edited(redline(), "winter", "summer", "Pets", "Dogs"), "Bo", "ound fl",
                "een fl");
        replace("Pets are welcome", "Smoking is banned");
        assertThat(receive(answer)).isEmpty();
        decline("Sam");
        decline("Bo");
        assertThat(receive(answer)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNumberThatTheyTypeIntoAReference(boolean tracking) {
        open(LEASE);
        assertThat(receive(edited(redline(), run("1.1"),
                tracking ? tracked("del", "Bo", run("1.1").replace("w:t", "w:delText"))
                        + tracked("ins", "Bo", run("1.2")) : run("1.2"))))
                .containsExactly("difference: 1.2: a reference reads “1.2” in the file, but leads to “1.1”");
        WordFiles.Preview next = ORIGINALS.preview(client, id, ADA).join();
        assertThat(next.omissions()).hasSize(tracking ? 1 : 0);
        assertThat(describe(ORIGINALS.cleanCopy(client, id, ADA, next.changes()).join().omissions()))
                .containsExactly("difference: 1.2: a reference reads “1.2” in the file, but leads to “1.1”");
    }
}
