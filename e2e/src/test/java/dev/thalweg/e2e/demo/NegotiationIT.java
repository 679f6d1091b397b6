package dev.thalweg.e2e.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.InMemoryService;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rita, of the other side, answers three redlines of her lease in LibreOffice. */
@Tag("interop")
class NegotiationIT {
    private record Lease(SharedString text, Comments comments) {}

    private static final DocumentType<Lease> TYPE = DocumentType
            .of(parts -> new Lease(parts.object("text", SharedString.TYPE), Comments.in(parts, "comments")));
    private static final WordFiles<Lease> WORD = WordFiles.of(TYPE, Lease::text).withComments(Lease::comments)
            .withOriginals();
    private static final Author ADA = new Author("ada", "Ada");
    private static final Author SENDER = new Author("sender", "Sender");
    private static final String FORMATS = "http://schemas.openxmlformats.org/";
    private static final String COMMANDS = """
            document.RecordChanges = True
            def changes():
                return len(list(document.Redlines.createEnumeration()))
            # A command reports no result. The assertion tells one that LibreOffice ignores from a decision that we miss.
            def decide(command, words):
                before = changes()
                document.CurrentController.select(find(words))
                services.createInstance("com.sun.star.frame.DispatchHelper").executeDispatch(
                    document.CurrentController.Frame, ".uno:" + command, "", 0, ())
                assert changes() < before, f"{command} has no effect on {words}"
            """;

    private final InMemoryService service = ThalwegClient.inMemory();
    private final ThalwegClient client = service.client("backend");
    @TempDir
    Path folder;

    @AfterEach
    void stop() {
        service.close();
    }

    private static String run(String words) {
        return "<w:r><w:t xml:space='preserve'>" + words + "</w:t></w:r>";
    }

    private static String clause(int level, String content) {
        return "<w:p><w:pPr><w:numPr><w:ilvl w:val='" + level + "'/><w:numId w:val='9'/></w:numPr></w:pPr>" + content
                + "</w:p>";
    }

    private static String part(String root, String content) {
        return "<w:%s xmlns:w='%swordprocessingml/2006/main'>%s</w:%1$s>".formatted(root, FORMATS, content);
    }

    private static String relationship(String kind, String target) {
        return ("<Relationships xmlns='%spackage/2006/relationships'><Relationship Id='r1'"
                + " Type='%1$sofficeDocument/2006/relationships/%s' Target='%s'/></Relationships>")
                .formatted(FORMATS, kind, target);
    }

    private static byte[] paper() throws IOException {
        String body = clause(0, run("The pitch"))
                + clause(1, run("The tenant pays the rent within thirty days of each invoice."))
                + clause(1, "<w:bookmarkStart w:id='1' w:name='_Ref1'/>"
                        + run("The market gives water and power to every stall.") + "<w:bookmarkEnd w:id='1'/>")
                + clause(0, run("The term"))
                + clause(1, run("Either side can end this lease in winter, despite clause ")
                        + "<w:fldSimple w:instr=' REF _Ref1 \\r \\h '>" + run("1.2") + "</w:fldSimple>"
                        + run(" above."));
        String level = "<w:lvl w:ilvl='%d'><w:start w:val='1'/><w:numFmt w:val='decimal'/><w:lvlText w:val='%s'/></w:lvl>";
        String type = "<Override PartName='/word/%s.xml'"
                + " ContentType='application/vnd.openxmlformats-officedocument.wordprocessingml.%s+xml'/>";
        Map<String, String> parts = Map.of("[Content_Types].xml",
                "<Types xmlns='" + FORMATS + "package/2006/content-types'><Default Extension='rels'"
                        + " ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
                        + type.formatted("document", "document.main") + type.formatted("numbering", "numbering")
                        + "</Types>",
                "_rels/.rels", relationship("officeDocument", "word/document.xml"),
                "word/_rels/document.xml.rels", relationship("numbering", "numbering.xml"),
                "word/document.xml", part("document", "<w:body>" + body + "</w:body>"),
                "word/numbering.xml",
                part("numbering", "<w:abstractNum w:abstractNumId='4'>" + level.formatted(0, "%1.")
                        + level.formatted(1, "%1.%2")
                        + "</w:abstractNum><w:num w:numId='9'><w:abstractNumId w:val='4'/></w:num>"));
        var file = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(file)) {
            for (var part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return file.toByteArray();
    }

    private void edit(Consumer<Lease> edit) {
        try (var lease = client.open("lease", TYPE).join()) {
            lease.edit(edit);
            lease.synced().join();
        }
    }

    private <R> R read(Function<Lease, R> reader) {
        return client.read("lease", TYPE, reader).join();
    }

    private static void replace(CollaborativeText text, String words, String replacement) {
        int at = text.contents().stream().map(each -> ((TextEdit.Insert) each).text()).collect(Collectors.joining())
                .indexOf(words);
        text.apply(List.of(new TextEdit.Retain(at, JsonObject.EMPTY), new TextEdit.Delete(words.length()),
                new TextEdit.Insert(replacement, JsonObject.EMPTY)));
    }

    private static void decide(Lease lease, String words, boolean accepts) {
        List<String> ids = Suggestions.list(lease.text()).stream()
                .filter(each -> (each.deleted() + each.inserted()).contains(words)).map(each -> each.id()).toList();
        assertThat(accepts ? Suggestions.accept(lease.text(), ids) : Suggestions.decline(lease.text(), ids)).isOne();
    }

    /* Sends a redline, receives the answer, applies its decisions, and returns them. */
    private List<String> round(String edits) throws Exception {
        Path file = Files.write(folder.resolve("lease.docx"), WORD.redline(client, "lease", ADA).join().bytes());
        try (LibreOffice rita = new LibreOffice(file, "Rita", COMMANDS + edits)) {
            rita.awaitSaved();
        }
        WordFiles.Response response = WORD.receive(client, "lease", Files.readAllBytes(file), SENDER).join();
        assertThat(response.review().conflicts()).isEmpty();
        edit(lease -> {
            Suggestions.accept(lease.text(), response.accepted());
            Suggestions.decline(lease.text(), response.declined());
        });
        return response.decisions().stream()
                .map(each -> (each.accepted() ? "accepted " : "declined ") + each.before() + ">" + each.after())
                .toList();
    }

    private List<String> suggestions() {
        return read(lease -> Suggestions.list(lease.text())).stream()
                .map(each -> each.author().name() + " " + each.deleted().strip() + ">" + each.inserted().strip())
                .toList();
    }

    private List<String> threads() {
        return read(lease -> lease.comments().threads()).stream()
                .map(thread -> thread.quote() + thread.comments().stream().map(each -> each.body()).toList()).toList();
    }

    @Test
    void threeRoundsEndInTheAgreedText() throws Exception {
        WORD.create(client, "lease", paper()).join();
        edit(lease -> {
            replace(Suggestions.by(ADA, lease.text()), "thirty", "sixty");
            replace(Suggestions.by(ADA, lease.text()), "winter", "spring");
            replace(lease.text().collaborative(), "water", "gas");
            replace(lease.text().collaborative(), "every", "one");
            lease.comments().add(lease.text(), "rent", ADA, "Net or gross?");
        });
        assertThat(round("""
                decide("AcceptTrackedChange", "thirtysixty")
                decide("RejectTrackedChange", "winterspring")
                decide("RejectTrackedChange", "everyone")
                end = find("invoice.").End
                cursor = end.Text.createTextCursorByRange(end)
                end.Text.insertControlCharacter(cursor, 0, False)
                end.Text.insertString(cursor, "The deposit is one month.", False)
                find("power").setString("light")
                comment(find("Either"), "Only with notice.")
                document.TextFields.refresh()
                """)).containsExactly("accepted thirty>sixty", "declined every>one", "declined winter>spring");
        assertThat(suggestions()).containsExactly("Rita >The deposit is one month.", "Rita power>light",
                "Sender one>every");
        assertThat(threads()).containsExactly("rent[Net or gross?]", "Either[Only with notice.]");

        edit(lease -> {
            decide(lease, "deposit", true);
            decide(lease, "every", true);
            decide(lease, "light", false);
            replace(Suggestions.by(ADA, lease.text()), "tenant", "trader");
        });
        assertThat(round("""
                decide("AcceptTrackedChange", "watergas")
                note = document.createInstance("com.sun.star.text.Footnote")
                document.Text.insertTextContent(find("stall.").End, note, False)
                note.setString("From six to six.")
                reference = document.createInstance("com.sun.star.text.textfield.GetReference")
                reference.ReferenceFieldSource, reference.ReferenceFieldPart, reference.SourceName = 2, 8, "_Ref1"
                find("The term").End.setString(" and ")
                document.Text.insertTextContent(find("term and ").End, reference, False)
                document.TextFields.refresh()
                properties = document.DocumentProperties.UserDefinedProperties
                for each in properties.PropertyValues:
                    properties.removeProperty(each.Name)
                """)).containsExactly("accepted water>gas");
        assertThat(suggestions()).hasSize(3).contains("Ada tenant>trader");

        edit(lease -> {
            decide(lease, "From six", true);
            decide(lease, " and ", true);
        });
        assertThat(round("""
                decide("AcceptAllTrackedChanges", "pitch")
                """)).contains("accepted tenant>trader").noneMatch(each -> each.startsWith("declined"));
        assertThat(suggestions()).isEmpty();
        assertThat(threads()).containsExactly("rent[Net or gross?]", "Either[Only with notice.]");
        assertThat(this.<String>read(lease -> RichTexts.toPlainText(lease.text().collaborative()))).isEqualTo("""
                1. The pitch
                1.1 The trader pays the rent within sixty days of each invoice.
                1.2 The deposit is one month.
                1.3 The market gives gas and power to every stall.[1]
                2. The term and 1.3
                2.1 Either side can end this lease in winter, despite clause 1.3 above.
                [1]\tFrom six to six.""");
    }
}
