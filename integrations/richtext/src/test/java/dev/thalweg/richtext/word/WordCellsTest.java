package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.text.TextEdit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files of tables whose cells have lost their delimiters or their order in concurrent edits. */
class WordCellsTest extends RedlineFixture {
    @BeforeEach
    void openPrices() {
        open(file(table(cell("", "Tea") + cell("", "Kg"), cell("", "Pie") + cell("", "Oz")) + line("End")));
    }

    private void assertFilesShow(String words) {
        assertThat(TrackedFiles.shown(export(), "document")).isEqualTo(words + "<sectPr>");
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), true, author -> true), "main")).isEqualTo(words);
        assertThat(review(export())).isEqualTo(NOTHING);
    }

    private void answer(String words, String others) {
        byte[] accepted = TrackedFiles.decided(redline(), true, author -> true);
        ORIGINALS.receive(client, id, replaced(accepted, "Bo", words, others), SENDER).join();
        accept("Bo");
    }

    @Test
    void aReviewersWordsKeepTheirCellsWhenTheRestOfTheRowIsDeleted() {
        review(replaced(replaced(export(), "Bo", "Pie", "Jam"), "Bo", "Oz", "Lb"));
        accept("Bo");
        change(find("Jam") - 1, new TextEdit.Delete(1), new TextEdit.Retain(3), new TextEdit.Delete(2),
                new TextEdit.Retain(2), new TextEdit.Delete(1));
        assertFilesShow("Tea¶Kg¶Jam¶Lb¶End¶");
        review(replaced(export(), "Bo", "Lb", "Qt"));
        accept("Bo");
        assertFilesShow("Tea¶Kg¶Jam¶Qt¶End¶");
        answer("Qt", "Pt");
        assertFilesShow("Tea¶Kg¶Jam¶Pt¶End¶");
    }

    @Test
    void aCellThatIsStoredAfterTheNextRowIsInItsOwn() {
        int from = find("Kg") - 1;
        FlatText cell = stored().filter(at -> at >= from && at < from + 4);
        change(find("End") - 1, cell.contents(UnaryOperator.identity()).toArray(TextEdit[]::new));
        change(from, new TextEdit.Delete(4));
        assertFilesShow("Tea¶Kg¶Pie¶Oz¶End¶");
        review(replaced(export(), "Bo", "Kg", "Ml"));
        accept("Bo");
        assertFilesShow("Tea¶Ml¶Pie¶Oz¶End¶");
        answer("Ml", "Pt");
        assertFilesShow("Tea¶Pt¶Pie¶Oz¶End¶");
    }
}
