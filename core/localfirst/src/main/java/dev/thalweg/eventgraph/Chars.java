package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.Surrogates;
import dev.thalweg.json.ProtocolException;
import java.util.Arrays;

/** The inserted UTF-16 units of a text document. */
final class Chars extends Units {
    private static final int SMALL_COPY = 32;
    private static final char[] NONE = {};

    /* Longer than the content. */
    private char[] chars;
    /* Whether a surrogate was ever added. */
    private boolean surrogates;

    Chars(int capacity) {
        chars = capacity == 0 ? NONE : new char[capacity];
    }

    /** Returns the backing array, which is longer than the content and is replaced when it grows. */
    char[] chars() {
        return chars;
    }

    boolean haveSurrogates() {
        return surrogates;
    }

    private void reserve(int count) {
        if (length + count > chars.length) {
            chars = Arrays.copyOf(chars, Math.max(length + count, chars.length + (chars.length >> 1)));
        }
    }

    /**
     * Adds a text.
     *
     * @return whether a surrogate was ever added
     */
    boolean append(String text) {
        surrogates |= Surrogates.areIn(text);
        reserve(text.length());
        text.getChars(0, text.length(), chars, length);
        length += text.length();
        return surrogates;
    }

    /**
     * Copies like {@link System#arraycopy}, but faster for up to 32 units in JavaScript, where that method allocates an
     * object for each call and the engine buffers small arrays.
     */
    static void copy(char[] source, int from, char[] target, int to, int count) {
        if (count > SMALL_COPY) {
            System.arraycopy(source, from, target, to, count);
        } else if (source != target || to < from) {
            for (int i = 0; i < count; i++) {
                target[to + i] = source[from + i];
            }
        } else {
            for (int i = count - 1; i >= 0; i--) {
                target[to + i] = source[from + i];
            }
        }
    }

    @Override
    Chars none() {
        return new Chars(0);
    }

    @Override
    void append(Units source, int from, int count) {
        Chars other = (Chars) source;
        surrogates |= other.surrogates;
        reserve(count);
        copy(other.chars, from, chars, length, count);
        length += count;
    }

    @Override
    void truncate(int count) {
        length = count;
    }

    @Override
    boolean same(int at, Units other, int otherAt, int count) {
        char[] there = ((Chars) other).chars;
        int i = 0;
        while (i < count && chars[at + i] == there[otherAt + i]) {
            i++;
        }
        return i == count;
    }

    @Override
    boolean isWithin(int at) {
        return surrogates && Character.isLowSurrogate(chars[at]) && Character.isHighSurrogate(chars[at - 1]);
    }

    @Override
    String flaw(int from, int end) {
        return surrogates && Surrogates.findUnpaired(chars, from, end) >= 0 ? "an unpaired surrogate" : "";
    }

    @Override
    double memory() {
        // Two bytes in the log and two in the text.
        return 4.0 * length;
    }

    @Override
    int mark() {
        return EventFormat.EVENTS;
    }

    @Override
    void write(ByteSink out) {
        CompressedBlock.writeText(out, chars, length);
    }

    @Override
    void read(ByteSource in) throws ProtocolException {
        char[] text = CompressedBlock.readText(in);
        if (length > 0) {
            throw new IllegalStateException("the text is not empty");
        }
        chars = text;
        length = text.length;
        surrogates = Surrogates.areIn(text);
    }
}
