package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import dev.thalweg.rules.Change;
import java.util.List;

/**
 * What a {@link RevertRequest} would do.
 *
 * @param changes      in the order in which they would apply to the present state
 * @param omitted      describes each thing that would not be taken back
 * @param kept         the later changes that have set a field, a format or a place, which therefore stays
 * @param discarded    the later work that would go with a row. The value {@code after} is what its place has now
 * @param recalculated see {@link RestorePreview#recalculated}
 * @param digest       stands for all this, except positions and indexes
 */
public record RevertPreview(List<Change> changes, List<String> omitted, List<LaterChange> kept,
        List<LaterChange> discarded, List<String> recalculated, String digest) {
    /**
     * The latest change of one user in one place.
     *
     * @param change has the path of its time, and no earlier value
     */
    public record LaterChange(int sequenceNumber, Author user, Change change) {
        private static LaterChange read(JsonObject json) throws ProtocolException {
            return new LaterChange(HistoryJson.point(json, "sequenceNumber"), Author.read(json.object("user")),
                    StoredEdit.change(json.object("change")));
        }
    }

    /** Copies the lists. */
    public RevertPreview {
        changes = List.copyOf(changes);
        omitted = List.copyOf(omitted);
        kept = List.copyOf(kept);
        discarded = List.copyOf(discarded);
        recalculated = List.copyOf(recalculated);
    }

    static RevertPreview read(JsonObject json) throws ProtocolException {
        return new RevertPreview(HistoryJson.list(json, "changes", StoredEdit::change),
                HistoryJson.strings(json, "omitted"), HistoryJson.list(json, "kept", LaterChange::read),
                HistoryJson.list(json, "discarded", LaterChange::read), HistoryJson.strings(json, "recalculated"),
                json.string("digest"));
    }
}
