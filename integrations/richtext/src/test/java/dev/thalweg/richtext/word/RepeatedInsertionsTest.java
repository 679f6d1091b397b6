package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer can mark words as inserted that the sent file already had. */
class RepeatedInsertionsTest extends RedlineFixture {
    private static final String TERMS = "Pay in sixty days after the invoice.";

    @BeforeEach
    void openContract() {
        open(withNote(contract(line(run("The market lets a stall to the tenant.") + NOTE) + line("End")), TERMS));
    }

    private void answer(String note) {
        answer(TERMS, note);
    }

    /* The new words have their changes in brackets. */
    private void answer(String pattern, String words) {
        String xml = words
                .replaceAll("\\[\\+(.*?)]", "</w:t></w:r>" + tracked("ins", "Bo", run("$1")) + "<w:r><w:t>")
                .replaceAll("\\[-(.*?)]", "</w:t></w:r>"
                        + tracked("del", "Bo", "<w:r><w:delText>$1</w:delText></w:r>") + "<w:r><w:t>");
        original = edited(redline(), pattern, xml);
        assertThat(ORIGINALS.receive(client, id, original, SENDER).join().review().omissions()).isEmpty();
    }

    private String nextNote() {
        String shown = shown("footnotes").replaceAll("(\\[[-+])Bo ", "$1");
        assertThat(omissions).isEmpty();
        return shown;
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pay in si[+xty da]ys after the invoice.", "Pay in[+ sixty] days [+after ]the invoice.",
        "Pay in [-thirty][+sixty] days after the invoice.", "Pay in [-3][+sixty] [-weeks][+days] after the invoice.",
        "Pay [-within two weeks][+in sixty days] after the invoice.", "Pay in sixty day[+s] after the invoice[+.]",
        "Pay in [+sixty][-thirty] days after the invoice.", "Pay [-at once ]in [+sixty ]days after the invoice."})
    void theyAreNoSuggestionAndStayTracked(String note) {
        answer(note);
        assertThat(suggestions()).isEmpty();
        assertThat(nextNote()).contains(note);
        assertThat(ORIGINALS.receive(client, id, redline(), SENDER).join())
                .isEqualTo(new WordFiles.Response(NOTHING, List.of()));
        assertThat(nextNote()).contains(note);
    }

    @Test
    void theNewChangesBesideThemAreSuggestions() {
        answer("Pay in [-thirty][+sixty] days [+days ]after [-the][+each] invoice.");
        assertThat(suggestions()).containsExactly("word:Bo - +days ", "word:Bo -the +each");
        accept("Bo");
        assertThat(nextNote()).contains("Pay in [-thirty][+sixty] days days after each invoice.");
    }

    @Test
    void rejectingThemLaterSuggestsTheOlderWords() {
        answer("Pay in [-thirty][+sixty] days after the invoice.");
        ORIGINALS.receive(client, id, TrackedFiles.decided(redline(), false, any -> true), SENDER).join();
        assertThat(suggestions()).containsExactly("sam -sixty +thirty");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWholeParagraphOrRowIsNotSuggestedAgain(boolean row) {
        String mark = tracked("ins", "Bo", "");
        String inserted = paragraph("<w:rPr>" + mark + "</w:rPr>", tracked("ins", "Bo", run(TERMS)));
        String old = row ? "<w:tc>" + line(TERMS) + "</w:tc>" : line(TERMS);
        open(contract(line("The market lets a stall to the tenant.")
                + (row ? table(cell("", "Fees"), old, cell("", "Keys")) : old) + line("End")));
        original = edited(redline(), old,
                row ? "<w:trPr>" + mark + "</w:trPr><w:tc>" + inserted + "</w:tc>" : inserted);
        assertThat(ORIGINALS.receive(client, id, original, SENDER).join())
                .isEqualTo(new WordFiles.Response(NOTHING, List.of()));
        assertThat(changedParts(redline()).keySet()).noneMatch(part -> part.contains("main"));
        replace("sixty", "ten");
        assertThat(checked()).contains("[-Ada sixty]", "[+Ada ten]");
    }

    @Test
    void anUntrackedEditThatTheyMarkLaterEndsWithItsSuggestion() {
        answer("Pay in ten days after the invoice.");
        answer("ten(?= days)", "[-sixty][+ten]");
        assertThat(suggestions()).containsExactly("sam -sixty +ten");
        assertThat(nextNote()).contains("Pay in [-sixty][+ten] days");
        accept(SENDER.name());
        assertThat(nextNote()).contains("Pay in ten days");
    }

    /* LibreOffice 7.4 displaces a replacement like this. */
    @Test
    void sentWordsThatAreStruckBeforeThemAreOneSuggestion() {
        answer("Pay i[-n six][+ty da]ys after the invoice.");
        assertThat(suggestions()).containsExactly("word:Bo -n six +");
    }

    @Test
    void untrackedEditsOfOneNoteAreSeparateSuggestions() {
        answer("Pay in ten days after the delivery.");
        assertThat(suggestions()).containsExactly("sam -sixty +ten", "sam -invoice +delivery");
    }
}
