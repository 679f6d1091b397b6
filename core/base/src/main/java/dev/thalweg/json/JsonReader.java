package dev.thalweg.json;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON text from left to right: tokens, whole values or unparsed text. Rejects the same texts as JavaScript's
 * {@code JSON.parse}; the error contains the offset. Usage:
 *
 * <pre>{@code
 * reader.beginObject();
 * for (String name = reader.nextName(); name != null; name = reader.nextName()) {
 *     switch (name) {
 *         case "type" -> type = reader.string();
 *         default -> reader.skip();
 *     }
 * }
 * }</pre>
 */
public final class JsonReader {
    private static final JsonValue[] NO_VALUES = {};
    /* An int holds every number with this many digits. */
    private static final int INT_DIGITS = 9;
    /* The most frequent numbers by far: kinds, versions and indexes into tables. */
    private static final JsonNumber[] DIGITS = new JsonNumber[10];

    static {
        for (int i = 0; i < DIGITS.length; i++) {
            DIGITS[i] = new JsonNumber(i);
        }
    }

    private final String text;
    private final int length;
    private final int maxDepth;
    private int offset;
    private int depth;
    /* The greatest depth so far. */
    private int deepest;
    /* Whether no member or element of the innermost open object or array has been read yet. */
    private boolean first;
    /* The elements of all arrays that value() is reading, those of the innermost last. */
    private JsonValue[] elements = NO_VALUES;
    private int elementCount;
    /* Reused for all strings with escapes. */
    private @Nullable StringBuilder unescaped;

    /**
     * Creates a reader at the beginning of a text.
     *
     * @throws ProtocolException if the text is longer than the limit
     */
    public JsonReader(String text, JsonLimits limits) throws ProtocolException {
        if (text.length() > limits.maxLength()) {
            throw new ProtocolException(
                    "JSON text of " + text.length() + " characters, the limit is " + limits.maxLength());
        }
        this.text = text;
        this.length = text.length();
        this.maxDepth = limits.maxDepth();
    }

    /** Returns the first character of the next value or closing bracket, or 0 at the end of the text. */
    public char peek() {
        for (; offset < length; offset++) {
            char c = text.charAt(offset);
            if (c > ' ' || c != ' ' && c != '\n' && c != '\r' && c != '\t') {
                return c;
            }
        }
        return 0;
    }

    /** Returns whether the next value is null, without reading it. */
    public boolean atNull() {
        return peek() == 'n';
    }

    /** Reads the start of an object. */
    public void beginObject() throws ProtocolException {
        begin('{', "an object");
    }

    /** Reads the start of an array. */
    public void beginArray() throws ProtocolException {
        begin('[', "an array");
    }

    /**
     * Reads the name of the next member, whose value must be read next. Returns null and leaves the object at its end.
     */
    public @Nullable String nextName() throws ProtocolException {
        return nextName("");
    }

    private @Nullable String nextName(String likely) throws ProtocolException {
        if (!next('}')) {
            return null;
        }
        String name = string(likely);
        if (peek() != ':') {
            throw unexpected("a colon");
        }
        offset++;
        return name;
    }

    /** Returns whether the array has another element, which must be read next. Otherwise leaves the array. */
    public boolean nextElement() throws ProtocolException {
        return next(']');
    }

    /** Reads a string. */
    public String string() throws ProtocolException {
        return string("");
    }

    /* Returns the likely string itself, instead of a copy, if the text has it without escapes. */
    private String string(String likely) throws ProtocolException {
        if (peek() != '"') {
            throw unexpected("a string");
        }
        int start = ++offset;
        if (!skipPlain()) {
            return escapedString(start);
        }
        int end = offset++;
        return end - start == likely.length() && text.startsWith(likely, start) ? likely : text.substring(start, end);
    }

    /** Reads a number. */
    public double number() throws ProtocolException {
        char c = peek();
        int start = offset;
        // Most numbers are small integers, which are checked and converted in one pass.
        int whole = 0;
        int at = start;
        while (c >= '0' && c <= '9' && at - start < INT_DIGITS) {
            whole = whole * 10 + (c - '0');
            c = ++at < length ? text.charAt(at) : 0;
            if (c == ',' || c == ']' || c == '}') {
                offset = at;
                return whole;
            }
            if (whole == 0) {
                break;
            }
        }
        skipNumber();
        return JsonNumbers.parse(text, start, offset);
    }

    /**
     * Reads an integer between {@code min} and {@code max}, both inclusive.
     *
     * @param what the name of the value for the error message
     */
    public int integer(String what, int min, int max) throws ProtocolException {
        char c = peek();
        if (c != '-' && (c < '0' || c > '9')) {
            throw unexpected("a number for " + what);
        }
        double number = number();
        if (number < min || number > max || number != (int) number) {
            throw new ProtocolException(what + " must be a whole number from " + min + " to " + max + ", was "
                    + JsonNumbers.toString(number));
        }
        return (int) number;
    }

    /** Reads true or false. */
    public boolean bool() throws ProtocolException {
        if (peek() == 't') {
            literal("true");
            return true;
        }
        literal("false");
        return false;
    }

    /** Reads a string or null. */
    public @Nullable String stringOrNull() throws ProtocolException {
        if (atNull()) {
            literal("null");
            return null;
        }
        return string();
    }

    /** Reads any value. */
    public JsonValue value() throws ProtocolException {
        return value(JsonNull.NULL);
    }

    /** Reads the value at an offset, which may share names and strings with a similar one. Not API. */
    public JsonValue valueAt(int start, JsonValue similar) throws ProtocolException {
        offset = start;
        return value(similar);
    }

    /** Returns the offset after what has been read. Not API. */
    public int offset() {
        return offset;
    }

    /* The similar value has been read before, and is likely to have the same names and strings, which are then shared. */
    private JsonValue value(JsonValue similar) throws ProtocolException {
        return switch (peek()) {
            case '{' -> {
                JsonObject read = object(similar instanceof JsonObject object ? object : JsonObject.EMPTY);
                // This spares a received operation the check of its depth. The empty object is shared.
                if (read.size() > 0) {
                    read.depthBound = deepest;
                }
                yield read;
            }
            case '[' -> array(similar instanceof JsonArray array ? array : JsonArray.EMPTY);
            case '"' -> {
                String likely = similar instanceof JsonString string ? string.value() : "";
                String read = string(likely);
                yield similar instanceof JsonString && read.equals(likely) ? similar : new JsonString(read);
            }
            case 't', 'f' -> JsonValue.of(bool());
            case 'n' -> {
                literal("null");
                yield JsonNull.NULL;
            }
            default -> {
                double number = number();
                yield number >= 0 && number < DIGITS.length && number == (int) number ? DIGITS[(int) number]
                        : new JsonNumber(number);
            }
        };
    }

    /** Skips a value, but checks its syntax. */
    public void skip() throws ProtocolException {
        switch (peek()) {
            case '{' -> {
                beginObject();
                while (nextName() != null) {
                    skip();
                }
            }
            case '[' -> {
                beginArray();
                while (nextElement()) {
                    skip();
                }
            }
            case '"' -> skipString();
            case 't' -> literal("true");
            case 'f' -> literal("false");
            case 'n' -> literal("null");
            default -> skipNumber();
        }
    }

    /** Reads a value as unparsed text. */
    public RawJson raw() throws ProtocolException {
        skipSpace();
        int start = offset;
        skip();
        return new RawJson(text.substring(start, offset));
    }

    /** Requires that only white space is left. */
    public void end() throws ProtocolException {
        skipSpace();
        if (offset < length) {
            throw unexpected("the end of the text");
        }
    }

    /* An object with the same names in the same order as the similar one shares them with it. */
    private JsonObject object(JsonObject similar) throws ProtocolException {
        beginObject();
        int size = similar.size();
        JsonValue[] values = size == 0 ? NO_VALUES : new JsonValue[size];
        int count = 0;
        String name;
        while ((name = nextName(count < size ? similar.name(count) : "")) != null && count < size
                && name.equals(similar.name(count))) {
            values[count] = value(similar.value(count));
            count++;
        }
        if (name == null && count == size) {
            return similar.withValues(values);
        }
        JsonObject.Builder builder = JsonObject.builder();
        for (int i = 0; i < count; i++) {
            builder.put(similar.name(i), values[i]);
        }
        for (JsonValue previous = JsonNull.NULL; name != null; name = nextName()) {
            previous = value(previous);
            builder.put(name, previous);
        }
        return builder.build();
    }

    private JsonArray array(JsonArray similar) throws ProtocolException {
        beginArray();
        int from = elementCount;
        JsonValue lastObject = JsonNull.NULL;
        while (nextElement()) {
            int index = elementCount - from;
            JsonValue element = value(
                    lastObject == JsonNull.NULL && index < similar.size() ? similar.get(index) : lastObject);
            if (element instanceof JsonObject) {
                lastObject = element;
            }
            if (elementCount == elements.length) {
                elements = Arrays.copyOf(elements, 2 * elementCount + 8);
            }
            elements[elementCount++] = element;
        }
        int to = elementCount;
        elementCount = from;
        return from == to ? JsonArray.EMPTY : new JsonArray(List.of(Arrays.copyOfRange(elements, from, to)));
    }

    private void begin(char bracket, String wanted) throws ProtocolException {
        if (peek() != bracket) {
            throw unexpected(wanted);
        }
        if (++depth > maxDepth) {
            throw new ProtocolException(
                    "JSON nested " + depth + " deep at offset " + offset + ", the limit is " + maxDepth);
        }
        deepest = Math.max(deepest, depth);
        offset++;
        first = true;
    }

    private boolean next(char closing) throws ProtocolException {
        char c = peek();
        if (c == closing) {
            offset++;
            depth--;
            first = false;
            return false;
        }
        if (first) {
            first = false;
            return true;
        }
        if (c != ',') {
            throw unexpected("a comma or " + closing);
        }
        offset++;
        return true;
    }

    /* Reads the rest of a string from its first escape, or returns null if the platform leaves that to this class. */
    private @Nullable String decoded(int start) {
        int end = JsonEscapes.stringEnd(text, offset);
        String value = end < 0 ? null : JsonEscapes.decode(text.substring(start - 1, end + 1));
        if (value != null) {
            offset = end + 1;
        }
        return value;
    }

    private String escapedString(int start) throws ProtocolException {
        String decoded = decoded(start);
        if (decoded != null) {
            return decoded;
        }
        StringBuilder builder = unescaped;
        if (builder == null) {
            // Has room for the text before the first escape, which is often the line break at the end.
            builder = new StringBuilder(offset - start + 16);
            unescaped = builder;
        }
        builder.setLength(0);
        int from = start;
        do {
            builder.append(text, from, offset++);
            builder.append(escape());
            from = offset;
        } while (!skipPlain());
        builder.append(text, from, offset++);
        return builder.toString();
    }

    private void skipString() throws ProtocolException {
        int start = ++offset;
        if (!skipPlain() && decoded(start) != null) {
            return;
        }
        while (!skipPlain()) {
            offset++;
            escape();
        }
        offset++;
    }

    /* Moves to the next quote or backslash of a string, and returns whether it is the quote. */
    private boolean skipPlain() throws ProtocolException {
        offset = JsonEscapes.plainEnd(text, offset);
        if (offset == length) {
            throw unexpected("the end of a string");
        }
        char c = text.charAt(offset);
        if (c < ' ') {
            throw unexpected("an escaped control character");
        }
        return c == '"';
    }

    private char escape() throws ProtocolException {
        if (offset >= length) {
            throw unexpected("an escape");
        }
        char c = text.charAt(offset++);
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'n' -> '\n';
            case 't' -> '\t';
            case 'r' -> '\r';
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'u' -> unicode();
            default -> {
                offset--;
                throw unexpected("a valid escape");
            }
        };
    }

    private char unicode() throws ProtocolException {
        int code = 0;
        for (int i = 0; i < 4; i++) {
            int digit = offset < length ? hex(text.charAt(offset)) : -1;
            if (digit < 0) {
                throw unexpected("four hexadecimal digits");
            }
            code = code << 4 | digit;
            offset++;
        }
        return (char) code;
    }

    private static int hex(char c) {
        if (c >= '0' && c <= '9') {
            return c - '0';
        }
        if (c >= 'a' && c <= 'f') {
            return c - 'a' + 10;
        }
        return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
    }

    private void skipNumber() throws ProtocolException {
        if (offset < length && text.charAt(offset) == '-') {
            offset++;
        }
        if (offset < length && text.charAt(offset) == '0') {
            offset++;
        } else {
            digits();
        }
        if (offset < length && text.charAt(offset) == '.') {
            offset++;
            digits();
        }
        if (offset < length && (text.charAt(offset) == 'e' || text.charAt(offset) == 'E')) {
            offset++;
            if (offset < length && (text.charAt(offset) == '+' || text.charAt(offset) == '-')) {
                offset++;
            }
            digits();
        }
    }

    private void digits() throws ProtocolException {
        int start = offset;
        while (offset < length && text.charAt(offset) >= '0' && text.charAt(offset) <= '9') {
            offset++;
        }
        if (offset == start) {
            throw unexpected("a digit");
        }
    }

    private void literal(String literal) throws ProtocolException {
        if (!text.startsWith(literal, offset)) {
            throw unexpected("a value");
        }
        offset += literal.length();
    }

    private void skipSpace() {
        var _ = peek();
    }

    private ProtocolException unexpected(String wanted) {
        String found = offset < length ? "'" + text.charAt(offset) + "'" : "the end";
        return new ProtocolException("JSON: expected " + wanted + " at offset " + offset + ", found " + found);
    }
}
