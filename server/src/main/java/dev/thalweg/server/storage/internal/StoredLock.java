package dev.thalweg.server.storage.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a document in the store.
 *
 * @param at the sequence number at which the document was locked, or -1 if it is not
 * @param except the parts that can still be edited, sorted
 */
/*
 * It is in the checkpoint. So it is written atomically with the messages before it and only by the owner of the
 * document, and every store, backup and copy has it.
 */
public record StoredLock(int at, List<String> except) {
    /** The state of a document that is not locked. */
    public static final StoredLock NONE = new StoredLock(-1, List.of());
    private static final String AT = "lockedAt";
    private static final String EXCEPT = "lockedExcept";

    public StoredLock {
        except = except.stream().distinct().sorted().toList();
    }

    /** Returns the lock of a document, or {@link #NONE}, also if it does not exist. */
    public static StoredLock of(DocumentStore.@Nullable Header header) throws ProtocolException {
        String checkpoint = header == null ? null : header.checkpoint();
        return checkpoint == null ? NONE
                : read(JsonCasts.object(JsonValue.parse(checkpoint), "checkpoint"), Integer.MAX_VALUE);
    }

    /**
     * Returns the lock in a checkpoint or an export.
     *
     * @param last the highest sequence number that it can have
     */
    public static StoredLock read(JsonObject json, int last) throws ProtocolException {
        int at = json.optionalInteger(AT, 0, last, -1);
        return at < 0 ? NONE : new StoredLock(at, json.optionalArray(EXCEPT).strings());
    }

    /** Returns whether the document is locked. */
    public boolean locked() {
        return at >= 0;
    }

    /** Returns a copy of an object with the members that stand for this lock. */
    public JsonObject addTo(JsonObject json) {
        JsonObject locked = locked() ? json.with(AT, JsonValue.of(at)) : json;
        return except.isEmpty() ? locked : locked.with(EXCEPT, JsonArray.ofStrings(except));
    }
}
