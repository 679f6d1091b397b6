package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.dds.Handle;
import dev.thalweg.jvm.Draft;
import dev.thalweg.jvm.FullQuota;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.platform.internal.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Makes requests to the service, waits for them, and decodes their failures. */
public final class ServiceCalls {
    private ServiceCalls() {}

    /** Merges without the condition if the service cannot check it. */
    public static void mergeIfUnchanged(Draft<?> draft) {
        try {
            draft.mergeIfUnchanged().join();
        } catch (CompletionException e) {
            if (code(e) != 501) {
                throw e;
            }
            draft.merge().join();
        }
    }

    /** Edits a connected document, and waits until the service has stored that. A full quota fails with the code 429. */
    static <T> void store(SharedDocument<T> document, Consumer<T> change) {
        CompletableFuture<@Nullable Void> refused = new CompletableFuture<>();
        // The client would otherwise send the edit again until there is space.
        var _ = document.onDeferredEdit(edit -> {
            if (edit != null && FullQuota.of(edit).isPresent()) {
                refused.completeExceptionally(
                        new ServiceException(Reason.of(edit.reason(), edit.key()).permanent(429)));
            }
        });
        document.edit(change);
        CompletableFuture.anyOf(document.synced(), refused).join();
    }

    /** Returns no bytes if the attachment is missing. */
    public static byte[] attachment(SharedDocument<?> document, String path) {
        try {
            return document.readBlob(new Handle(path)).join();
        } catch (CompletionException e) {
            if (code(e) != 404) {
                throw e;
            }
            return new byte[0];
        }
    }

    /** Returns the code with which the service has refused a request, or -1 for another failure. */
    public static int code(CompletionException failure) {
        return failure.getCause() instanceof ServiceException refused ? refused.failure().code() : -1;
    }
}
