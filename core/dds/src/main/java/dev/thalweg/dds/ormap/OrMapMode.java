package dev.thalweg.dds.ormap;

import dev.thalweg.crdt.HidingMap;
import dev.thalweg.crdt.LWWRegister;
import dev.thalweg.crdt.PNCounter;
import dev.thalweg.dds.ormap.internal.OrMapValue;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** The kind of the values of a map. It cannot be changed. */
public enum OrMapMode {
    /** A counter that supports increments and decrements. */
    TALLY("tally"),
    /** Any JSON value. The last write wins. */
    REGISTER("register");

    private final String word;

    OrMapMode(String word) {
        this.word = word;
    }

    /** Returns the name in summaries. */
    public String word() {
        return word;
    }

    /** Returns an empty map. Not API. */
    public HidingMap<OrMapValue> empty() {
        return HidingMap.of(this::read);
    }

    /* Timestamps are sequence numbers. */
    private OrMapValue read(JsonValue json, String what) throws ProtocolException {
        return switch (this) {
            case TALLY -> new OrMapValue.Tally(PNCounter.read(json, what));
            case REGISTER -> new OrMapValue.Register(LWWRegister.until(Integer.MAX_VALUE).read(json, what));
        };
    }
}
