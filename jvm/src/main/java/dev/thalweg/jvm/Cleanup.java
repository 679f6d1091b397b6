package dev.thalweg.jvm;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.internal.ManagementRequest;
import dev.thalweg.jvm.internal.client.DocumentManager;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Frees the space of attachments. All calls need the scope {@code doc:manage}, and fail with a {@link ServiceException}.
 * After the code 503, repeat the call. Thread-safe.
 *
 * @see ThalwegClient#cleanup()
 */
public final class Cleanup {
    private final DocumentManager manager;

    Cleanup(DocumentManager manager) {
        this.manager = manager;
    }

    /**
     * Permanently removes the attachments of a document to which nothing in it has referred for a time. The rest of its
     * history stays, and so do the attachments of named versions and the uploads of the last day. If something is removed,
     * the document's clients reconnect, and later edits with these handles, such as an undo, are rejected.
     *
     * @param id of the document, or its URL
     * @param unusedFor zero or more; nothing is removed if the document's history is shorter
     * @return fails with the code 404 if there is no such document, and with 422 if the service cannot read it
     */
    public CompletableFuture<RemovedAttachments> removeUnusedAttachments(String id, Duration unusedFor) {
        return manager.ofDocument(ManagementRequest.REMOVE_ATTACHMENTS, id, arguments(unusedFor),
                RemovedAttachments.NONE::plus);
    }

    /** Does the same for all service documents of the tenant. This needs a token for no document. */
    public CompletableFuture<RemovedAttachments> removeUnusedAttachments(Duration unusedFor) {
        return removePages(arguments(unusedFor), RemovedAttachments.NONE);
    }

    private CompletableFuture<RemovedAttachments> removePages(JsonObject arguments, RemovedAttachments earlier) {
        record Page(RemovedAttachments total, @Nullable String next) {}
        return manager.ofTenant(ManagementRequest.REMOVE_TENANT_ATTACHMENTS, "", arguments,
                page -> new Page(earlier.plus(page), page.optionalString("next")))
                .thenCompose(page -> {
                    String next = page.next();
                    return next == null ? CompletableFuture.completedFuture(page.total())
                            : removePages(arguments.with("after", JsonValue.of(next)), page.total());
                });
    }

    private static JsonObject arguments(Duration unusedFor) {
        if (unusedFor.isNegative()) {
            throw new IllegalArgumentException("unusedFor must not be negative, was " + unusedFor);
        }
        return JsonObject.of("unusedSeconds",
                JsonValue.of((double) unusedFor.toSeconds() + unusedFor.toNanosPart() / 1e9));
    }

    /**
     * Deletes a document like {@link ThalwegClient#delete}, and removes its attachments from the bucket at once, with their
     * versions. A restored database then lacks them. It is no error if the document has been deleted already.
     *
     * @param id of the document, or its URL
     * @return the same as {@link ErasureResult#retainedAttachments()}
     */
    public CompletableFuture<Integer> eraseDocument(String id) {
        return manager.ofDocument(ManagementRequest.ERASE, id, JsonObject.EMPTY, ErasureResult::retainedIn);
    }
}
