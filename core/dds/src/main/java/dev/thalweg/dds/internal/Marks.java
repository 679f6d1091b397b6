package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;

/** What the envelope of an operation says about how it was made. The members are specified in {@code late-edits.md}. */
public final class Marks {
    /** A user has entered the value in a form. */
    public static final String FORM = "form";
    /** A removal that was returned has been made again. */
    public static final String REPEATED = "repeated";
    /** An undo or a redo writes the value of an edit that was still pending. */
    public static final String AGAIN = "again";
    /** A link has computed the value: from an edit of the user with this id, or for {@code true} in a read-only column. */
    public static final String DERIVED = "derived";
    /** The identifier of a node that the edit is about, as a comment is. */
    public static final String ABOUT_NODE = "aboutNode";
    /** The path of a text that the edit is about. */
    public static final String ABOUT_TEXT = "aboutText";
    /** The code with which the operation is returned. Only stores have it. */
    public static final String LATE = "late";

    /** The marks of a form's write. */
    public static final JsonObject OF_FORM = JsonObject.of(FORM, JsonValue.of(true));

    private Marks() {}

    /** Returns those of an edit about a node, or else about a text. Both can be empty. */
    public static JsonObject about(String identifier, String path) {
        return !identifier.isEmpty() ? JsonObject.of(ABOUT_NODE, JsonValue.of(identifier))
                : path.isEmpty() ? JsonObject.EMPTY : JsonObject.of(ABOUT_TEXT, JsonValue.of(path));
    }
}
