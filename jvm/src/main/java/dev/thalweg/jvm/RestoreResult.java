package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.util.List;

/**
 * What {@link ThalwegClient#restore(String, int)} has done.
 *
 * @param sequenceNumber a point that includes its edit
 * @param omitted        describes each thing that differs and was not restored
 */
public record RestoreResult(int sequenceNumber, List<String> omitted) {
    /** Copies the list. */
    public RestoreResult {
        omitted = List.copyOf(omitted);
    }

    static RestoreResult read(JsonObject json) throws ProtocolException {
        return new RestoreResult(HistoryJson.point(json, "sequenceNumber"), HistoryJson.strings(json, "omitted"));
    }
}
