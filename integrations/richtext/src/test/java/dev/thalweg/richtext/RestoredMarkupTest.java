package dev.thalweg.richtext;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Content that its user removes and brings back gets the markup that it had in the column. */
class RestoredMarkupTest {
    private static final String ADA = "ada";
    private static final String BOB = "bob";
    private static final String NOTE = "<div class=note id=n><p class=a onclick=go()>Mind the <span class=term>seal</span>"
            + "</p></div>";
    private static final String PAGE = "<div class=row><div class=left><h2 id=t>Garden pump</h2>" + NOTE
            + "<p>Quiet motor</p></div><div class=right><p class=b>Costs <span class=price>120</span> euros</p>"
            + "<p class=c>Two years</p></div></div>";

    private final EditedColumn column = new EditedColumn(PAGE);
    private final String first = column.export;

    @Test
    void selectAllIsUndoneAfterManyBursts() {
        for (int i = 1; i < 300; i++) {
            assertThat(column.set(ADA, "x".repeat(i))).doesNotContain("price");
        }
        assertThat(column.set(ADA, "")).isEmpty();
        assertThat(column.set(ADA, first)).isEqualTo(PAGE);
    }

    /** @param steps what the words have become after each burst */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Costs  euros;Costs 9 euros;Costs 95 euros                | Costs <span class=price>95</span> euros
            Costs 12 euros;Costs 1 euros;Costs  euros;Costs 95 euros | Costs <span class=price>95</span> euros
            Costs euros;Costs  euros;Costs 95 euros                  | Costs <span class=price>95</span> euros
            Costs;Costs 95                                           | Costs <span class=price>95</span>
            Costs euros;It costs euros                               | It costs euros
            Costs euros;Costs <b>95</b> euros                        | Costs <span class=price><strong>95</strong></span> euros""")
    void wordsThatAreTypedInThePlaceOfADeletedElementEnterIt(String steps, String expected) {
        String page = column.export.replace("<p>Costs 120 euros", "<p style='white-space: pre-wrap'>WORDS");
        for (String words : steps.split(";", -1)) {
            column.set(ADA, page.replace("WORDS", words));
        }
        assertThat(column.value).isEqualTo(PAGE.replace("Costs <span class=price>120</span> euros", expected));
    }

    @Test
    void wordsAlsoEnterAnElementWhoseDeletionWasStored() {
        String page = column.export.replace("<p>Costs 120 euros", "<p style='white-space: pre-wrap'>Costs WORD euros");
        column.set(ADA, page.replace("WORD", ""));
        column.reload();
        assertThat(column.set(ADA, page.replace("WORD", "95"))).isEqualTo(PAGE.replace(">120<", ">95<"));
    }

    @Test
    void aNewBlockDoesNotGetTheMarkupOfADeletedOne() {
        column.replace(ADA, "<p>Two years</p>", "");
        assertThat(column.replace(ADA, "euros</p>", "euros</p><p>Delivery</p>")).doesNotContain("class=c");
    }

    @Test
    void aStoredHistoryBringsMarkupBackOnlyInItsPlace() {
        column.replace(ADA, "Garden", "Pond");
        column.replace(ADA, "<p>Mind the seal</p>", "");
        column.replace(BOB, "Pond", "Well");
        column.reload();
        assertThat(column.replace(BOB, "years</p>", "years</p><p>Mind the seal</p>")).doesNotContain("class=note");
        column.replace(BOB, "<p>Mind the seal</p>", "");
        column.reload();
        assertThat(column.restore(BOB, first)).isEqualTo(PAGE);
    }

    @Test
    void whatAColleagueHasDoneMeanwhileStays() {
        column.replace(ADA, "<p>Mind the seal</p>", "");
        column.replace(BOB, "Garden", "Large garden");
        column.replace(BOB, "<p>Two years</p>", "");
        column.replace(BOB, "euros</p>", "euros</p><p>Delivery</p>");
        String expected = column.value.replace("</h2>", "</h2>" + NOTE);
        assertThat(column.replace(ADA, "</h2>", "</h2><p>Mind the seal</p>")).isEqualTo(expected)
                .doesNotContain("class=c");
    }

    @Test
    void oneUndoBringsBackWhatSeveralBurstsHaveDeleted() {
        column.replace(ADA, "120 euros", "120 eu");
        column.replace(ADA, "120 eu", "1");
        assertThat(column.replace(ADA, "Costs 1", "Cos")).doesNotContain("price");
        column.replace(BOB, "Garden", "Pond");
        assertThat(column.replace(ADA, "Cos", "Costs 120 euros")).isEqualTo(PAGE.replace("Garden", "Pond"));
    }

    @Test
    void aJoinAndAFormatAreUndoneAfterAColleagueHasTyped() {
        column.replace(ADA, "euros</p>\n<p>", "euros");
        column.replace(BOB, "Garden", "Pond");
        column.replace(ADA, "euros", "euros</p><p>");
        column.replace(ADA, "<p>Mind the seal</p>", "<pre>Mind the seal</pre>");
        column.replace(BOB, "Pond", "Well");
        assertThat(column.replace(ADA, "<pre><code>Mind the seal</code></pre>", "<p>Mind the seal</p>"))
                .isEqualTo(PAGE.replace("Garden", "Well"));
    }

    @Test
    void aCutAndItsPasteAreUndoneAtOnceAfterAColleagueHasTyped() {
        column.replace(ADA, "Costs 120 euros", "Costs euros");
        column.replace(ADA, "Quiet motor", "Quiet 120 motor");
        column.replace(BOB, "Garden", "Pond");
        assertThat(column.set(ADA, first.replace("Garden", "Pond"))).isEqualTo(PAGE.replace("Garden", "Pond"));
    }

    @Test
    void anotherUserGetsNoRemovedMarkup() {
        column.replace(ADA, "<p>Mind the seal</p>", "");
        assertThat(column.set(BOB, first)).contains("Mind the seal").doesNotContain("onclick", "term");
    }

    @Test
    void aRestoreBringsBackTheMarkupThatAnyoneHasRemoved() {
        column.replace(ADA, "Garden", "Pond");
        column.set(BOB, "x");
        column.set(ADA, "xy");
        assertThat(column.restore("eve", first)).isEqualTo(PAGE);
        // This version is older than the history.
        column.replace(BOB, "<p>Mind the seal</p>", "");
        assertThat(column.restore(ADA, first.replace("Two", "Three"))).isEqualTo(PAGE.replace("Two", "Three"));
        assertThat(new EditedColumn("<p class=a>x</p>").restore(ADA, first)).contains("Mind the seal");
    }

    @Test
    void newWordsGetNoRemovedMarkup() {
        column.replace(ADA, "Costs 120 euros", "Costs");
        column.replace(ADA, "Costs", "Costs little, and lifts water by as much as");
        column.replace(ADA, "much as", "much as 120 euros");
        assertThat(column.value).doesNotContain("<span class=price>little");
    }

    @Test
    void pastedContentHasItsMarkupOnce() {
        column.replace(ADA, "<p>Mind the seal</p>", "");
        column.replace(BOB, "Quiet", "Silent");
        String moved = PAGE.replace(NOTE, "").replace("euros</p>", "euros</p>" + NOTE).replace("Quiet", "Silent");
        assertThat(column.replace(ADA, "euros</p>", "euros</p><p>Mind the seal</p>")).isEqualTo(moved);
        assertThat(column.replace(ADA, "years</p>", "years</p><p>Mind the seal</p>")).contains(NOTE)
                .containsOnlyOnce("id=n").containsOnlyOnce("onclick");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <p>a <a id=l class=b href=/l><i class=i></i>link</a></p><p>c d</p> | <p>a</p><p>c d</p> \
            | <p>a</p><p>c <a href=/l>link</a> d</p> | <p>a</p><p>c <a id=l class=b href=/l><i class=i></i>link</a> d</p>
            <p>a <span id=s>12</span> euros b</p><p>c</p><p>d e</p> | <p>a b</p><p>c</p><p>d e</p> \
            | <p>a b</p><p>c</p><p>d 12 euros e</p> | <p>a b</p><p>c</p><p>d <span id=s>12</span> euros e</p>
            <ul><li id=a>one</li><li>two</li></ul> | <ul><li>two</li></ul> \
            | <ul><li>two</li><li>one</li></ul> | <ul><li>two</li><li id=a>one</li></ul>
            <p id=a>one<script>go()</script></p><p>two</p><p>three</p> | <p>two</p><p>three</p> \
            | <p>two</p><p>three</p><p>one</p> | <p>two</p><p>three</p><p id=a>one<script>go()</script></p>
            <figure id=f><img class=i src=/a><figcaption>Seal</figcaption></figure><p>one</p><p>two</p><p>3</p> \
            | <p>one</p><p>two</p><p>3</p> | <p>one</p><p>two</p><img src=/a><p>Seal</p><p>3</p> \
            | <p>one</p><p>two</p><figure id=f><img class=i src=/a><figcaption>Seal</figcaption></figure><p>3</p>
            """)
    void cutAndPasteMovesElementsInOneBurstOrTwo(String value, String cut, String pasted, String expected) {
        EditedColumn two = new EditedColumn(value);
        two.set(ADA, cut);
        assertThat(two.set(ADA, pasted)).isEqualToIgnoringWhitespace(expected);
        assertThat(new EditedColumn(value).set(ADA, pasted)).isEqualToIgnoringWhitespace(expected);
    }

    @Test
    void theHistoryIsLimitedButHasRoomForAWholeColumn() {
        String large = PAGE + "<p class=d><img src=\"/" + "a".repeat(1_000_000) + "\"> end</p>";
        EditedColumn edited = new EditedColumn(large);
        String export = edited.export;
        edited.set(ADA, "x");
        edited.set(ADA, "xy");
        assertThat(edited.set(ADA, export)).isEqualTo(large);

        column.set(ADA, "x");
        for (int i = 0; i < 30; i++) {
            column.set(ADA, "<p><img src=/" + Integer.toString(i).repeat(10_000) + "> x</p>");
        }
        assertThat(column.set(ADA, first)).doesNotContain("price");
    }
}
