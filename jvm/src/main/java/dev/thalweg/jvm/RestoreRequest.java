package dev.thalweg.jvm;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.internal.client.DocumentOpener;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.rules.Change;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A restore that has not been sent, from {@link ThalwegClient#restoreRequest}. By default, it covers all parts except
 * comments. Immutable.
 */
public final class RestoreRequest {
    private final DocumentOpener documents;
    private final String id;
    private final int sequenceNumber;
    private final @Nullable JsonArray parts;

    RestoreRequest(DocumentOpener documents, String id, int sequenceNumber, @Nullable JsonArray parts) {
        this.documents = documents;
        this.id = id;
        this.sequenceNumber = sequenceNumber;
        this.parts = parts;
    }

    /** Returns one that covers only the parts with these names. */
    public RestoreRequest parts(List<String> names) {
        return new RestoreRequest(documents, id, sequenceNumber, JsonArray.ofStrings(names));
    }

    /**
     * Returns one that covers only the field, the row or the text of a change. The point before a {@link StoredEdit} is its
     * sequence number minus 1.
     */
    public RestoreRequest only(Change change) {
        Handle structure = change.structure();
        return only(place(change.part(), change.path()).put("identifiers", JsonArray.ofStrings(change.identifiers()))
                .putIfPresent("structure", structure == null ? null : structure.path()));
    }

    /**
     * Returns one that covers only one place of a part, such as {@code only("form", "address", "city")}.
     *
     * @param path stored keys, and the indexes that rows had at the point
     */
    public RestoreRequest only(String part, String... path) {
        return only(place(part, List.of(path)));
    }

    private RestoreRequest only(JsonObject.Builder place) {
        return new RestoreRequest(documents, id, sequenceNumber, JsonArray.of(place.build()));
    }

    private static JsonObject.Builder place(String part, List<String> path) {
        return JsonObject.builder().put("part", part).put("path", JsonArray.ofStrings(path));
    }

    /**
     * Tells what the restore would change and leave out. This needs the same rights, but runs no rule or hook.
     *
     * @return fails like {@link ThalwegClient#restore(String, int)}
     */
    public CompletableFuture<RestorePreview> preview() {
        return documents.history(HistoryRequest.PREVIEW_RESTORE, id, arguments(), RestorePreview::read);
    }

    /** Restores, like {@link ThalwegClient#restore(String, int)}. */
    public CompletableFuture<RestoreResult> send() {
        return documents.history(HistoryRequest.RESTORE, id, arguments(), RestoreResult::read);
    }

    /**
     * Restores if that still does what a preview has shown.
     *
     * @return otherwise fails with a {@link ServiceException} with the code 409
     */
    public CompletableFuture<RestoreResult> confirm(RestorePreview preview) {
        return documents.history(HistoryRequest.RESTORE, id, arguments().put("digest", preview.digest()),
                RestoreResult::read);
    }

    private JsonObject.Builder arguments() {
        return JsonObject.builder().put("sequenceNumber", sequenceNumber).putIfPresent("parts", parts);
    }
}
