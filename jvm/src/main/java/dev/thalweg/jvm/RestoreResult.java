package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.client.HistoryJson;
import java.util.List;

/**
 * What {@link ThalwegClient#restore(String, int)} has done.
 *
 * <p>A restore leaves out the following. {@code omitted} has a line for each, which begins with the name of its part.
 *
 * <ul>
 * <li>comments, because a discussion usually concerns several versions, and a rule would not let one user delete the
 *     comments of others;
 * <li>the data structures that {@link RestoreRequest} does not list, such as queues, sets and consensus registers, and
 *     those that the service cannot read;
 * <li>a tree whose earlier content does not fit its present schema. Schemas are never restored;
 * <li>a tree that was not initialized yet and requires a root, if the operations since are not available or its first
 *     content has a handle;
 * <li>the fields and texts of a linked document that must stay as they are, see docs/reference/linked-restores.md;
 * <li>a selected field whose row is not in both states;
 * <li>the position of an interval whose text had been removed at the point;
 * <li>an attachment whose bytes have been deleted. Its handle becomes null.
 * </ul>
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
