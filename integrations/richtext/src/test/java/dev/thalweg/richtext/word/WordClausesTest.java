package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.file;
import static dev.thalweg.richtext.word.TestFiles.mark;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.RichTextChanges;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.read.BodyReader;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FileContent.Purpose;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.store.SharedIds;
import dev.thalweg.text.TextEdit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files whose numbers, references and notes are read and written as live ones. */
class WordClausesTest extends WordFixture {
    private static final WordFiles<Page> LIVE = WORD.withOriginals();
    private static final String LEVELS = level(0, "upperRoman", "Article %1", "")
            + level(1, "decimal", "%1.%2", "<w:isLgl/>") + level(2, "lowerLetter", "(%3)", "");
    private static final String BODY = clause(5, 0, bookmark("first") + run("Rent"))
            + clause(5, 1, run("See ") + field("REF item \\w \\h", "stale") + run(" of ")
                    + field("REF First \\n \\t", "IX") + bookmark("_Ref1") + note("footnote", 7))
            + clause(5, 2, run("water")) + clause(6, 2, run("power")) + clause(6, 2, bookmark("item") + run("gas"))
            + paragraph("", run("As note ") + field("NOTEREF _Ref1", "9") + run(" says") + note("endnote", 7));
    private static final String TEXT = """
            Article I Rent
            1.1 See 1.1(f) of I[1]
            (a) water
            (e) power
            (f) gas
            As note 1 says[i]
            [1] By phone, under Article I.
            Confirmed.
            [i] Last.""";

    private static String level(int level, String style, String text, String more) {
        return ("<w:lvl w:ilvl='%d'><w:start w:val='1'/><w:numFmt w:val='%s'/>%s<w:lvlText w:val='%s'/></w:lvl>")
                .formatted(level, style, more, text);
    }

    private static String list(int id, int level) {
        return "<w:numPr><w:ilvl w:val='" + level + "'/><w:numId w:val='" + id + "'/></w:numPr>";
    }

    private static String clause(int id, int level, String content) {
        return paragraph(list(id, level), content);
    }

    private static String bookmark(String name) {
        return "<w:bookmarkStart w:id='1' w:name='" + name + "'/>";
    }

    private static String note(String kind, int id) {
        return "<w:r><w:" + kind + "Reference w:id='" + id + "'/></w:r>";
    }

    private static String field(String instruction, String result) {
        return ("<w:r><w:fldChar w:fldCharType='begin'/><w:instrText>%s</w:instrText>"
                + "<w:fldChar w:fldCharType='separate'/></w:r>%s<w:r><w:fldChar w:fldCharType='end'/></w:r>")
                .formatted(instruction, result.startsWith("<") ? result : run(result));
    }

    /* The list 5 has no overrides, 6 restarts the third level at (e), and 7 has numbers below bullets. */
    private static byte[] contract(String body) {
        return file(body, "numbering", "<w:abstractNum w:abstractNumId='1'>" + LEVELS + "</w:abstractNum>"
                + "<w:abstractNum w:abstractNumId='2'>" + level(0, "bullet", "o", "")
                + level(1, "ordinalText", "%2:", "") + "</w:abstractNum>"
                + "<w:num w:numId='5'><w:abstractNumId w:val='1'/></w:num>"
                + "<w:num w:numId='6'><w:abstractNumId w:val='1'/><w:lvlOverride w:ilvl='2'>"
                + "<w:startOverride w:val='5'/></w:lvlOverride></w:num>"
                + "<w:num w:numId='7'><w:abstractNumId w:val='2'/></w:num>",
                "footnotes", "<w:footnote w:id='7'>" + paragraph("", "<w:r><w:footnoteRef/></w:r>"
                        + run(" By phone, under ") + field("REF first \\r", "?") + run("."))
                        + paragraph("", run("Confirmed.")) + "</w:footnote>",
                "endnotes", "<w:endnote w:id='7'>" + paragraph("", run("Last.")) + "</w:endnote>");
    }

    private static FileContent content(byte[] file) {
        return BodyReader.read(new FileContent(new PackageReader(file), styles -> Purpose.IMPORT, true));
    }

    private static List<TextEdit> contents(FileContent file) {
        return file.text.contents(attributes -> attributes);
    }

    private List<String> createLive(byte[] file) {
        id += "-live";
        return describe(LIVE.create(client, id, file).join());
    }

    private String plain() {
        return read(page -> RichTexts.toPlainText(page.text().collaborative()));
    }

    private String plainIfAccepted() {
        return read(page -> RichTexts.toPlainText(Suggestions.accepted(page.text())));
    }

    @Test
    void labelsAreComputedAndFollowAnEdit() {
        assertThat(createLive(contract(BODY))).isEmpty();
        assertThat(plain()).isEqualTo(TEXT);
        write(declined().replace("Article I Rent", "Article I Parties\n\nArticle I Rent").replace("(e) power\n", ""));
        assertThat(plain()).contains("Article II Rent\n2.1 See 2.1(e) of II[1]\n(a) water\n(e) gas",
                "under Article II.");
    }

    @Test
    void anExportHasNumberingFieldsAndNotesAndReadsBackEqual() {
        createLive(contract(BODY));
        write(declined().replace("Confirmed", "[Confirmed](https://example.com/a)"));
        byte[] file = LIVE.export(client, id).join().bytes();
        assertThat(TestFiles.parts(file).get("word/document.xml")).contains(" REF _Ref", "NOTEREF", "footnoteReference")
                .doesNotContain("Article", "By phone");
        createLive(file);
        assertThat(plain()).isEqualTo(TEXT);
        assertThat(html()).contains("https://example.com/a");
    }

    @Test
    void trackedClausesAndLevelsCountOnceTheyAreAccepted() {
        createLive(contract(clause(5, 0, run("Rent"))
                + paragraph(list(5, 0) + mark("ins", "Bo"), tracked("ins", "Bo", run("Deposit") + note("endnote", 7)))
                + paragraph(list(5, 1) + tracked("pPrChange", "Cy", "<w:pPr>" + list(5, 0) + "</w:pPr>"),
                        bookmark("term") + run("Term"))
                + paragraph("", field("REF term \\r",
                        tracked("del", "Bo", run("II")) + tracked("ins", "Bo", run("2.1"))))));
        assertThat(plain()).isEqualTo("Article I Rent\nArticle II Term\nArticle II");
        assertThat(plainIfAccepted()).isEqualTo("Article I Rent\nArticle II Deposit[i]\n2.1 Term\n2.1\n[i] Last.");
        assertThat(suggestions()).hasSize(2);
        decline("Bo");
        assertThat(plainIfAccepted()).isEqualTo("Article I Rent\n1.1 Term\n1.1");
    }

    @Test
    void bulletsAndHiddenParagraphsCount() {
        createLive(contract(clause(7, 0, run("oak")) + clause(7, 1, run("bark")) + clause(7, 0, run("elm"))
                + paragraph(list(7, 1) + "<w:rPr><w:vanish/></w:rPr>", "") + clause(7, 1, run("leaf"))));
        assertThat(declined()).isEqualTo("- oak\n\nFirst: bark\n\n- elm\n\nSecond: leaf");
        createLive(LIVE.export(client, id).join().bytes());
        assertThat(declined()).isEqualTo("- oak\n\nFirst: bark\n\n- elm\n\nSecond: leaf");
    }

    @Test
    void otherFieldsAndReferencesWithoutATargetKeepTheirWords() {
        assertThat(createLive(contract(clause(5, 0, bookmark("a") + run("Rent ") + field("REF a \\h", "Rent ")
                + field("REF a \\r \\p", "I above ") + field("REF gone \\r", "7.2")))))
                .contains("field: REF a \\h", "field: REF a \\r \\p");
        assertThat(plain()).isEqualTo("Article I Rent Rent I above 7.2");
    }

    @Test
    void notesHaveTheFormatOfTheirSection() {
        createLive(contract(paragraph("", run("Rent") + note("footnote", 7)
                + "<w:r><w:endnoteReference w:customMarkFollows='1' w:id='7'/><w:t>*</w:t></w:r>")
                + "<w:sectPr><w:footnotePr><w:numFmt w:val='upperLetter'/><w:numStart w:val='3'/></w:footnotePr>"
                + "</w:sectPr>"));
        String plain = plain();
        assertThat(plain).startsWith("Rent[C]*\n[C] By phone").endsWith("\nLast.");
        createLive(LIVE.export(client, id).join().bytes());
        assertThat(plain()).isEqualTo(plain);
    }

    @Test
    void commentsHistoryRestoresAndDuplicatesKeepThem() {
        createLive(contract(BODY));
        int point = LIVE.export(client, id).join().point();
        edit(page -> page.comments().add(page.text(), "gas", ADA, "And oil?"));
        write(declined().replace("(e) power\n", ""));
        assertThat(threads()).containsExactly("gas[ada And oil?]");
        assertThat(RichTextChanges.toHtml(client, id, point, LIVE.export(client, id).join().point(), TYPE, Page::text)
                .join()).contains("(e)</span> <del", "(e)</span> gas", ">1.1(e)<");

        client.restore(id, point).join();
        assertThat(plain()).isEqualTo(TEXT);
        client.duplicate(id, "copy", TYPE, page -> {}).join();
        id = "copy";
        assertThat(plain()).isEqualTo(TEXT);
    }

    @Test
    @Tag("interop")
    void libreOfficeShowsTheSameLabelsAndItsFileAdoptsAllIds(@TempDir Path folder) throws Exception {
        InstalledProgram.find("lowriter");
        createLive(contract(BODY));
        write(declined().replace("(e) power\n", ""));
        byte[] sent = LIVE.export(client, id).join().bytes();
        Path file = Files.write(folder.resolve("sent.docx"), sent);
        convert(file, "txt");
        // Older versions ignore w:isLgl.
        assertThat(Files.readString(folder.resolve("saved/sent.txt")).replaceAll("\\s+", " ").replace("I.1", "1.1"))
                .contains("Article I Rent 1.1 See 1.1(e) of ", " (a) water (e) gas As note 1 saysi");

        convert(file, "docx");
        FileContent known = content(sent);
        FileContent saved = content(Files.readAllBytes(folder.resolve("saved/sent.docx")));
        SharedIds.adopt(saved, known.text);
        assertThat(markers(saved.text)).isEqualTo(markers(known.text));
    }

    private static void convert(Path file, String format) throws Exception {
        Process office = new ProcessBuilder("soffice", "--headless",
                "-env:UserInstallation=" + file.resolveSibling("profile").toUri(), "--convert-to", format, "--outdir",
                file.resolveSibling("saved").toString(), file.toString()).redirectErrorStream(true)
                .redirectOutput(file.resolveSibling("log").toFile()).start();
        try {
            assertThat(office.waitFor(3, TimeUnit.MINUTES)).as("LibreOffice has ended").isTrue();
        } finally {
            office.descendants().forEach(ProcessHandle::destroyForcibly);
            office.destroyForcibly();
        }
    }

    private static List<JsonObject> markers(FlatText text) {
        return text.markers().stream().map(at -> Attributes.filter(text.attributes(at), key -> key.startsWith("$")))
                .toList();
    }

    @Test
    void idsDoNotDependOnThoseOfTheFile() {
        byte[] renumbered = TestFiles.edited(contract(BODY.replace("numId w:val='5'", "numId w:val='9'")
                .replace("item", "_Ref2")), "w:numId='5'", "w:numId='9'");
        assertThat(contents(content(renumbered))).isEqualTo(contents(content(contract(BODY))));
    }

    @Test
    void anEditedFileAdoptsTheIdsOfTheTextAndKeepsANewRestart() {
        FlatText known = content(contract(BODY)).text;
        FileContent edited = content(contract(BODY.replace("Rent", "Rent and costs")));
        SharedIds.adopt(edited, known);
        assertThat(markers(edited.text)).isEqualTo(markers(known));
        assertThat(edited.live.numId(Objects.requireNonNull(Clause.of(known.attributes(0))))).isEqualTo("5");

        FlatText continued = content(contract(BODY.replace("numId w:val='6'", "numId w:val='5'"))).text;
        FileContent restarted = content(contract(BODY));
        SharedIds.adopt(restarted, continued);
        assertThat(restarted.text.markers())
                .filteredOn(at -> !restarted.text.attributes(at).equals(continued.attributes(at)))
                .extracting(at -> restarted.text.words(at, restarted.text.lineEnd(at))).containsExactly("power", "gas");
    }
}
