package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.formatted;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.RichTexts;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Java adds to a contract that formats each run and paragraph by itself looks like its neighbours. */
class NewClausesTest extends RedlineFixture {
    private static final String FONT = "<w:rFonts w:ascii='Georgia' w:hAnsi='Georgia'/><w:sz w:val='18'/>";
    private static final String LAYOUT = "<w:ind w:left='1400'/><w:jc w:val='both'/>";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            markdown | winter.     | winter.¶1.2 Dogs stay outside.
            markdown | copies.     | copies.¶Dogs stay outside.
            markdown | winter.     | winter. Dogs stay outside.
            markdown | Both sides  | Dogs stay outside. Both sides
            html     | </p>        | </p><p>1.2 Dogs stay outside.</p>
            """)
    void newWordsHaveTheFontAndTheLayout(String format, String words, String replacement) {
        open(TestFiles.contract(clause(LAYOUT, formatted(FONT, "The rent is due in winter."))
                + paragraph(LAYOUT, formatted(FONT, "Both sides sign two copies."))));
        if (format.equals("html")) {
            String revised = html().replaceFirst(words, replacement);
            edit(page -> RichTexts.setHtml(page.text().collaborative(), revised));
        } else {
            suggest(declined().replace(words, replacement.replace("¶", "\n\n")));
        }
        assertThat(Stream.of(xml("text/main.xml").split("</w:p>", -1)).filter(each -> each.contains("Dogs")))
                .singleElement().asString()
                .contains(LAYOUT)
                .containsPattern("Georgia./><w:sz w:val=.18./>(<w:szCs[^>]*>)?</w:rPr><w:t[^>]*> ?Dogs")
                .doesNotContain("PrChange");
    }
}
