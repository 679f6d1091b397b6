package dev.thalweg.eventgraph;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Ascii;
import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.lz4.internal.Lz4Block;

/** Reads and writes blocks of bytes and texts, compressed with LZ4 if that saves space. */
final class CompressedBlock {
    /** The shortest match for texts that should decompress fast. */
    private static final int LONG_MATCH = 10;
    /** Shorter blocks are not compressed. */
    private static final int MIN_LENGTH = 256;
    /** The highest possible compression ratio of LZ4. */
    private static final int MAX_RATIO = 256;

    private CompressedBlock() {}

    /** Writes units. Short ASCII texts are written without an intermediate string. */
    static void writeText(ByteSink out, char[] text, int length) {
        boolean ascii = length < MIN_LENGTH;
        for (int i = 0; ascii && i < length; i++) {
            ascii = text[i] < 0x80;
        }
        if (!ascii) {
            writeText(out, new String(text, 0, length));
            return;
        }
        out.number(length);
        out.number(length);
        out.number(0);
        for (int i = 0; i < length; i++) {
            out.add(text[i]);
        }
    }

    static void writeText(ByteSink out, String text) {
        out.number(text.length());
        byte[] utf8 = Utf8.encode(text);
        writeBlock(out, utf8, utf8.length, Lz4Block.WORTH_IT);
    }

    /** Writes a text so that it decompresses faster, at the price of some space. */
    static void writeFastText(ByteSink out, String text) {
        out.number(text.length());
        byte[] utf8 = Utf8.encode(text);
        writeBlock(out, utf8, utf8.length, LONG_MATCH);
    }

    private static void writeBlock(ByteSink out, byte[] bytes, int count, int shortestMatch) {
        byte[] packed = count < MIN_LENGTH ? null : Lz4Block.compress(bytes, count, shortestMatch);
        out.number(count);
        if (packed == null) {
            out.number(0);
            out.addAll(bytes, 0, count);
        } else {
            out.number(packed.length);
            out.addAll(packed, 0, packed.length);
        }
    }

    /** Writes a block. */
    static void writeBlock(ByteSink out, ByteSink bytes) {
        writeBlock(out, bytes.bytes(), bytes.size(), Lz4Block.WORTH_IT);
    }

    static char[] readText(ByteSource in) throws ProtocolException {
        int units = in.number("the length of a text", Integer.MAX_VALUE);
        return decode(readBlock(in), units);
    }

    /** Reads a text like {@link #readText}. ASCII needs no intermediate array. */
    static String readString(ByteSource in) throws ProtocolException {
        int units = in.number("the length of a text", Integer.MAX_VALUE);
        ByteSource utf8 = readBlock(in);
        String ascii = units == utf8.left() ? Ascii.decode(utf8.bytes(), utf8.at(), units) : null;
        return ascii == null ? new String(decode(utf8, units)) : ascii;
    }

    private static char[] decode(ByteSource utf8, int units) throws ProtocolException {
        if (units > utf8.left()) {
            throw new ProtocolException("a text of " + units + " units cannot have " + utf8.left() + " bytes");
        }
        char[] text = new char[units];
        if (Utf8.decode(utf8.bytes(), utf8.at(), utf8.at() + utf8.left(), text) != units) {
            throw new ProtocolException("a text of " + units + " units is not valid UTF-8 or has another length");
        }
        return text;
    }

    /** Reads a block written by {@link #writeBlock(ByteSink, ByteSink)}. */
    static ByteSource readBlock(ByteSource in) throws ProtocolException {
        int length = in.number("the length of a block", Integer.MAX_VALUE);
        int packed = in.number("the compressed length of a block", in.left());
        if (packed == 0) {
            return in.part(in.skip(length, "a block"), length);
        }
        if (length / MAX_RATIO > packed) {
            throw new ProtocolException(packed + " compressed bytes cannot expand to " + length);
        }
        int from = in.skip(packed, "a block");
        return new ByteSource(Lz4Block.decompress(in.bytes(), from, from + packed, length));
    }
}
