package dev.thalweg.richtext.word;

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
            Pattern pattern = Pattern.compile(replacements[i]);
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

    static String cell(String properties, String text) {
        return "<w:tc><w:tcPr>" + properties + "</w:tcPr>" + paragraph("", run(text)) + "</w:tc>";
    }

    static String tracked(String element, String author, String content) {
        return "<w:%s w:id='77' w:author='%s' w:date='%s'>%s</w:%1$s>".formatted(element, author, TIME, content);
    }
}
