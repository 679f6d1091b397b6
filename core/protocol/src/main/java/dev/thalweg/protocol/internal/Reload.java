package dev.thalweg.protocol.internal;

import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.SequencedMessage;

/**
 * The contents of the noops with which the service tells clients that it has changed content in the history, so that what
 * they have loaded earlier differs from it. See {@code docs/specifications/storage.md}.
 */
public final class Reload {
    /** Edits would have other effects in the earlier state. */
    public static final String REQUIRED = "{\"reload\":\"required\"}";
    /** The earlier state only shows other names. */
    public static final String OPTIONAL = "{\"reload\":\"optional\"}";

    private Reload() {}

    /** Returns whether a noop is from the service and has some contents. */
    public static boolean is(SequencedMessage noop, String contents) {
        RawJson actual = noop.contents();
        return noop.clientId() == null && actual != null && actual.text().equals(contents);
    }
}
