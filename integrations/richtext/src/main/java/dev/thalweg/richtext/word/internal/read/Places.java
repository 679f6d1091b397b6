package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.richtext.word.internal.ooxml.Element;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The element that each character of a file's text comes from. The start and the end of a block have their paragraph. */
public final class Places {
    /** The element whose characters are added next. */
    Element reading = Element.NONE;
    private final NavigableMap<Integer, String> parts = new TreeMap<>();
    private int[] elements = new int[0];

    void enter(String part, int position) {
        parts.put(position, part);
    }

    void add(int position, int length) {
        if (position + length > elements.length) {
            elements = Arrays.copyOf(elements, 2 * (position + length));
        }
        Arrays.fill(elements, position, position + length, reading.index());
    }

    /** Returns the {@link Element#index} for a character. */
    public int element(int position) {
        return elements[position];
    }

    /** Returns the part that has a character, given the one with which the text begins. */
    public String part(int position, String first) {
        Map.Entry<Integer, String> entered = parts.floorEntry(position);
        return entered == null ? first : entered.getValue();
    }
}
