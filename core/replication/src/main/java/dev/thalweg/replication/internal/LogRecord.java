package dev.thalweg.replication.internal;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.Arrays;

/** A record or snapshot of a {@link DocumentLog}: one line of JSON, followed by the contents. */
public final class LogRecord {
    /** The state of the document after this record. */
    public final StoredState state;
    /** The contents, in the format of the kind of document; may be empty. */
    public final byte[] contents;
    /** A random id that the log got with its first record. */
    final String log;
    /** The number of bytes. */
    final int size;

    /**
     * Decodes a record.
     *
     * @throws ProtocolException if the bytes are something else
     */
    public LogRecord(byte[] bytes) throws ProtocolException {
        size = bytes.length;
        int end = 0;
        while (end < bytes.length && bytes[end] != '\n') {
            end++;
        }
        JsonObject json = JsonCasts.object(JsonValue.parse(Utf8.decode(Arrays.copyOfRange(bytes, 0, end))), "a record");
        log = json.string("log");
        state = StoredState.read(json);
        // TeaVM copies a range byte by byte, but an array at once.
        contents = new byte[Math.max(0, bytes.length - end - 1)];
        System.arraycopy(bytes, bytes.length - contents.length, contents, 0, contents.length);
    }

    /** Encodes a record. */
    public static byte[] encode(String log, StoredState state, byte[] contents) {
        byte[] line = Utf8.encode(state.toJson(log).toJson() + "\n");
        byte[] bytes = Arrays.copyOf(line, line.length + contents.length);
        System.arraycopy(contents, 0, bytes, line.length, contents.length);
        return bytes;
    }
}
