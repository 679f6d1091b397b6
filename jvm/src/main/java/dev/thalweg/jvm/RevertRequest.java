package dev.thalweg.jvm;

import dev.thalweg.dds.Handle;
import dev.thalweg.history.internal.Replay;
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
                .put("kind", Replay.name(change.kind()));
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
