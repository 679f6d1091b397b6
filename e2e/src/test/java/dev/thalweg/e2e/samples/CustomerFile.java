package dev.thalweg.e2e.samples;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** A Word file with automatically numbered clauses and a footer. */
final class CustomerFile {
    private static final String OFFICE = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final String NAMESPACES = """
            xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main" xmlns:r="%s\"""".formatted(OFFICE);

    private CustomerFile() {}

    /** The texts are XML. */
    static Path write(Path file, String footer, String... clauses) throws IOException {
        String body = each("""
                <w:p><w:pPr><w:numPr><w:ilvl w:val="0"/><w:numId w:val="1"/></w:numPr></w:pPr>\
                <w:r><w:t>%s</w:t></w:r></w:p>""", clauses);
        Map<String, String> parts = Map.of("[Content_Types].xml", """
                <Types xmlns="http://schemas.openxmlformats.org/package/2006/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                %s%s%s</Types>""".formatted(type("document", "document.main"), type("numbering", "numbering"),
                type("footer", "footer")),
                "_rels/.rels", relationships("""
                        <Relationship Id="main" Type="%s/officeDocument" Target="word/document.xml"/>"""
                        .formatted(OFFICE)),
                "word/_rels/document.xml.rels", relationships(each("<Relationship Id=\"%1$s\" Type=\"" + OFFICE
                        + "/%1$s\" Target=\"%1$s.xml\"/>", "numbering", "footer")),
                "word/document.xml", """
                        <w:document %s><w:body>%s<w:sectPr><w:footerReference w:type="default" r:id="footer"/>\
                        </w:sectPr></w:body></w:document>""".formatted(NAMESPACES, body),
                "word/numbering.xml", """
                        <w:numbering %s><w:abstractNum w:abstractNumId="0"><w:lvl w:ilvl="0"><w:start w:val="1"/>\
                        <w:numFmt w:val="decimal"/><w:lvlText w:val="§ %%1"/></w:lvl></w:abstractNum>\
                        <w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num></w:numbering>""".formatted(NAMESPACES),
                "word/footer.xml",
                "<w:ftr %s><w:p><w:r><w:t>%s</w:t></w:r></w:p></w:ftr>".formatted(NAMESPACES, footer));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return file;
    }

    /** Returns the XML of all parts of a file. */
    static String read(Path file) throws IOException {
        StringBuilder xml = new StringBuilder();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
            while (zip.getNextEntry() != null) {
                xml.append(new String(zip.readAllBytes(), UTF_8));
            }
        }
        return xml.toString();
    }

    private static String each(String format, String... values) {
        return Stream.of(values).map(format::formatted).collect(Collectors.joining());
    }

    private static String type(String part, String type) {
        return """
                <Override PartName="/word/%s.xml" \
                ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.%s+xml"/>"""
                .formatted(part, type);
    }

    private static String relationships(String xml) {
        return "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">" + xml
                + "</Relationships>";
    }
}
