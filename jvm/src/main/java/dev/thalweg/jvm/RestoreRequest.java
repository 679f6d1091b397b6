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
 *
 * <h2>What a restore changes</h2>
 *
 * <ul>
 * <li>In maps, directories, cells and OR-maps of registers, it sets and deletes the values that differ. It does not
 *     restore the order of keys.
 * <li>It adds the difference to counters and PN-counters, so concurrent increments count.
 * <li>In strings and rich text, it keeps the characters and markers that still exist, inserts copies of the others, and
 *     restores properties and intervals.
 * <li>In trees, it edits and moves the nodes that still exist, and inserts copies of the others, with their
 *     identifiers.
 * <li>In matrices, it keeps the rows and columns that still exist, inserts copies of the others, and sets the cells
 *     that differ.
 * <li>It restores the structures behind handles, too. One that garbage collection has removed is created again, with a
 *     new handle.
 * <li>It attaches removed attachments again, with their old handles.
 * <li>It empties a part that was added after the point.
 * <li>It keeps all threads of comments, and puts the anchors that existed at the point back on their words. Comments
 *     are each part {@code NAME} for which a string has intervals with the label {@code part:NAME}.
 * </ul>
 *
 * <p>{@link RestoreResult} lists what a restore leaves out.
 *
 * <h2>A restore and other edits</h2>
 *
 * <ul>
 * <li>Restores of a document take effect one after the other, even through different nodes. Repeating a restore changes
 *     nothing.
 * <li>Concurrent and offline edits stay in their place, because the restore keeps what still exists. If the restore
 *     removes what Ada is editing, her edit is returned to her, even if a later restore brings that place back.
 * <li>If retention has deleted the operations since the point, or replaying them takes more than 20 seconds or
 *     {@code replica-memory}, the restore matches the two states by their content. It leads to the same content, and
 *     {@code omitted} has a line for each string, tree and matrix that it has changed.
 * <li>A tree that had no content at the point gets the content that was stored first. That is its initial value if its
 *     first edit has stored it. If {@code initialize} has stored it without an edit, an optional root is cleared
 *     instead, and a required root keeps this content, with a line in {@code omitted}.
 * <li>After Ada has undone her restore, she can undo her earlier edits as before. An editor with a stack of its own
 *     takes back the restore of its text. For other users, the edits that the restore has reverted leave the undo and
 *     redo stacks.
 * </ul>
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

    /**
     * Returns one that covers only the parts with these names.
     *
     * <p>The data structures to which these parts refer are restored, too.
     */
    public RestoreRequest parts(List<String> names) {
        return new RestoreRequest(documents, id, sequenceNumber, JsonArray.ofStrings(names));
    }

    /**
     * Returns one that covers only the field, the row or the text of a change. The point before a {@link StoredEdit} is its
     * sequence number minus 1.
     *
     * <p>That place then loses all later changes, too. The history lists such a restore like any other edit. In
     * JavaScript, pass the change as the only element of {@code parts}.
     *
     * <ul>
     * <li>A string, a cell or a counter is restored as a whole.
     * <li>In a map or a directory, that key or subdirectory is restored.
     * <li>In a tree, that field or element is restored. An element without an identifier is restored with its whole
     *     array.
     * <li>For any other structure, and for a tree or a directory behind a handle, the request fails with the code 400.
     * </ul>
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
