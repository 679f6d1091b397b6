package dev.thalweg.richtext.word.internal.ooxml;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import java.util.Locale;

/** Keeps text readable, although the backgrounds of paragraphs, cells and pages are left out. Colours have six digits. */
public final class Colors {
    private static final String WHITE = "FFFFFF";
    private static final String BLACK = "000000";
    /* Ratios of contrast as in WCAG 2: its minimum for large text, and one that no author chooses on purpose. */
    private static final double READABLE = 3;
    private static final double VISIBLE = 1.5;

    private Colors() {}

    private static String valid(String color, String otherwise) {
        return color.matches("\\p{XDigit}{6}") ? color.toUpperCase(Locale.ROOT) : otherwise;
    }

    /** Returns the background that some properties give, or else the one around them. */
    public static String fill(Element properties, String outer) {
        Element shading = properties.child("shd");
        return shading.exists() ? valid(shading.get(shading.get("val").equals("solid") ? "color" : "fill"), outer)
                : outer;
    }

    public static String text(Element run) {
        return valid(run.value("color"), BLACK);
    }

    /**
     * Returns marks without a colour that needs its lost background, and with white for automatic text on a dark one.
     *
     * @param lost the background of the paragraph, or the empty string. Shapes and table styles can give one, too
     */
    public static JsonObject readable(JsonObject marks, String lost) {
        JsonObject style = Attributes.object(marks, "textStyle");
        String color = Marks.hex(style, "color");
        String own = marks.has("highlight") ? valid(Marks.hex(Attributes.object(marks, "highlight"), "color"), "FFFF00")
                : Marks.hex(style, "backgroundColor");
        if (!own.isEmpty()) {
            // Word adapts the automatic colour to a shading, but not to a highlight.
            return color.isEmpty() && !marks.has("highlight") && contrast(BLACK, own) < READABLE
                    ? marks.with("textStyle", style.with("color", JsonValue.of("#ffffff"))) : marks;
        }
        if (color.isEmpty() || contrast(color, WHITE) >= (lost.isEmpty() ? VISIBLE
                : Math.clamp(contrast(color, lost), VISIBLE, READABLE))) {
            return marks;
        }
        return style.size() == 1 ? Attributes.without(marks, "textStyle")
                : marks.with("textStyle", Attributes.without(style, "color"));
    }

    private static double contrast(String one, String other) {
        double ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
        return Math.max(ratio, 1 / ratio);
    }

    private static double luminance(String color) {
        double[] weights = {0.2126, 0.7152, 0.0722};
        double sum = 0;
        for (int i = 0; i < weights.length; i++) {
            double value = Integer.parseInt(color, 2 * i, 2 * i + 2, 16) / 255.0;
            sum += weights[i] * (value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4));
        }
        return sum;
    }
}
