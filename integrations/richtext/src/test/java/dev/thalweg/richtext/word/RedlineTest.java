package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.cell;
import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.formatted;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.numbered;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.text.TextEdit;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedlineTest extends RedlineFixture {
    @Test
    void anUneditedFileGetsOnlyOurPropertiesAndTracking() {
        open(withNote(contract(paragraph(numbered(0), run("Payment")) + clause("", bookmarked("Fees"))
                + clause("", "<w:fldSimple w:instr=' REF _Ref1 \\r '>" + run("stale") + "</w:fldSimple>" + NOTE)
                + THEIR_REPLACEMENT + "<!-- a comment -->" + SECTION), "Net."));
        assertThat(changedParts(redline())).containsOnlyKeys("[Content_Types].xml", "_rels/.rels",
                "docProps/custom.xml",
                "text/_rels/main.xml.rels", "text/settings.xml");
        assertThat(xml("text/settings.xml")).contains("<w:trackRevisions/>");
        assertThat(omissions).isEmpty();
    }

    @Test
    void otherPropertiesAndSettingsStay() {
        write("Rent is due.");
        open(TestFiles.edited(export(), "name=\"ThalwegHash\"", "name=\"Matter\"", "<w:trackRevisions/>",
                "<w:zoom w:percent=\"90\"/><w:defaultTabStop w:val=\"720\"/>"));
        assertThat(changedParts(redline())).containsOnlyKeys("docProps/custom.xml", "word/settings.xml");
        assertThat(xml("word/settings.xml")).contains("\"90\"/><w:trackRevisions/><w:defaultTabStop");
        assertThat(xml("docProps/custom.xml")).contains("\"Matter\"", id).containsOnlyOnce("ThalwegPoint");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", value = {
        "The Licensees pay within 30 days.\\n\\nLate fees apply. => "
                + "The [-Ada Licensee pays][+Ada Licensees pay] within 30 days.¶Late fees apply.¶",
        "The Licensee pays within 45 weeks.\\n\\nLate fees apply. => "
                + "The Licensee pays within [-Ada 30 days][+Ada 45 weeks].¶Late fees apply.¶",
        "The Licensee pays within 30 days.\\n\\nR&D <3.\\n\\nLate fees apply. => "
                + "The Licensee pays within 30 days.¶[+Ada R&D <3.][+Ada]¶Late fees apply.¶",
        "The Licensee pays within 30 days.\\n\\nLate fees apply.\\n\\nEnd => "
                + "The Licensee pays within 30 days.¶Late fees apply.[+Ada]¶[+Ada End]¶",
        "Late fees apply. => "
                + "[-Ada The Licensee pays within 30 days.][-Ada]¶Late fees apply.¶",
        "The Licensee pays within 30 days. => "
                + "The Licensee pays within 30 days.[-Ada]¶[-Ada Late fees apply.]¶",
        "The Licensee pays\\n\\nwithin 30 days.\\n\\nLate fees apply. => "
                + "The Licensee pays[-Ada  ][+Ada]¶within 30 days.¶Late fees apply.¶",
        "The Licensee pays within 30 days. Late fees apply. => "
                + "The Licensee pays within 30 days.[-Ada]¶[+Ada  ]Late fees apply.¶",
        "The Licensee **pays** within 30 days.\\n\\n## Late fees apply => "
                + "The Licensee [~Ada]pays within 30 days.¶Late fees apply[-Ada .][~Ada]¶",
        "The Licensee pays within 30 days.\\n\\n- Late fees apply. => "
                + "The Licensee pays within 30 days.¶Late fees apply.[~Ada]¶",
        "The Licensee pays within 30 days.\\n\\nLate [fees](https://a.example/x) apply. => "
                + "The Licensee pays within 30 days.¶Late [-Ada fees][+Ada { HYPERLINK \"https://a.example/x\" |fees}] apply.¶"})
    void directEditsAreTracked(String markdown, String expected) {
        open(file(line(run("The Lic") + run("ensee pays within 30 days.")) + line("Late fees apply.")));
        write(markdown.replace("\\n", "\n"));
        assertThat(checked()).isEqualTo(expected);
    }

    @Test
    void suggestionsKeepTheirAuthorsAndBounds() {
        open(file(line("The Licensee pays within thirty days.") + line("End")));
        edit(page -> Suggestions.by(SENDER, page.text())
                .apply(List.of(new TextEdit.Retain(11, JsonObject.EMPTY), new TextEdit.Delete(2), plain("or"))));
        replace("thirty", "ten");
        assertThat(shown("main"))
                .isEqualTo("The Licens[-Sam ee][+Sam or] pays within [-Ada thirty][+Ada ten] days.¶End¶");
    }

    @Test
    void newWordsLookLikeTheirNeighboursAndFormatsChangeOnlyWhatDiffers() {
        open(file(line(formatted("<w:b/><w:smallCaps/><w:lang w:val='de-CH'/>", "Miete und Kosten"))));
        write("**Miete samt** Kosten");
        checked();
        assertThat(xml("text/main.xml")).contains(
                "<w:b/><w:smallCaps/><w:lang w:val='de-CH'/></w:rPr><w:t xml:space=\"preserve\">samt",
                "<w:rPr><w:smallCaps/><w:lang w:val='de-CH'/><w:rPrChange");
    }

    @Test
    void theirChangesStayUntilWeDecide() {
        open(file(THEIR_REPLACEMENT));
        replace("Pay", "Settle");
        assertThat(checked()).isEqualTo("[-Ada Pay][+Ada Settle] in [-Bo thirty days][+Bo forty days] at most.¶");
        open(file(THEIR_REPLACEMENT));
        accept("Bo");
        assertThat(shown("main")).isEqualTo("Pay in forty days at most.¶");
        open(file(THEIR_REPLACEMENT));
        decline("Bo");
        assertThat(checked()).isEqualTo("Pay in [-Bo thirty days][+Bo [-Ada forty days]][+Ada thirty days] at most.¶");
    }

    @Test
    void theirParagraphsRowsAndFormatsCanBeAcceptedOrDeclined() {
        byte[] file = file(paragraph(mark("ins", "Bo"), tracked("ins", "Bo", run("New")))
                + line(formatted("<w:b/>" + tracked("rPrChange", "Bo", "<w:rPr/>"), "Bold"))
                + paragraph(mark("del", "Bo"), tracked("del", "Bo", "<w:r><w:delText>Old</w:delText></w:r>"))
                + line("Rows")
                + table(cell("", "Stays"), "<w:trPr>" + tracked("del", "Bo", "") + "</w:trPr>" + cell("", "Goes"))
                + line("End"));
        open(file);
        accept("Bo");
        assertThat(shown("main")).isEqualTo("New¶Bold¶Rows¶Stays¶End¶");
        open(file);
        decline("Bo");
        assertThat(shown("main"))
                .isEqualTo("[+Bo [-Ada New]][+Bo][-Ada]¶[~Ada]Bold¶[-Bo Old][-Bo]¶[+Ada Old][+Ada]¶Rows¶"
                        + "Stays¶[-Bo]Goes¶[+Ada][+Ada Goes][+Ada]¶End¶");
        checkAccepted(redline());
    }

    @Test
    void ourEarlierChangesStayTrackedInTheReturnedFile() {
        open(file(line("Pay in thirty days.") + line("Notice is given by post.")));
        replace("thirty", "ten");
        original = TestFiles.replaced(redline(), "Bo", "post", "mail");
        ORIGINALS.receive(client, id, original, SENDER).join();
        assertThat(TrackedFiles.shown(ORIGINALS.redline(client, id, SENDER).join().bytes(), "main"))
                .isEqualTo("Pay in [-Ada thirty][+Ada ten] days.¶Notice is given by [-Bo post][+Bo mail].¶");
    }

    @Test
    void withoutSuggestionsOnlyTheirsStay() {
        open(file(THEIR_REPLACEMENT));
        edit(page -> Suggestions.by(SENDER, page.text()).apply(List.of(new TextEdit.Retain(1, JsonObject.EMPTY),
                new TextEdit.Delete(3), plain("Secret"))));
        assertThat(TrackedFiles.shown(ORIGINALS.withoutSuggestions().redline(client, id, ADA).join().bytes(), "main"))
                .isEqualTo("Pay in [-Bo thirty days][+Bo forty days] at most.¶");
    }

    @Test
    void aNewClauseRenumbersReferences() {
        open(contract(paragraph(numbered(0), run("Payment")) + clause("<w:keepNext/>", bookmarked("Fees"))
                + line(run("See ") + field("REF _Ref1 \\r", "1.1")) + SECTION));
        int at = find("Fees") - 1;
        change(at, new TextEdit.Insert(Schema.MARKER, stored().attributes(at).with(Clause.ID, JsonValue.of("new"))),
                plain("Deposit\n"));
        change(find("See"), embed(ComputedLabels.REFERENCE, "target", JsonValue.of("new")));
        assertThat(checked()).isEqualTo("Payment¶[+Ada Deposit][+Ada]¶Fees¶[+Ada { REF _Ref900000000 \\w \\h |1.1}]See "
                + "{REF _Ref1 \\r|[-Ada 1.1][+Ada 1.2]}¶<sectPr>");
        assertThat(xml("text/main.xml")).containsPattern("<w:keepNext/><w:rPr><w:ins .*\"_Ref900000000\"/>.*Deposit");
    }

    @Test
    void aDeletedClauseTakesItsNoteAndItsReferencesAreReported() {
        open(withNote(contract(clause("", bookmarked("Fees") + NOTE) + line(field("REF _Ref1 \\r", "1.1"))), "Net."));
        change(0, new TextEdit.Delete(find("\n") + 1));
        assertThat(shown("main")).isEqualTo("[-Ada Fees][-Ada *][-Ada]¶{REF _Ref1 \\r|1.1}¶");
        assertThat(shown("footnotes")).isEqualTo("[-Ada * Net.][-Ada]¶");
        assertThat(omissions).containsExactly("reference: its target is deleted: 1.1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aClauseThatBackspaceHasJoinedLosesItsOwnMark(boolean accepted) {
        open(contract(paragraph(numbered(0), run("Payment")) + clause("", run("Fees")) + clause("", run("Taxes"))));
        edit(page -> Suggestions.by(SENDER, page.text()).apply(List.of(
                new TextEdit.Retain("#Payment".length(), JsonObject.EMPTY), new TextEdit.Delete("\n#Fees".length()))));
        byte[] redline = redline();
        assertThat(TrackedFiles.shown(redline, "main")).isEqualTo("Payment¶[-Sam Fees][-Sam]¶Taxes¶");
        checkAccepted(redline);
        assertThat(ORIGINALS.receive(client, id, redline, SENDER).join().decisions()).isEmpty();
        assertThat(shown("main")).isEqualTo("Payment¶[-Sam Fees][-Sam]¶Taxes¶");
        checkDecision(redline, accepted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDeletionOfTheLastParagraphIsDecided(boolean accepted) {
        open(file(line("Payment") + line("Fees")));
        edit(page -> RichTexts.setMarkdown(Suggestions.by(SENDER, page.text()), "Payment"));
        checkDecision(redline(), accepted);
    }

    @Test
    void theirEditReachesTheNoteOfAMovedClause() {
        open(TestFiles.edited(withNote(contract(line(run("Fees") + NOTE) + line(run("Keys") + NOTE.replace('1', '2'))
                + line("End")), "Paid in money."), "</w:footnotes>",
                "<w:footnote w:id='2'>" + line("Handed over at the door.") + "</w:footnote>$0"));
        FlatText text = stored();
        int end = text.lineEnd(0) + 1;
        change(find("End") - 1, text.filter(at -> at < end).contents(each -> each).toArray(TextEdit[]::new));
        change(0, new TextEdit.Delete(end));
        ORIGINALS.receive(client, id, TestFiles.edited(TrackedFiles.decided(redline(), true, author -> true),
                "money", "cash", "door", "gate"), SENDER).join();
        String accepted = read(page -> RichTexts.toPlainText(Suggestions.accepted(page.text())));
        assertThat(accepted).endsWith("[2] Paid in cash.\n[1] Handed over at the gate.");
    }

    private void checkDecision(byte[] redline, boolean accepted) {
        byte[] answer = TrackedFiles.decided(redline, accepted, author -> true);
        WordFiles.Response response = ORIGINALS.receive(client, id, answer, SENDER).join();
        assertThat(response.review().suggestions()).isZero();
        assertThat(accepted ? response.accepted() : response.declined()).hasSize(1);
    }

    @Test
    void theirJoinStaysAsItIs() {
        open(file(paragraph(mark("del", "Bo"), run("Payment"))
                + line(tracked("del", "Bo", "<w:r><w:delText>Fees</w:delText></w:r>")) + line("End")));
        assertThat(changedParts(redline())).doesNotContainKey("text/main.xml");
    }

    @Test
    void aReplacedTableLacksItsStruckCells() {
        open(file(table(cell("", "Item") + cell("", "Price"), cell("", "Tent") + cell("", "90")) + line("End")));
        edit(page -> {
            RichTexts.setHtml(page.text().collaborative(),
                    "<table><tr><td>Item<td>Price<td>Size<tr><td>Tent<td>90<td>L</table><p>End</p>");
            RichTexts.setHtml(Suggestions.by(SENDER, page.text()),
                    "<table><tr><td>Price<td>Size<tr><td>90<td>L</table><p>End</p>");
        });
        checked();
        assertThat(xml("text/main.xml")).doesNotContain("</w:tcPr></w:tc>");
    }

    @Test
    void notesAreEditedAndAdded() {
        open(withNote(contract(line(run("Fees") + NOTE)), "Net of tax."));
        replace("Net", "Gross");
        assertThat(checked()).isEqualTo("Fees*¶");
        assertThat(shown("footnotes")).isEqualTo("* [-Ada Net][+Ada Gross] of tax.¶");
        open(file(line("Fees")));
        change(find("\n"), embed(ComputedLabels.NOTE, "id", JsonValue.of("n")),
                new TextEdit.Retain(1, JsonObject.EMPTY),
                new TextEdit.Insert(Schema.MARKER, Block.PARAGRAPH.with(ComputedLabels.NOTE_ID, JsonValue.of("n"))),
                plain("Net.\n"));
        checkAccepted(redline());
        assertThat(shown("footnotes")).isEqualTo("¶¶[+Ada * Net.][+Ada]¶");
        assertThat(xml("[Content_Types].xml")).contains("/text/footnotes.xml");
    }

    @Test
    void aFieldIsReplacedWhole() {
        open(file(line(run("Signed on ") + field("DATE", "1 May 2026") + run(" in the city of ")
                + "<w:fldSimple w:instr='DOCPROPERTY City'>" + run("New York") + "</w:fldSimple>")));
        replace("May", "June");
        replace("York", "Haven");
        assertThat(shown("main")).isEqualTo("Signed on [-Ada {DATE|1 May 2026}][+Ada 1 June 2026] in the city of "
                + "[-Ada {DOCPROPERTY City|New York}][+Ada New Haven]¶");
    }

    @Test
    void sectionsAndPageBreaksAreNeitherCopiedNorDeleted() {
        open(file("<w:p w14:paraId='00000001'><w:pPr>" + SECTION + "</w:pPr>" + run("Signed by both parties") + "</w:p>"
                + line("<w:r><w:br w:type='page'/></w:r>" + run("Annex")) + line("End")));
        write("Signed by\n\nboth parties\n\nEnd");
        assertThat(checked()).isEqualTo("Signed by[-Ada  ][+Ada]¶both parties<sectPr>¶<br>[-Ada Annex][-Ada]¶End¶");
        assertThat(xml("text/main.xml")).containsOnlyOnce("paraId");
        write("End");
        assertThat(shown("main")).startsWith("[-Ada Signed by both parties]<sectPr>¶");
        assertThat(omissions).singleElement().asString().startsWith("section: ");
    }

    @Test
    void rowsAndTablesAreTracked() {
        String shaded = "<w:shd w:val='clear' w:fill='EEEEEE'/>";
        open(file(table(cell("", "Item") + cell("", "Price"), cell(shaded, "Tent") + cell("", "90"),
                cell("", "Stove") + cell("", "40")) + line("End")));
        edit(page -> RichTexts.setHtml(page.text().collaborative(), "<table><tr><td>Item<td>Price<tr><td>Lamp<td>15"
                + "<tr><td>Tent<td>95</table><p>End</p><table><tr><td colspan=2>Wide<td rowspan=2>High<tr><td>A<td>B"
                + "</table><p>After</p>"));
        assertThat(checked()).startsWith("Item¶Price¶[+Ada][+Ada Lamp][+Ada]¶[+Ada 15][+Ada]¶Tent¶[-Ada 90][+Ada 95]¶"
                + "[-Ada][-Ada Stove][-Ada]¶[-Ada 40][-Ada]¶End[+Ada]¶[+Ada][+Ada Wide]");
        assertThat(xml("text/main.xml").split("EEEEEE", -1)).hasSize(3);
        edit(page -> RichTexts.setHtml(page.text().collaborative(),
                "<table><tr><td>Item<td>Size<td>Price<tr><td>Tent<td>L<td>90</table><p>End</p>"));
        assertThat(checked()).contains("[-Ada Item]", "[+Ada Size]");
        write("End");
        assertThat(checked()).doesNotContain("[+");
    }

    @Test
    void picturesAreAddedKeptAndDeleted() {
        String picture = "![Plan](data:image/gif;base64,"
                + Base64.getEncoder().encodeToString(TestFiles.GIF.getBytes(StandardCharsets.ISO_8859_1)) + ")";
        open(file(line("Start") + line("End")));
        write("Start\n\n" + picture + "\n\nEnd");
        assertThat(checked()).isEqualTo("Start¶[+Ada <drawing>][+Ada]¶End¶");
        open(TrackedFiles.decided(redline(), true, author -> true));
        assertThat(changedParts(redline())).containsOnlyKeys("docProps/custom.xml");
        write("Start\n\nEnd ![Logo](https://a.example/logo.png)");
        assertThat(shown("main")).contains("[-Ada <drawing>]", "HYPERLINK");
        assertThat(omissions).containsExactly("image: https://a.example/logo.png");
    }

    @Test
    void commentsFollowTheirThreads() {
        write("Rent is due on Monday.");
        edit(page -> {
            page.comments().add(page.text(), "Rent", SENDER, "Too high");
            page.comments().add(page.text(), "due", SENDER, "Private");
        });
        open(export());
        assertThat(changedParts(redline())).containsOnlyKeys("docProps/custom.xml");
        replace("Monday", "Friday");
        edit(page -> {
            List<CommentThread> threads = page.comments().threads(page.text());
            page.comments().reply(threads.getFirst().id(), ADA, "It is <usual>");
            page.comments().resolve(threads.getFirst().id(), ADA);
            page.comments().delete(threads.getLast().id());
            page.comments().add(page.text(), "Friday", ADA, "Later\nis better");
        });
        byte[] redline = redline();
        assertThat(String.join("", TestFiles.parts(redline).values())).doesNotContain("Private");
        WordFiles.Export bare = PLAIN.withOriginals().redline(client, id, ADA).join();
        assertThat(String.join("", TestFiles.parts(bare.bytes()).values())).doesNotContain("Too high", "commentRange");
        assertThat(describe(bare.omissions())).contains("comment: Too high");
        open(redline);
        assertThat(threads()).containsExactlyInAnyOrder("Rent[word:Sam Too high, word:Ada It is <usual>] resolved",
                "Friday[word:Ada Later\nis better]");
    }

    @Test
    void otherPrefixesAndEncodingsWork() {
        Map<String, String> parts = TestFiles
                .parts(file(line("<w:r><w:t>A &#x26;<![CDATA[ <b>]]> and the old end</w:t></w:r>")));
        parts.computeIfPresent("text/main.xml", (name, xml) -> new String(xml.replace("w:", "x:")
                .replace("xmlns:w=", "xmlns:x=").replace("UTF-8", "UTF-16").getBytes(StandardCharsets.UTF_16),
                StandardCharsets.ISO_8859_1));
        open(TestFiles.zip(parts));
        replace("old", "new");
        assertThat(shown("main")).isEqualTo("A & <b> and the [-Ada old][+Ada new] end¶");
    }

    @Test
    @Tag("slow")
    void aBaseBeyondTheLimitsIsRefused() {
        open(file(line("Start") + "<w:proofErr/>".repeat(2_000_000)));
        assertThatThrownBy(this::redline).rootCause().isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the limit is 2000000");
    }

    @Test
    void aChangeInEachOfManyParagraphsStaysSmall() {
        String words = IntStream.range(0, 300)
                .mapToObj(i -> "In case " + i + ", the Seller pays for the storage of all goods.")
                .collect(Collectors.joining("\n\n"));
        open(sent(words));
        write(words.replace("Seller", "Buyer"));
        assertThat(shown("document").replace("[-Ada Seller][+Ada Buyer]", "Seller"))
                .isEqualTo(words.replace("\n\n", "¶") + "¶<sectPr>");
    }

    static byte[] randomBase() {
        String article = paragraph(numbered(0), formatted("<w:b/>", "Terms of payment"))
                + clause("<w:rPr><w:vanish/></w:rPr>", formatted("<w:u w:val='single'/>", "Late fees. "))
                + line("The Buyer pays interest on all that is overdue.")
                + clause("", run("Prices are fixed for ") + formatted("<w:i/>", "one year") + run(" from the order."))
                + table(cell("", "Item name") + cell("", "Price each"), cell("", "Blue tent") + cell("", "90 euros"))
                + line("Notices need no special form.");
        return withNote(contract(clause("", bookmarked("All fees are net") + NOTE) + article.repeat(3)
                + line(run("See clause ") + field("REF _Ref1 \\r", "1.1") + run(" for more.")) + SECTION),
                "Taxes are added to them.");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void randomEditsCanBeAcceptedOrRejected(long seed) {
        open(randomBase());
        edit(page -> new RandomEdits(page.text().collaborative(), seed).play(25));
        assertThat(checked()).contains("[+Ada", "[-Ada");
    }
}
