package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.clause;
import static dev.thalweg.richtext.word.TestFiles.contract;
import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.formatted;
import static dev.thalweg.richtext.word.TestFiles.inspected;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.newClause;
import static dev.thalweg.richtext.word.TestFiles.numbered;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.replaced;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.Author;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports files with the habits of law firms. */
class WordContractsTest extends WordFixture {
    private static final String BOLD = "<w:b/>";
    private static final String HIDDEN = "<w:rPr><w:vanish/></w:rPr>";

    private static String styled(int level, String content) {
        return paragraph("<w:pStyle w:val='H" + level + "'/>", content);
    }

    private static String article(String properties, String content) {
        return paragraph(numbered(0) + properties, content);
    }

    private static String lines(String markdown) {
        return markdown.replace("\\", "").replaceAll("\\s*\n\\s*", " / ");
    }

    @Test
    void aSectionBreakHasNoNumberButAHiddenParagraphCounts() {
        create(contract(article("<w:sectPr/>", "") + article("", run("Rent")) + clause("", run("Due"))
                + article(HIDDEN, "") + article("<w:sectPr/>", run("Term")) + clause("", run("Notice"))));
        assertThat(lines(declined())).isEqualTo("1. Rent / 1.1 Due / 3. Term / 3.1 Notice");
    }

    @ParameterizedTest
    @CsvSource({"ins,true", "ins,false", "del,true", "del,false"})
    void aDecisionOnAnArticleRenumbersTheRest(String change, boolean stays) {
        create(contract(article("", run("Rent")) + clause("", run("Due"))
                + article(mark(change, "Rita"), tracked(change, "Rita", run("Pets"))) + paragraph("", run("Text"))
                + article("", run("Term")) + clause("", run("Notice")) + newClause("Bo", "Renewal")
                + article("", run("Law")) + article("", run("Court")) + clause("", run("Seat"))));
        assertThat(suggestions()).hasSize(2);
        assertThat(review(export())).isEqualTo(NOTHING);
        decline("Bo");
        if (stays == change.equals("ins")) {
            accept("Rita");
        } else {
            decline("Rita");
        }
        assertThat(lines(declined())).isEqualTo(stays
                ? "1. Rent / 1.1 Due / 2. Pets / Text / 3. Term / 3.1 Notice / 4. Law / 5. Court / 5.1 Seat"
                : "1. Rent / 1.1 Due / Text / 2. Term / 2.1 Notice / 3. Law / 4. Court / 4.1 Seat");
        assertThat(suggestions()).isEmpty();
    }

    @Test
    void aTrackedChangeOfALevelRenumbersTheRest() {
        create(contract(article("", run("Rent"))
                + article(tracked("pPrChange", "Rita", "<w:pPr>" + numbered(1) + "</w:pPr>"), run("Due"))
                + article("", run("Term")) + clause("", run("Notice"))));
        assertThat(lines(declined())).isEqualTo("1. Rent / 1.1 Due / 2. Term / 2.1 Notice");
        assertThat(lines(accepted())).matches("1. Rent / 2. Due / 3[.)] Term / 3.1 Notice");
        assertThat(suggestions()).hasSize(1);
    }

    @Test
    void labelsThatAListWouldShowDifferentlyBecomeText() {
        byte[] file = contract(paragraph(numbered(2), run("Oar")).repeat(28));
        create(file);
        assertThat(html()).endsWith("<p>(bb) Oar</p>\n");
        create(edited(contract(article("", run(": Name"))), "'decimal'/><w:lvlText w:val='%1.'",
                "'ordinalText'/><w:suff w:val='nothing'/><w:lvlText w:val='%1'"));
        assertThat(declined()).isEqualTo("1: Name");
    }

    @Test
    void onlyWhatLooksLikeAHeadlineBecomesOne() {
        String small = "<w:sz w:val='16'/>";
        String disclaimer = "No warranty is given. ".repeat(10).strip();
        create(contract(styled(1, formatted(BOLD, "Rent")) + styled(2, run("Pay the ") + formatted(BOLD, "Fee"))
                + styled(3, run("in cash")) + styled(2, formatted(BOLD, disclaimer))
                + styled(2, formatted(small, "Tax"))
                + paragraph("<w:pStyle w:val='H2'/><w:numPr><w:numId w:val='0'/></w:numPr>", run("Annex"))));
        assertThat(html().replace("\n", "")).isEqualTo("<h1>1. <strong>Rent</strong></h1>"
                + "<p>1.1 Pay the <strong>Fee</strong></p><ol type=\"a\"><li><p>in cash</p></li></ol>"
                + "<p>1.2 <strong>" + disclaimer + "</strong></p>"
                + "<p><span style=\"font-size: 8pt\">1.3 Tax</span></p><h2>Annex</h2>");
    }

    @Test
    void aRunInHeadingStaysWithItsClause() {
        String heading = "<w:pStyle w:val='H2'/><w:rPr><w:vanish/><w:specVanish/>%s</w:rPr>";
        create(contract(paragraph(heading.formatted(""), formatted(BOLD, "Rent")) + paragraph("", run(". Pay it."))
                + paragraph(heading.formatted(tracked("ins", "Bo", "")), tracked("ins", "Bo", run("Pets")))
                + paragraph(mark("ins", "Bo"), tracked("ins", "Bo", run(". None."))) + clause("", run("End"))));
        assertThat(lines(declined())).isEqualTo("1.1 **Rent**. Pay it. / 1.2 End");
        assertThat(lines(accepted())).isEqualTo("1.1 **Rent**. Pay it. / 1.2 Pets. None. / 1.3 End");
    }

    @Test
    void aTemplateNumbersOnlyATextWithoutNumbersOfItsOwn() {
        byte[] file = contract(styled(1, formatted(BOLD, "Rent")) + styled(2, formatted(BOLD, "Due")));
        var word = WORD.withStyles(file);
        create(file);
        String imported = declined();
        WordFiles.Export export = word.export(client, id).join();
        // Earlier releases have left the numbers of the template on.
        byte[] earlier = edited(export.bytes(), "<w:numPr><w:numId w:val=\"0\"/></w:numPr>", "",
                "<w:numPr><w:numId w:val=\"0\"/></w:numPr>", "");
        for (byte[] each : List.of(export.bytes(), earlier, inspected(earlier))) {
            assertThat(word.review(client, id, each, SENDER, export.point()).join()).isEqualTo(NOTHING);
        }
        create(export.bytes());
        assertThat(declined()).isEqualTo(imported);
        write("# **Boats**\n\n# **Phase 2**\n\n# **Costs**");
        create(word.export(client, id).join().bytes());
        assertThat(lines(declined())).isEqualTo("# 1. **Boats** / # 2. **Phase 2** / # 3. **Costs**");
    }

    @Test
    void noColourStaysThatNeedsItsBackground() {
        String dark = "<w:shd w:val='clear' w:fill='102A43'/>";
        String color = "<w:color w:val='%s'/>";
        String amber = color.formatted("FFB000");
        create(TestFiles.file("<w:tbl><w:tr><w:tc><w:tcPr>" + dark + "</w:tcPr>"
                + paragraph("", formatted(amber, "cell") + formatted(color.formatted("C00000"), "red"))
                + "</w:tc></w:tr></w:tbl>" + paragraph(dark, formatted(amber, "paragraph"))
                + paragraph("", formatted(color.formatted("FFFFFF"), "shape") + formatted(amber, "amber")
                        + formatted(dark, "automatic") + formatted(amber + dark, "own"))));
        assertThat(html()).contains("<p>cell<span style=\"color: #c00000\">red", "<p>paragraph</p>",
                "<p>shape<span style=\"color: #ffb000\">amber", "color: #ffffff; background-color: #102a43\">automatic",
                "color: #ffb000; background-color: #102a43\">own");
    }

    @Test
    void trackedChangesWithoutASuggestionAreReported() {
        String format = tracked("rPrChange", "Bo", "<w:rPr/>");
        assertThat(create(TestFiles.file(
                paragraph("<w:jc w:val='center'/><w:spacing w:after='9'/>" + tracked("pPrChange", "Bo", "<w:pPr/>"),
                        formatted("<w:smallCaps/>" + format, "Rent") + formatted(BOLD + format, " due"))
                        + paragraph("<w:sectPr/>" + mark("ins", "Bo"),
                                tracked("ins", "Bo", "<w:r><w:br w:type='page'/></w:r>"))
                        + paragraph("<w:rPr>" + BOLD + format + "</w:rPr>",
                                run("End") + tracked("del", "Bo", "<w:r><w:pict/></w:r>")),
                "footer", paragraph("", tracked("del", "Bo", run("Draft"))))))
                .filteredOn(each -> each.startsWith("change: ")).map(each -> each.replaceAll("change: |, by Bo", ""))
                .containsExactly("the format (smallCaps) of “Rent”", "the format (spacing) of “Rent due”",
                        "inserted a page break", "inserted a section break", "deleted a drawing",
                        "the paragraph mark of “End”", "in a footer");
    }

    @Test
    void theImportedFileItselfSuggestsOnlyWhatIsNewInIt() {
        var word = WORD.withAuthors(name -> new Author("rita", "Rita Stone"));
        String later = tracked("ins", "Rita", run(" at once")).replace("10:15", "10:17");
        byte[] file = contract(clause("", run("Pay") + tracked("ins", "Rita", run(" in full")) + later)
                + newClause("Rita", "Pets") + clause("", run("In ") + tracked("del", "Rita", run("30"))
                        + tracked("ins", "Rita", run("45")) + run(" days")));
        word.create(client, id, file).join();
        assertThat(word.review(client, id, file, SENDER, word.export(client, id).join().point()).join())
                .isEqualTo(NOTHING);
        accept("Rita Stone");
        word.review(client, id, replaced(file, "Rita", "days", "weeks"), SENDER, word.export(client, id).join().point())
                .join();
        assertThat(suggestions()).containsExactly("rita -days +weeks");
    }

    @Test
    void commentsOnTheSameWordsAreOneThreadUnlessTheFileSaysOtherwise() {
        String comment = "<w:comment w:id='%1$d' w:author='%2$s'><w:p w14:paraId='%1$d'>%3$s</w:p></w:comment>";
        String body = paragraph("", "<w:commentRangeStart w:id='1'/><w:commentRangeStart w:id='2'/>" + run("Rent")
                + "<w:commentRangeEnd w:id='1'/><w:commentRangeEnd w:id='2'/>");
        String comments = comment.formatted(1, "Rita", run("Net?")) + comment.formatted(2, "Bo", run("Yes"));
        create(TestFiles.file(body, "comments", comments));
        assertThat(threads()).containsExactly("Rent[word:Rita Net?, word:Bo Yes]");
        create(TestFiles.file(body, "comments", comments, "commentsExtended",
                "<w15:commentEx w15:paraId='1'/><w15:commentEx w15:paraId='2'/>"));
        assertThat(threads()).hasSize(2);
    }
}
