package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Schema;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts between the properties of a run and marks. */
public final class Marks {
    private static final Pattern HEX = Pattern.compile("#(\\p{XDigit}{6})(?:\\p{XDigit}{2})?|#(\\p{XDigit}{3})");
    private static final Pattern RGB = Pattern
            .compile("rgba?\\( *(\\d{1,3})[, ]+(\\d{1,3})[, ]+(\\d{1,3})(?!\\d|, *0\\))");
    private static final Pattern SIZE = Pattern.compile("(\\d{1,4}(?:\\.\\d+)?)(pt|px|r?em|)");
    private static final Map<String, String> HIGHLIGHTS = colors("black 000000 blue 0000FF cyan 00FFFF green 00FF00 "
            + "magenta FF00FF red FF0000 yellow FFFF00 white FFFFFF darkBlue 000080 darkCyan 008080 darkGreen 008000 "
            + "darkMagenta 800080 darkRed 800000 darkYellow 808000 darkGray 808080 lightGray C0C0C0");
    private static final Map<String, String> CSS = colors(
            "black 000000 blue 0000FF cyan 00FFFF aqua 00FFFF lime 00FF00 "
                    + "magenta FF00FF fuchsia FF00FF red FF0000 yellow FFFF00 white FFFFFF navy 000080 teal 008080 green 008000 "
                    + "purple 800080 maroon 800000 olive 808000 gray 808080 grey 808080 silver C0C0C0 orange FFA500");
    private static final Map<String, String> GENERIC_FONTS = Map.of("serif", "Times New Roman", "sans-serif", "Arial",
            "monospace", "Courier New");

    private Marks() {}

    private static Map<String, String> colors(String list) {
        String[] words = list.split(" ", -1);
        return IntStream.range(0, words.length / 2).boxed()
                .collect(Collectors.toUnmodifiableMap(i -> words[2 * i], i -> words[2 * i + 1]));
    }

    /** Returns the marks for the properties of a run, as far as they differ from the usual ones at its place. */
    public static JsonObject read(Element run, Element usual) {
        JsonObject all = values(run);
        JsonObject others = values(usual);
        JsonObject own = Attributes.filter(all, name -> !Objects.equals(all.get(name), others.get(name)));
        JsonObject style = Schema.STANDARD.attributes("textStyle", own, "");
        JsonObject marks = Attributes.filter(own, Schema.MARKS::contains);
        return style.size() == 0 ? marks : marks.with("textStyle", style);
    }

    private static JsonObject values(Element run) {
        JsonObject.Builder values = JsonObject.builder();
        for (Element property : run.children()) {
            String value = property.get("val");
            switch (property.isOn() ? property.name() : "") {
                case "b" -> values.put("bold", true);
                case "i" -> values.put("italic", true);
                case "u" -> values.putIfPresent("underline", value.isEmpty() ? null : Attributes.TRUE);
                case "strike", "dstrike" -> values.put("strike", true);
                case "vertAlign" -> values.put(value.endsWith("script") ? value : "baseline", true);
                case "color" -> values.putIfPresent("color", css(value, "000000"));
                case "shd" -> values.putIfPresent("backgroundColor", css(property.get("fill"), "FFFFFF"));
                case "highlight" -> {
                    String color = css(HIGHLIGHTS.getOrDefault(value, ""), "FFFF00");
                    values.put("highlight",
                            color == null ? Attributes.TRUE : JsonObject.of("color", JsonValue.of(color)));
                }
                case "sz" -> {
                    int halves = property.integer("val", 0);
                    values.putIfPresent("fontSize",
                            halves <= 0 ? null : halves / 2 + (halves % 2 == 0 ? "pt" : ".5pt"));
                }
                case "rFonts" -> values.putIfPresent("fontFamily",
                        property.get("ascii").isEmpty() || !property.get("asciiTheme").isEmpty() ? null
                                : Xml.printable(property.get("ascii")));
                default -> {
                }
            }
        }
        return values.build();
    }

    private static @Nullable String css(String hex, String usual) {
        return hex.length() == 6 && HEX.matcher("#" + hex).matches() && !hex.equalsIgnoreCase(usual)
                ? "#" + hex.toLowerCase(Locale.ROOT) : null;
    }

    /** Returns the properties for some marks, in the order that the standard demands. */
    public static String write(JsonObject marks, Template template) {
        StringBuilder xml = new StringBuilder();
        JsonObject style = Attributes.object(marks, "textStyle");
        if (marks.has("code") || marks.has("link")) {
            xml.append(Xml.property("w:rStyle", template.style(marks.has("code") ? "VerbatimChar" : "Hyperlink")));
        }
        String family = Attributes.string(style, "fontFamily", "").replaceAll(",.*|['\"]", "").strip();
        if (!family.isEmpty()) {
            String font = Xml.cut(GENERIC_FONTS.getOrDefault(family, family), 31);
            xml.append(Xml.empty("w:rFonts", "w:ascii", font, "w:hAnsi", font, "w:cs", font));
        }
        xml.append(marks.has("bold") ? "<w:b/><w:bCs/>" : "").append(marks.has("italic") ? "<w:i/><w:iCs/>" : "")
                .append(marks.has("strike") ? "<w:strike/>" : "");
        String color = hex(style, "color");
        xml.append(color.isEmpty() ? "" : Xml.property("w:color", color));
        Matcher size = SIZE.matcher(style.get("fontSize") instanceof JsonNumber number ? number.toJson()
                : Attributes.string(style, "fontSize", ""));
        if (size.matches()) {
            double halfPoints = size.group(2).equals("pt") ? 2 : size.group(2).endsWith("em") ? 22 : 1.5;
            xml.append(Xml.property("w:sz",
                    Math.clamp(Math.round(Double.parseDouble(size.group(1)) * halfPoints), 4, 1_000)));
        }
        // Word has sixteen highlights. Any other colour is a background.
        String highlight = hex(Attributes.object(marks, "highlight"), "color");
        String name = HIGHLIGHTS.entrySet().stream().filter(entry -> entry.getValue().equals(highlight))
                .map(Map.Entry::getKey).findAny().orElse(highlight.isEmpty() && marks.has("highlight") ? "yellow" : "");
        String fill = marks.has("highlight") ? name.isEmpty() ? highlight : "" : hex(style, "backgroundColor");
        xml.append(name.isEmpty() ? "" : Xml.property("w:highlight", name))
                .append(marks.has("underline") ? Xml.property("w:u", "single") : "")
                .append(fill.isEmpty() ? "" : Xml.empty("w:shd", "w:val", "clear", "w:color", "auto", "w:fill", fill));
        if (marks.has("superscript") || marks.has("subscript")) {
            xml.append(Xml.property("w:vertAlign", marks.has("superscript") ? "superscript" : "subscript"));
        }
        return xml.toString();
    }

    /** Returns six digits for a colour of CSS, or the empty string. */
    static String hex(JsonObject values, String name) {
        String color = Attributes.string(values, name, "").strip().toLowerCase(Locale.ROOT);
        Matcher hex = HEX.matcher(color);
        Matcher rgb = RGB.matcher(color);
        if (hex.matches()) {
            return (hex.group(1) != null ? hex.group(1) : hex.group(2).replaceAll("\\w", "$0$0"))
                    .toUpperCase(Locale.ROOT);
        }
        return !rgb.lookingAt() ? CSS.getOrDefault(color, "")
                : IntStream.rangeClosed(1, 3).map(i -> Math.min(255, Integer.parseInt(rgb.group(i))))
                        .mapToObj("%02X"::formatted).collect(Collectors.joining());
    }
}
