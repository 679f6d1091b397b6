package dev.thalweg.eventgraph.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** A binary format for JSON values. It takes about a third of the text's size and is faster to write and read. */
public final class JsonBytes {
    /*
     * A value starts with a number. Its lowest three bits are the type; the rest is a small number or the length of the
     * text, array or object.
     */
    private static final int CONSTANT = 0;
    private static final int SMALL = 1;
    private static final int TEXT = 2;
    /** A text with an unpaired surrogate, which has no UTF-8 encoding, as UTF-16. */
    private static final int UNITS = 3;
    private static final int ARRAY = 4;
    private static final int OBJECT = 5;
    /** Not a value: available to callers that mix values with data of their own. */
    public static final int OTHER = 6;

    /** Constants. INT and DOUBLE are followed by four or eight bytes, little-endian. */
    private static final int NULL = 0;
    private static final int FALSE = 1;
    private static final int TRUE = 2;
    private static final int INT = 3;
    private static final int DOUBLE = 4;

    /** Larger numbers take no more bytes as an {@link #INT}. */
    private static final int SMALLEST_LARGE = 1 << 23;

    /** Initial capacity limit: nested arrays could each claim all remaining bytes as their length. */
    private static final int MAX_INITIAL_CAPACITY = 64;

    private JsonBytes() {}

    public static void write(JsonValue value, ByteSink out) {
        switch (value) {
            case JsonNull nothing -> head(CONSTANT, NULL, out);
            case JsonBoolean truth -> head(CONSTANT, truth.value() ? TRUE : FALSE, out);
            case JsonNumber number -> write(number, out);
            case JsonString text -> write(text.value(), out);
            case JsonArray array -> {
                head(ARRAY, array.size(), out);
                for (JsonValue element : array.values()) {
                    write(element, out);
                }
            }
            case JsonObject object -> {
                head(OBJECT, object.size(), out);
                for (int i = 0; i < object.size(); i++) {
                    write(object.name(i), out);
                    write(object.value(i), out);
                }
            }
        }
    }

    public static void head(int kind, int rest, ByteSink out) {
        out.number(rest << 3 | kind);
    }

    private static void write(JsonNumber number, ByteSink out) {
        if (!number.isInt()) {
            head(CONSTANT, DOUBLE, out);
            long bits = Double.doubleToLongBits(number.value());
            out.word((int) bits);
            out.word((int) (bits >>> 32));
            return;
        }
        int value = (int) number.value();
        if (value >= -SMALLEST_LARGE && value < SMALLEST_LARGE) {
            head(SMALL, value << 1 ^ value >> 31, out);
        } else {
            head(CONSTANT, INT, out);
            out.word(value);
        }
    }

    public static void write(String text, ByteSink out) {
        int length = text.length();
        int before = out.size();
        head(TEXT, length, out);
        if (out.addAscii(text)) {
            return;
        }
        out.truncate(before);
        if (Surrogates.arePaired(text)) {
            byte[] bytes = Utf8.encode(text);
            head(TEXT, bytes.length, out);
            out.addAll(bytes, 0, bytes.length);
            return;
        }
        head(UNITS, length, out);
        for (int i = 0; i < length; i++) {
            out.add(text.charAt(i));
            out.add(text.charAt(i) >> 8);
        }
    }

    public static void write(EventId id, ByteSink out) {
        write(id.agent(), out);
        out.number(id.sequence());
    }

    public static EventId readId(ByteSource in) throws ProtocolException {
        String agent = readText(in);
        if (agent.isEmpty()) {
            throw new ProtocolException("empty agent before byte " + in.at());
        }
        return new EventId(agent, in.number("a sequence number", EventGraph.MAX_EVENTS));
    }

    public static JsonValue read(ByteSource in) throws ProtocolException {
        return read(readHead(in), in);
    }

    /** Reads the first number of a value; the lowest three bits are {@link #OTHER} if it is not a value. */
    public static int readHead(ByteSource in) throws ProtocolException {
        return in.number("a value", Integer.MAX_VALUE);
    }

    public static JsonValue read(int head, ByteSource in) throws ProtocolException {
        return read(head, in, Nesting.MAX);
    }

    /** Reads an object whose values may each be nested to the limit for a single value. */
    public static JsonObject readColumns(ByteSource in) throws ProtocolException {
        return JsonCasts.object(read(readHead(in), in, Nesting.MAX + 1), "values");
    }

    public static JsonValue read(int head, ByteSource in, int depth) throws ProtocolException {
        int rest = head >> 3;
        return switch (head & 7) {
            case CONSTANT -> constant(rest, in);
            case SMALL -> JsonValue.of(rest >>> 1 ^ -(rest & 1));
            case TEXT, UNITS -> JsonValue.of(text(head, in));
            case ARRAY -> {
                requireRoom(rest, in, depth);
                List<JsonValue> values = new ArrayList<>(Math.min(rest, MAX_INITIAL_CAPACITY));
                for (int i = 0; i < rest; i++) {
                    values.add(read(readHead(in), in, depth - 1));
                }
                yield new JsonArray(values);
            }
            case OBJECT -> {
                requireRoom(rest, in, depth);
                JsonObject.Builder object = JsonObject.builder();
                for (int i = 0; i < rest; i++) {
                    object.put(readText(in), read(readHead(in), in, depth - 1));
                }
                JsonObject built = object.build();
                if (built.size() != rest) {
                    throw new ProtocolException("duplicate name in an object of " + rest + " members");
                }
                yield built;
            }
            default -> throw new ProtocolException("unknown type of value " + (head & 7) + " before byte " + in.at());
        };
    }

    private static void requireRoom(int count, ByteSource in, int depth) throws ProtocolException {
        if (count > in.left() || depth <= 0) {
            throw new ProtocolException(depth <= 0 ? "values are nested more than " + Nesting.MAX + " levels deep"
                    : "a value claims " + count + " elements, but only " + in.left() + " bytes are left");
        }
    }

    private static JsonValue constant(int which, ByteSource in) throws ProtocolException {
        return switch (which) {
            case NULL -> JsonNull.NULL;
            case FALSE -> JsonBoolean.FALSE;
            case TRUE -> JsonBoolean.TRUE;
            case INT -> JsonValue.of(in.word("a number"));
            case DOUBLE -> {
                long low = in.word("a number") & 0xFFFFFFFFL;
                double value = Double.longBitsToDouble((long) in.word("a number") << 32 | low);
                if (Double.isNaN(value) || Double.isInfinite(value)) {
                    throw new ProtocolException("NaN or infinite number before byte " + in.at());
                }
                yield new JsonNumber(value);
            }
            default -> throw new ProtocolException("unknown constant " + which + " before byte " + in.at());
        };
    }

    /** Reads a text written by {@link #write(String, ByteSink)}. */
    public static String readText(ByteSource in) throws ProtocolException {
        return text(in.number("a text", Integer.MAX_VALUE), in);
    }

    private static String text(int head, ByteSource in) throws ProtocolException {
        int length = head >> 3;
        if ((head & 7) == TEXT) {
            int from = in.skip(length, "a text");
            String text = Utf8.decodeStrictly(in.bytes(), from, length);
            if (text == null) {
                throw new ProtocolException("a text before byte " + in.at() + " is not UTF-8");
            }
            return text;
        }
        if ((head & 7) != UNITS || length > in.left()) {
            throw new ProtocolException("expected a text before byte " + in.at());
        }
        char[] units = new char[length];
        for (int i = 0; i < length; i++) {
            units[i] = (char) (in.next("a text") | in.next("a text") << 8);
        }
        return new String(units);
    }
}
