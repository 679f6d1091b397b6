package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Redlines of tables whose rows and columns have pending changes. */
class RedlineTablesTest extends RedlineFixture {
    private static final String STRUCK = "<w:trPr>" + tracked("del", "Bo", "") + "</w:trPr>";

    private static String row(String... cells) {
        return Stream.of(cells).map(words -> cell("", words)).collect(Collectors.joining());
    }

    private void suggestTable(String rows) {
        edit(page -> RichTexts.setHtml(Suggestions.by(RandomEdits.SUGGESTER, page.text()),
                "<table>" + rows + "</table><p>End</p>"));
    }

    @Test
    void aSuggestionThatReplacesACellAndAddsARowKeepsTheColumns() {
        open(file(table(cell("", "To be agreed") + cell("", "To be agreed"), cell("", "Tent") + cell("", "90"))
                + line("End")));
        edit(page -> RichTexts.setHtml(Suggestions.by(RandomEdits.SUGGESTER, page.text()),
                "<table><tr><td>To be paid<td>To be agreed<tr><td>Tent<td>90<tr><td>Van<td>40</table><p>End</p>"));
        assertThat(checked()).endsWith("¶Tent¶90¶[+Sue][+Sue Van][+Sue]¶[+Sue 40][+Sue]¶End¶");
    }

    @Test
    void aSuggestionDeletesOneOfTwoRowsThatBeginAlike() {
        open(file(table(cell("", "Tent") + cell("", "90"), cell("", "Tent") + cell("", "120")) + line("End")));
        edit(page -> RichTexts.setHtml(Suggestions.by(RandomEdits.SUGGESTER, page.text()),
                "<table><tr><td>Tent<td>120</table><p>End</p>"));
        assertThat(checked()).isEqualTo("[-Sue][-Sue Tent][-Sue]¶[-Sue 90][-Sue]¶Tent¶120¶End¶");
    }

    @Test
    void theirDeletedColumnStaysTrackedUntilItIsDeclined() {
        String deleted = tracked("cellDel", "Bo", "");
        open(file(table(cell(deleted, "Item") + cell("", "Price"), cell(deleted, "Tent") + cell("", "90"))
                + line("End")));
        assertThat(changedParts(redline())).doesNotContainKey("text/main.xml");
        replace("90", "80");
        assertThat(checked()).isEqualTo("Item¶Price¶Tent¶[-Ada 90][+Ada 80]¶End¶");
        decline("Bo");
        checked();
        assertThat(TrackedFiles.shown(TrackedFiles.decided(redline(), true, author -> true), "main"))
                .isEqualTo("Item¶Price¶Tent¶80¶End¶");
    }

    @Test
    void theyAcceptADeletedRowBesideAnEditedOneThatBeginsAlike() {
        open(file(table(row("Item", "Size", "Price"), row("Tent", "for two", "90"), row("Tent", "for eight", "120"))
                + line("End")));
        suggestTable("<tr><td>Item<td>Size<td>Price<tr><td>Tent<td>for eight<td>110");
        assertThat(checked()).endsWith("[-Sue 90][-Sue]¶Tent¶for eight¶[-Sue 120][+Sue 110]¶End¶");
        var response = ORIGINALS.receive(client, id, TrackedFiles.decided(redline(), true, author -> true), SENDER)
                .join();
        edit(page -> Suggestions.accept(page.text(), response.accepted()));
        assertThat(suggestions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aSuggestionDeletesOneRowOfAMergedCell(int deleted) {
        List<String> sizes = List.of("small", "medium", "large");
        open(file(table(cell("<w:vMerge w:val='restart'/>", "Tent") + row("small"),
                cell("<w:vMerge/>", "") + row("medium"), cell("<w:vMerge/>", "") + row("large"), row("Van", "blue"))
                + line("End")));
        suggestTable(IntStream.range(0, 3).filter(i -> i != deleted).mapToObj(sizes::get)
                .collect(Collectors.joining("<tr><td>", "<tr><td rowspan=2>Tent<td>", "<tr><td>Van<td>blue")));
        checked();
    }

    @Test
    void theirDeletedRowStaysPendingIfWeWriteInIt() {
        open(file(table(row("Item", "Price"), STRUCK + row("Tent", "90")) + line("End")));
        replace("90", "80");
        checkRejected(redline());
        assertThat(shown("main")).isEqualTo("Item¶Price¶[-Bo]Tent¶90¶End¶");
        assertThat(omissions)
                .containsExactly("change: new words in a struck cell are deleted with it: 80",
                        "difference: 80: with all changes accepted, the file lacks “80”");
    }

    @Test
    void theirDeletedRowStaysPendingInAReplacedTable() {
        open(file(table(row("Item", "Size", "Price"), STRUCK + row("Tent", "large", "90"), row("Van", "small", "40"))
                + line("End")));
        suggestTable("<tr><td>Item<td>Price<tr><td>Tent<td>90<tr><td>Van<td>40");
        assertThat(checked()).contains("[-Bo]Tent¶large¶90¶");
    }

    @Test
    void aReplacedTableKeepsTheProportionsOfItsColumns() {
        String grid = "<w:tblGrid><w:gridCol w:w='4000'/><w:gridCol w:w='700'/><w:gridCol w:w='1000'/></w:tblGrid>";
        open(file(table(row("Item", "Size", "Price"), row("Tent", "large", "90")).replace("</w:tblPr>",
                "</w:tblPr>" + grid) + line("End")));
        suggestTable("<tr><td>Item<td>Price<tr><td>Tent<td>90");
        checked();
        assertThat(xml("text/main.xml").replace('"', '\''))
                .contains("<w:gridCol w:w='7200'/><w:gridCol w:w='1800'/>", "<w:tcW w:w='4000' w:type='pct'/>");
    }
}
