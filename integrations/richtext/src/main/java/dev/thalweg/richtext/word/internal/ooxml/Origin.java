package dev.thalweg.richtext.word.internal.ooxml;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The custom properties that tell what a file was exported from. Anybody can alter them.
 *
 * @param hash see {@code Snapshot.origin}
 */
public record Origin(String document, int point, boolean suggestions, boolean comments, String hash) {
    public static final String TYPE = "application/vnd.openxmlformats-officedocument.custom-properties+xml";

    private static final String VERSION = "1";

    /** Returns null if the file lacks the properties. */
    public static @Nullable Origin read(PackageReader file) {
        Map<String, String> values = new HashMap<>();
        String part = file.find("", "custom-properties");
        for (Element property : file.read(part.isEmpty() ? file.find("", "customProperties") : part).children()) {
            property.children().forEach(value -> values.put(property.get("name"), value.text()));
        }
        String point = values.getOrDefault("ThalwegPoint", "");
        String content = values.getOrDefault("ThalwegContent", "");
        return !VERSION.equals(values.get("ThalwegVersion")) || !point.matches("1?\\d{1,9}") ? null
                : new Origin(values.getOrDefault("ThalwegDocument", ""), Integer.parseInt(point),
                        content.contains("suggestions"), content.contains("comments"),
                        values.getOrDefault("ThalwegHash", ""));
    }

    public void write(PackageWriter out) {
        out.add("docProps/custom.xml", TYPE, toXml());
        out.relate("", "custom-properties", "docProps/custom.xml");
    }

    public String toXml() {
        List<String> values = List.of("Version", VERSION, "Document", document, "Point", Integer.toString(point),
                "Content",
                "text" + (suggestions ? " suggestions" : "") + (comments ? " comments" : ""), "Hash", hash);
        StringBuilder xml = new StringBuilder();
        for (int i = 0; i < values.size(); i += 2) {
            xml.append(Xml.element("property", Xml.element("vt:lpwstr", Xml.escaped(values.get(i + 1))), "fmtid",
                    "{D5CDD505-2E9C-101B-9397-08002B2CF9AE}", "pid", 2 + i / 2, "name", "Thalweg" + values.get(i)));
        }
        return Xml.element("Properties", xml, "xmlns", Xml.FORMATS + "officeDocument/2006/custom-properties",
                "xmlns:vt", Xml.FORMATS + "officeDocument/2006/docPropsVTypes");
    }

    /** Returns the first 128 bits of SHA-256 over some values, each after its length and a colon. */
    public static String hashOf(Object... values) {
        MessageDigest digest = sha256();
        for (Object value : values) {
            String text = value.toString();
            digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
        }
        return HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    /** Returns the SHA-256 of a file. */
    public static String checksum(byte[] file) {
        return HexFormat.of().formatHex(sha256().digest(file));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
