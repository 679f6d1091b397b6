package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A text in the stored form, with direct access to each character and its attributes. */
public final class FlatText {
    public static final int NONE = -1;

    private final StringBuilder characters = new StringBuilder();
    private final List<JsonObject> attributes = new ArrayList<>();
    private int[] sources = new int[0];

    public static FlatText of(List<TextEdit> contents) {
        FlatText text = new FlatText();
        for (TextEdit edit : contents) {
            text.add(((TextEdit.Insert) edit).text(), ((TextEdit.Insert) edit).attributes());
        }
        return text;
    }

    public void add(String text, JsonObject values) {
        characters.append(text);
        attributes.addAll(Collections.nCopies(text.length(), values));
    }

    /** Removes the characters from a position on. They must have no sources. */
    void truncate(int length) {
        characters.setLength(length);
        attributes.subList(length, attributes.size()).clear();
    }

    public int length() {
        return characters.length();
    }

    public char charAt(int at) {
        return characters.charAt(at);
    }

    /** Returns the attributes of a character, and none outside of the text. */
    public JsonObject attributes(int at) {
        return at < 0 || at >= length() ? JsonObject.EMPTY : attributes.get(at);
    }

    public void setAttributes(int at, JsonObject values) {
        attributes.set(at, values);
    }

    /** Returns the position of a character in the text from which this one was made, or {@link #NONE}. */
    public int source(int at) {
        return at < 0 || at >= sources.length ? NONE : sources[at] - 1;
    }

    public void setSource(int at, int source) {
        if (source != NONE) {
            sources = at < sources.length ? sources : Arrays.copyOf(sources, at + at / 2 + 16);
            sources[at] = source + 1;
        }
    }

    /** Gives the source of a character to another one. */
    public void moveSource(int from, int to) {
        if (source(from) != NONE) {
            setSource(to, source(from));
            sources[from] = 0;
        }
    }

    public boolean startsBlock(int at) {
        return at >= 0 && at < length() && charAt(at) == '\uFFFC' && attributes(at).has(Schema.BLOCK);
    }

    /** Returns the positions of the start markers and the embeds. */
    public List<Integer> markers() {
        return IntStream.iterate(characters.indexOf(Schema.MARKER), at -> at >= 0,
                at -> characters.indexOf(Schema.MARKER, at + 1)).boxed().toList();
    }

    /** Returns whether a character is the start or the end of a block. */
    public boolean isBoundary(int at) {
        return charAt(at) == '\n' || startsBlock(at);
    }

    /** Returns the position of the next {@code \n}, or the length. */
    public int lineEnd(int from) {
        int end = characters.indexOf("\n", from);
        return end < 0 ? length() : end;
    }

    /** Returns the position after the last {@code \n} before one, or 0. */
    public int lineStart(int at) {
        return characters.lastIndexOf("\n", at - 1) + 1;
    }

    public String substring(int from, int to) {
        return characters.substring(from, to);
    }

    /** Returns a range as people read it. */
    public String words(int from, int to) {
        return substring(from, to).replace(Schema.MARKER, "").replace('\u2028', '\n');
    }

    /** Returns the end of the characters that have the same attributes as one. */
    public int runEnd(int from) {
        int to = from + 1;
        while (to < length() && attributes(to).equals(attributes(from))) {
            to++;
        }
        return to;
    }

    /** Returns some of the characters. Their sources are their positions in this text. */
    public FlatText filter(IntPredicate kept) {
        return select(IntStream.range(0, length()).filter(kept));
    }

    /** Returns the characters at some positions, in that order. These are their sources. */
    public FlatText select(IntStream positions) {
        FlatText result = new FlatText();
        positions.forEachOrdered(at -> {
            result.setSource(result.length(), at);
            result.characters.append(charAt(at));
            result.attributes.add(attributes(at));
        });
        return result;
    }

    /** Returns the text as insertions, with other attributes. */
    public List<TextEdit> contents(UnaryOperator<JsonObject> change) {
        List<TextEdit> contents = new ArrayList<>();
        for (int from = 0; from < length();) {
            int to = runEnd(from);
            contents.add(new TextEdit.Insert(substring(from, to), change.apply(attributes(from))));
            from = to;
        }
        return contents;
    }
}
