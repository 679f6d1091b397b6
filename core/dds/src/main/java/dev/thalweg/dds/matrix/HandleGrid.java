package dev.thalweg.dds.matrix;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * Values by the handles of their row and column, as five levels of arrays in Z-order. The bits of both handles are
 * interleaved, those of the row at the odd places. The upper 32 bits are the index in the outermost array, and each byte
 * of the lower ones is the index in another level. Null stands for what is empty, and arrays may end early.
 */
final class HandleGrid {
    /** Receives values. */
    @FunctionalInterface
    interface Visitor {
        void visit(int row, int column, JsonValue value) throws ProtocolException;
    }

    private static final String WHAT = "the cells of a matrix";
    private static final int LEVELS = 4;
    private static final int FANOUT = 256;

    /* The elements are nodes above the last level, and values in it. */
    private static final class Node {
        final List<Object> elements = new ArrayList<>();

        Object get(int index) {
            while (elements.size() <= index) {
                elements.add(JsonNull.NULL);
            }
            return elements.get(index);
        }

        Node child(int index) {
            if (get(index) instanceof Node child) {
                return child;
            }
            Node child = new Node();
            elements.set(index, child);
            return child;
        }

        JsonArray toJson() {
            List<JsonValue> values = new ArrayList<>(elements.size());
            for (Object element : elements) {
                values.add(element instanceof Node child ? child.toJson() : (JsonValue) element);
            }
            return new JsonArray(values);
        }
    }

    private final Node root = new Node();

    void put(int row, int column, JsonValue value) {
        int low = spread(row) << 1 | spread(column);
        Node leaf = root.child(spread(row >>> 16) << 1 | spread(column >>> 16)).child(low >>> 24)
                .child(low >>> 16 & 255).child(low >>> 8 & 255);
        var _ = leaf.get(low & 255);
        leaf.elements.set(low & 255, value);
    }

    JsonArray toJson() {
        var _ = root.get(0);
        return root.toJson();
    }

    /** Reads a grid from its text, so that its arrays and values are never all in memory. */
    static void read(JsonReader reader, Visitor visitor) throws ProtocolException {
        beginArray(reader, WHAT);
        for (int i = 0; reader.nextElement(); i++) {
            read(reader, LEVELS, gather(i >>> 1), gather(i), visitor);
        }
    }

    /** Reads the start of an array, or throws an exception that names what is there instead. */
    static void beginArray(JsonReader reader, String what) throws ProtocolException {
        if (reader.peek() != '[') {
            throw JsonCasts.unexpected(reader.value(), what, "an array");
        }
        reader.beginArray();
    }

    /* The row and the column have the bits that the levels above determine. */
    private static void read(JsonReader reader, int levels, int row, int column, Visitor visitor)
            throws ProtocolException {
        if (reader.atNull()) {
            reader.skip();
            return;
        }
        beginArray(reader, WHAT);
        int count = 0;
        for (; reader.nextElement(); count++) {
            int nextRow = row << 4 | gather(count >>> 1);
            int nextColumn = column << 4 | gather(count);
            char first = reader.peek();
            if (first == 'n' || count >= FANOUT) {
                reader.skip();
            } else if (levels > 1) {
                read(reader, levels - 1, nextRow, nextColumn, visitor);
            } else if (first >= '0' && first <= '9') {
                // A row stores only the double, so the JVM can leave out an object that is created here.
                visitor.visit(nextRow, nextColumn, new JsonNumber(reader.number()));
            } else {
                visitor.visit(nextRow, nextColumn, reader.value());
            }
        }
        if (count > FANOUT) {
            throw new ProtocolException("an array of cells has " + count + " elements, the limit is " + FANOUT);
        }
    }

    /* Moves the lower 16 bits to the even places. */
    private static int spread(int value) {
        int bits = value & 0xffff;
        bits = (bits | bits << 8) & 0x00ff00ff;
        bits = (bits | bits << 4) & 0x0f0f0f0f;
        bits = (bits | bits << 2) & 0x33333333;
        return (bits | bits << 1) & 0x55555555;
    }

    /* The inverse of spread. */
    private static int gather(int value) {
        int bits = value & 0x55555555;
        bits = (bits | bits >>> 1) & 0x33333333;
        bits = (bits | bits >>> 2) & 0x0f0f0f0f;
        bits = (bits | bits >>> 4) & 0x00ff00ff;
        return (bits | bits >>> 8) & 0xffff;
    }
}
