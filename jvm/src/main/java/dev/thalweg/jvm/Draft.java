package dev.thalweg.jvm;

import dev.thalweg.container.OpenDraft;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.schema.DocumentType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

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
public final class Draft<T> extends ContainerDocument<T> {
    private final OpenDraft copy;
    /* Lets the calls of close() continue that wait for the end of a merge. */
    private final List<Runnable> closing = new ArrayList<>();

    Draft(JvmPlatform platform, OpenDraft copy, DocumentType<T> type, Runnable onEnd) {
        super(platform, copy.container(), null, type, onEnd);
        this.copy = copy;
    }

    /**
     * Sends all edits as one batch, which the service stores completely or not at all. This waits while there is no
     * connection, and while the service {@linkplain #onDeferredEdit defers} the batch. Meanwhile the draft is read-only.
     *
     * <p>After a success the draft is closed, and can still be read. After a failure it keeps its edits, and may also show
     * those that others have made. If a rule has rejected it, it can be corrected and merged again.
     *
     * @return the sequence number of the batch, or that of the draft if it has no edits. Fails with a
     *         {@link ServiceException}: with the code 403 because of a rule, a lock or the token, with 410 if the service no
     *         longer has the history since the draft's point, and with 413 if the batch is too large. After the code 0, for
     *         example if the draft was closed meanwhile, the edits may have been stored
     */
    public CompletableFuture<Integer> merge() {
        return merge(false);
    }

    /**
     * Like {@link #merge}, but only if the document has no edit after the point at which the draft was opened. The service
     * decides that when it stores the batch.
     *
     * @return also fails with the code 409 if there is such an edit, and with 501 if the service cannot decide that. The
     *         draft can still be merged with {@link #merge} then
     */
    public CompletableFuture<Integer> mergeIfUnchanged() {
        return merge(true);
    }

    private CompletableFuture<Integer> merge(boolean ifUnchanged) {
        return future(answer -> copy.merge(ifUnchanged, new Outcome<>() {
            @Override
            public void succeeded(Integer sequenceNumber) {
                keepReadable(Failure.permanent(0, "the draft was merged"));
                answer.succeeded(sequenceNumber);
                releaseClosing();
                end(null);
            }

            @Override
            public void failed(Failure failure) {
                if (!ended() && (copy.merging() || copy.container().disposed())) {
                    keepReadable(failure);
                }
                answer.failed(failure);
                releaseClosing();
            }
        }));
    }

    private void releaseClosing() {
        while (!closing.isEmpty()) {
            closing.remove(0).run();
        }
    }

    @Override
    void whenDecided(Answer<@Nullable Void> answer) {
        if (copy.merging()) {
            closing.add(() -> answer.succeeded(null));
        } else {
            answer.succeeded(null);
        }
    }

    @Override
    boolean isDraft() {
        return true;
    }

    @Override
    boolean rejectsEdits() {
        return copy.merging() || super.rejectsEdits();
    }
}
