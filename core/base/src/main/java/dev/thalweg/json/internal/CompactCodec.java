package dev.thalweg.json.internal;

import dev.thalweg.json.CompactJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The encoding of {@link CompactJson}, whose reader and writer {@link ColumnJson} also uses. */
public final class CompactCodec {
    /*
     * The first byte is the version. A value follows, whose first byte is its type:
     *
     *   00..3F  the number 0 to 63                    E0 E1 E2  null, false, true
     *   40..5F  an array of 0 to 31 values            E3        any other number, as eight bytes, big-endian
     *   60..7F  an object of 0 to 31 members          E4        an integer from 64 to 2^53 - 1
     *   80..BF  the n-th string of the value again    E5        an integer n from -1 to -(2^53 - 1), stored as -n - 1
     *   C0..DF  a string of 0 to 31 bytes             E6 E7     a longer array, a larger object
     *                                                 E8 E9     a later string again, a longer string
     *
     * Numbers after the type byte are varints: seven bits per byte, lowest first; the eighth bit is set if more bytes
     * follow. A member is its name, encoded as a string, followed by its value. A repeated string is stored as an
     * index, which keeps states small because the same replica ids and member names occur many times. Text is UTF-8,
     * except that a lone surrogate has three bytes, since JSON allows it.
     *
     * The format has several encodings for most values. Only the one that the writer produces is valid: the reader
     * encodes its result again and compares.
     */
    private static final int VERSION = 1;
    static final int ARRAY = 0x40;
    static final int OBJECT = 0x60;
    private static final int AGAIN = 0x80;
    private static final int STRING = 0xC0;
    static final int NULL = 0xE0;
    static final int FALSE = 0xE1;
    static final int TRUE = 0xE2;
    static final int DOUBLE = 0xE3;
    static final int POSITIVE = 0xE4;
    private static final int NEGATIVE = 0xE5;
    static final int LONG_ARRAY = 0xE6;
    static final int LONG_OBJECT = 0xE7;
    private static final int LONG_AGAIN = 0xE8;
    private static final int LONG_STRING = 0xE9;
    private static final double MAX_WHOLE = 9007199254740991.0;

    private CompactCodec() {}

    public static byte[] encode(JsonValue value) {
        Writer writer = new Writer();
        writer.put(VERSION);
        writer.value(value);
        return writer.toBytes();
    }

    public static JsonValue decode(byte[] bytes, JsonLimits limits) throws ProtocolException {
        if (bytes.length > limits.maxLength()) {
            throw new ProtocolException(
                    "compact JSON has " + bytes.length + " bytes, the limit is " + limits.maxLength());
        }
        Reader reader = new Reader(bytes);
        int version = reader.next();
        if (version != VERSION) {
            throw new ProtocolException("compact JSON of version " + version + ", supported is " + VERSION);
        }
        JsonValue value = reader.value(limits.maxDepth());
        if (reader.at != bytes.length) {
            throw new ProtocolException(
                    "compact JSON has extra bytes: it ends at byte " + reader.at + " of " + bytes.length);
        }
        if (!Arrays.equals(encode(value), bytes)) {
            throw new ProtocolException("compact JSON is not canonical");
        }
        return value;
    }

    /** A growing byte buffer with methods that encode the parts of a value. */
    static final class Writer {
        private final Map<String, Integer> strings = new HashMap<>();
        private byte[] bytes = new byte[64];
        private int size;

        int size() {
            return size;
        }

        byte[] toBytes() {
            return Arrays.copyOf(bytes, size);
        }

        void append(Writer other) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length, size + other.size));
            System.arraycopy(other.bytes, 0, bytes, size, other.size);
            size += other.size;
        }

        void put(int b) {
            if (size == bytes.length) {
                bytes = Arrays.copyOf(bytes, 2 * size);
            }
            bytes[size++] = (byte) b;
        }

        void value(JsonValue value) {
            switch (value) {
                case JsonObject object -> {
                    head(OBJECT, 32, LONG_OBJECT, object.size());
                    for (int i = 0; i < object.size(); i++) {
                        string(object.name(i));
                        value(object.value(i));
                    }
                }
                case JsonArray array -> {
                    head(ARRAY, 32, LONG_ARRAY, array.size());
                    for (JsonValue element : array.values()) {
                        value(element);
                    }
                }
                case JsonString string -> string(string.value());
                case JsonNumber number -> number(number.value());
                case JsonBoolean bool -> put(bool.value() ? TRUE : FALSE);
                case JsonNull nothing -> put(NULL);
            }
        }

        private void string(String text) {
            Integer known = strings.get(text);
            if (known != null) {
                head(AGAIN, 64, LONG_AGAIN, known);
                return;
            }
            strings.put(text, strings.size());
            int length = 0;
            for (int i = 0; i < text.length(); i += units(text, i)) {
                length += width(point(text, i));
            }
            head(STRING, 32, LONG_STRING, length);
            text(text, 0);
        }

        /** Writes the text from an index on, without its length. */
        void text(String text, int from) {
            for (int i = from; i < text.length(); i += units(text, i)) {
                point(point(text, i));
            }
        }

        private void point(int point) {
            int width = width(point);
            if (width == 1) {
                put(point);
                return;
            }
            put(0xF00 >> width & 0xFF | point >> 6 * (width - 1));
            for (int shift = 6 * (width - 2); shift >= 0; shift -= 6) {
                put(0x80 | point >> shift & 0x3F);
            }
        }

        private void number(double number) {
            if (number != Math.floor(number) || Math.abs(number) > MAX_WHOLE) {
                put(DOUBLE);
                bits(number);
            } else if (number < 0) {
                put(NEGATIVE);
                varint(-1 - number);
            } else if (number < 64) {
                put((int) number);
            } else {
                put(POSITIVE);
                varint(number);
            }
        }

        void bits(double number) {
            long bits = Double.doubleToLongBits(number);
            for (int shift = 56; shift >= 0; shift -= 8) {
                put((int) (bits >>> shift));
            }
        }

        void head(int tag, int small, int large, int number) {
            if (number < small) {
                put(tag + number);
            } else {
                put(large);
                varint(number);
            }
        }

        void varint(double number) {
            double left = number;
            while (left >= 128) {
                double rest = Math.floor(left / 128);
                put(0x80 | (int) (left - rest * 128));
                left = rest;
            }
            put((int) left);
        }

        private static int units(String text, int i) {
            return point(text, i) >= 0x10000 ? 2 : 1;
        }

        private static int point(String text, int i) {
            char c = text.charAt(i);
            return Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))
                    ? Character.toCodePoint(c, text.charAt(i + 1)) : c;
        }

        private static int width(int point) {
            return point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
        }
    }

    /** Decodes the parts of a value. */
    static final class Reader {
        private final byte[] bytes;
        private final List<String> strings = new ArrayList<>();
        int at;

        Reader(byte[] bytes) {
            this.bytes = bytes;
        }

        int next() throws ProtocolException {
            if (at >= bytes.length) {
                throw new ProtocolException("compact JSON is truncated at byte " + at);
            }
            return bytes[at++] & 0xFF;
        }

        JsonValue value(int levels) throws ProtocolException {
            int tag = next();
            if (tag < ARRAY) {
                return new JsonNumber(tag);
            }
            if (tag < OBJECT || tag == LONG_ARRAY) {
                return array(tag == LONG_ARRAY ? count() : tag - ARRAY, levels);
            }
            if (tag < AGAIN || tag == LONG_OBJECT) {
                return object(tag == LONG_OBJECT ? count() : tag - OBJECT, levels);
            }
            return switch (tag) {
                case NULL -> JsonNull.NULL;
                case FALSE -> JsonBoolean.FALSE;
                case TRUE -> JsonBoolean.TRUE;
                case DOUBLE -> number();
                case POSITIVE -> new JsonNumber(varint());
                case NEGATIVE -> new JsonNumber(-1 - varint());
                default -> new JsonString(string(tag));
            };
        }

        private JsonArray array(int count, int levels) throws ProtocolException {
            requireLevel(levels);
            List<JsonValue> values = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                values.add(value(levels - 1));
            }
            return new JsonArray(values);
        }

        private JsonObject object(int count, int levels) throws ProtocolException {
            requireLevel(levels);
            JsonObject.Builder object = JsonObject.builder();
            for (int i = 0; i < count; i++) {
                String name = string(next());
                object.put(name, value(levels - 1));
            }
            return object.build();
        }

        private void requireLevel(int levels) throws ProtocolException {
            if (levels < 1) {
                throw new ProtocolException("compact JSON exceeds the maximum depth at byte " + at);
            }
        }

        private String string(int tag) throws ProtocolException {
            if (tag >= AGAIN && tag < STRING || tag == LONG_AGAIN) {
                int place = tag == LONG_AGAIN ? count() : tag - AGAIN;
                if (place >= strings.size()) {
                    throw new ProtocolException("compact JSON refers to string " + place + " of " + strings.size());
                }
                return strings.get(place);
            }
            if (tag < STRING || tag >= NULL && tag != LONG_STRING) {
                throw new ProtocolException("compact JSON has unknown type " + tag + " before byte " + at);
            }
            int length = tag == LONG_STRING ? count() : tag - STRING;
            if (length > bytes.length - at) {
                throw new ProtocolException("compact JSON is truncated at byte " + bytes.length);
            }
            StringBuilder text = new StringBuilder(length);
            int end = at + length;
            while (at < end) {
                point(text);
            }
            String read = text.toString();
            strings.add(read);
            return read;
        }

        /* Does not detect invalid UTF-8; encoding the result again does. */
        void point(StringBuilder text) throws ProtocolException {
            int lead = next();
            int more = lead < 0xC0 ? 0 : lead < 0xE0 ? 1 : lead < 0xF0 ? 2 : 3;
            int point = more == 0 ? lead : lead & 0x3F >> more;
            for (int i = 0; i < more; i++) {
                point = point << 6 | next() & 0x3F;
            }
            if (point < 0x10000) {
                text.append((char) point);
            } else if (point <= 0x10FFFF) {
                text.append(Character.highSurrogate(point)).append(Character.lowSurrogate(point));
            } else {
                throw new ProtocolException("compact JSON has an invalid character before byte " + at);
            }
        }

        JsonValue number() throws ProtocolException {
            long bits = 0;
            for (int i = 0; i < 8; i++) {
                bits = bits << 8 | next();
            }
            double number = Double.longBitsToDouble(bits);
            if (Double.isNaN(number) || Double.isInfinite(number)) {
                throw new ProtocolException("compact JSON has an invalid number before byte " + at);
            }
            return new JsonNumber(number);
        }

        /* A length never exceeds the number of remaining bytes, so damaged input cannot cause large allocations. */
        int count() throws ProtocolException {
            double count = varint();
            if (count > bytes.length - at && count >= strings.size()) {
                throw new ProtocolException("compact JSON has a length beyond its end before byte " + at);
            }
            return (int) count;
        }

        double varint() throws ProtocolException {
            double number = 0;
            double weight = 1;
            int b = next();
            while (b >= 0x80) {
                if (weight > MAX_WHOLE / 128) {
                    throw new ProtocolException("compact JSON has too large a number before byte " + at);
                }
                number += weight * (b - 0x80);
                weight *= 128;
                b = next();
            }
            number += weight * b;
            if (number > MAX_WHOLE) {
                throw new ProtocolException("compact JSON has too large a number before byte " + at);
            }
            return number;
        }
    }
}
