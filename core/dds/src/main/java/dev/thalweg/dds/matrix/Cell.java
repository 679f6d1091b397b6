package dev.thalweg.dds.matrix;

import dev.thalweg.json.JsonValue;
import org.jspecify.annotations.Nullable;

/** A cell with pending writes, or with a recent write that protects it. Other cells are stored as their value. */
final class Cell {
    /** The sequenced value. */
    @Nullable
    JsonValue value;
    /** The newest pending write. If it is lost, all older ones are. */
    @Nullable
    Write newest;
    /** The client whose write was accepted last, while the first writer wins and some client may not have seen it. */
    @Nullable
    String writer;
    /** The sequence number of that write. */
    int writtenAt;

    @Nullable
    JsonValue shown() {
        return newest == null || newest.lost ? value : newest.value;
    }

    /** Returns the newest pending write of a value, or null. */
    @Nullable
    ShownValue pendingValue(@Nullable JsonValue wanted) {
        for (Write write = newest; write != null; write = write.older) {
            if (wanted != null && wanted.equals(write.value)) {
                return new ShownValue(wanted, write);
            }
        }
        return null;
    }

    void add(Write write) {
        write.older = newest;
        if (newest != null) {
            newest.newer = write;
        }
        newest = write;
    }

    void remove(Write write) {
        if (write.newer != null) {
            write.newer.older = write.older;
        } else {
            newest = write.older;
        }
        if (write.older != null) {
            write.older.newer = write.newer;
        }
        write.older = null;
        write.newer = null;
    }

    /** Removes a sequenced write. Older ones will not be sequenced any more. */
    void acknowledge(Write write) {
        write.older = null;
        write.restores = null;
        remove(write);
    }

    /** Returns whether a write is accepted while the first writer wins. */
    boolean accepts(String clientId, int reference) {
        return writer == null || reference >= writtenAt || writer.equals(clientId);
    }

    /** Notes the value of another client below a pending write, or for null below all. */
    void hide(@Nullable JsonValue theirs, @Nullable Write first) {
        Write end = first == null ? null : first.older;
        for (Write write = newest; write != null && write != end; write = write.older) {
            if (write.yields() || write.older == end) {
                write.hidden = new ShownValue(theirs, null);
            }
        }
    }

    void losePendingWrites() {
        for (Write write = newest; write != null && !write.lost; write = write.older) {
            write.lost = true;
        }
    }
}
