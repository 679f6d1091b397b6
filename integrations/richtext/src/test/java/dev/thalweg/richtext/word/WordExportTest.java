package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.paragraph;
import static dev.thalweg.richtext.word.TestFiles.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.Handle;
import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports texts, and reads the files again. */
class WordExportTest extends WordFixture {
    private static final String BEFORE = "# Lease\n\nPay in 30 days, net.\n\nKeys\n\n1. one\n2. two\n\nGone\n\nEnd";
    private static final String AFTER = "# Lease\n\nPay in 14 days, **net**.\n\n## Keys\n\n1. one\n2. new\n3. two\n\nEnd";

    @Test
    void blocksAndMarksComeBack() {
        edit(page -> RichTexts.setHtml(page.text().collaborative(), """
                <h1>Lease &amp; &lt;terms&gt;</h1><p style="text-align:center"><b>a</b><i>b</i><u>c</u><s>d</s><sub>e</sub><br>
                <code>f</code><mark>g</mark><span style="color:#112233;font-size:9pt;font-family:Georgia">🌳</span>
                <a href="https://example.org/?a&amp;b" title="Map">link</a></p>
                <ol start=3><li><p>three<p>more<ol type=a><li>inner</ol><li>four<ul><li>dot</ul></ol><ol><li>anew</ol>
                <ul data-type=taskList><li data-checked=true>done<li data-checked=false>open</ul>
                <blockquote>Quoted</blockquote><pre>x\n\ty</pre><hr><table><tr><th colspan=2>A<th>B
                <tr><td rowspan=2>C<td>D<td><ul><li>E</ul><tr><td>F<td></table><p dir=rtl>End"""));
        String html = html();
        assertThat(create(export())).isEmpty();
        assertThat(html()).isEqualTo(html);
    }

    @Test
    void suggestionsAndThreadsComeBackButCanBeWithheld() {
        write(BEFORE);
        suggest(AFTER);
        edit(page -> {
            String thread = page.comments().add(page.text(), "Lease", ADA, "Too\ncheap");
            page.comments().reply(thread, SENDER, "Yes");
            page.comments().resolve(thread, ADA);
        });
        byte[] plain = PLAIN.withoutSuggestions().export(client, id).join().bytes();
        assertThat(TestFiles.parts(plain).toString()).doesNotContain("cheap", "Ada", ">14<");
        assertThat(review(plain)).isEqualTo(NOTHING);
        create(export());
        assertThat(declined()).isEqualTo(BEFORE);
        assertThat(accepted()).isEqualTo(AFTER);
        assertThat(threads()).containsExactly("Lease[word:Ada Too\ncheap, word:Sam Yes] resolved");
    }

    @Test
    void aReaderExportsAttachmentsAndNothingIsFetched() {
        byte[] gif = TestFiles.GIF.getBytes(StandardCharsets.ISO_8859_1);
        try (var document = client.open(id, TYPE).join()) {
            write("![Map](" + document.uploadBlob(gif).join().path() + ")\n\n![](/_blobs/lost)\n\n![Logo](/logo.png)");
        }
        ThalwegClient reader = service.client(JsonObject.of("id", JsonValue.of("reader")), List.of("doc:read"));
        WordFiles.Export export = WORD.export(reader, id).join();
        assertThat(describe(export.omissions())).containsExactly("image: /_blobs/lost", "image: /logo.png");
        assertThat(review(export.bytes())).isEqualTo(NOTHING);
        create(export.bytes());
        assertThat(html()).startsWith("<div><img").contains("alt=\"Map\"", "width=\"2\"");
        String path = read(page -> RichTexts.attachments(page.text().collaborative()).getFirst());
        assertThat(client.open(id, TYPE).join().readBlob(new Handle(path)).join()).isEqualTo(gif);
    }

    @Test
    void aTemplateGivesItsStylesAndHeaders() {
        var word = WORD.withStyles(TestFiles.file(
                paragraph("", run("Sample"))
                        + """
                <w:sectPr><w:headerReference w:type='default' r:id='header'/><w:pgSz w:w='12240' w:h='15840'/></w:sectPr>""",
                "styles", "<w:style w:styleId='Titre1'><w:name w:val='heading 1'/><w:rPr><w:i/></w:rPr></w:style>",
                "header", paragraph("", run("Letterhead"))));
        write(BEFORE);
        byte[] file = word.export(client, id).join().bytes();
        assertThat(TestFiles.parts(file).get(PackageWriter.MAIN)).contains("Titre1", "12240").doesNotContain("Sample");
        assertThat(word.review(client, id, file, SENDER).join()).isEqualTo(NOTHING);
        assertThat(describe(word.review(client, id, edited(file, "Letterhead", "Void"), SENDER).join().omissions()))
                .containsExactly("header: Void");
        assertThat(create(file)).containsExactly("header: Letterhead");
        assertThat(declined()).isEqualTo(BEFORE);
    }

    @Test
    @Tag("interop")
    void pandocReadsTheSameWords(@TempDir Path folder) throws IOException {
        InstalledProgram.find("pandoc");
        write(BEFORE);
        suggest(AFTER);
        Path file = Files.write(folder.resolve("lease.docx"), export());
        assertThat(pandoc(file, "accept")).isEqualToIgnoringWhitespace(AFTER);
        // It does not undo tracked formats.
        assertThat(pandoc(file, "reject")).contains("30 days", "Gone").doesNotContain("14", "new");
    }

    private static String pandoc(Path file, String decision) throws IOException {
        return new String(
                new ProcessBuilder("pandoc", "--track-changes=" + decision, "-t", "gfm", file.toString()).start()
                        .getInputStream().readAllBytes(),
                StandardCharsets.UTF_8);
    }
}
