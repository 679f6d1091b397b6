package dev.thalweg.replication.internal;

import dev.thalweg.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The user for whom a document is opened from a device. A stream records its owner as the user claim of a token. Without an
 * id, it belongs to anybody.
 */
public interface StoreUser {
    /** Opens the streams of all users, and changes no owner. */
    StoreUser ANY = new StoreUser() {};

    /**
     * Finds out who the user is, as far as that is needed to tell whose some streams are, and then runs a task.
     *
     * @param store has the streams. If the user stays unknown and it has only one, that one is assumed
     */
    default void identify(List<JsonObject> owners, @Nullable DeviceStore store, Runnable then) {
        then.run();
    }

    /** Returns whether a stream with an owner may be opened. */
    default boolean owns(JsonObject owner) {
        return true;
    }

    /** Returns whether an opening fails if it cannot apply a stored edit. Otherwise that edit becomes an unsent one. */
    default boolean needsAllEdits() {
        return false;
    }

    /** Returns the owner to record, or null while the user is unknown. */
    default @Nullable JsonObject owner() {
        return null;
    }
}
