package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.eventgraph.internal.JsonBytes;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content that was saved in a file beside its events: the elements of a list, or the rows of a table sorted by id.
 * Each is decoded on access, so that large files open fast.
 */
final class SavedSnapshot {
    private final ByteSource in;
    private final IntList starts;

    /**
     * Reads the positions of all elements or rows.
     *
     * @throws ProtocolException if the data is incomplete
     */
    SavedSnapshot(ByteSource in) throws ProtocolException {
        this.in = in;
        int count = in.number("the number of saved elements", in.left());
        starts = new IntList(count);
        for (int i = 0; i < count; i++) {
            starts.add(in.skip(in.number("the length of a saved element", in.left()), "a saved element"));
        }
    }

    static void write(List<JsonValue> values, ByteSink out) {
        ByteSink item = new ByteSink(64);
        out.number(values.size());
        for (JsonValue value : values) {
            JsonBytes.write(value, item);
            add(item, out);
        }
    }

    static void write(Map<String, JsonObject> rows, ByteSink out) {
        ByteSink item = new ByteSink(64);
        out.number(rows.size());
        rows.forEach((name, values) -> {
            JsonBytes.write(name, item);
            JsonBytes.write(values, item);
            add(item, out);
        });
    }

    private static void add(ByteSink item, ByteSink out) {
        out.number(item.size());
        out.addAll(item);
        item.clear();
    }

    int size() {
        return starts.size();
    }

    private interface Reader<T> {
        T read(ByteSource item) throws ProtocolException;
    }

    private <T> T read(int at, Reader<T> reader) {
        int start = starts.get(at);
        try {
            return reader.read(in.part(start, in.bytes().length - start));
        } catch (ProtocolException e) {
            throw new IllegalStateException("the file that this document was loaded from is damaged: " + e.getMessage(),
                    e);
        }
    }

    /** Returns an element of a list. */
    JsonValue value(int index) {
        return read(index, JsonBytes::read);
    }

    List<JsonValue> values() {
        List<JsonValue> values = new ArrayList<>(size());
        for (int i = 0; i < size(); i++) {
            values.add(value(i));
        }
        return values;
    }

    private JsonObject columns(int row) {
        return read(row, item -> {
            JsonBytes.readText(item);
            return JsonBytes.readColumns(item);
        });
    }

    /** Returns a row of a table, or null if there is none with this id. */
    @Nullable
    JsonObject row(String name) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = read(middle, JsonBytes::readText).compareTo(name);
            if (order == 0) {
                return columns(middle);
            }
            if (order < 0) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return null;
    }

    Map<String, JsonObject> rows() {
        Map<String, JsonObject> rows = new TreeMap<>();
        for (int i = 0; i < size(); i++) {
            rows.put(read(i, JsonBytes::readText), columns(i));
        }
        return rows;
    }
}
