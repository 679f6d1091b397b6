package dev.thalweg.richtext.word;

import static dev.thalweg.richtext.word.TestFiles.edited;
import static dev.thalweg.richtext.word.TestFiles.tracked;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.fakes.InstalledProgram;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.internal.ooxml.Archive;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reviews files whose pictures or numbers have changed, but whose words have not. */
class WordPicturesAndNumbersTest extends WordFixture {
    private static final byte[] PHOTO = noise("jpeg", 4032, 3024, 1);
    private static final byte[] WEBP = Base64.getDecoder().decode("UklGRhoAAABXRUJQVlA4TA4AAAAvJ0AHAChePYrc/wIAAA==");
    private static final String LIST = "1. oak\n2. elm\n3. ash\n4. fir";

    private static byte[] noise(String format, int width, int height, int seed) {
        var image = new BufferedImage(width, height, BufferedImage.TYPE_3BYTE_BGR);
        byte[] pixels = new byte[3 * width * height];
        new Random(seed).nextBytes(pixels);
        image.getRaster().setDataElements(0, 0, width, height, pixels);
        var bytes = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, format, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /* Adds the Exif orientation 6 after the JFIF segment, as in a photo from an upright phone. */
    private static byte[] upright(byte[] jpeg) {
        byte[] exif = HexFormat.of()
                .parseHex("ffe100224578696600004d4d002a00000008000101120003000000010006000000000000");
        return ByteBuffer.allocate(jpeg.length + exif.length).put(jpeg, 0, 20).put(exif)
                .put(jpeg, 20, jpeg.length - 20).array();
    }

    private String attach(byte[] picture) {
        try (var document = client.open(id, TYPE).join()) {
            String path = document.uploadBlob(picture).join().path();
            document.synced().join();
            return path;
        }
    }

    private static byte[] withPart(byte[] file, String name, byte[] bytes) {
        Map<String, String> parts = TestFiles.parts(file);
        parts.put(name, new String(bytes, StandardCharsets.ISO_8859_1));
        return TestFiles.zip(parts);
    }

    private List<String> reported(byte[] file) {
        return describe(review(file).omissions());
    }

    @Test
    void anExchangedPhotoIsReportedEvenIfItHasTheSameSize() {
        assertThat(PHOTO.length).isGreaterThan(5_000_000);
        write("Roof\n\n![North side](" + attach(PHOTO) + ")");
        byte[] sent = export();
        assertThat(reported(withPart(sent, "word/media/image1.jpeg", noise("jpeg", 4032, 3024, 2))))
                .containsExactly("image: exchanged or compressed: North side");
        write("Roof");
        assertThat(review(sent)).isEqualTo(NOTHING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Roof\n\n", "Roof "})
    void otherChangesOfAPictureAreReported(String before) {
        write(before + "![Plan](" + attach(noise("png", 300, 200, 1)) + ")");
        byte[] sent = export();
        assertThat(reported(edited(sent, "<wp:extent [^>]*>", "<wp:extent cx='1428750' cy='952500'/>")))
                .containsExactly("image: resized to 150 × 100 pixels: Plan");
        assertThat(reported(edited(sent, "\"Plan\"", "'Map'"))).containsExactly("image: alternative text changed: Map");
        for (byte[] file : List.of(edited(sent, "<a:stretch>", "<a:srcRect l='20000'/>$0"),
                edited(sent, "<a:xfrm", "$0 rot='5400000'"), edited(sent, "<a:xfrm", "$0 flipH='1'"))) {
            assertThat(reported(file)).containsExactly("image: cropped, rotated or flipped: Plan");
        }
        assertThat(suggestions()).isEmpty();
    }

    @Test
    void anUprightPhotoIsTurnedInTheFileAndComesBackUpright() {
        write("![Mast](" + attach(upright(noise("jpeg", 400, 300, 1))) + ")");
        byte[] sent = export();
        assertThat(TestFiles.parts(sent).get(PackageWriter.MAIN)).contains("<a:xfrm rot=\"5400000\">",
                "<wp:extent cx=\"3810000\" cy=\"2857500\"/>");
        assertThat(review(sent)).isEqualTo(NOTHING);
        assertThat(reported(edited(sent, "rot=\"5400000", "rot=\"10800000")))
                .contains("image: cropped, rotated or flipped: Mast");
        // Earlier releases have written such a frame.
        byte[] sideways = edited(sent, " rot=\"5400000\"", "", "cx=\"3810000\" cy=\"2857500\"",
                "cx='1905000' cy='1428750'");
        assertThat(review(sideways)).isEqualTo(NOTHING);
        assertThat(create(sent)).isEmpty();
        assertThat(html()).contains("width=\"300\"", "height=\"400\"");
        create(sideways);
        assertThat(html()).contains("width=\"150\"", "height=\"200\"");
    }

    private static byte[] withTrackedExchange(byte[] sent, byte[] picture) {
        return withPart(edited(sent, "(<w:r><w:drawing>.*r:embed=)\"\\w+\"(.*?</w:r>)",
                tracked("del", "Rita", "$0") + tracked("ins", "Rita", "$1'new'$2"), "</Relationships>",
                "<Relationship Id='new' Type='image' Target='/new.png'/>$0"), "new.png", picture);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Roof\n\n![Plan](@)\n\nEnd", "Roof ![Plan](@) End"})
    void aPictureThatIsDeletedAndInsertedIsSuggested(String text) {
        byte[] other = noise("png", 30, 20, 2);
        for (boolean tracked : List.of(true, false)) {
            id += "-next";
            write(text.replace("@", attach(noise("png", 30, 20, 1))));
            byte[] file = tracked ? withTrackedExchange(export(), other)
                    : withPart(edited(export(), "Picture 1-\\w+", "Image2"), "word/media/image1.png", other);
            assertThat(review(file)).isEqualTo(new WordFiles.Review(1, 0, List.of(), List.of()));
            assertThat(review(file)).isEqualTo(NOTHING);
            edit(page -> Suggestions.accept(page.text(), Suggestions.list(page.text()).getFirst().id()));
            assertThat(declined().replaceAll("/_blobs/[\\w-]+", "@")).isEqualTo(text);
            assertThat(new Archive(export()).read("word/media/image1.png")).isEqualTo(other);
        }
    }

    @Test
    void knownFailureALaterFileCannotExchangeTheReviewersOwnPicture() {
        write("Roof ![Plan](" + attach(noise("png", 30, 20, 1)) + ")");
        byte[] sent = export();
        review(withTrackedExchange(sent, noise("png", 30, 20, 2)));
        assertThat(review(withTrackedExchange(sent, noise("png", 30, 20, 3)))).isEqualTo(NOTHING);
    }

    /* Gives the paragraph with a word a new instance of the first list, as Word does. */
    private static byte[] restarted(byte[] file, String word, int start) {
        return edited(file, "<w:numId [^>]*>(((?!<w:p>).)*>" + word + ")", "<w:numId w:val='99'/>$1",
                "(<w:abstractNumId [^>]*>).*</w:num>", "$0<w:num w:numId='99'>$1<w:lvlOverride w:ilvl='0'>"
                        + "<w:startOverride w:val='" + start + "'/></w:lvlOverride></w:num>");
    }

    @Test
    void aRestartIsReportedOnce() {
        write(LIST);
        assertThat(reported(restarted(export(), "ash", 1))).containsExactly("numbering: starts at 1: ash");
        assertThat(reported(restarted(export(), "elm", 7))).containsExactly("numbering: starts at 7: elm");
        assertThat(reported(edited(export(), "startOverride w:val=\"1", "$02")))
                .containsExactly("numbering: starts at 12: oak");
    }

    @Test
    void aRestartOfTheNumberedHeadingsOfATemplateIsReported() {
        String number = "<w:numPr><w:numId w:val='1'/></w:numPr>";
        var word = WORD.withStyles(edited(sent(LIST), "(?s)styleId=\"Heading1\".*?<w:pPr>", "$0" + number));
        write("# oak\n\n# elm\n\n# ash\n\n# fir");
        byte[] file = edited(word.export(client, id).join().bytes(), "<w:p>.*?oak.*?</w:p>", "",
                "</w:pPr><w:r><w:t[^>]*>ash", number + "$0");
        assertThat(describe(word.review(client, id, restarted(file, "ash", 1), SENDER).join().omissions()))
                .containsExactly("numbering: starts at 1: ash");
    }

    @Test
    void aContinuedNumberingIsReported() {
        String lastRestart = "(</w:num>.*)<w:lvlOverride.*</w:lvlOverride>";
        write(LIST + "\n\nShrubs\n\n1. box\n2. yew");
        assertThat(reported(edited(export(), lastRestart, "$1"))).containsExactly("numbering: starts at 5: box");
        write(LIST + "\n\n1) box\n2) yew");
        assertThat(reported(edited(export(), lastRestart, "$1"))).containsExactly("numbering: continues: box");
    }

    @Test
    void numbersThatFollowFromNewAndDeletedItemsAreNotReported() {
        write(LIST);
        byte[] sent = export();
        assertThat(reported(edited(sent, "<w:p>.*?oak.*?</w:p>", ""))).isEmpty();
        assertThat(reported(edited(sent, "(<w:p>.*?)oak(.*?</w:p>)", "$1yew$2$0"))).isEmpty();
        assertThat(suggestions()).hasSize(2);
    }

    @Test
    @Tag("interop")
    void aFileThatLibreOfficeHasOnlySavedReportsNothing(@TempDir Path folder) throws Exception {
        InstalledProgram.find("lowriter");
        String html = """
                <p>Roof</p><img src="%1$s" alt="photo"><img src="%2$s" alt="upright">
                <p>See <img src="%3$s" alt=" two\n lines " title="Plan" width="77"> <img src="%4$s" alt="gif">
                <img src="%5$s" alt="webp"> <img src="%6$s" alt="unreadable"> <img src="%3$s" title="Only a title"></p>
                <table><tr><td><img src="%1$s"></td><td><ol><li>a<li>b</ol></td></tr></table>
                <ol><li>c<ol><li>d<li>e</ol><li>f<ol type="a" start="3"><li>g</ol><li><p>h<p>i<li>j</ol>
                <ol><li>k<ul><li>l</ul><li>m<ol start="4"><li>n</ol></ol><p>o</p><ol start="7"><li>p<li>q</ol>
                <ul><li>r<ol><li>s</ol><li>t<ol><li>u</ol></ul><ol start="0"><li>v<li>w</ol>
                <p>End</p>
                """.formatted(attach(PHOTO), attach(upright(noise("jpeg", 800, 600, 1))),
                attach(noise("png", 301, 199, 1)), attach(noise("gif", 31, 17, 1)), attach(WEBP), attach(new byte[9]));
        edit(page -> RichTexts.setHtml(page.text().collaborative(), html));
        Path file = Files.write(folder.resolve("sent.docx"), export());
        Process office = new ProcessBuilder("soffice", "--headless",
                "-env:UserInstallation=" + folder.resolve("profile").toUri(), "--convert-to", "docx", "--outdir",
                folder.resolve("saved").toString(), file.toString()).redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile()).start();
        try {
            assertThat(office.waitFor(3, TimeUnit.MINUTES)).as("LibreOffice has ended").isTrue();
        } finally {
            office.descendants().forEach(ProcessHandle::destroyForcibly);
            office.destroyForcibly();
        }
        assertThat(review(Files.readAllBytes(folder.resolve("saved/sent.docx")))).isEqualTo(NOTHING);
    }
}
