package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;

/**
 * A user in the history of a document, as their token has named them.
 *
 * @param id   empty if the token had none
 * @param name empty if the token had none
 */
public record Author(String id, String name) {
    /** Reads an author in a response of the service. */
    public static Author read(JsonObject json) throws ProtocolException {
        return new Author(json.string("id"), json.string("name"));
    }
}
