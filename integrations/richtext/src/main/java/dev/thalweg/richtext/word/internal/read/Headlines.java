package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.richtext.word.internal.ooxml.Colors;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Style;

/** Tells headlines from clauses. Contracts often use the styles of headings only to number ordinary paragraphs. */
final class Headlines {
    private static final int MAX_LENGTH = 200;
    /* Word's size without any setting, in half points. */
    private static final int DEFAULT_SIZE = 20;

    private Headlines() {}

    /** Returns whether a paragraph in the style of a heading also looks like one. */
    static boolean isHeadline(Element paragraph, Style style, boolean numbered, StyleSheet styles) {
        Element ordinary = styles.paragraph("").run();
        boolean larger = true;
        boolean emphasized = true;
        for (Element run : paragraph.all("r")) {
            if (run.words().codePoints().anyMatch(Character::isLetter)) {
                Element properties = styles.run(run.child("rPr"), style);
                boolean large = properties.value("sz", DEFAULT_SIZE) > ordinary.value("sz", DEFAULT_SIZE);
                larger &= large;
                emphasized &= large || properties.child("b").isOn() || properties.child("caps").isOn()
                        || !Colors.text(properties).equals(Colors.text(ordinary));
            }
        }
        String words = paragraph.words();
        if (words.isEmpty()) {
            return !numbered && !paragraph.child("pPr").child("sectPr").exists();
        }
        return larger || (words.length() <= MAX_LENGTH
                && (emphasized || (!numbered && ".,;:".indexOf(words.charAt(words.length() - 1)) < 0)));
    }
}
