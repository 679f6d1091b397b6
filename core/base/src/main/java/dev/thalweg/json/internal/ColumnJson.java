package dev.thalweg.json.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A binary JSON encoding that stores values column by column. It compresses well if a large value has many parts of the
 * same structure.
 */
public final class ColumnJson {
    /*
     * Values at the same path of similar parts share a column: the names in a map, the values below them, the first
     * number of each of many pairs. In a path, all elements of an array or object with more than four entries count as
     * one. The names of an object's members have a column of their own.
     *
     * A column has two streams. The first contains a type byte for each value, as in CompactJson:
     *
     *   40..5F  an array of 0 to 31 values           E0 E1 E2  null, false, true
     *   60..7F  an object of 0 to 31 members         E3        a number, as eight bytes in the other stream
     *   80      a string that occurred before        E4        an integer with an absolute value below 2^51
     *   C0..DF  a new string; the low bits are the   E6 E7     a longer array, a larger object
     *           difference between its length and
     *           that of the previous new string
     *
     * The second stream contains the payload. An integer is stored as the difference from the previous one in the
     * column. A repeated string is stored as its index. A new string is stored as its length difference if that exceeds
     * 30, the length of the prefix it shares with the previous new string of the column, and the remaining bytes.
     * Lengths are in UTF-16 code units. Differences are zigzag-encoded (2n, or -2n-1 for negative n). Regular data thus
     * becomes repeating bytes.
     *
     * The streams are preceded by their number and lengths. Columns are ordered by first use.
     */
    private static final int SMALL = 4;
    private static final int AGAIN = 0x80;
    private static final int STRING = 0xC0;
    private static final int LONGER = 0x1F;
    private static final double WHOLE = 2251799813685248.0;

    private ColumnJson() {}

    /** Returns the encoded value. */
    public static byte[] encode(JsonValue value) {
        Writer writer = new Writer();
        writer.value(writer.columns.top, value);
        return writer.toBytes();
    }

    /**
     * Decodes a value. This also accepts some bytes that {@link #encode} never produces. Callers that need a unique
     * encoding must encode the result again and compare.
     *
     * @param maxDepth the maximum nesting of arrays and objects
     * @throws ProtocolException if the bytes are not valid
     */
    public static JsonValue decode(byte[] bytes, int maxDepth) throws ProtocolException {
        Reader reader = new Reader(bytes);
        return reader.value(reader.columns.top, maxDepth);
    }

    private static double difference(double more) {
        return more < 0 ? -2 * more - 1 : 2 * more;
    }

    private static double signed(double difference) {
        double half = Math.floor(difference / 2);
        return half * 2 == difference ? half : -1 - half;
    }

    /** The previous values of a column, and the columns below it. */
    private static final class Column {
        final int number;
        final @Nullable Column[] inner = new @Nullable Column[2 * SMALL + 2];
        double last;
        String text = "";

        Column(int number) {
            this.number = number;
        }
    }

    private static final class Columns {
        final Column top = new Column(0);
        int count = 1;

        /** Returns the column of element {@code i} of {@code parts}, or of its name. */
        Column below(Column column, int i, int parts, boolean name) {
            int place = 2 * (parts > SMALL ? SMALL : i) + (name ? 1 : 0);
            Column inner = column.inner[place];
            if (inner == null) {
                inner = new Column(count++);
                column.inner[place] = inner;
            }
            return inner;
        }
    }

    private static final class Writer {
        final Columns columns = new Columns();
        private final List<CompactCodec.Writer> streams = new ArrayList<>();
        private final Map<String, Integer> strings = new HashMap<>();

        private CompactCodec.Writer heads(Column column) {
            while (streams.size() < 2 * columns.count) {
                streams.add(new CompactCodec.Writer());
            }
            return streams.get(2 * column.number);
        }

        private CompactCodec.Writer rest(Column column) {
            return streams.get(2 * column.number + 1);
        }

        void value(Column column, JsonValue value) {
            CompactCodec.Writer heads = heads(column);
            switch (value) {
                case JsonObject object -> {
                    heads.head(CompactCodec.OBJECT, 32, CompactCodec.LONG_OBJECT, object.size());
                    for (int i = 0; i < object.size(); i++) {
                        string(columns.below(column, i, object.size(), true), object.name(i));
                        value(columns.below(column, i, object.size(), false), object.value(i));
                    }
                }
                case JsonArray array -> {
                    heads.head(CompactCodec.ARRAY, 32, CompactCodec.LONG_ARRAY, array.size());
                    for (int i = 0; i < array.size(); i++) {
                        value(columns.below(column, i, array.size(), false), array.get(i));
                    }
                }
                case JsonString string -> string(column, string.value());
                case JsonNumber number -> number(column, number.value());
                case JsonBoolean bool -> heads.put(bool.value() ? CompactCodec.TRUE : CompactCodec.FALSE);
                case JsonNull nothing -> heads.put(CompactCodec.NULL);
            }
        }

        private void number(Column column, double number) {
            if (number != Math.floor(number) || Math.abs(number) >= WHOLE) {
                heads(column).put(CompactCodec.DOUBLE);
                rest(column).bits(number);
                return;
            }
            heads(column).put(CompactCodec.POSITIVE);
            rest(column).varint(difference(number - column.last));
            column.last = number;
        }

        private void string(Column column, String text) {
            Integer known = strings.get(text);
            CompactCodec.Writer heads = heads(column);
            CompactCodec.Writer rest = rest(column);
            if (known != null) {
                heads.put(AGAIN);
                rest.varint(known);
                return;
            }
            strings.put(text, strings.size());
            double longer = difference(text.length() - column.text.length());
            heads.put(STRING + (int) Math.min(longer, LONGER));
            if (longer >= LONGER) {
                rest.varint(longer);
            }
            int most = Math.min(text.length(), column.text.length());
            int shared = 0;
            while (shared < most && text.charAt(shared) == column.text.charAt(shared)) {
                shared++;
            }
            column.text = text;
            rest.varint(shared);
            rest.text(text, shared);
        }

        byte[] toBytes() {
            CompactCodec.Writer all = new CompactCodec.Writer();
            all.varint(streams.size());
            for (CompactCodec.Writer stream : streams) {
                all.varint(stream.size());
            }
            for (CompactCodec.Writer stream : streams) {
                all.append(stream);
            }
            return all.toBytes();
        }
    }

    private static final class Reader {
        final Columns columns = new Columns();
        private final List<CompactCodec.Reader> streams = new ArrayList<>();
        private final List<String> strings = new ArrayList<>();

        Reader(byte[] bytes) throws ProtocolException {
            CompactCodec.Reader lengths = new CompactCodec.Reader(bytes);
            int[] starts = new int[lengths.count()];
            int length = 0;
            for (int i = 0; i < starts.length; i++) {
                starts[i] = length;
                length += lengths.count();
                if (length > bytes.length) {
                    throw new ProtocolException("column JSON is truncated at byte " + bytes.length);
                }
            }
            for (int start : starts) {
                CompactCodec.Reader stream = new CompactCodec.Reader(bytes);
                stream.at = lengths.at + start;
                streams.add(stream);
            }
        }

        /*
         * Streams have no end marker. Reading beyond the end of one yields bytes of the next, which is detected when
         * the value is encoded again.
         */
        private CompactCodec.Reader stream(int number) throws ProtocolException {
            if (number >= streams.size()) {
                throw new ProtocolException("column JSON has only " + streams.size() + " streams");
            }
            return streams.get(number);
        }

        JsonValue value(Column column, int levels) throws ProtocolException {
            CompactCodec.Reader heads = stream(2 * column.number);
            int head = heads.next();
            if (head >= CompactCodec.ARRAY && head < AGAIN || head == CompactCodec.LONG_ARRAY
                    || head == CompactCodec.LONG_OBJECT) {
                if (levels < 1) {
                    throw new ProtocolException("column JSON exceeds the maximum depth");
                }
                boolean array = head < CompactCodec.OBJECT || head == CompactCodec.LONG_ARRAY;
                int size = head >= AGAIN ? heads.count() : head & 0x1F;
                return array ? array(column, size, levels) : object(column, size, levels);
            }
            return switch (head) {
                case CompactCodec.NULL -> JsonNull.NULL;
                case CompactCodec.FALSE -> JsonBoolean.FALSE;
                case CompactCodec.TRUE -> JsonBoolean.TRUE;
                case CompactCodec.DOUBLE -> stream(2 * column.number + 1).number();
                case CompactCodec.POSITIVE -> whole(column);
                default -> new JsonString(string(column, head));
            };
        }

        private JsonArray array(Column column, int size, int levels) throws ProtocolException {
            List<JsonValue> values = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                values.add(value(columns.below(column, i, size, false), levels - 1));
            }
            return new JsonArray(values);
        }

        private JsonObject object(Column column, int size, int levels) throws ProtocolException {
            JsonObject.Builder object = JsonObject.builder();
            for (int i = 0; i < size; i++) {
                Column names = columns.below(column, i, size, true);
                String name = string(names, stream(2 * names.number).next());
                object.put(name, value(columns.below(column, i, size, false), levels - 1));
            }
            return object.build();
        }

        private JsonNumber whole(Column column) throws ProtocolException {
            column.last += signed(stream(2 * column.number + 1).varint());
            return new JsonNumber(column.last);
        }

        private String string(Column column, int head) throws ProtocolException {
            CompactCodec.Reader rest = stream(2 * column.number + 1);
            if (head == AGAIN) {
                double known = rest.varint();
                if (known < strings.size()) {
                    return strings.get((int) known);
                }
            }
            double longer = head - STRING == LONGER ? rest.varint() : head - STRING;
            double length = column.text.length() + signed(longer);
            double shared = rest.varint();
            if (head < STRING || head > STRING + LONGER || shared > Math.min(length, column.text.length())) {
                throw new ProtocolException("column JSON has an invalid string: type " + head + ", length " + length);
            }
            StringBuilder text = new StringBuilder().append(column.text, 0, (int) shared);
            while (text.length() < length) {
                rest.point(text);
            }
            column.text = text.toString();
            strings.add(column.text);
            return column.text;
        }
    }
}
