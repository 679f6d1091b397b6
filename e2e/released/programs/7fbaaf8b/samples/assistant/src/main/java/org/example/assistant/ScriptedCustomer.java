package org.example.assistant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;

/**
 * Edits a redline of the example as a customer would in Word, without Thalweg. It accepts our words about payment,
 * rejects those about liability with a comment, and asks for faster repairs. Other changes stay open.
 */
final class ScriptedCustomer {
    private static final String TEXT = "word/document.xml";
    private static final String COMMENTS = "word/comments.xml";

    private final Document text;
    private final Document comments;
    private int lastId;

    private ScriptedCustomer(Map<String, byte[]> parts) {
        text = Jsoup.parse(new String(parts.get(TEXT), UTF_8), Parser.xmlParser());
        comments = Jsoup.parse(new String(parts.get(COMMENTS), UTF_8), Parser.xmlParser());
        for (Document part : List.of(text, comments)) {
            part.getElementsByAttribute("w:id").eachAttr("w:id")
                    .forEach(id -> lastId = Math.max(lastId, Integer.parseInt(id)));
        }
    }

    static byte[] answer(byte[] redline) throws IOException {
        Map<String, byte[]> parts = new LinkedHashMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(redline))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                parts.put(entry.getName(), zip.readAllBytes());
            }
        }
        var customer = new ScriptedCustomer(parts);
        customer.edit();
        parts.put(TEXT, customer.text.outerHtml().getBytes(UTF_8));
        parts.put(COMMENTS, customer.comments.outerHtml().getBytes(UTF_8));
        var file = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(file)) {
            for (var part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue());
            }
        }
        return file.toByteArray();
    }

    private void edit() {
        for (Element clause : clauses("Payment.")) {
            clause.select("> w|del, > w|ins > w|del").remove();
            clause.select("> w|ins").unwrap();
        }
        for (Element clause : clauses("Liability.")) {
            if (!clause.select("> w|ins, > w|del").isEmpty()) {
                clause.select("> w|ins").remove();
                clause.select("w|delText").tagName("w:t");
                clause.select("> w|del").unwrap();
                comment(clause.expectFirst("w|r"), "A flood costs us far more than your fee. We need our wording.");
            }
        }
        for (Element clause : clauses("Repairs.")) {
            clause.select("> w|r:matchesWholeText(^ten$)").forEach(run -> replace(run, "five"));
        }
    }

    /** Returns the paragraphs that begin with this title, unless the title is tracked itself. */
    private List<Element> clauses(String title) {
        return text.select("w|p").stream().filter(clause -> clause.select("> w|r").text().startsWith(title)).toList();
    }

    private void replace(Element run, String words) {
        Element inserted = run.clone();
        inserted.expectFirst("w|t").text(words);
        run.expectFirst("w|t").tagName("w:delText");
        Element deletion = annotation("w:del");
        run.before(deletion);
        deletion.appendChild(run).after(annotation("w:ins").appendChild(inserted));
    }

    private void comment(Element run, String body) {
        if (comments.text().contains(body)) {
            return;
        }
        Element comment = annotation("w:comment").appendTo(comments.child(0));
        comment.appendElement("w:p").appendElement("w:r").appendElement("w:t").text(body);
        run.before("<w:commentRangeStart w:id='%s'/>".formatted(lastId));
        run.after("<w:commentRangeEnd w:id='%1$s'/><w:r><w:commentReference w:id='%1$s'/></w:r>".formatted(lastId));
    }

    private Element annotation(String name) {
        return text.createElement(name).attr("w:id", String.valueOf(++lastId)).attr("w:author", "Scripted customer")
                .attr("w:date", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    }
}
