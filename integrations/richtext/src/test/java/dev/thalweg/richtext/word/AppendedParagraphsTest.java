package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.TextEdit;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** They press Enter at the end of a paragraph and type another one, so the new mark is that of the old words. */
class AppendedParagraphsTest extends RedlineFixture {
    private static final String RENT = "The rent is due in winter.";
    private static final String KEYS = "Keys come on Monday.";
    private static final String END = "Both sides sign two copies.";

    @BeforeEach
    void receiveTheirParagraph() {
        open(file(line(RENT) + line(KEYS) + line(END)));
        answerWith(appended(redline(), "Bo", "Pets cost extra."));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void eitherDecisionOnOurDeletionLeavesNothingOfIt(boolean accepts, boolean withNext) {
        strike(find("Pets") - 1, find(withNext ? END : KEYS) - 1);
        assertThat(warnings(answerWith(TrackedFiles.decided(redline(), accepts, any -> true)))).isEmpty();
        assertThat(suggestions()).isEmpty();
        expect(accepts && withNext ? List.of(RENT, END) : List.of(RENT, KEYS, END));
    }

    @Test
    void theyRejectAllAndAppendAnotherParagraph() {
        strike(find("Pets") - 1, find(KEYS) - 1);
        byte[] answer = appended(TrackedFiles.decided(redline(), false, any -> true), "Cy", "Dogs stay outside.");
        // Without another change of Bo, Cy could be the name that Word has given to Bo.
        answerWith(TestFiles.replaced(answer, "Bo", "two", "three"));
        assertThat(suggestions()).hasSize(2).anyMatch(each -> each.contains("Dogs stay outside."));
        decline("Bo");
        decline("Cy");
        expect(List.of(RENT, KEYS, END));
    }

    @Test
    void knownFailureAnotherParagraphOfTheSameAuthorLeavesASuggestedBreak() {
        strike(find("Pets") - 1, find(KEYS) - 1);
        answerWith(appended(TrackedFiles.decided(redline(), false, any -> true), "Bo", "Dogs stay outside."));
        assertThat(suggestions()).contains("sam - +\n");
        List.of("Ada", "Bo", "Sam").forEach(this::accept);
        expect(List.of(RENT, "Dogs stay outside.", KEYS, END));
    }

    @Test
    void theyAlsoRejectOurDirectDeletionOfTheNextParagraph() {
        change(find(KEYS) - 1, new TextEdit.Delete(KEYS.length() + 2));
        strike(find("Pets") - 1, find(END) - 1);
        answerWith(TrackedFiles.decided(redline(), false, any -> true));
        assertThat(suggestions()).singleElement().asString().contains(KEYS);
        accept("Sam");
        expect(List.of(RENT, KEYS, END));
    }

    @Test
    void theirBreakStaysASuggestionIfWeStrikeOnlyTheWords() {
        strike(find("Pets"), find(KEYS) - 2);
        assertThat(answerWith(TrackedFiles.decided(redline(), true, any -> true)).accepted()).containsExactly("ours");
        decline("Bo");
        expect(List.of(RENT, KEYS, END));
    }

    private static byte[] appended(byte[] file, String author, String words) {
        return edited(file, "<w:body>.*?</w:p>",
                "<w:body>" + paragraph(mark("ins", author), run(RENT)) + line(tracked("ins", author, run(words))));
    }

    private void strike(int from, int to) {
        change(from, new TextEdit.Retain(to - from, Tags.withDeletion(JsonObject.EMPTY, Tags.of("ours", ADA, 1))));
    }

    private void expect(List<String> paragraphs) {
        FlatText text = stored();
        assertThat(text.substring(0, text.length()))
                .isEqualTo(paragraphs.stream().map(each -> Schema.MARKER + each + "\n").collect(Collectors.joining()));
        checkAccepted(redline());
    }
}
