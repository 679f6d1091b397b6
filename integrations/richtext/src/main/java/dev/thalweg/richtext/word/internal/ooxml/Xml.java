package dev.thalweg.richtext.word.internal.ooxml;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Writes text into XML. */
public final class Xml {
    public static final String DECLARATION = "<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n";
    public static final String FORMATS = "http://schemas.openxmlformats.org/";
    public static final String MAIN = FORMATS + "wordprocessingml/2006/main";
    public static final String RELATIONSHIPS = FORMATS + "officeDocument/2006/relationships";

    private static final String NAMESPACES = " xmlns:w=\"" + MAIN + "\" xmlns:r=\"" + RELATIONSHIPS + "\" xmlns:wp=\""
            + FORMATS + "drawingml/2006/wordprocessingDrawing\" xmlns:mc=\"" + FORMATS + "markup-compatibility/2006\""
            + " xmlns:w14=\"http://schemas.microsoft.com/office/word/2010/wordml\""
            + " xmlns:w15=\"http://schemas.microsoft.com/office/word/2012/wordml\" mc:Ignorable=\"w14 w15\"";

    private Xml() {}

    /** Returns the root element of a part. */
    public static String root(String name, CharSequence content) {
        return "<" + name + NAMESPACES + ">" + content + "</" + name + ">";
    }

    /** Returns an empty element. Its attributes are names and values in turn. */
    public static String empty(String name, Object... attributes) {
        return element(name, "", attributes);
    }

    public static String element(String name, CharSequence content, Object... attributes) {
        StringBuilder xml = new StringBuilder(content.length() + 64).append('<').append(name);
        for (int i = 0; i < attributes.length; i += 2) {
            xml.append(' ').append(attributes[i]).append("=\"").append(escaped(attributes[i + 1].toString()))
                    .append('"');
        }
        return (content.isEmpty() ? xml.append("/>")
                : xml.append('>').append(content).append("</").append(name).append('>')).toString();
    }

    /** Returns an element around some content, or nothing without content. */
    public static String optional(String name, CharSequence content) {
        return content.isEmpty() ? "" : element(name, content);
    }

    public static String property(String name, Object value) {
        return empty(name, "w:val", value);
    }

    /** Returns the content of a run, with elements for tabs and line breaks. */
    public static String text(String name, String text) {
        StringBuilder xml = new StringBuilder();
        for (int from = 0, to = 0; to <= text.length(); to++) {
            if (to == text.length() || text.charAt(to) == '\t' || text.charAt(to) == '\u2028') {
                xml.append(from == to ? "" : element(name, escaped(text.substring(from, to)), "xml:space", "preserve"));
                xml.append(to == text.length() ? "" : text.charAt(to) == '\t' ? "<w:tab/>" : "<w:br/>");
                from = to + 1;
            }
        }
        return xml.toString();
    }

    static String escaped(String text) {
        return withEntities(allowed(text));
    }

    /** Escapes the characters that would end a text or the value of an attribute. */
    public static String withEntities(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;");
    }

    /** Returns the encoding of a part that begins with a byte, from 0 to 255. The standard allows only two. */
    public static Charset charset(int firstByte) {
        return firstByte >= 0xFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    /** Replaces control characters, markers and what XML forbids, and keeps the length. */
    public static String allowed(String text) {
        StringBuilder result = new StringBuilder(text.length());
        text.codePoints().forEach(point -> result.appendCodePoint(point < ' ' && point != '\t' ? ' '
                : (point >= 0xD800 && point <= 0xDFFF) || (point >= 0xFFFC && point <= 0xFFFF) ? 0xFFFD : point));
        return result.toString();
    }

    /** Returns at most some UTF-16 code units of a text, and no half of a character. */
    public static String cut(String text, int most) {
        return text.length() <= most ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(most - 1)) ? most - 1 : most);
    }

    /** Returns one short line, for a name from a file. */
    public static String printable(String name) {
        return allowed(cut(name, 200)).replace('\t', ' ').strip();
    }
}
