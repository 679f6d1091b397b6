package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Tells a user where something is in a text. */
final class Names {
    private static final int FIRST_WORDS = 40;

    final ComputedLabels labels;
    private final FlatText text;

    Names(FlatText text) {
        this.text = text;
        labels = ComputedLabels.withSuggestions(text.contents(UnaryOperator.identity()));
    }

    /** Returns the full number of the paragraph at a position, or else its first words. It is empty if it has neither. */
    String clause(int position) {
        int start = text.lineStart(position);
        String number = labels.fullNumber(start).strip();
        if (!number.isEmpty()) {
            return number;
        }
        String remaining = IntStream.range(start, text.lineEnd(start))
                .filter(at -> Tags.deletion(text.attributes(at)) == null).limit(2 * FIRST_WORDS)
                .mapToObj(at -> text.words(at, at + 1)).collect(Collectors.joining());
        return shortened(remaining.isBlank() ? text.words(start, text.lineEnd(start)) : remaining, FIRST_WORDS);
    }

    /** Returns the name of the note whose mark is at a position. */
    String note(int position) {
        return ((ComputedLabels.isEndnote(text.attributes(position)) ? "endnote " : "footnote ") + labels.at(position))
                .strip();
    }

    /** Returns words in one line, and ends them with "…" after at most so many characters. */
    static String shortened(String words, int most) {
        String line = Wording.SPACE.matcher(words).replaceAll(" ").strip();
        int space = line.lastIndexOf(' ', most);
        return line.length() <= most ? line : Xml.cut(line, space > 0 ? space : most) + " …";
    }
}
