package dev.thalweg.jvm;

import java.util.concurrent.CompletableFuture;

/**
 * A private copy of a service document. It receives no edits of others, and sends its own only when it is merged. They then
 * merge like edits that were made offline, so what others have done meanwhile stays. Closing a draft discards it.
 *
 * <pre>{@code
 * try (Draft<Plan> draft = client.draft("plan", Plan.TYPE).join()) {
 *     Board revised = slowService.revise(draft.read(plan -> plan.board().root().value()));
 *     draft.edit(plan -> plan.board().root().update(old -> revised));
 *     draft.merge().join();
 * }
 * }</pre>
 *
 * <p>A draft has no connection. Nobody sees its presence, and {@link #synced} waits for the merge. It cannot upload
 * attachments, or edit queues, registers, claims, pacts and tasks.
 *
 * <p>A client logs a warning when 100 drafts are open.
 *
 * @param <T> the data types in it
 */
public interface Draft<T> extends SharedDocument<T> {
    /**
     * Sends all edits as one batch, which the service stores completely or not at all. This waits while there is no
     * connection, and while the service {@linkplain #onDeferredEdit defers} the batch. Meanwhile the draft is read-only.
     *
     * <p>After a success the draft is closed, and can still be read. After a failure it keeps its edits, and may also show
     * those that others have made. If a rule has rejected it, it can be corrected and merged again.
     *
     * @return the sequence number of the batch, or that of the draft if it has no edits. Fails with a
     *         {@link ServiceException}: with the code 403 because of a rule, a lock or the token, with 409 if it would destroy
     *         what another user has edited meanwhile, with 410 if the service no longer has the history since the draft's
     *         point, and with 413 if the batch is too large. After the code 0, for example if
     *         the draft was closed meanwhile, the edits may have been stored
     */
    CompletableFuture<Integer> merge();

    /**
     * Like {@link #merge}, but only if the document has no edit after the point at which the draft was opened. The service
     * decides that when it stores the batch.
     *
     * @return also fails with the code 409 for any such edit, and with 501 if the service cannot decide that. The
     *         draft can still be merged with {@link #merge} then
     */
    CompletableFuture<Integer> mergeIfUnchanged();
}
