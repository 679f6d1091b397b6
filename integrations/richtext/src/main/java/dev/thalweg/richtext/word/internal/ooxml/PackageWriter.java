package dev.thalweg.richtext.word.internal.ooxml;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the parts of a file as they come, and their types and relationships at the end. */
public final class PackageWriter {
    public static final String WORD_TYPE = "application/vnd.openxmlformats-officedocument.wordprocessingml.";
    public static final String MAIN = "word/document.xml";

    private static final Pattern RELATIONSHIP = Pattern.compile(" r:(?:id|embed)=\"(\\w++)\"");

    private final ZipOutputStream zip;
    private final StringBuilder types = new StringBuilder();
    private final Map<String, StringBuilder> relationships = new TreeMap<>();
    /* The relationships of the text to links and pictures. */
    private final Map<String, PackageReader.Relationship> shareable = new HashMap<>();
    private int ids;

    public PackageWriter(OutputStream out) {
        zip = new ZipOutputStream(out);
    }

    void add(String name, String type, byte[] bytes) {
        types.append(Xml.empty("Override", "PartName", "/" + name, "ContentType", type));
        zip.setLevel(type.startsWith("image/") ? Deflater.NO_COMPRESSION : Deflater.BEST_SPEED);
        write(name, bytes);
    }

    public void add(String name, String type, String xml) {
        add(name, type, bytes(xml));
    }

    /** Adds a picture of the text, and returns the id of its relationship. */
    public String addPicture(String name, String type, byte[] bytes) {
        add("word/" + name, type, bytes);
        return relate(MAIN, "image", name);
    }

    /** Adds a part that belongs to the text, and returns the id of its relationship. */
    public String addRelated(String kind, String xml) {
        add("word/" + kind + ".xml", WORD_TYPE + kind + "+xml", xml);
        return relate(MAIN, kind, kind + ".xml");
    }

    /** @param kind the end of a type of the standard, or a whole other type */
    public String relate(String part, String kind, String target) {
        String id = "rId" + ++ids;
        PackageReader.Relationship to = new PackageReader.Relationship(
                kind.contains("/") ? kind : Xml.RELATIONSHIPS + "/" + kind, target, kind.equals("hyperlink"));
        relate(part, id, to);
        if (kind.equals("hyperlink") || kind.equals("image")) {
            shareable.put(id, to);
        }
        return id;
    }

    /** Gives a part beside the text those of the text's relationships that its content uses. */
    public void shareRelationships(String part, String xml) {
        RELATIONSHIP.matcher(xml).results().map(found -> found.group(1)).distinct()
                .forEach(id -> relate(part, id, Objects.requireNonNull(shareable.get(id))));
    }

    public void relate(String part, String id, PackageReader.Relationship to) {
        relationships.computeIfAbsent(part, key -> new StringBuilder()).append(to.external()
                ? Xml.empty("Relationship", "Id", id, "Type", to.type(), "Target", to.target(), "TargetMode",
                        "External")
                : Xml.empty("Relationship", "Id", id, "Type", to.type(), "Target", to.target()));
    }

    /** Completes the file, and leaves the stream open. */
    public void finish() {
        relationships.forEach((part, xml) -> write(PackageReader.relationshipsOf(part),
                bytes(Xml.element("Relationships", xml, "xmlns", Xml.FORMATS + "package/2006/relationships"))));
        String defaults = Xml.empty("Default", "Extension", "xml", "ContentType", "application/xml")
                + Xml.empty("Default",
                        "Extension", "rels", "ContentType", "application/vnd.openxmlformats-package.relationships+xml");
        write("[Content_Types].xml",
                bytes(Xml.element("Types", defaults + types, "xmlns", Xml.FORMATS + "package/2006/content-types")));
        try {
            zip.finish();
            zip.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] bytes(String xml) {
        return (Xml.DECLARATION + xml).getBytes(StandardCharsets.UTF_8);
    }

    private void write(String name, byte[] bytes) {
        try {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(bytes);
            zip.closeEntry();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
