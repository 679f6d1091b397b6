package dev.thalweg.richtext.word;

import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Makes and edits files as XML. The strings of parts have one character for each byte. */
final class TestFiles {
    static final Instant TIME = Instant.parse("2026-03-02T10:15:00Z");
    static final String GIF = "GIF89a\2\0\1\0";

    private TestFiles() {}

    static Map<String, String> parts(byte[] file) {
        Map<String, String> parts = new TreeMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(file))) {
            for (ZipEntry entry; (entry = zip.getNextEntry()) != null;) {
                parts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return parts;
    }

    static byte[] zip(Map<String, String> parts) {
        var file = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(file)) {
            for (var part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    /** @param related kinds and contents of further parts in turn. The kind is also the id of the relationship */
    static byte[] file(String body, String... related) {
        var file = new ByteArrayOutputStream();
        PackageWriter out = new PackageWriter(file);
        out.add("text/main.xml", "application/xml", Xml.root("w:document", "<w:body>" + body + "</w:body>"));
        out.relate("", "officeDocument", "/text/main.xml");
        for (int i = 0; i < related.length; i += 2) {
            String kind = related[i];
            out.add(kind + ".xml", "application/xml", Xml.root("w:" + kind, related[i + 1]));
            out.relate("text/main.xml", kind,
                    new PackageReader.Relationship(Xml.RELATIONSHIPS + "/" + kind, "../" + kind + ".xml", false));
        }
        out.finish();
        return file.toByteArray();
    }

    /** Replaces the first match of each pattern in each part. The arguments are patterns and replacements in turn. */
    static byte[] edited(byte[] file, String... replacements) {
        Map<String, String> parts = parts(file);
        for (int i = 0; i < replacements.length; i += 2) {
            // A number means words. Digests, ids and dates have digits, too, which differ from run to run.
            Pattern pattern = Pattern.compile(replacements[i].replaceFirst("^\\d+$", "$0(?=[^<>]*</w:(?:t|delText)>)"));
            String replacement = replacements[i + 1];
            if (parts.values().stream().noneMatch(pattern.asPredicate())) {
                throw new AssertionError("the file lacks " + pattern);
            }
            parts.replaceAll((name, xml) -> pattern.matcher(xml).replaceFirst(replacement));
        }
        return zip(parts);
    }

    /** Returns the file with a tracked replacement. */
    static byte[] replaced(byte[] file, String author, String words, String replacement) {
        return edited(file, words,
                inRun(tracked("del", author, run(words)) + tracked("ins", author, run(replacement))));
    }

    static String inRun(String xml) {
        return "</w:t></w:r>" + xml + "<w:r><w:t>";
    }

    static String run(String text) {
        return "<w:r><w:t>" + text + "</w:t></w:r>";
    }

    static String paragraph(String properties, String content) {
        return "<w:p><w:pPr>" + properties + "</w:pPr>" + content + "</w:p>";
    }

    /** Returns a file whose list 5 has the labels "1.", "1.1" and "(a)". The styles H1 to H3 are plain headings in it. */
    static byte[] contract(String body) {
        String level = "<w:lvl w:ilvl='%d'><w:start w:val='1'/><w:numFmt w:val='%s'/><w:lvlText w:val='%s'/></w:lvl>";
        String style = "<w:style w:styleId='H%1$d'><w:name w:val='heading %1$d'/><w:pPr>%2$s</w:pPr></w:style>";
        return file(body, "numbering",
                "<w:abstractNum w:abstractNumId='1'>" + level.formatted(0, "decimal", "%1.")
                        + level.formatted(1, "decimal", "%1.%2") + level.formatted(2, "lowerLetter", "(%3)")
                        + "</w:abstractNum><w:num w:numId='5'><w:abstractNumId w:val='1'/></w:num>",
                "styles", style.formatted(1, numbered(0)) + style.formatted(2, numbered(1))
                        + style.formatted(3, numbered(2)));
    }

    static String numbered(int level) {
        return "<w:numPr><w:ilvl w:val='" + level + "'/><w:numId w:val='5'/></w:numPr>";
    }

    static String clause(String properties, String content) {
        return paragraph(numbered(1) + properties, content);
    }

    static String newClause(String author, String text) {
        return clause(mark("ins", author), tracked("ins", author, run(text)));
    }

    /** Returns the properties of a tracked paragraph mark. */
    static String mark(String change, String author) {
        return "<w:rPr>" + tracked(change, author, "") + "</w:rPr>";
    }

    static String formatted(String properties, String text) {
        return "<w:r><w:rPr>" + properties + "</w:rPr><w:t>" + text + "</w:t></w:r>";
    }

    /** Returns the file as after Word's "Inspect Document". */
    static byte[] inspected(byte[] file) {
        return edited(file, "<property .*</property>", "");
    }

    static byte[] withoutNames(byte[] file) {
        var parts = parts(file);
        parts.replaceAll((part, xml) -> xml.replaceAll("w:author=.\\w+.", "w:author='Author'")
                .replaceAll(" w:date=.[^\"']+.", ""));
        return zip(parts);
    }

    static String cell(String properties, String text) {
        return "<w:tc><w:tcPr>" + properties + "</w:tcPr>" + paragraph("", run(text)) + "</w:tc>";
    }

    static String tracked(String element, String author, String content) {
        return "<w:%s w:id='77' w:author='%s' w:date='%s'>%s</w:%1$s>".formatted(element, author, TIME, content);
    }
}
