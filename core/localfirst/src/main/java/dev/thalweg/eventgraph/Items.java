package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.ByteSink;
import dev.thalweg.eventgraph.internal.ByteSource;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The inserted units of lists and tables: values with a JSON and a binary format.
 *
 * @param <T> the type of a unit; compared with {@code equals}
 */
final class Items<T> extends Units {
    /** The formats of a type of unit. */
    interface Form<T> {
        /** Returns the number that identifies the kind of events in files. */
        int mark();

        JsonValue write(T item);

        T read(JsonValue json) throws ProtocolException;

        void write(T item, ByteSink out);

        T read(ByteSource in) throws ProtocolException;
    }

    /* Buffers for more units than this are not reused. */
    private static final int MAX_REUSED = 256;

    private final Form<T> form;
    private final List<T> items = new ArrayList<>();
    /* The total size of the units that were read from bytes. */
    private int bytesRead;
    /* A buffer for repeated small writes. */
    private @Nullable ByteSink buffer;

    Items(Form<T> form) {
        this.form = form;
    }

    T get(int at) {
        return items.get(at);
    }

    void append(T item) {
        items.add(item);
        length++;
    }

    /** Returns the units that runs of the same document insert. */
    List<T> insertedBy(List<Batch> runs) {
        List<T> all = new ArrayList<>();
        runs.forEach(run -> all.addAll(sameType(run.inserted).items));
        return all;
    }

    @Override
    Items<T> none() {
        return new Items<>(form);
    }

    @SuppressWarnings("unchecked") // Units of one document have one type.
    private Items<T> sameType(Units other) {
        return (Items<T>) other;
    }

    @Override
    void append(Units source, int from, int count) {
        Items<T> other = sameType(source);
        for (int i = from; i < from + count; i++) {
            append(other.get(i));
        }
        bytesRead += count == other.length ? other.bytesRead : 0;
    }

    @Override
    void truncate(int count) {
        while (length > count) {
            items.remove(--length);
        }
    }

    @Override
    boolean same(int at, Units other, int otherAt, int count) {
        int i = 0;
        while (i < count && items.get(at + i).equals(sameType(other).get(otherAt + i))) {
            i++;
        }
        return i == count;
    }

    @Override
    String flaw(int from, int end) {
        return "";
    }

    @Override
    double memory() {
        double bytes = 0;
        if (bytesRead > 0) {
            bytes = 3.0 * bytesRead;
        } else {
            for (T item : items) {
                bytes += memory(form.write(item));
            }
        }
        return 100.0 * length + bytes;
    }

    private static double memory(JsonValue value) {
        return switch (value) {
            case JsonString text -> 40.0 + text.value().length();
            case JsonArray array -> {
                double sum = 40;
                for (JsonValue each : array.values()) {
                    sum += 8 + memory(each);
                }
                yield sum;
            }
            case JsonObject object -> {
                double sum = 40;
                for (int i = 0; i < object.size(); i++) {
                    sum += 40.0 + object.name(i).length() + memory(object.value(i));
                }
                yield sum;
            }
            case JsonNumber number -> 24;
            case JsonBoolean bool -> 0;
            case JsonNull nothing -> 0;
        };
    }

    @Override
    int mark() {
        return form.mark();
    }

    @Override
    void write(ByteSink out) {
        ByteSink bytes = buffer;
        if (bytes == null) {
            bytes = new ByteSink(bytesRead + 16);
            buffer = length < MAX_REUSED ? bytes : null;
        }
        bytes.clear();
        for (T item : items) {
            form.write(item, bytes);
        }
        CompressedBlock.writeBlock(out, bytes);
    }

    @Override
    void read(ByteSource in) throws ProtocolException {
        ByteSource units = CompressedBlock.readBlock(in);
        bytesRead += units.left();
        while (units.left() > 0) {
            append(form.read(units));
        }
    }
}
