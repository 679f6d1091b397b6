package dev.thalweg.jvm;

import dev.thalweg.dds.Handle;
import dev.thalweg.history.internal.HistoryReplicas;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.rules.Change;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A revert that has not been sent, from {@link ThalwegClient#revertRequest}. It takes back some changes in the present
 * state. That is one edit by the client's user, to which rules and locks apply. Immutable.
 *
 * <p>The service replays all operations from the first reverted edit on, so a revert takes time in proportion to them.
 * It has the rights, the memory budget and the errors of a restore. It is one undo step of its user, and later edits
 * can still be undone. The history lists it like any other edit.
 *
 * <p>A revert treats the data structures as follows:
 *
 * <ul>
 * <li>In a string, it removes the inserted characters that still exist, also as the copies that
 *     docs/specifications/undo.md describes. Deleted characters are restored as named copies, with the ends of their
 *     intervals. They are not restored if they have a copy, or if all that was inserted in their place since equals
 *     them. Each property of each character is one format. An inserted block of rich text keeps its delimiters if all
 *     that remains in it is later content.
 * <li>It sets or removes a field of a tree. The replacement of an object or an array counts as the changes of its
 *     fields and elements.
 * <li>It removes an object or an array that was created in a field. If that has later work, only its own values go, and
 *     required strings and booleans become {@code ""} and {@code false}.
 * <li>In an array of a tree, it removes the inserted elements. Removed and moved ones are put back behind the nearest
 *     element that was to their left. A later copy counts as the element if it has the same identifier or, without one,
 *     the same array and content.
 * <li>It sets or deletes the value in a map, a directory, an OR-map of registers, a cell or a counter. After a later
 *     write, it still reverts the other members of an object, and the other elements of an array of plain values.
 * <li>It leaves a structure behind a restored handle as it is. One that garbage collection has removed is created
 *     again, in the state before the first edit.
 * <li>It leaves anything else, such as a matrix, an interval, a subdirectory or a schema, and names it in
 *     {@code omitted}.
 * </ul>
 *
 * <p>A field, a format or a place stays if a later change has set it. That change does not count if its own user, a
 * restore or a revert has brought back the value before it. What a {@code RowLink} has derived never counts.
 *
 * <p><i>Later work</i> in a row is a value or an element in it that a later change has set, a move of the row to
 * another array, an edit behind one of its handles, or a comment on the row or on one of its texts. That includes the
 * work of the row's own author.
 */
public final class RevertRequest {
    private final DocumentOpener documents;
    private final String id;
    private final JsonArray edits;

    RevertRequest(DocumentOpener documents, String id, List<StoredEdit> edits) {
        this.documents = documents;
        this.id = id;
        this.edits = new JsonArray(edits.stream().map(RevertRequest::json).toList());
    }

    private static JsonValue json(StoredEdit edit) {
        return JsonObject.builder().put("sequenceNumber", edit.sequenceNumber())
                .put("changes", new JsonArray(edit.changes().stream().map(RevertRequest::place).toList())).build();
    }

    private static JsonValue place(Change change) {
        Handle structure = change.structure();
        JsonObject.Builder place = JsonObject.builder().put("part", change.part())
                .put("path", JsonArray.ofStrings(change.path()))
                .putIfPresent("structure", structure == null ? null : structure.path())
                .put("kind", HistoryReplicas.name(change.kind()));
        // Only the changes of a text need their values to be told apart.
        return change.position() < 0 ? place.build() : place.put("position", change.position())
                .putIfPresent("before", change.before()).putIfPresent("after", change.after()).build();
    }

    /**
     * Tells what the revert would change, keep and discard. This needs the same rights, but runs no rule or hook.
     *
     * @return fails with a {@link ServiceException} with the code 410 if the history no longer has the edits
     */
    public CompletableFuture<RevertPreview> preview() {
        return documents.history(HistoryRequest.PREVIEW_REVERT, id, arguments(), RevertPreview::read);
    }

    /**
     * Reverts, unless that would discard later work.
     *
     * @return otherwise fails with the code 409. It also fails like {@link #preview}, or because the edit is refused
     */
    public CompletableFuture<RestoreResult> send() {
        return documents.history(HistoryRequest.REVERT, id, arguments(), RestoreResult::read);
    }

    /**
     * Reverts if that still does what a preview has shown, and discards the work that it has named.
     *
     * @return otherwise fails with the code 409
     */
    public CompletableFuture<RestoreResult> confirm(RevertPreview preview) {
        return documents.history(HistoryRequest.REVERT, id, arguments().put("digest", preview.digest()),
                RestoreResult::read);
    }

    private JsonObject.Builder arguments() {
        return JsonObject.builder().put("edits", edits);
    }
}
