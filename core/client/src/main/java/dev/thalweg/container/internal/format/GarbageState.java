package dev.thalweg.container.internal.format;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a summary says about the structures and attachments that nothing refers to. Clients do not keep it current,
 * so it holds only for the summary that it was written for. After a summary of a client, all times start anew.
 *
 * @param since    for each id, since when nothing has referred to it, in milliseconds since 1970
 * @param complete whether the document was searched in the state of the summary; otherwise it may have more
 */
/*
 * The blob `gc/unreferenced` is {"sequenceNumber": N, "since": {ID: MILLISECONDS}, "complete": BOOLEAN}. A client drops
 * it, or copies it with a number that is not that of its summary.
 */
public record GarbageState(Map<String, Double> since, boolean complete) {
    /** The folder in the root of a summary. */
    public static final String FOLDER = "gc";
    /** The blob in that folder. Fluid's clients read only those whose names begin with underscores. */
    public static final String BLOB = "unreferenced";

    /**
     * Decodes the blob. One that is missing, invalid or copied from another summary says nothing, which only delays
     * removals.
     *
     * @param sequenceNumber that of the summary
     */
    public static GarbageState read(@Nullable String text, int sequenceNumber) {
        Map<String, Double> since = new LinkedHashMap<>();
        try {
            JsonObject json = JsonCasts.object(JsonValue.parse(text == null ? "{}" : text), BLOB);
            var _ = json.integer("sequenceNumber", sequenceNumber, sequenceNumber);
            JsonObject times = json.object("since");
            for (int i = 0; i < times.size(); i++) {
                since.put(times.name(i), JsonCasts.number(times.value(i), times.name(i)));
            }
            return new GarbageState(since, json.optionalBool("complete", false));
        } catch (ProtocolException e) {
            return new GarbageState(Map.of(), false);
        }
    }

    /** Returns the content of the blob for the summary at a sequence number. */
    public String write(int sequenceNumber) {
        JsonObject.Builder times = JsonObject.builder();
        since.forEach((id, time) -> times.put(id, JsonValue.of(time.doubleValue())));
        return JsonObject.builder().put("sequenceNumber", sequenceNumber).put("since", times.build())
                .put("complete", complete).build().toJson();
    }

    /** Returns whether a collection would change the state, which is assumed if that is not complete. */
    public boolean due(double now, double afterMillis) {
        return !complete || since.values().stream().anyMatch(time -> time + afterMillis <= now);
    }
}
