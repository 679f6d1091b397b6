package dev.thalweg.jvm;

import dev.thalweg.container.DeferredEdit;
import dev.thalweg.platform.internal.Reason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
            return named(refusal.failure().key());
        }
        return Optional.ofNullable(error.getCause()).flatMap(FullQuota::of);
    }

    /** Returns the quota because of which an edit waits, if any. */
    public static Optional<FullQuota> of(DeferredEdit edit) {
        return named(edit.key());
    }

    private static Optional<FullQuota> named(@Nullable String key) {
        return Reason.STORAGE_FULL.equals(key) ? Optional.of(STORAGE)
                : Reason.DOCUMENTS_FULL.equals(key) ? Optional.of(DOCUMENTS) : Optional.empty();
    }
}
