package dev.thalweg.wire.internal;

import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;

/** Reads the arguments of an event, which is an array that starts with the name. Additional arguments are ignored. */
final class EventReader {
    private final JsonReader reader;
    private final String name;

    EventReader(JsonReader reader) throws ProtocolException {
        this.reader = reader;
        reader.beginArray();
        if (!reader.nextElement()) {
            throw new ProtocolException("an event without a name");
        }
        name = reader.string();
    }

    String name() {
        return name;
    }

    /** Returns the reader, positioned at the next argument. */
    JsonReader next(String what) throws ProtocolException {
        if (!reader.nextElement()) {
            throw new ProtocolException(name + " lacks " + what);
        }
        return reader;
    }

    /** Skips the remaining arguments. */
    void end() throws ProtocolException {
        while (reader.nextElement()) {
            reader.skip();
        }
        reader.end();
    }
}
