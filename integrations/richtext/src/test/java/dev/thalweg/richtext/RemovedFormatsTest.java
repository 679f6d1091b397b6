package dev.thalweg.richtext;

import static dev.thalweg.richtext.EditedColumn.export;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.internal.markup.ColumnFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A colour, an alignment or an indent that a user removes also leaves a column with kept markup. */
class RemovedFormatsTest {
    private static final String ADA = "ada";
    private static final String RED = "<span style=\"color: red\">";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <p class=a style=color:red>one two</p> | <p>one two</p> | <p class="a">one two</p>
            <p style=color:red>one two</p> | <p><span style=color:red>one </span>two</p> \
            | <p><span style="color: red">one </span>two</p>
            <div style=color:red><p>one</p><p>two</p></div> | <p><span style=color:red>one</span></p><p>two</p> \
            | <div style=color:red><p>one</p><p><span style="color: initial">two</span></p></div>
            <h2 style="font-size:9px;margin:0">two</h2> | <h2>two</h2> | <h2 style="margin:0">two</h2>
            <div align=center><p>one</p><p>two</p></div> | <p align=center>one</p><p>two</p> \
            | <div align=center><p>one</p><p style="text-align: start">two</p></div>
            <center>two<p>one</p></center> | <p>two</p><p align=center>one</p> \
            | <center><p style="text-align: start">two</p><p>one</p></center>
            <p id=a style="padding-left: 40px;">two</p> | <p>two</p> | <p id="a">two</p>
            <p style="margin-left:80px;margin-top:0">two</p> | <p class=ql-indent-1>two</p> \
            | <p style="margin-top:0;padding-inline-start: 3em" class="ql-indent-1">two</p>
            """)
    void theColumnHasWhatTheEditorShows(String value, String edited, String expected) {
        EditedColumn column = new EditedColumn(value);
        assertThat(column.set(ADA, edited)).isEqualTo(expected);
        assertThat(export(column.value)).isEqualTo(column.export);
        assertThat(column.replace(ADA, "two", "twos")).isEqualTo(expected.replace("two", "twos"));
        assertThat(export(column.replace(ADA, "twos", "t<b>wo</b>s"))).isEqualTo(column.export);
    }

    @Test
    void lettersFromAnEditorWithoutColoursRemoveNone() {
        EditedColumn column = new EditedColumn("<p style=color:red>one</p>");
        column.set(ADA, "<p>" + RED + "one</span>x</p>");
        assertThat(column.set(ADA, "<p>" + RED + "one</span>xy</p>")).isEqualTo("<p style=color:red>onexy</p>");
    }

    @ParameterizedTest
    @CsvSource({"<p style=padding-left:40px>, 1", "<h2 style=margin-left:120px>, 3", "<p style=padding-left:90px>, 3",
        "<p style=margin-left:5px>, 0", "<p style=margin-left:auto>, 0", "<p dir=rtl style=margin-left:40px>, 0",
        "<div style=padding-left:40px><p>, 0"})
    void onlyKeptMarkupHasTheIndentsOfOtherEditors(String start, int level) {
        assertThat(export(start + "x").replaceAll("(?s).*ql-indent-(\\d).*|.+", "0$1"))
                .isEqualTo(level == 0 ? "0" : "0" + level);
        assertThat(ColumnFormat.forColumns().rewritten(start + "x")).doesNotContain("indent");
    }

    @Test
    void aTextThatLacksAnIndentRemovesNone() {
        String value = "<p style=padding-left:40px>one two</p><p>end</p>";
        EditedColumn column = new EditedColumn(value, "<p>one two</p>\n<p>end</p>");
        assertThat(column.replace(ADA, "one", "ones")).isEqualTo(value.replace("one", "ones"));
        assertThat(column.replace(ADA, "ones ", "ones</p><p>"))
                .isEqualTo("<p style=padding-left:40px>ones</p><p style=\"padding-left:40px\">two</p><p>end</p>");
        assertThat(column.replace(ADA, "<p>two</p>", "<h2 align=right>two</h2>"))
                .contains("<h2 style=\"padding-left:40px;text-align: right\">two");

        // The same holds for Enter that was pressed offline, before a refresh has brought the indent.
        EditedColumn refreshed = new EditedColumn(value);
        assertThat(refreshed.replace(ADA, "one ", "one</p><p>")).contains("40px>one", "40px\">two");
        assertThat(refreshed.replace(ADA, "two", "twos")).contains("40px\">twos");
    }
}
