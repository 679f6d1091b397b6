package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import dev.thalweg.rules.Change;
import java.util.List;

/**
 * What a {@link RestoreRequest} would do.
 *
 * @param changes in the order in which they would apply to the present state
 * @param omitted describes each thing that differs and would not be restored
 * @param digest  stands for all this
 */
public record RestorePreview(List<Change> changes, List<String> omitted, String digest) {
    /** Copies the lists. */
    public RestorePreview {
        changes = List.copyOf(changes);
        omitted = List.copyOf(omitted);
    }

    static RestorePreview read(JsonObject json) throws ProtocolException {
        return new RestorePreview(HistoryJson.list(json, "changes", StoredEdit::change),
                HistoryJson.strings(json, "omitted"), json.string("digest"));
    }
}
