package dev.thalweg.container;

import java.util.List;

/**
 * Edits that cannot be sent, with the document in which the user made them.
 *
 * <p>{@code onUnsentWork} receives pending edits in these cases:
 *
 * <ul>
 * <li>The document was deleted (404), or access was withdrawn (403). The document closes, and leaves the store once the
 *     listener has received its edits. Without a listener, they stay pending.
 * <li>The document is loaded again, and the edit cannot be repeated.
 * <li>An edit of a tree does not fit the schema to which another client has upgraded it.
 * <li>The service refuses an attachment for good.
 * <li>The program ended before the service had an edit that waits for a result, such as a claim.
 * <li>The store is damaged.
 * </ul>
 *
 * <p>Except in the first case, {@code watchReturnedWork} lists these edits, which cannot be repeated. With an offline
 * store, it does so only while neither {@code onUnsentWork} nor {@code onUnsentEdit} has a listener.
 * {@code onReturnedWork} does not receive them.
 *
 * @param document the document as the user last saw it with the edits. It can be read but not edited. Edits that waited
 *                 for a result, and those of a damaged store, are not visible in it
 * @param edits    all edits that wait for the application
 * @param <T>      the type of the document
 */
public record UnsentWork<T>(T document, List<UnsentEdit> edits) {
    public UnsentWork {
        edits = List.copyOf(edits);
    }
}
