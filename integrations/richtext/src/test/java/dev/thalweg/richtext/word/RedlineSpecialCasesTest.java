package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.formatted;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.text.TextEdit;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RedlineSpecialCasesTest extends RedlineFixture {
    @Test
    void aStrictFileStaysStrict() {
        Map<String, String> parts = TestFiles.parts(file(line("Pay in thirty days.") + line("End")));
        parts.replaceAll(
                (name, xml) -> xml.replaceAll(Xml.FORMATS + "(wordprocessingml|drawingml|officeDocument)/2006/",
                        "http://purl.oclc.org/ooxml/$1/"));
        open(TestFiles.zip(parts));
        edit(page -> {
            RichTexts.setHtml(page.text().collaborative(), "<p style='text-align:right'>Pay in ten days.</p>"
                    + "<ul><li>Keys</ul><table><tr><td>Tent</table><img src='data:image/gif;base64,"
                    + Base64.getEncoder().encodeToString(TestFiles.GIF.getBytes(StandardCharsets.ISO_8859_1))
                    + "'><p>End</p>");
            page.comments().add(page.text(), "ten", ADA, "Agreed");
        });
        String expected = html().replaceAll("<img.*?>", "");
        byte[] redline = ORIGINALS.redline(client, id, ADA).join().bytes();
        assertThat(String.join("", TestFiles.parts(redline).values()))
                .doesNotContainPattern(Xml.FORMATS + "(wordprocessingml|drawingml|officeDocument)")
                .doesNotContainPattern("<w:(left|right) |w:(left|right)=|\"(left|right)\"")
                .contains("officeDocument/relationships/customProperties", "<w:jc w:val=\"end\"/>");
        open(redline);
        accept("Ada");
        assertThat(html()).contains("<img");
        assertThat(html().replaceAll("<img.*?>", "")).isEqualTo(expected);
        assertThat(threads()).containsExactly("ten[word:Ada Agreed]");
    }

    @Test
    void anEndnoteIsAddedBesideAFootnote() {
        open(withNote(contract(line(run("Fees") + NOTE) + line("End")), "Net."));
        change(stored().length(),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH.with(ComputedLabels.NOTE_ID, JsonValue.of("n"))),
                plain("By post.\n"));
        change(find("End") + 3, new TextEdit.Insert(Schema.MARKER, Schema.STANDARD.marker(Schema.EMBED,
                ComputedLabels.NOTE, JsonObject.of("id", JsonValue.of("n")).with("endnote", Attributes.TRUE))));
        checkAccepted(redline());
        assertThat(shown("main")).isEqualTo("Fees*¶End[+Ada *]¶");
        assertThat(shown("endnotes")).isEqualTo("¶¶[+Ada  By post.][+Ada]¶");
        assertThat(xml("text/main.xml")).contains("<w:endnoteReference w:id=\"1\"/>");
        assertThat(xml("text/endnotes.xml")).contains("<w:endnote w:id=\"1\">", "<w:endnoteRef/>", "EndnoteText");
        assertThat(xml("text/settings.xml")).contains("<w:endnotePr>");
        assertThat(changedParts(redline())).doesNotContainKey("footnotes.xml");
    }

    @Test
    void aRunInHeadingBeforeAClauseIsReportedIfThatIsAnotherOne() {
        open(contract(clause("<w:rPr><w:vanish/></w:rPr>", run("Late fees.")) + clause("", run("Interest is due."))));
        redline();
        assertThat(omissions).isEmpty();
        int at = find("Interest") - 1;
        change(at, new TextEdit.Insert(Schema.MARKER, stored().attributes(at).with(Clause.ID, JsonValue.of("new"))),
                plain("Deposit\n"));
        redline();
        assertThat(omissions).singleElement().asString().endsWith("run-in heading: Late fees.");
    }

    @Test
    void aSplitAfterARunInHeadingNumbersTheRest() {
        open(contract(clause("<w:rPr><w:vanish/></w:rPr>", run("Late fees. ")) + line("Interest is due.")));
        change(find("Interest"), plain("\n"),
                new TextEdit.Insert(Schema.MARKER, stored().attributes(0).with(Clause.ID, JsonValue.of("new"))));
        assertThat(checked()).isEqualTo("Late fees. ¶[+Ada]¶Interest is due.[~Ada]¶");
        returnUnchanged();
        assertThat(suggestions()).isEmpty();
        checkAccepted(redline());
    }

    @Test
    void aJoinKeepsTheFormatOfTheFirstParagraphInTheNextRedline() {
        open(contract(clause("", run("Fees are net.")) + line("Taxes are added.") + line("End")));
        edit(page -> Suggestions.by(RandomEdits.SUGGESTER, page.text())
                .apply(List.of(new TextEdit.Retain(14, JsonObject.EMPTY), new TextEdit.Delete(2))));
        assertThat(checked()).isEqualTo("Fees are net.[-Sue]¶Taxes are added.[~Sue]¶End¶");
        returnUnchanged();
        assertThat(changedParts(redline())).containsOnlyKeys("docProps/custom.xml");
    }

    private void returnUnchanged() {
        original = redline();
        ORIGINALS.receive(client, id, original, SENDER).join();
    }

    @Test
    void aNewClauseDoesNotTakeTheBookmarkOfOneWhoseFirstWordIsReplaced() {
        open(contract(clause("", bookmarked("Fees are net of all taxes."))
                + line(run("See ") + field("REF _Ref1 \\r", "1.1"))));
        replace("Fees", "Costs");
        change(0, new TextEdit.Insert(Schema.MARKER, stored().attributes(0).with(Clause.ID, JsonValue.of("new"))),
                plain("Deposit\n"));
        assertThat(checked()).isEqualTo("[+Ada Deposit][+Ada]¶[-Ada Fees][+Ada Costs] are net of all taxes.¶"
                + "See {REF _Ref1 \\r|[-Ada 1.1][+Ada 1.2]}¶");
    }

    @Test
    void aDeletedMarkBeforeATableLeavesNoUntrackedParagraph() {
        open(file(
                paragraph(mark("del", "Bo"), tracked("del", "Bo", "<w:r><w:delText>Our prices are </w:delText></w:r>"))
                        + table("<w:trPr>" + tracked("del", "Bo", "") + "</w:trPr>" + cell("", "Tent"))
                        + line("fixed.")));
        decline("Bo");
        change(find("\n"), new TextEdit.Delete(find("fixed") - find("\n")));
        checkAccepted(redline());
        assertThat(shown("main")).isEqualTo("[-Bo Our prices are ][-Bo]¶[+Ada Our prices are ]fixed.¶");
    }

    @Test
    void anEmptyParagraphSeparatesANewTableFromAnother() {
        open(file(table(cell("", "Tent")) + line("End")));
        edit(page -> RichTexts.setHtml(page.text().collaborative(),
                "<table><tr><td>Tent</table><table><tr><td>A<td>B</table><p>End</p>"));
        assertThat(shown("main")).isEqualTo("Tent¶[+Ada]¶[+Ada][+Ada A][+Ada]¶[+Ada B][+Ada]¶End¶");
    }

    @Test
    void addressesWithTheSameHashCodeDiffer() {
        open(sent("See the [terms](https://a.example/Aa) here."));
        write("See the [terms](https://a.example/BB) here.");
        assertThat(shown("document")).contains("[-Ada terms]", "https://a.example/BB");
    }

    @Test
    void wordsThatReplaceAPlaceholderAreOrdinaryText() {
        String control = "<w:sdt><w:sdtPr><w:showingPlcHdr/></w:sdtPr><w:sdtContent>%s</w:sdtContent></w:sdt>";
        String grey = "<w:rStyle w:val='Platzhalter'/>";
        open(file(line(run("Buyer: ") + control.formatted(formatted(grey, "Name")) + run(", ")
                + control.formatted(formatted(grey, "Form"))) + control.formatted(line(formatted(grey, "Address")))
                + line(control.formatted(formatted(grey, "Day"))),
                "styles", "<w:style w:type='character' w:styleId='Platzhalter'><w:name w:val='Placeholder Text'/>"
                        + "<w:rPr><w:color w:val='808080'/></w:rPr></w:style>"));
        assertThat(html()).doesNotContain("color");
        replace("Name", "Acme");
        replace("Form", "Ltd");
        replace("Address", "Leeds");
        assertThat(checked())
                .isEqualTo("Buyer: [-Ada Name][+Ada Acme], [-Ada Form][+Ada Ltd]¶[-Ada Address][+Ada Leeds]¶Day¶");
        byte[] answer = TrackedFiles.decided(redline(), true, author -> true);
        assertThat(TestFiles.parts(answer).get("text/main.xml")).containsOnlyOnce("showingPlcHdr")
                .containsOnlyOnce("Platzhalter").doesNotContain("w:color")
                .containsPattern("(.*(Acme|Ltd|Leeds)</w:t></w:r>(</w:p>)?</w:sdtContent>){3}.*showingPlcHdr");
        assertThat(ORIGINALS.receive(client, id, answer, SENDER).join().review().suggestions()).isZero();
    }

    @Test
    void deletingTheirStruckWordsAcceptsTheDeletion() {
        open(file(THEIR_REPLACEMENT));
        change(find("thirty "), new TextEdit.Delete("thirty ".length()));
        assertThat(shown("main")).isEqualTo("Pay in [-Bo days][+Bo forty days] at most.¶");
    }

    @Test
    void anEmptyParagraphStaysAfterTheLastTable() {
        open(file(table(cell("", "Tent")) + line("End")));
        change(find("End") - 1, new TextEdit.Delete(5));
        assertThat(html()).endsWith("</table>\n");
        assertThat(shown("main")).isEqualTo("Tent¶[-Ada End]¶");
    }
}
