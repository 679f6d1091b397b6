package dev.thalweg.jvm;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.protocol.internal.Reasons;
import java.util.Optional;

/**
 * The quota of a tenant because of which the service has refused a write.
 *
 * <pre>{@code
 * try {
 *     document.uploadBlob(bytes).join();
 * } catch (CompletionException error) {
 *     offerLargerPlan(FullQuota.of(error).orElseThrow(() -> error));
 * }
 * }</pre>
 */
public enum FullQuota {
    /** The quota {@code tenant-bytes}. */
    STORAGE,
    /** The quota {@code tenant-documents}. */
    DOCUMENTS;

    /** Returns the quota because of which a call has failed, if any. The causes of the error are searched, too. */
    public static Optional<FullQuota> of(Throwable error) {
        if (error instanceof ServiceException refusal && refusal.failure().code() == 429) {
            return named(refusal.failure().message());
        }
        return Optional.ofNullable(error.getCause()).flatMap(FullQuota::of);
    }

    /** Returns the quota because of which an edit waits, if any. */
    public static Optional<FullQuota> of(DeferredEdit edit) {
        return named(edit.reason());
    }

    private static Optional<FullQuota> named(String reason) {
        return Reasons.isStorageFull(reason) ? Optional.of(STORAGE)
                : Reasons.isDocumentsFull(reason) ? Optional.of(DOCUMENTS) : Optional.empty();
    }
}
