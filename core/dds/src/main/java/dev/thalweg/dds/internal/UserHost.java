package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonObject;

/** A host of a channel that knows who edits it. */
public interface UserHost {
    /** Returns the user claim of the latest token. It is empty if that is unknown. */
    JsonObject user();

    /** Returns whether the token is known to allow more than suggestions in this channel. */
    boolean mayEdit();
}
