package dev.thalweg.restore.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import java.util.ArrayList;
import java.util.List;

/** What a restore leaves out. The sentences are for developers, and pages choose their own by the keys. */
public final class Omissions {
    /** The key for a field, a list or a text that stays as it is. */
    public static final String KEPT = "historyKept";
    /** The key for what has been restored, but not exactly. */
    public static final String INEXACT = "historyOmitted";

    private Omissions() {}

    /** Returns that of a linked text, with a reason that follows "which". */
    public static Reason text(String part, String reason) {
        return Reason.of(part + ": the linked text, which " + reason, KEPT, part);
    }

    static Reason comments(String part) {
        return Reasons.commentsNotRestored(part);
    }

    /** @param where follows the name of the part in the sentence */
    static Reason inexact(String part, String where, String what) {
        return Reason.of(part + where + ": " + what, INEXACT, part);
    }

    /** Adds the members {@code omitted} and {@code omissions} to a response. */
    public static JsonObject.Builder put(JsonObject.Builder response, List<Reason> omitted) {
        List<String> sentences = new ArrayList<>();
        List<JsonValue> keys = new ArrayList<>();
        for (Reason each : omitted) {
            sentences.add(each.sentence());
            keys.add(each.labels());
        }
        return response.put("omitted", JsonArray.ofStrings(sentences)).put("omissions", new JsonArray(keys));
    }
}
