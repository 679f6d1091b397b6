package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Imports files with the markup of ECMA-376 that exports do not use. */
class WordImportTest extends WordFixture {
    @Test
    void trackedChangesKeepTheirAuthorsAndTimes() {
        create(TestFiles.file(paragraph("<w:rPr>" + tracked("del", "Bo", "") + "</w:rPr>",
                run("In ") + tracked("del", "Rita", run("30")) + tracked("ins", "Rita", run("14")) + run(" days"))
                + paragraph("<w:pStyle w:val='x'/>",
                        run(", ") + "<w:r><w:rPr><w:b/>" + tracked("rPrChange", "Bo", "<w:rPr/>")
                                + "</w:rPr><w:t>net</w:t></w:r>")
                + paragraph("", "<w:moveFromRangeStart w:name='m'/>" + tracked("moveFrom", "Bo", run("A")) + run("B")
                        + "<w:moveToRangeStart w:name='m'/>" + tracked("moveTo", "Bo", run("A")))));
        assertThat(declined()).isEqualTo("In 30 days\n\n, net\n\nAB");
        assertThat(accepted()).isEqualTo("In 14 days, **net**\n\nBA");
        assertThat(suggestions()).containsExactly("word:Rita -30 +14", "word:Bo -\n +", "word:Bo - +bold",
                "word:Bo -A +A");
        List<Suggestion> listed = read(page -> Suggestions.list(page.text()));
        assertThat(listed).extracting(Suggestion::time).containsOnly(TestFiles.TIME);
    }

    @Test
    void stylesAreInheritedAndLabelsThatNoListShowsBecomeText() {
        String item = "<w:numPr><w:ilvl w:val='%d'/><w:numId w:val='5'/></w:numPr>";
        create(TestFiles.file(
                paragraph("<w:pStyle w:val='Own'/>", run("Rent")) + paragraph(item.formatted(1), run("Due"))
                        + paragraph(item.formatted(2), run("cash")) + paragraph(item.formatted(1), run("Late")),
                "styles", """
                        <w:style w:styleId='Titre2'><w:name w:val='heading 2'/><w:rPr><w:b/></w:rPr></w:style>
                        <w:style w:styleId='Own'><w:basedOn w:val='Titre2'/><w:pPr>%s</w:pPr></w:style>"""
                        .formatted(item.formatted(0)),
                "numbering", """
                        <w:abstractNum w:abstractNumId='1'>
                        <w:lvl w:ilvl='0'><w:start w:val='4'/><w:numFmt w:val='upperRoman'/><w:lvlText w:val='Part %1'/></w:lvl>
                        <w:lvl w:ilvl='1'><w:start w:val='1'/><w:isLgl/><w:lvlText w:val='%1.%2'/></w:lvl>
                        <w:lvl w:ilvl='2'><w:start w:val='1'/><w:numFmt w:val='lowerLetter'/><w:lvlText w:val='(%3)'/></w:lvl>
                        </w:abstractNum><w:num w:numId='5'><w:abstractNumId w:val='1'/></w:num>"""));
        assertThat(html().replace("\n", ""))
                .isEqualTo(
                        "<h2>Part IV Rent</h2><p>4.1 Due</p><ol type=\"a\"><li><p>cash</p></li></ol><p>4.2 Late</p>");
    }

    @Test
    void aTrackedClauseRenumbersTheFollowingOnes() {
        String item = "<w:numPr><w:numId w:val='5'/></w:numPr>";
        for (String change : List.of("ins", "del")) {
            assertThat(create(TestFiles.file(paragraph(item + "<w:rPr>" + tracked(change, "Bo", "") + "</w:rPr>",
                    tracked(change, "Bo", run("Pets")))
                    + paragraph(item, "<w:r><w:rPr><w:caps/></w:rPr><w:t>Rent</w:t></w:r>"),
                    "numbering", """
                            <w:abstractNum w:abstractNumId='1'><w:lvl w:ilvl='0'><w:start w:val='1'/><w:isLgl/>
                            <w:numFmt w:val='decimalZero'/><w:lvlText w:val='No %1'/></w:lvl></w:abstractNum>
                            <w:num w:numId='5'><w:abstractNumId w:val='1'/></w:num>""")))
                    .containsExactly("capitals: Rent");
            assertThat(change.equals("ins") ? accepted() : declined()).isEqualTo("No 01 Pets\n\nNo 02 Rent");
            assertThat(change.equals("ins") ? declined() : accepted()).isEqualTo("No 01 Rent");
            assertThat(suggestions()).hasSize(1);
        }
    }

    @Test
    void eachWordIsInTheTextOrInAnOmission() {
        String box = "<w:txbxContent>" + paragraph("", run("boxed")) + "</w:txbxContent>";
        List<String> omissions = create(TestFiles.file(paragraph("", """
                <w:sdt><w:sdtContent><w:future><w:r><w:t>Shown</w:t></w:r></w:future></w:sdtContent></w:sdt>
                <w:r><w:footnoteReference w:id='9'/></w:r><w:r><w:rPr><w:vanish/></w:rPr><w:t>secret</w:t></w:r>
                <w:r><mc:AlternateContent><mc:Choice><w:drawing>%1$s</w:drawing></mc:Choice>
                <mc:Fallback><w:pict>%1$s</w:pict></mc:Fallback></mc:AlternateContent></w:r>
                <w:fldSimple w:instr='HYPERLINK "javascript:go()"'><w:r><w:t> here </w:t></w:r></w:fldSimple>
                <w:r><w:fldChar w:fldCharType='begin'/><w:instrText>HYPERLINK "/map" \\l "top"</w:instrText>
                <w:fldChar w:fldCharType='separate'/><w:t>map</w:t><w:fldChar w:fldCharType='end'/></w:r>
                <m:oMath xmlns:m='urn:m'><m:r><m:t>x=1</m:t></m:r></m:oMath>""".formatted(box)),
                "header", paragraph("", run("Draft")), "footnotes",
                "<w:footnote w:id='9'>" + paragraph("", "<w:r><w:footnoteRef/></w:r>" + run(" Note"))
                        + "</w:footnote>"));
        assertThat(declined()).isEqualTo("Shown<sup>1</sup> here [map](/map#top)\n\n<sup>1</sup> Note");
        assertThat(omissions).containsExactly("text box: boxed", "link: javascript:go()", "formula: x=1",
                "hidden text: secret",
                "footnote: 1", "header: Draft");
    }

    @Test
    void aCommentOnAPointTakesTheNearestWord() {
        byte[] file = TestFiles.file(
                paragraph("", run("The rent") + "<w:r><w:commentReference w:id='77'/></w:r>" + run(" is due")),
                "comments", tracked("comment", "Rita", paragraph("", run("Net?"))));
        create(file);
        assertThat(threads()).containsExactly("rent[word:Rita Net?]");
        Instant time = read(page -> page.comments().threads().getFirst().comments().getFirst().created());
        assertThat(time).isEqualTo(TestFiles.TIME);
        assertThat(describe(PLAIN.create(client, "other", file).join())).containsExactly("comment: Net?");
        assertThatThrownBy(() -> WORD.create(client, id, file).join()).hasMessageContaining("already has a text");
    }
}
