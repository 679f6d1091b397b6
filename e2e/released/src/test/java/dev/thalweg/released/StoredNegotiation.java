package dev.thalweg.released;

import static dev.thalweg.released.StoredWordFile.SENDER;
import static dev.thalweg.released.StoredWordFile.TYPE;
import static dev.thalweg.released.StoredWordFile.each;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.released.StoredWordFile.Contract;
import dev.thalweg.richtext.RichTexts;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.richtext.Suggestions;
import dev.thalweg.richtext.word.WordFiles;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Continues a negotiation whose Word files a release has stored: receives an answer, and sends the next redline. */
final class StoredNegotiation {
    static final WordFiles<Contract> WORD = StoredWordFile.WORD.withOriginals();
    static final Author ADA = new Author("ada", "Ada");
    private static final long LIMIT_SECONDS = 60;

    private StoredNegotiation() {}

    /** Returns what the answer has added and decided, the text after its decisions, and the words of the next redline. */
    static JsonValue receive(Path answer, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (EmbeddedService service = StoredTenants.builder().inMemory().start()) {
            ThalwegClient client = StoredTenants.importInto(service, answer.resolveSibling(entry.string("documents")));
            WordFiles.Response response = WORD.receive(client, id, Files.readAllBytes(answer), SENDER)
                    .get(LIMIT_SECONDS, SECONDS);
            JsonObject.Builder read = JsonObject.builder()
                    .put("review", StoredWordFile.describe(client, id, response.review()))
                    .put("decisions", each(response.decisions(), decision -> decision.before() + " > "
                            + decision.after() + (decision.accepted() ? ": accepted" : ": declined")))
                    .put("text", JsonArray.ofStrings(decide(client, id, response).lines().toList()));

            byte[] redline = WORD.redline(client, id, ADA).get(LIMIT_SECONDS, SECONDS).bytes();
            WordFiles.Response unchanged = WORD.receive(client, id, redline, SENDER).get(LIMIT_SECONDS, SECONDS);
            assertThat(List.of(unchanged.review().suggestions(), unchanged.review().comments(),
                    unchanged.decisions().size())).as("what the next redline adds if it returns unchanged")
                    .containsOnly(0);
            return read.put("next redline", paragraphs(redline)).build();
        }
    }

    /** Returns the sides of the open changes, and what stays tracked after we have accepted all changes of an answer. */
    static JsonValue sides(Path answer, JsonObject entry) throws Exception {
        String id = entry.string("id");
        try (EmbeddedService service = StoredTenants.builder().inMemory().start()) {
            ThalwegClient client = StoredTenants.importInto(service, answer.resolveSibling(entry.string("documents")));
            JsonArray sides = each(WORD.preview(client, id, ADA).get(LIMIT_SECONDS, SECONDS).changes(),
                    change -> change.after().strip() + ": " + change.side());
            WORD.receive(client, id, Files.readAllBytes(answer), SENDER).get(LIMIT_SECONDS, SECONDS);
            try (SharedDocument<Contract> document = client.openExisting(id, TYPE).get(LIMIT_SECONDS, SECONDS)) {
                document.edit(contract -> Suggestions.accept(contract.text(),
                        Suggestions.list(contract.text()).stream().map(Suggestion::id).toList()));
                document.synced().get(LIMIT_SECONDS, SECONDS);
            }
            return JsonObject.of("sides", sides, "next redline",
                    paragraphs(WORD.redline(client, id, ADA).get(LIMIT_SECONDS, SECONDS).bytes()));
        }
    }

    /** Applies the decisions, and returns the text without the pending suggestions. */
    static String decide(ThalwegClient client, String id, WordFiles.Response response) throws Exception {
        try (SharedDocument<Contract> document = client.openExisting(id, TYPE).get(LIMIT_SECONDS, SECONDS)) {
            document.edit(contract -> {
                Suggestions.accept(contract.text(), response.accepted());
                Suggestions.decline(contract.text(), response.declined());
            });
            document.synced().get(LIMIT_SECONDS, SECONDS);
            return document.read(contract -> RichTexts.toPlainText(contract.text().collaborative()));
        }
    }

    /* A paragraph is given before and after its tracked changes, because later versions may divide these differently. */
    static JsonArray paragraphs(byte[] file) throws Exception {
        Map<String, byte[]> parts = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            for (ZipEntry part = zip.getNextEntry(); part != null; part = zip.getNextEntry()) {
                if (part.getName().matches("word/(document|footer\\d*|footnotes|endnotes)\\.xml")) {
                    parts.put(part.getName(), zip.readAllBytes());
                }
            }
        }
        List<String> lines = new ArrayList<>();
        for (byte[] xml : parts.values()) {
            NodeList paragraphs = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(xml)).getElementsByTagName("w:p");
            for (int i = 0; i < paragraphs.getLength(); i++) {
                String before = wordsOutside("w:ins", paragraphs.item(i));
                String after = wordsOutside("w:del", paragraphs.item(i));
                lines.add(before.equals(after) ? before : before + " > " + after);
            }
        }
        return JsonArray.ofStrings(lines.stream().filter(line -> !line.isEmpty()).toList());
    }

    private static String wordsOutside(String element, Node parent) {
        StringBuilder words = new StringBuilder();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child.getNodeName().matches("w:t|w:delText")) {
                words.append(child.getTextContent());
            } else if (!child.getNodeName().equals(element)) {
                words.append(wordsOutside(element, child));
            }
        }
        return words.toString();
    }
}
