package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import dev.thalweg.rules.Change;
import java.util.List;

/**
 * What a {@link RestoreRequest} would do.
 *
 * @param changes      in the order in which they would apply to the present state
 * @param omitted      describes each thing that differs and would not be restored
 * @param digest       stands for these two
 * @param recalculated the read-only columns, lists and texts of a link, which its hooks may change when the restore is
 *                     written, such as {@code form.total} or {@code form.lines.*.price}. Empty without changes
 */
public record RestorePreview(List<Change> changes, List<String> omitted, String digest, List<String> recalculated) {
    /** Copies the lists. */
    public RestorePreview {
        changes = List.copyOf(changes);
        omitted = List.copyOf(omitted);
        recalculated = List.copyOf(recalculated);
    }

    static RestorePreview read(JsonObject json) throws ProtocolException {
        return new RestorePreview(HistoryJson.list(json, "changes", StoredEdit::change),
                HistoryJson.strings(json, "omitted"), json.string("digest"),
                json.has("recalculated") ? HistoryJson.strings(json, "recalculated") : List.of());
    }
}
